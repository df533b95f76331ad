package selaras.memory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.memory.MemoryRefusal.Cause;
import selaras.store.MasterUsage;

/** Admits or refuses the bytes that callers want to store. Thread-safe, and never blocks. */
public final class MemoryPolicy {
  private record Held(Map<Owner, Holdings> byPrincipal, Holdings total) {}

  private final MemorySettings settings;
  private final ExpectedUsage usage;
  private final Supplier<OptionalLong> pageRoom;
  private volatile AccountSizes sizes = new AccountSizes(MemoryCensus.NONE);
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

  public Allowances allowances() {
    return new Allowances(settings, usage.get(), pageRoom.get());
  }

  /** Returns why the bytes may not be stored. If they may, they count as used from now on. */
  public Optional<MemoryRefusal> admit(Account account, Owner owner, long bytes) {
    Optional<MemoryRefusal> refusal = refusal(account, owner, bytes, allowances());
    if (refusal.isEmpty()) {
      noteStored(bytes);
      if (!account.countsItself()) {
        sizes.add(account, bytes);
      }
      if (account.equals(Account.CACHE) && settings.share().limits(owner)) {
        sizes.addCached(owner, bytes);
      }
    }
    return refusal;
  }

  private Optional<MemoryRefusal> refusal(
      Account account, Owner owner, long bytes, Allowances now) {
    // a transaction may be what drains a queue
    if (now.isDownToReserve() && !account.equals(Account.TRANSACTIONS)) {
      return Optional.of(MemoryRefusal.ofReserve(now, census()));
    }
    if (!account.countsItself()) {
      long size = sizes.bytesOf(account, now);
      long quota = now.quotaOf(account, size);
      if (size >= quota) {
        return Optional.of(MemoryRefusal.ofQuota(account.kind(), quota));
      }
    }
    return bytes > now.callBytes()
        ? Optional.of(MemoryRefusal.ofCall(now.callBytes()))
        : overShare(account, owner);
  }

  /** Returns the share of a principal that keeps it from adding to an account, if there is one. */
  public Optional<MemoryRefusal> overShare(Account account, Owner owner) {
    if (!settings.share().limits(owner)) {
      return Optional.empty();
    }
    Allowances now = allowances();
    Holdings its = held.byPrincipal.getOrDefault(owner, Holdings.NONE);
    long cached = sizes.cachedBy(owner, now);
    long memory = settings.share().of(now.capacity().orElse(Long.MAX_VALUE));
    long cache = settings.share().of(quotaOf(Account.CACHE));
    long disk = settings.share().of(pageCapacity(now));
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

  private long pageCapacity(Allowances now) {
    long room = now.pageRoom().orElse(Long.MAX_VALUE);
    return room + Math.min(held.total.pagedBytes(), Long.MAX_VALUE - room);
  }

  /** Counts bytes that cannot be refused, until the next reading shows them. */
  public void noteStored(long bytes) {
    usage.noteSent(bytes);
  }

  /** Returns the measured size of an account, plus what this node has admitted since. */
  public long bytesOf(Account account) {
    return sizes.bytesOf(account, allowances());
  }

  /** Returns the present quota of an account, or {@link Long#MAX_VALUE}. */
  public long quotaOf(Account account) {
    Allowances now = allowances();
    return now.quotaOf(account, sizes.bytesOf(account, now));
  }

  public MemoryCensus census() {
    return sizes.census();
  }

  public void measured(MemoryCensus census) {
    sizes = new AccountSizes(census);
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
