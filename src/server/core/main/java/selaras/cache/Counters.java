package selaras.cache;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/** The counters of a cache; cheap under contention. */
final class Counters {
  final LongAdder hits = new LongAdder();
  final LongAdder misses = new LongAdder();
  final LongAdder evictions = new LongAdder();
  final LongAdder invalidationsSent = new LongAdder();
  final LongAdder invalidationsReceived = new LongAdder();
  final LongAdder notKept = new LongAdder();
  final LongAdder repairs = new LongAdder();
  final LongAdder repairDrops = new LongAdder();
  private final Map<Mesi, Map<Mesi, LongAdder>> transitions = new EnumMap<>(Mesi.class);

  Counters() {
    for (Mesi from : Mesi.values()) {
      transitions.put(from, new ConcurrentSkipListMap<>());
    }
  }

  /** Counts a transition of a copy; does nothing if the two states are the same. */
  void transition(Mesi from, Mesi to) {
    if (from != to) {
      transitions.get(from).computeIfAbsent(to, first -> new LongAdder()).increment();
    }
  }

  /** Returns the number of transitions by old state, then by new state. */
  Map<Mesi, Map<Mesi, Long>> transitions() {
    Map<Mesi, Map<Mesi, Long>> all = new EnumMap<>(Mesi.class);
    transitions.forEach((from, row) -> {
      all.put(from, new EnumMap<>(Mesi.class));
      row.forEach((to, count) -> all.get(from).put(to, count.sum()));
    });
    return all;
  }
}
