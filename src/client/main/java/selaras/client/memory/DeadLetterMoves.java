package selaras.client.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.client.memory.StoredMessage.State;
import selaras.selector.Selector;

/** Moves dead letters to a dead-letter queue, and from there back to where they have failed. */
final class DeadLetterMoves {
  private static final long LEASE_MILLIS = 30_000;
  private static final ConsumeRequest WITH_ORIGIN =
      new ConsumeRequest(
          ConsumeRequest.LARGEST_BATCH,
          LEASE_MILLIS,
          Optional.empty(),
          Optional.of(Selector.of("selaras_origin IS NOT NULL")),
          Optional.empty(),
          1,
          0);

  private DeadLetterMoves() {}

  /** Moves as many dead letters as one call can store in the target, and returns their number. */
  static int toDeadLetterQueue(String name, InMemoryQueue source, InMemoryQueue target, long now) {
    List<StoredMessage> letters =
        source.states().in(State.DEAD).stream().limit(target.room()).toList();
    for (StoredMessage letter : letters) {
      source.states().remove(letter, now);
      target.add(letter.content.revivedAwayFrom(name, letter.history(now)), now);
    }
    return letters.size();
  }

  /**
   * Moves the ready messages back that have an origin, and returns their number. One whose origin
   * is full or gone stays, with the later ones of its key or group.
   *
   * @param beginsBatch whether the room of its origin is looked at anew before a message. A node
   *     may cut its batches anywhere, and a batch that begins below a limit of bytes is taken whole
   */
  static int toOrigins(
      InMemoryQueue source,
      Function<String, Optional<InMemoryQueue>> queues,
      Predicate<StoredMessage> beginsBatch,
      long now) {
    List<StoredMessage> staying = new ArrayList<>();
    int moved = 0;
    for (List<StoredMessage> batch;
        !(batch = source.leaseForOperator(WITH_ORIGIN, now)).isEmpty(); ) {
      Map<InMemoryQueue, Long> rooms = new HashMap<>();
      for (StoredMessage message : batch) {
        InMemoryQueue origin = message.content.origin().flatMap(queues).orElse(null);
        if (beginsBatch.test(message)) {
          rooms.remove(origin);
        }
        if (origin != null && rooms.computeIfAbsent(origin, InMemoryQueue::room) > 0) {
          rooms.merge(origin, -1L, Long::sum);
          origin.add(message.content.revivedAtOrigin(), now);
          source.acknowledge(message, now);
          moved++;
        } else {
          staying.add(message);
        }
      }
    }
    staying.forEach(source::handBack);
    return moved;
  }
}
