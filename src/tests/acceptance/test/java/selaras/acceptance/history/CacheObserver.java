package selaras.acceptance.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A record of plain reads and acknowledged writes, from which the staleness of the reads is
 * computed. All times are from one clock. Thread-safe while it records.
 */
final class CacheObserver {
  /** A write that was acknowledged at the time {@code completed}. */
  private record Done(long version, long completed, boolean strict) {}

  /** The result of a plain read that was sent at the time {@code invoked}. */
  private record Seen(String key, long version, long invoked, String where) {}

  private final Map<String, ConcurrentLinkedQueue<Done>> writes = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<Seen> reads = new ConcurrentLinkedQueue<>();

  void written(String key, long version, long completed, boolean strict) {
    writes
        .computeIfAbsent(key, k -> new ConcurrentLinkedQueue<>())
        .add(new Done(version, completed, strict));
  }

  void read(String key, long version, long invoked, String where) {
    reads.add(new Seen(key, version, invoked, where));
  }

  /**
   * Returns the staleness of each read in nanoseconds, in ascending order. The staleness is the
   * time for which a newer version had already been acknowledged when the read was sent.
   */
  List<Long> staleness() {
    Map<String, TreeMap<Long, Long>> firstDone = new TreeMap<>();
    writes.forEach((key, all) -> {
      TreeMap<Long, Long> done = new TreeMap<>();
      all.forEach(write -> done.merge(write.version(), write.completed(), Math::min));
      // a later version may have been acknowledged earlier
      long soonest = Long.MAX_VALUE;
      for (var entry : done.descendingMap().entrySet()) {
        soonest = Math.min(soonest, entry.getValue());
        entry.setValue(soonest);
      }
      firstDone.put(key, done);
    });
    List<Long> staleness = new ArrayList<>();
    for (Seen seen : reads) {
      var newer = firstDone.getOrDefault(seen.key(), new TreeMap<>()).higherEntry(seen.version());
      staleness.add(newer == null ? 0 : Math.max(0, seen.invoked() - newer.getValue()));
    }
    staleness.sort(null);
    return staleness;
  }

  /**
   * Returns the plain reads that were sent after a strict write was acknowledged, but found an
   * older version.
   */
  List<String> staleAfterStrictWrites() {
    return reads.stream()
        .filter(seen ->
            writes.getOrDefault(seen.key(), new ConcurrentLinkedQueue<>()).stream()
                .anyMatch(write ->
                    write.strict()
                        && write.version() > seen.version()
                        && write.completed() < seen.invoked()))
        .map(Seen::toString)
        .toList();
  }
}
