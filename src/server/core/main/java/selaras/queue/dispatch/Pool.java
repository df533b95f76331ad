package selaras.queue.dispatch;

import java.util.List;
import java.util.Optional;
import selaras.credit.CreditShares;
import selaras.queue.Consume;

/** The queues that share one credit. Deterministic; not thread-safe. */
final class Pool {
  final ByteWindow window;

  /** Whether it closes with its first result, as a long poll does. */
  final boolean isSingleUse;

  /** Where its effects go. The rules never use it. */
  final Object outlet;

  final LeaseOrder leases = new LeaseOrder();
  CreditShares shares = new CreditShares();
  List<Member> members = List.of();
  long latestNumber = -1;

  /** Whether its queues have random delays, which are meant for one grant. */
  boolean hasDelays;

  /** The grant that is being spent, or null. */
  OpenGrant open;

  /** A grant that has arrived before the last result of the open one, or null. */
  OpenGrant next;

  /** The queues of a grant that was replaced before it began. */
  Optional<List<PooledQueue>> passedOverQueues = Optional.empty();

  /** Whether it takes no more credit, and whether not even its leases in flight are wanted. */
  boolean isClosing;

  boolean isAbandoned;
  boolean isClosed;

  Pool(ByteWindow window, boolean isSingleUse, Object outlet) {
    this.window = window;
    this.isSingleUse = isSingleUse;
    this.outlet = outlet;
  }

  /** Returns whether a lease could begin now. */
  boolean canLease() {
    return open != null
        && !open.isCut
        && !isClosing
        && open.credit() > 0
        && (open.isStanding
            ? leases.admitsAnother() && open.rounds < Consume.Dispatch.MAX_CALLS
            : leases.isEmpty() && !open.hasResponses());
  }

  /** Returns whether the open grant may be spent on this queue. */
  boolean wants(Member member) {
    return open.grant.limitOf(member.queue.name()) > 0;
  }
}
