package selaras.queue.limit;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import selaras.memory.Allowances;
import selaras.memory.MemoryOverview;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;

/** Expresses the memory of Redis as a limit that all queues on a master share. */
public final class MemoryFullness {
  private MemoryFullness() {}

  /** Returns how much sends may fill of all masters together, or empty if one has no limit. */
  static Optional<Limit> limit(MemoryOverview all) {
    return all.capacity().stream().mapToObj(MemoryFullness::limitOf).findAny();
  }

  /** Returns how much the fullest of these masters uses of the memory that sends may fill. */
  public static Optional<Fullness> of(List<Allowances> masters) {
    return masters.stream()
        .filter(Allowances::isLimited)
        .map(it ->
            new Fullness(
                limitOf(it.capacity()).on(it.master()), Math.min(it.usedBytes(), it.capacity())))
        .max(Comparator.comparingDouble(Fullness::ratio));
  }

  private static Limit limitOf(long bytes) {
    return new Limit(Limit.Kind.MEMORY, bytes);
  }
}
