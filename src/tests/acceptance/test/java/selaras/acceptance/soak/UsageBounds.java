package selaras.acceptance.soak;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The memory and disk space that a node may use for a {@link HealthyShop}. */
record UsageBounds(int roundsPerStage, long redisBytes) {
  static final int STAGES = 6;

  /** An acquisition and a release with the shop's long names. */
  private static final int LOG_BYTES_PER_LOCK = 620;

  /** In the short form, the cache of recently read pages is still filling, by about 11 MB. */
  private static final int HEAP_GROWTH = 14 << 20;

  /**
   * The bytes in use after a stage.
   *
   * @param raftState the snapshots, and all other Raft files but the log
   */
  record Usage(long redis, long heap, long pages, long raftLog, long raftState) {}

  private record Bound(String name, long bytes, long max) {}

  long locksPerStage() {
    return (long) roundsPerStage * HealthyShop.ORDERS_PER_ROUND;
  }

  /**
   * Describes the bounds that were exceeded. Pages grow until the retention of a day has passed,
   * but only by what the jobs have stored.
   */
  List<String> exceededBy(List<Usage> stages) {
    long results =
        (long) STAGES * roundsPerStage * HealthyShop.JOBS_PER_ROUND * HealthyShop.RESULT_BYTES;
    long logPerStage = locksPerStage() * LOG_BYTES_PER_LOCK;
    return Stream.of(
            new Bound("size of Redis", peak(stages, Usage::redis), redisBytes * 7 / 10),
            new Bound("growth of Redis", lateGrowth(stages, Usage::redis), redisBytes / 8),
            new Bound("growth of the heap", lateGrowth(stages, Usage::heap), HEAP_GROWTH),
            new Bound("size of the pages", peak(stages, Usage::pages), results * 3 / 2),
            new Bound("size of the Raft log", peak(stages, Usage::raftLog), 2 * logPerStage),
            new Bound(
                "growth of the Raft state", lateGrowth(stages, Usage::raftState), 32 * logPerStage))
        .filter(it -> it.bytes() > it.max())
        .map(it -> "%s: %d bytes, of at most %d".formatted(it.name(), it.bytes(), it.max()))
        .toList();
  }

  private static long lateGrowth(List<Usage> stages, ToLongFunction<Usage> figure) {
    return peak(stages, figure) - peak(stages.subList(0, STAGES / 2), figure);
  }

  private static long peak(List<Usage> stages, ToLongFunction<Usage> figure) {
    return stages.stream().mapToLong(figure).max().orElseThrow();
  }
}
