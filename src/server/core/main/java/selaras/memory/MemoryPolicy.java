package selaras.memory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.memory.MemoryRefusal.Cause;
import selaras.store.MasterUsage;

/**
 * Admits or refuses the bytes that callers want to store. A master is identified by its {@link
 * MasterUsage#shard}. Thread-safe, and never blocks.
 */
public final class MemoryPolicy {
  private static final int MEMORY_PER_METADATA = 16;

  private record Held(Map<Owner, Holdings> byPrincipal, Holdings total) {}

  private final MemorySettings settings;
  private final ExpectedUsage usage;
  private final Supplier<OptionalLong> pageRoom;
  private final Map<String, AccountSizes> sizes = new ConcurrentHashMap<>();
  private volatile MemoryCensus census = MemoryCensus.NONE;
  private volatile Held held = new Held(Map.of(), Holdings.NONE);
  private volatile Duration pageDeletionDelay = Duration.ofMinutes(5);

  /**
   * @param readings returns the same list until there is a new reading
   * @param refresh asks for a new reading
   * @param pageRoom see {@link Allowances#pageRoom}
   */
  public MemoryPolicy(
      MemorySettings settings,
      Supplier<List<MasterUsage>> readings,
      Runnable refresh,
      Supplier<OptionalLong> pageRoom) {
    this.settings = settings;
    this.usage = new ExpectedUsage(readings, refresh);
    this.pageRoom = pageRoom;
  }

  /** Creates a policy in which principals have no shares. */
  public MemoryPolicy(
      Supplier<List<MasterUsage>> readings,
      int quotaPercent,
      int reservePercent,
      Supplier<OptionalLong> pageRoom) {
    this(
        new MemorySettings(quotaPercent, reservePercent, PrincipalShare.WHOLE),
        readings,
        () -> {},
        pageRoom);
  }

  /** Creates such a policy without pages. */
  public MemoryPolicy(Supplier<List<MasterUsage>> readings, int quotaPercent, int reservePercent) {
    this(readings, quotaPercent, reservePercent, OptionalLong::empty);
  }

  public static MemoryPolicy unlimited() {
    return new MemoryPolicy(List::of, 0, 0);
  }

  public Allowances on(String master) {
    return new Allowances(settings, master, usage.of(master), pageRoom.get());
  }

  /** Returns the allowances of all masters that have been read. */
  public List<Allowances> masters() {
    return usage.masters().stream().map(this::on).toList();
  }

  public MemoryOverview overview() {
    return new MemoryOverview(masters(), this::censusOf);
  }

  /**
   * Returns why a write is refused by one of its masters. If none refuses, its bytes count as used
   * from now on.
   */
  public Optional<MemoryRefusal> admit(
      Account account, Owner owner, Map<String, Long> bytesByMaster) {
    for (var part : bytesByMaster.entrySet()) {
      Optional<MemoryRefusal> refusal = refusal(account, part.getValue(), on(part.getKey()));
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    Optional<MemoryRefusal> overShare = overShare(account, owner);
    if (overShare.isEmpty()) {
      bytesByMaster.forEach((master, bytes) -> charge(master, account, owner, bytes));
    }
    return overShare;
  }

  private void charge(String master, Account account, Owner owner, long bytes) {
    noteStored(master, bytes);
    if (!account.countsItself()) {
      sizesOn(master).add(account, bytes);
    }
    if (account.equals(Account.CACHE) && settings.share().limits(owner)) {
      sizesOn(master).addCached(owner, bytes);
    }
  }

  private Optional<MemoryRefusal> refusal(Account account, long bytes, Allowances now) {
    Write write = account.equals(Account.TRANSACTIONS) ? Write.TRANSACTION : Write.NEW_DATA;
    if (now.verdict(write, 0) == Verdict.REFUSE) {
      return Optional.of(MemoryRefusal.ofReserve(now, censusOf(now.master())));
    }
    if (!account.countsItself()) {
      long size = bytesOf(account, now);
      long quota = now.quotaOf(account, size);
      if (size >= quota) {
        return Optional.of(MemoryRefusal.ofQuota(now, account.kind(), quota));
      }
    }
    return now.verdict(write, bytes) == Verdict.REFUSE
        ? Optional.of(MemoryRefusal.ofCall(now))
        : Optional.empty();
  }

  /** Returns whether charts may grow. A day of samples takes about 60 KB for each queue. */
  public boolean admitsSamples(String master) {
    Allowances now = on(master);
    return bytesOf(Account.METADATA, now) <= now.capacity() / MEMORY_PER_METADATA;
  }

  /** Returns the share of a principal that keeps it from adding to an account, if there is one. */
  public Optional<MemoryRefusal> overShare(Account account, Owner owner) {
    if (!settings.share().limits(owner)) {
      return Optional.empty();
    }
    MemoryOverview all = overview();
    Holdings its = held.byPrincipal.getOrDefault(owner, Holdings.NONE);
    long cached =
        all.masters().stream().mapToLong(it -> sizesOn(it.master()).cachedBy(owner, it)).sum();
    long memory = settings.share().of(all.capacity().orElse(Long.MAX_VALUE));
    long cache =
        settings.share().of(all.total(it -> quotaOf(Account.CACHE, it)).orElse(Long.MAX_VALUE));
    long disk = settings.share().of(pageCapacity());
    if (its.memoryBytes() + cached >= memory) {
      return Optional.of(
          MemoryRefusal.ofShare(Cause.PRINCIPAL_MEMORY, owner, "Redis memory", memory));
    } else if (account.equals(Account.CACHE) && cached >= cache) {
      return Optional.of(MemoryRefusal.ofShare(Cause.PRINCIPAL_MEMORY, owner, "the cache", cache));
    } else if (account.countsItself() && its.pagedBytes() >= disk) {
      return Optional.of(
          MemoryRefusal.ofShare(Cause.PRINCIPAL_DISK, owner, "the page disks", disk));
    }
    return Optional.empty();
  }

  private long pageCapacity() {
    long room = pageRoom.get().orElse(Long.MAX_VALUE);
    return room + Math.min(held.total.pagedBytes(), Long.MAX_VALUE - room);
  }

  /** Counts bytes that cannot be refused, until the next reading shows them. */
  public void noteStored(String master, long bytes) {
    usage.noteSent(master, bytes);
  }

  /** Takes bytes off the cache's account until the next census. */
  public void noteEvicted(String master, long bytes) {
    sizesOn(master).addEvicted(bytes);
  }

  /** Takes the number of recomputable values on a master, which shows other nodes' evictions. */
  public void noteRecomputable(String master, long values) {
    sizesOn(master).sawRecomputable(values);
  }

  boolean hasCacheShrunk(String master) {
    return sizesOn(master).hasCacheShrunk(on(master));
  }

  /** Returns the measured size of an account on a master, with the changes by this node since. */
  public long bytesOf(Account account, Allowances on) {
    return sizesOn(on.master()).bytesOf(account, on);
  }

  /** Returns the present quota of an account on a master, or {@link Long#MAX_VALUE}. */
  public long quotaOf(Account account, Allowances on) {
    return sizesOn(on.master()).quotaOf(account, on);
  }

  private AccountSizes sizesOn(String master) {
    return sizes.computeIfAbsent(master, any -> new AccountSizes(MemoryCensus.NONE));
  }

  /** Returns the accounts of all masters together. */
  public MemoryCensus census() {
    return census;
  }

  public MemoryCensus censusOf(String master) {
    return sizesOn(master).census();
  }

  /** Replaces the census of these masters, and forgets servers that are no longer read. */
  public void measured(Map<String, MemoryCensus> byMaster) {
    if (byMaster.isEmpty()) {
      return;
    }
    sizes.keySet().retainAll(usage.masters());
    byMaster.forEach((master, its) -> sizes.put(master, sizesOn(master).after(its)));
    census =
        sizes.values().stream()
            .map(AccountSizes::census)
            .reduce(MemoryCensus.NONE, MemoryCensus::plus);
  }

  /** Explains a quota that has shrunk because of something other than queues. */
  public Optional<String> adviceOnQuota(String master) {
    return on(master).isUnderPressure()
        ? censusOf(master)
            .adviceBeyondQueues()
            .map("Quotas have shrunk since Redis is short of memory. "::concat)
        : Optional.empty();
  }

  /** Sets what each principal is charged for in queues and topics. */
  public void counted(Map<Owner, Holdings> byPrincipal) {
    held =
        new Held(
            Map.copyOf(byPrincipal),
            byPrincipal.values().stream().reduce(Holdings.NONE, Holdings::plus));
  }

  /** Returns how long ago a page must have been dropped for its disk space to be free now. */
  public Duration pageDeletionDelay() {
    return pageDeletionDelay;
  }

  public void notePageDeletionDelay(Duration delay) {
    pageDeletionDelay = delay;
  }
}
