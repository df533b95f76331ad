package selaras.queue.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import selaras.queue.Delivery;
import selaras.queue.Partition;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;

/** Returns the messages of a dead-letter queue to the queues in which they failed. Thread-safe. */
public final class OriginRedrives {
  private static final int AT_ONCE = 100;
  private static final long TURN_NANOS = Duration.ofSeconds(3).toNanos();

  private final QueueCatalog catalog;
  private final MessageMover mover;
  private final int maxPerCall;

  public OriginRedrives(QueueCatalog catalog, MessageMover mover, int maxPerCall) {
    this.catalog = catalog;
    this.mover = mover;
    this.maxPerCall = maxPerCall;
  }

  /**
   * Moves ready messages for a few seconds at most, and returns how many. One whose queue is full
   * or gone stays, and so do the later ones for its partition, which would pass it.
   *
   * @param untilMillis messages that arrived later stay, since they may have been redriven already
   * @param isAllowed tells the queues to which messages may go
   */
  public int redrive(String queue, long untilMillis, Predicate<String> isAllowed) {
    long start = System.nanoTime();
    Set<String> staying = new LinkedHashSet<>(); // only receipts, since the texts may be large
    Set<Partition> refusing = new HashSet<>();
    int moved = 0;
    try {
      while (moved + staying.size() < maxPerCall && System.nanoTime() - start < TURN_NANOS) {
        List<Delivery> leased =
            mover.lease(queue, AT_ONCE, Optional.of(DeadLetterHistory.HAS_ORIGIN));
        if (leased.isEmpty()) {
          break;
        }
        leased.forEach(it -> staying.add(it.receipt().toString()));
        var old = leased.stream().filter(it -> it.producedMillis() <= untilMillis).toList();
        for (var its : byOrigin(queue, old).entrySet()) {
          Partition origin = its.getKey();
          int taken =
              refusing.contains(origin) || !isAllowed.test(origin.queue())
                  ? 0
                  : mover.redrive(queue, origin.queue(), its.getValue(), staying);
          if (taken < its.getValue().size()) {
            refusing.add(origin);
          }
          moved += taken;
        }
      }
    } finally {
      mover.handBack(queue, staying); // only now, or they would come again and again
    }
    return moved;
  }

  /** Leaves out the messages that have no origin, or one that is gone. */
  private Map<Partition, List<Delivery>> byOrigin(String source, List<Delivery> deliveries) {
    Map<String, Optional<QueueDefinition>> definitions = new HashMap<>();
    Map<Partition, List<Delivery>> byOrigin = new HashMap<>();
    for (Delivery delivery : deliveries) {
      DeadLetterHistory.originOf(delivery.message())
          .flatMap(origin ->
              definitions
                  .computeIfAbsent(origin, catalog::latest)
                  .map(it ->
                      it.partitionFor(
                          origin,
                          DeadLetterHistory.redriven(source, delivery, origin, it).routingKey(""))))
          .ifPresent(it -> byOrigin.computeIfAbsent(it, any -> new ArrayList<>()).add(delivery));
    }
    return byOrigin;
  }
}
