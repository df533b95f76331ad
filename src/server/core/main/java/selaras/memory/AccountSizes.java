package selaras.memory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import selaras.access.Owner;

/**
 * The census of one master, plus what this node has admitted and evicted since. A write may only
 * replace a value, so admitted bytes count no further than Redis has really grown. Thread-safe.
 */
final class AccountSizes {
  private final MemoryCensus census;
  private final Map<Account, Long> admitted = new ConcurrentHashMap<>();
  private final Map<Owner, Long> cached = new ConcurrentHashMap<>();
  private final AtomicLong evicted = new AtomicLong();
  private final AtomicLong mostRecomputable = new AtomicLong();
  private volatile long recomputable;

  AccountSizes(MemoryCensus census) {
    this.census = census;
  }

  /** Returns the sizes after another census. One that has failed only adds its warning. */
  AccountSizes after(MemoryCensus next) {
    if (!next.hasFailed()) {
      return new AccountSizes(next);
    }
    var kept = new AccountSizes(census.withWarning(next.warning().orElseThrow()));
    kept.admitted.putAll(admitted);
    kept.cached.putAll(cached);
    return kept;
  }

  MemoryCensus census() {
    return census;
  }

  void add(Account account, long bytes) {
    admitted.merge(account, bytes, Long::sum);
  }

  void addCached(Owner writer, long bytes) {
    cached.merge(writer, bytes, Long::sum);
  }

  void addEvicted(long bytes) {
    evicted.addAndGet(bytes);
  }

  void sawRecomputable(long values) {
    recomputable = values;
    mostRecomputable.accumulateAndGet(values, Math::max);
  }

  /** Returns whether a cache that is large enough to be refused has since lost a quarter. */
  boolean hasCacheShrunk(Allowances now) {
    long before = bytesOf(Account.CACHE, now) + evicted.get();
    return before > now.quota() / 2
        && (evicted.get() > before / 4 || recomputable < mostRecomputable.get() * 3 / 4);
  }

  long bytesOf(Account account, Allowances now) {
    long gone = account.equals(Account.CACHE) ? evicted.get() : 0;
    return Math.max(
        0,
        census.bytesOf(account)
            + grown(admitted.getOrDefault(account, 0L), now.usedBytes() + gone)
            - gone);
  }

  long quotaOf(Account account, Allowances now) {
    return now.quotaOf(account, bytesOf(account, now));
  }

  long cachedBy(Owner writer, Allowances now) {
    long written =
        census.cacheByWriter().getOrDefault(writer.fingerprint(), 0L)
            + grown(cached.getOrDefault(writer, 0L), now.usedBytes());
    return Math.min(written, bytesOf(Account.CACHE, now)); // evictions are not counted by writer
  }

  private long grown(long admittedBytes, long usedBytes) {
    return Math.clamp(usedBytes - census.usedBytes(), 0, admittedBytes);
  }
}
