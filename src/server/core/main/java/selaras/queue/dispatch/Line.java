package selaras.queue.dispatch;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.policy.ConsumerName;
import selaras.selector.Selector;

/**
 * The consumers on this node that want the same messages of a queue, and what is known about those
 * messages. One lease at a time finds out whether there are any. Each lease that leaves messages
 * behind allows one more in flight, so a backlog reaches all consumers within a few round trips.
 * Deterministic; not thread-safe.
 */
final class Line {
  private static final int MAX_WIDTH = 64;

  /** Only one regular check in so many is made for pools, where it takes other queues' credit. */
  private static final int CHECKS_OF_POOLS = 5;

  /** What the consumers of a line share. One that holds groups waits for messages of its own. */
  record Key(Optional<Selector> selector, Optional<ConsumerName> holder) {
    static final Key PLAIN = new Key(Optional.empty(), Optional.empty());

    static Key of(Consume terms) {
      var holder = terms.caller().consumer().filter(any -> terms.holdsGroups());
      return new Key(terms.selector(), holder.map(Consume.Named::name));
    }
  }

  /**
   * The state of the line when a lease began.
   *
   * @param event the dispatcher's count of events
   * @param isTurn whether the lease was made for the line, and so keeps others from making one
   */
  record Look(long event, long signals, boolean isTurn) {}

  final AwaitedQueue queue;
  final Key key;

  /** Those who had credit when they joined. One that has lost it is dropped at its turn. */
  final NavigableSet<Member> waiting = new TreeSet<>(Comparator.comparingLong(it -> it.ticket));

  /** The members of pools with several queues, which may be busy with another one. */
  final Set<Member> watchers = new LinkedHashSet<>();

  /** The members of all pools, including those without credit. */
  int members;

  /** Whether a waiting member only needs to know that the queue is empty, and then ends. */
  boolean hasOverdue;

  private final KnownEmptiness emptiness = new KnownEmptiness();
  private int turns;
  private int width = 1;
  private boolean isOnlyDoubted;
  private int skippedChecks;
  private long emptyAtEvent = -1;
  private long neededBytes;
  private long latestBytes;

  /** The round trip of the latest lease that follows sends, and how many more sends it covers. */
  private Object ride;

  private int rideRoom;

  Line(AwaitedQueue queue, Key key) {
    this.queue = queue;
    this.key = key;
  }

  boolean isAwaited() {
    return !waiting.isEmpty() || !watchers.isEmpty();
  }

  /** Returns the members whose consumers are asking for messages. */
  Stream<Member> askers() {
    return Stream.concat(waiting.stream(), watchers.stream().filter(it -> it.pool.open != null));
  }

  boolean mayHaveMessages() {
    return !emptiness.isEmpty() && !queue.isHeld();
  }

  /** Returns whether more than a regular check suggests that there are messages. */
  boolean hasNews() {
    return !emptiness.isEmpty() && !isOnlyDoubted;
  }

  boolean hasBacklog() {
    return width > 1;
  }

  /** Returns whether the first in line should lease now. */
  boolean isDue() {
    return mayHaveMessages() && turns < width;
  }

  boolean admitsRide() {
    return !queue.isHeld() && turns < MAX_WIDTH;
  }

  /** Counts a notification, which may name a new message. */
  void signal(String message) {
    isOnlyDoubted = false;
    emptiness.signal(message);
  }

  /** Asks for a lease although nothing was announced. */
  void doubt() {
    if (emptiness.isEmpty()) {
      emptiness.signal("");
      isOnlyDoubted = true;
    }
  }

  /** Takes a regular check that has not found the queue to be empty. */
  void checked() {
    boolean isSkipped =
        waiting.stream().allMatch(it -> it.pool.members.size() > 1)
            && ++skippedChecks < CHECKS_OF_POOLS;
    if (!isSkipped) {
      skippedChecks = 0;
      doubt();
    }
  }

  /** Returns whether a lease in the same round trip has credit left for these sends. */
  boolean joinsRide(Object roundTrip, int messages) {
    boolean joins = roundTrip.equals(ride) && rideRoom >= messages;
    rideRoom -= joins ? messages : 0;
    return joins;
  }

  void beganRide(Object roundTrip, int room) {
    ride = roundTrip;
    rideRoom = room;
  }

  Look begin(long event, boolean isTurn) {
    turns += isTurn ? 1 : 0;
    return new Look(event, emptiness.signals(), isTurn);
  }

  /** Ends a lease that says nothing about the queue. */
  void failed(Look look) {
    end(look, false);
  }

  void didNotFit(Look look, long bytes) {
    end(look, false);
    neededBytes = bytes;
    signal("");
  }

  void leased(Look look, List<Delivery> found) {
    boolean leftMore = !found.isEmpty() && !found.getLast().isLast();
    end(look, leftMore);
    emptiness.consumed(look.signals(), found);
    isOnlyDoubted = false;
    neededBytes = 0;
    if (!found.isEmpty()) {
      latestBytes = Delivery.chars(found.subList(0, 1));
    }
    if (!leftMore) {
      foundEmpty(look.event());
    }
  }

  private void end(Look look, boolean leftMore) {
    turns -= look.isTurn() ? 1 : 0;
    width = leftMore ? Math.min(width + 1, MAX_WIDTH) : 1;
    ride = null;
    Invariants.require(turns >= 0, "a lease has ended twice");
  }

  /** Notes that a call which began at this event has left no message. */
  void foundEmpty(long event) {
    emptyAtEvent = Math.max(emptyAtEvent, event);
  }

  boolean wasEmptyAfter(long event) {
    return emptyAtEvent > event;
  }

  /** Returns the size of the next message, if the store has reported it, and else 0. */
  long neededBytes() {
    return neededBytes;
  }

  /** Returns a reservation that is likely to be enough for the next message. */
  long expectedBytes() {
    return latestBytes + latestBytes / 8;
  }
}
