package selaras.queue.limit;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.memory.Allowances;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;

/** Expresses the memory of Redis as a limit that all queues share. */
public final class MemoryFullness {
  private MemoryFullness() {}

  /** Returns how much sends may fill of all masters together, or empty if one has no limit. */
  static Optional<Limit> limit(Allowances now) {
    return now.capacity().stream().mapToObj(MemoryFullness::limitOf).findAny();
  }

  /**
   * Returns how much of that is used, unless a single master is closer to running out of memory.
   */
  public static Optional<Fullness> of(Allowances now) {
    long used =
        now.masters().stream()
            .mapToLong(it -> Math.min(it.usedBytes().orElse(0), now.capacityOf(it)))
            .sum();
    Stream<Fullness> each =
        now.masters().stream()
            .filter(it -> it.maxBytes().isPresent())
            .map(it -> new Fullness(limitOf(it.maxBytes().getAsLong()), it.usedBytes().orElse(0)));
    return Stream.concat(limit(now).map(it -> new Fullness(it, used)).stream(), each)
        .max(Comparator.comparingDouble(Fullness::ratio));
  }

  private static Limit limitOf(long bytes) {
    return new Limit(Limit.Kind.MEMORY, bytes);
  }
}
