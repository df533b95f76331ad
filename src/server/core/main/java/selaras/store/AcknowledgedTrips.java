package selaras.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a node knows of the round trips that the store has acknowledged to it. Each trip ends by
 * raising a counter in the store, and the node remembers the result. A store that later shows a
 * lower number has gone back. Since a store loses its latest changes first, it cannot lose a change
 * of a trip and keep the count of that trip.
 *
 * <p>A counter belongs to one node and serves one trip at a time. If trips shared a counter, those
 * at a new master could make up for one that the old master acknowledges late, and hide its loss.
 *
 * <p>Thread-safe.
 */
public final class AcknowledgedTrips {
  /**
   * The state of one counter.
   *
   * @param shard the part of the store that has the counter; a part is lost as a whole
   * @param index tells the counters of a shard apart
   * @param number the highest number that the store has acknowledged
   * @param atMillis the time of that acknowledgement
   */
  public record Count(int shard, int index, long number, long atMillis) {}

  private static final class Shard {
    final List<Count> counts = new ArrayList<>();
    final Deque<Integer> idle = new ArrayDeque<>();
  }

  private final Map<Integer, Shard> shards = new HashMap<>();

  /**
   * @param earlier the counts from before a restart of the node
   */
  public AcknowledgedTrips(List<Count> earlier) {
    for (Count count : earlier) {
      Shard shard = shards.computeIfAbsent(count.shard(), _ -> new Shard());
      while (shard.counts.size() <= count.index()) {
        addCounter(count.shard(), shard);
      }
      shard.counts.set(count.index(), count);
    }
  }

  private static void addCounter(int number, Shard shard) {
    shard.idle.push(shard.counts.size());
    shard.counts.add(new Count(number, shard.counts.size(), 0, 0));
  }

  /** Reserves a counter for a trip, until {@link #end}. */
  public synchronized Count begin(int shard) {
    Shard its = shards.computeIfAbsent(shard, _ -> new Shard());
    if (its.idle.isEmpty()) {
      addCounter(shard, its);
    }
    return its.counts.get(its.idle.pop());
  }

  /**
   * Releases the counter of a trip.
   *
   * @param number the new number of the counter, or 0 if the store has not acknowledged one
   */
  public synchronized void end(Count begun, long number, long nowMillis) {
    Shard shard = shards.get(begun.shard());
    if (number > 0) {
      shard.counts.set(begun.index(), new Count(begun.shard(), begun.index(), number, nowMillis));
    }
    shard.idle.push(begun.index());
  }

  /** Returns the counters that have counted a trip. */
  public synchronized List<Count> counts() {
    return shards.values().stream()
        .flatMap(shard -> shard.counts.stream())
        .filter(count -> count.number() > 0)
        .toList();
  }

  /**
   * Compares counts with the store. A counter that has gone back continues from the stored number,
   * so that each loss is returned once.
   *
   * @param known what {@link #counts} had returned before the store was read
   * @param stored the number of each of these counters in the store
   * @param intactAtMillis when the store was last found complete, or 0 if that is unknown
   */
  public synchronized Optional<DataLoss> compare(
      List<Count> known, List<Long> stored, long intactAtMillis) {
    long trips = 0;
    long untilMillis = 0;
    for (int i = 0; i < known.size(); i++) {
      Count count = known.get(i);
      if (stored.get(i) < count.number()) {
        trips += count.number() - stored.get(i);
        untilMillis = Math.max(untilMillis, count.atMillis());
        lower(count, stored.get(i));
      }
    }
    return trips == 0
        ? Optional.empty()
        : Optional.of(new DataLoss(trips, Math.min(intactAtMillis, untilMillis), untilMillis));
  }

  private void lower(Count count, long number) {
    shards
        .get(count.shard())
        .counts
        .set(count.index(), new Count(count.shard(), count.index(), number, count.atMillis()));
  }

  /** Forgets these counts, which are all of one shard, unless a trip has used the shard since. */
  public synchronized void forget(List<Count> known) {
    int number = known.getFirst().shard();
    Shard shard = shards.get(number);
    if (shard.idle.size() == shard.counts.size()
        && shard.counts.stream().allMatch(it -> it.number() == 0 || known.contains(it))) {
      shards.remove(number);
    }
  }
}
