package selaras.queue.dispatch;

import java.util.Optional;
import selaras.access.Owner;
import selaras.credit.CreditShares;
import selaras.queue.Consume;

/** One queue of one pool. */
final class Member extends CreditShares.Share {
  final Pool pool;
  final PooledQueue queue;
  final Line line;

  /** Its rank in the line; lower goes first. It changes only while the member is not waiting. */
  long ticket;

  /** Whether it counts against the limits of waiting consumers. */
  boolean hasPlace;

  /** Whether its next credit is spent at once, even if the queue is known to be empty. */
  boolean mustLook;

  Member(Pool pool, CreditShares shares, PooledQueue queue, Line line, long ticket) {
    super(shares, queue.priority(), queue.weight());
    this.pool = pool;
    this.queue = queue;
    this.line = line;
    this.ticket = ticket;
    this.mustLook = queue.isRefused();
  }

  /** Returns the mark of its program, if its consumer has a name. */
  Optional<String> program() {
    return queue.terms().caller().consumer().map(it -> it.name().programMark());
  }

  /** A stream counts for no principal here, since streams have a limit of their own. */
  Owner placeOwner() {
    Consume.Caller caller = queue.terms().caller();
    return caller.watcher().isEmpty() ? caller.owner() : Owner.NOBODY;
  }
}
