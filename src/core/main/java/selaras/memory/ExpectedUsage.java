package selaras.memory;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import selaras.store.MasterUsage;

/**
 * Adds what this node has sent to the latest reading of the masters. A busy node can send many
 * megabytes before the next reading arrives. Thread-safe, and never blocks.
 */
final class ExpectedUsage implements Supplier<List<MasterUsage>> {
  /** A new reading is due when the unread bytes are this part of a master's memory. */
  private static final int PARTS = 64;

  private record Estimate(List<MasterUsage> reading, long unread, List<MasterUsage> expected) {}

  private final Supplier<List<MasterUsage>> readings;
  private final Runnable refresh;
  private final AtomicReference<Estimate> latest =
      new AtomicReference<>(new Estimate(List.of(), 0, List.of()));

  /**
   * @param readings returns the same list until there is a new reading
   * @param refresh asks for a new reading
   */
  ExpectedUsage(Supplier<List<MasterUsage>> readings, Runnable refresh) {
    this.readings = readings;
    this.refresh = refresh;
  }

  @Override
  public List<MasterUsage> get() {
    return current(latest.get()).expected();
  }

  /** Counts the bytes at each master, since any may get them. */
  void noteSent(long bytes) {
    Estimate estimate = latest.updateAndGet(former -> add(current(former), bytes));
    for (MasterUsage master : estimate.reading()) {
      if (estimate.unread() >= master.maxBytes().orElse(Long.MAX_VALUE) / PARTS) {
        refresh.run();
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // a new reading may have the same figures
  private Estimate current(Estimate former) {
    List<MasterUsage> reading = readings.get();
    return reading == former.reading() ? former : new Estimate(reading, 0, reading);
  }

  private static Estimate add(Estimate former, long bytes) {
    long unread = former.unread() + bytes;
    List<MasterUsage> expected = former.reading().stream().map(it -> add(it, unread)).toList();
    return new Estimate(former.reading(), unread, expected);
  }

  private static MasterUsage add(MasterUsage master, long bytes) {
    if (master.maxBytes().isEmpty() || master.usedBytes().isEmpty()) {
      return master;
    }
    var used = OptionalLong.of(master.usedBytes().getAsLong() + bytes);
    return new MasterUsage(master.server(), used, master.maxBytes(), master.replicas());
  }
}
