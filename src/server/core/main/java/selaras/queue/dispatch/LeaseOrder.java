package selaras.queue.dispatch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Puts the leases of one pool in the order in which the store has made them. Calls that overlap can
 * run in any order, and their responses can arrive in any other.
 *
 * <p>A lease says at which position of its queue's deliveries it has ended. If it begins where the
 * previous one has ended, no other lease lies between them, and it is passed on at once. Otherwise
 * it waits until all leases in flight have ended, and no further one begins meanwhile.
 * Deterministic; not thread-safe.
 */
final class LeaseOrder {
  /** Two round trips are in flight at a time, and the third lease waits for the next one. */
  private static final int MAX_IN_FLIGHT = 3;

  private final Deque<LeaseCall> open = new ArrayDeque<>();

  /** The position of the latest messages that were passed on, or 0 if it is unknown. */
  private long position;

  void add(LeaseCall lease) {
    open.add(lease);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns the leases that were not passed on yet, in the order in which they began. */
  Iterable<LeaseCall> open() {
    return open;
  }

  /** Returns the number of the first lease that was not passed on, if there is any. */
  int firstNumberOr(int next) {
    return open.isEmpty() ? next : open.getFirst().command.dispatch().number();
  }

  /** Returns whether a lease may overlap the open ones. */
  boolean admitsAnother() {
    return open.isEmpty()
        || (position > 0
            && open.size() < MAX_IN_FLIGHT
            && open.stream().noneMatch(it -> it.hasEnded));
  }

  /** Removes the first leases, as far as nothing can lie between them. */
  List<LeaseCall> takeConsecutive() {
    List<LeaseCall> taken = new ArrayList<>();
    while (!open.isEmpty() && isNext(open.getFirst())) {
      taken.add(pass(open.removeFirst()));
    }
    return taken;
  }

  private boolean isNext(LeaseCall lease) {
    return lease.hasEnded
        && lease.refusal == null
        && (lease.deliveries.isEmpty()
            || (position > 0 && lease.position() == position + lease.deliveries.size()));
  }

  /** Removes all leases if they have all ended, and else none. */
  List<LeaseCall> takeAllIfEnded(boolean areOfOneQueue) {
    if (!open.stream().allMatch(it -> it.hasEnded)) {
      return List.of();
    }
    List<LeaseCall> all = new ArrayList<>(open);
    open.clear();
    if (areOfOneQueue) {
      all.sort(Comparator.comparingLong(LeaseCall::position));
      all.forEach(this::pass);
    }
    return all;
  }

  private LeaseCall pass(LeaseCall lease) {
    position = lease.deliveries.isEmpty() ? position : lease.position();
    return lease;
  }

  /** Forgets the position, since the pool has other queues now. */
  void reset() {
    position = 0;
  }
}
