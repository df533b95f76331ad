package selaras.memory;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.store.StoreUnavailableException;

/**
 * Keeps the census of a policy up to date. It measures again when the used memory has changed
 * noticeably or the census is old, and rests long enough to cost Redis little. For one thread.
 */
public final class CensusTask implements Runnable {
  private static final System.Logger LOG = System.getLogger(CensusTask.class.getName());
  private static final Duration MAX_AGE = Duration.ofSeconds(15);
  private static final Duration LONGEST_REST = Duration.ofSeconds(30);
  private static final int REST_PER_WORK = 50;
  private static final double NOTICEABLE_CHANGE = 0.02;

  /** A change like this makes quotas so wrong that a tenth of the rest has to do. */
  private static final double LARGE_CHANGE = 0.25;

  /** The buffers of connections alone make a nearly empty Redis vary by several percent. */
  private static final long MAX_NOISE_BYTES = 512 << 10;

  private final MemoryPolicy policy;
  private final Supplier<Map<String, MemoryCensus>> census;
  private final LongSupplier nanos;
  private long endedAt;
  private long rest;

  public CensusTask(
      MemoryPolicy policy, Supplier<Map<String, MemoryCensus>> census, LongSupplier nanos) {
    this.policy = policy;
    this.census = census;
    this.nanos = nanos;
    this.endedAt = nanos.getAsLong();
  }

  @Override
  public void run() {
    long start = nanos.getAsLong();
    if (policy.masters().stream().noneMatch(it -> isDue(it, start - endedAt))) {
      return;
    }
    try {
      Optional<String> before = policy.census().warning();
      policy.measured(census.get());
      if (before.isEmpty()) {
        policy.census().warning().ifPresent(it -> LOG.log(System.Logger.Level.WARNING, it));
      }
      endedAt = nanos.getAsLong();
      rest = Math.min(LONGEST_REST.toNanos(), (endedAt - start) * REST_PER_WORK);
    } catch (StoreUnavailableException e) {
      LOG.log(System.Logger.Level.DEBUG, "the memory accounts could not be measured", e);
    }
  }

  private boolean isDue(Allowances master, long age) {
    long used = master.usedBytes();
    if (used == 0) { // Redis is away, or refuses INFO
      return false;
    }
    if (policy.hasCacheShrunk(master.master())) { // queues may have grown by just as much
      return age >= rest / 10;
    }
    long bytes = Math.abs(used - policy.censusOf(master.master()).usedBytes());
    double change = bytes / (double) used;
    boolean isNoise =
        change < LARGE_CHANGE && bytes < Math.min(MAX_NOISE_BYTES, master.maxBytes() / 1000);
    return age >= (change >= LARGE_CHANGE ? rest / 10 : rest)
        && ((change >= NOTICEABLE_CHANGE && !isNoise) || age >= MAX_AGE.toNanos());
  }
}
