package selaras.client.memory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** The pause, the holds, the rates and the limits of keys of one queue. Not thread-safe. */
final class DeliveryPace {
  private static final long PAUSED = Long.MAX_VALUE;

  private final PermitBucket ofQueue = new PermitBucket();
  private final Map<Optional<String>, Lane> lanes = new HashMap<>();
  private Limits limits = Limits.NONE;
  private long stoppedUntil;
  private long lastTicket;
  private long lookedAt;

  /** The members of a definition that set the pace. */
  record Limits(
      Optional<PermitBucket.Terms> rate,
      Optional<PermitBucket.Terms> keyRate,
      long keyInFlight,
      boolean takesTurns) {
    static final Limits NONE =
        new Limits(Optional.empty(), Optional.empty(), Integer.MAX_VALUE, false);

    static Limits of(CallArguments call) {
      boolean limitsKeys =
          call.members().has("key_rate") || call.members().has("key_in_flight_max");
      return new Limits(
          PermitBucket.Terms.of(call, "rate"),
          PermitBucket.Terms.of(call, "key_rate"),
          call.number("key_in_flight_max", Integer.MAX_VALUE, 1, Integer.MAX_VALUE),
          call.members().has("key_turns") ? call.flag("key_turns") : limitsKeys);
    }
  }

  /** What is known of one key, or of the messages without a key. */
  private static final class Lane {
    final PermitBucket permits = new PermitBucket();
    long heldUntil;

    /** Its place in the turns, or 0 while it has nothing to deliver. */
    long ticket;
  }

  void limit(Limits changed) {
    limits = changed;
  }

  void pause() {
    stoppedUntil = PAUSED;
  }

  /** Holds the queue or a key until a time, unless it is held for longer. */
  void hold(Optional<String> key, long until) {
    if (key.isPresent()) {
      lane(key).heldUntil = Math.max(lane(key).heldUntil, until);
    } else {
      stoppedUntil = Math.max(stoppedUntil, until);
    }
  }

  void resume(Optional<String> key) {
    if (key.isPresent()) {
      lane(key).heldUntil = 0;
    } else {
      stoppedUntil = 0;
    }
  }

  private Lane lane(Optional<String> key) {
    return lanes.computeIfAbsent(key, any -> new Lane());
  }

  boolean isPaused() {
    return stoppedUntil == PAUSED;
  }

  /** Returns whether the first ready messages can be delivered without a look at the others. */
  boolean isFree() {
    return stoppedUntil == 0 && lanes.isEmpty() && limits.equals(Limits.NONE);
  }

  /**
   * Chooses the messages of a consumer, and counts them as delivered.
   *
   * @param ready all that it could have, in the usual order
   * @param unavailable the messages that are leased or delayed
   */
  List<StoredMessage> choose(
      List<StoredMessage> ready, Collection<StoredMessage> unavailable, int most, long now) {
    lookedAt = now;
    Map<Optional<String>, Long> leases = new HashMap<>();
    unavailable.stream()
        .filter(it -> it.isLeased)
        .forEach(it -> leases.merge(it.key, 1L, Long::sum));
    List<StoredMessage> left = new ArrayList<>(ready);
    List<StoredMessage> chosen = new ArrayList<>();
    while (chosen.size() < most && queueFreeAt() <= now) {
      left.removeIf(
          it ->
              it.key.isPresent()
                  && (freeAt(lane(it.key)) > now
                      || leases.getOrDefault(it.key, 0L) >= limits.keyInFlight()));
      if (left.isEmpty()) {
        break;
      }
      StoredMessage next = limits.takesTurns() ? inTurn(left) : left.get(0);
      left.remove(next);
      chosen.add(next);
      leases.merge(next.key, 1L, Long::sum);
      limits.rate().ifPresent(rate -> ofQueue.take(rate, now));
      limits.keyRate().ifPresent(rate -> lane(next.key).permits.take(rate, now));
    }
    return chosen;
  }

  /** Returns the first message of the key whose turn it is, and lets that key go to the back. */
  private StoredMessage inTurn(List<StoredMessage> messages) {
    StoredMessage next = messages.get(0);
    for (StoredMessage it : messages) {
      Lane lane = lane(it.key);
      lane.ticket = lane.ticket == 0 ? ++lastTicket : lane.ticket;
      next = it.priority == next.priority && lane.ticket < lane(next.key).ticket ? it : next;
    }
    lane(next.key).ticket = ++lastTicket;
    return next;
  }

  private long queueFreeAt() {
    return Math.max(stoppedUntil, limits.rate().map(ofQueue::nextAt).orElse(0L));
  }

  private long freeAt(Lane lane) {
    return Math.max(lane.heldUntil, limits.keyRate().map(lane.permits::nextAt).orElse(0L));
  }

  /** Returns the earliest time at which a consumer that has got nothing may get a message. */
  long nextDue() {
    return LongStream.concat(
            LongStream.of(queueFreeAt()), lanes.values().stream().mapToLong(this::freeAt))
        .filter(time -> time > lookedAt)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
