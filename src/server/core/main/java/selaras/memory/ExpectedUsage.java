package selaras.memory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.store.MasterUsage;

/**
 * Adds what this node has sent to each master to the latest reading. A busy node can send many
 * megabytes before the next reading arrives. Thread-safe, and never blocks.
 */
final class ExpectedUsage {
  /** A new reading is due when the unread bytes are this part of a master's memory. */
  private static final int PARTS = 64;

  /** Or this many, for a master that has just been promoted or added. */
  private static final int BYTES_BEFORE_FIRST_READING = 256 << 10;

  private record Estimate(
      List<MasterUsage> reading, Map<String, MasterUsage> byMaster, Map<String, Long> unread) {}

  private final Supplier<List<MasterUsage>> readings;
  private final Runnable refresh;
  private final AtomicReference<Estimate> latest = new AtomicReference<>(estimateOf(List.of()));

  /**
   * @param readings returns the same list until there is a new reading
   * @param refresh asks for a new reading
   */
  ExpectedUsage(Supplier<List<MasterUsage>> readings, Runnable refresh) {
    this.readings = readings;
    this.refresh = refresh;
  }

  /** Returns the masters that have been read. */
  List<String> masters() {
    return readings.get().stream().map(MasterUsage::shard).toList();
  }

  Optional<MasterUsage> of(String master) {
    Estimate now = current();
    return Optional.ofNullable(now.byMaster.get(master))
        .map(it -> it.plus(now.unread.getOrDefault(master, 0L)));
  }

  void noteSent(String master, long bytes) {
    Estimate now = current();
    MasterUsage known = now.byMaster.get(master);
    long due =
        known == null
            ? BYTES_BEFORE_FIRST_READING
            : known.maxBytes().orElse(Long.MAX_VALUE) / PARTS;
    if (!now.reading.isEmpty() && now.unread.merge(master, bytes, Long::sum) >= due) {
      refresh.run();
    }
  }

  @SuppressWarnings("ReferenceEquality") // a new reading may have the same figures
  private Estimate current() {
    return latest.updateAndGet(former -> {
      List<MasterUsage> reading = readings.get();
      return reading == former.reading ? former : estimateOf(reading);
    });
  }

  private static Estimate estimateOf(List<MasterUsage> reading) {
    return new Estimate(
        reading,
        reading.stream().collect(Collectors.toMap(MasterUsage::shard, it -> it)),
        new ConcurrentHashMap<>());
  }
}
