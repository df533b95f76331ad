package selaras.queue.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import selaras.queue.Delivery;
import selaras.queue.QueueBusyException;
import selaras.queue.dispatch.CreditGrant.Certainty;
import selaras.queue.dispatch.GrantResult.Consumed;
import selaras.queue.dispatch.GrantResult.Refused;
import selaras.queue.policy.DoesNotFitException;
import selaras.queue.policy.PollWithdrawnException;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreUnavailableException.Extent;

/**
 * The rules of the dispatcher. Each method that is not private is an event, and {@link #finish}
 * then returns its effects. This class follows the grants from their arrival to their results, and
 * leaves the choice of leases to {@link Turns}. Deterministic; not thread-safe.
 */
final class DispatchState {
  /** How much longer than its wait a grant tries to get a look at its queues. */
  static final Duration GRACE = Duration.ofSeconds(2);

  private final List<Effect> effects = new ArrayList<>();
  private final Timeline timeline = new Timeline();
  private final SequencedSet<Pool> pools = new LinkedHashSet<>();
  private final SequencedSet<Pool> changed = new LinkedHashSet<>();
  private final AwaitedQueues queues;
  private final Turns turns;
  private boolean isStopped;

  DispatchState(DispatchLimits limits) {
    this.queues = new AwaitedQueues(limits, timeline, effects::add, changed::add);
    this.turns = new Turns(limits, timeline, queues, effects::add, changed::add);
  }

  /** Begins an event. The time never goes back. */
  void begin(long nanos) {
    timeline.advanceTo(nanos);
  }

  /** Applies the rules until nothing changes, and returns what has to be done. */
  List<Effect> finish() {
    do {
      while (!changed.isEmpty()) {
        advance(changed.removeFirst());
      }
    } while (turns.serveNext() || !changed.isEmpty());
    List<Effect> all = List.copyOf(effects);
    effects.clear();
    return all;
  }

  /** Takes the events that concern queues: notifications, checks and hand-backs. */
  AwaitedQueues queues() {
    return queues;
  }

  AwaitedQueues.Check beginCheck() {
    return queues.beginCheck(turns::canLease);
  }

  /** Takes the events that concern leases: sends, and released bytes. */
  Turns turns() {
    return turns;
  }

  long nextDeadline() {
    return timeline.next();
  }

  void runDeadlines() {
    timeline.runDue();
  }

  /** Notes that an event concerns a pool, which may be its first. */
  private void touch(Pool pool) {
    if (!pool.isClosed) {
      pools.add(pool);
      changed.add(pool);
      pool.isClosing |= isStopped;
    }
  }

  void grant(Pool pool, CreditGrant grant) {
    touch(pool);
    if (grant.number() > pool.latestNumber && !pool.isClosing) {
      pool.latestNumber = grant.number();
      supersede(pool);
      pool.next = new OpenGrant(grant, timeline.now(), timeline.event());
    } else if (pool.open != null && pool.open.grant.number() == grant.number()) {
      pool.open.raise(grant.max());
    }
  }

  /** Makes way for a further grant. One that is passed over ends at once, but its queues count. */
  private void supersede(Pool pool) {
    if (pool.open != null) {
      pool.open.isCut = true;
    }
    if (pool.next != null) {
      pool.passedOverQueues = pool.next.grant.queues().or(() -> pool.passedOverQueues);
      report(pool, pool.next, 0);
    }
  }

  /** Ends a grant now. One that has not arrived yet, on an acknowledgement, will be ignored. */
  void end(Pool pool, int id, long number) {
    grant(pool, CreditGrant.empty(id, number));
    for (OpenGrant it : new OpenGrant[] {pool.open, pool.next}) {
      if (it != null && it.grant.number() == number) {
        it.isCut = true;
      }
    }
  }

  /** Takes no more credit. Leases in flight are still reported, but a grant without any is not. */
  void close(Pool pool) {
    touch(pool);
    pool.isClosing = true;
  }

  /** Closes a pool whose consumer has gone. What is still leased for it returns to its queues. */
  void abandon(Pool pool) {
    if (!pool.isAbandoned && !pool.isClosed) {
      pool.isAbandoned = true;
      for (LeaseCall lease : pool.leases.open()) {
        lease.holdsQueue = true;
        lease.member.line.queue.hold();
      }
      effects.add(new Effect.Closed(pool));
      close(pool);
    }
  }

  /** Closes all pools, including those that open later. */
  void stop() {
    isStopped = true;
    pools.forEach(this::close);
  }

  void abandonAll() {
    pools.forEach(this::abandon);
  }

  boolean isQuiet() {
    return pools.isEmpty() && !queues.isAnyHeld();
  }

  void leased(LeaseCall lease, List<Delivery> found) {
    lease.deliveries = found;
    Member member = lease.member;
    turns.leased(lease);
    // an acknowledgement releases the next message of its key, and the next grant comes with it
    member.mustLook = found.stream().anyMatch(it -> it.message().key().isPresent());
    member.pool.open.isCut |=
        member.mustLook || (member.pool.isSingleUse && !lease.command.waits());
    ended(lease);
  }

  void failed(LeaseCall lease, Throwable why) {
    Member member = lease.member;
    if (why instanceof DoesNotFitException it) {
      turns.didNotFit(lease, it.bytes());
    } else if (why instanceof PollWithdrawnException) {
      turns.failed(lease);
      member.pool.open.isCut = true;
    } else {
      turns.failed(lease);
      lease.refusal = why;
      member.pool.open.isCut = true;
      // A refused consumer has to keep asking. But all must not bypass the line after an outage.
      member.mustLook |= !(why instanceof StoreUnavailableException);
      if (why instanceof StoreUnavailableException it
          && StoreUnavailableException.extentOf(it) != Extent.CALL) {
        refuseVerifying(member.line, new StoreUnavailableException(it.getMessage(), false, it));
      }
    }
    ended(lease);
  }

  /** Tells those who rely on the line's leases that the queue cannot be reached. */
  private void refuseVerifying(Line line, Throwable why) {
    for (Member member : line.waiting) {
      Pool pool = member.pool;
      if (pool.canLease()
          && pool.leases.isEmpty()
          && pool.open.grant.certainty() != Certainty.TRUSTING) {
        pool.open.endWith(new Refused(line.queue.name, pool.open.commandOf(member), why));
        changed.add(pool);
      }
    }
  }

  private void ended(LeaseCall lease) {
    Pool pool = lease.member.pool;
    Invariants.require(!lease.hasEnded, "a lease has ended twice");
    lease.hasEnded = true;
    pool.open.spend(lease.deliveries.size() - lease.command.max());
    changed.add(pool);
  }

  private void advance(Pool pool) {
    while (!pool.isClosed) {
      OpenGrant open = pool.open;
      if (open != null) {
        collect(pool, open);
      }
      if (open != null && pool.leases.isEmpty() && isOver(pool, open)) {
        finishGrant(pool, open);
      } else if (open != null && open.isStanding && hasDeliveries(pool, open)) {
        report(pool, open, pool.leases.firstNumberOr(open.rounds));
      } else if (open == null && pool.isClosing) {
        remove(pool);
      } else if (open == null && pool.next != null) {
        beginGrant(pool);
      } else {
        turns.offer(pool);
        return;
      }
    }
  }

  /** A refusal is not reported before the end, and comes only when no lease is in flight. */
  private static boolean hasDeliveries(Pool pool, OpenGrant open) {
    return open.hasResponses() && !pool.isAbandoned && !open.isRefused();
  }

  /** Takes the leases whose turn it is to be reported. */
  private void collect(Pool pool, OpenGrant open) {
    if (open.isStanding) {
      pool.leases.takeConsecutive().forEach(it -> collect(open, it, pool.isAbandoned));
      if (open.hasResponses() && !open.isRefused() && hasRefusal(pool.leases.open())) {
        return; // these messages are reported first
      }
    }
    List<LeaseCall> rest = pool.leases.takeAllIfEnded(pool.members.size() == 1);
    // a lease that has failed, wholly or in part, may have taken messages that come before others
    boolean isUnwanted =
        pool.isAbandoned || (open.isStanding && (hasRefusal(rest) || hasUnknownOrder(rest)));
    rest.forEach(it -> collect(open, it, isUnwanted));
  }

  private static boolean hasUnknownOrder(List<LeaseCall> leases) {
    List<LeaseCall> delivering = leases.stream().filter(it -> !it.deliveries.isEmpty()).toList();
    return delivering.size() > 1 && delivering.stream().anyMatch(it -> it.position() == 0);
  }

  private static boolean hasRefusal(Iterable<LeaseCall> leases) {
    for (LeaseCall lease : leases) {
      if (lease.refusal != null) {
        return true;
      }
    }
    return false;
  }

  private void collect(OpenGrant open, LeaseCall lease, boolean isUnwanted) {
    if (lease.refusal != null) {
      open.endWith(new Refused(lease.queue(), open.commandOf(lease.member), lease.refusal));
    } else if (isUnwanted) {
      turns.release(List.of(lease.claim));
      // under a request ID, they stay leased for the client, which may repeat its request
      if (lease.command.requestId().isEmpty()) {
        queues.handBack(lease.queue(), lease.deliveries);
      }
    } else if (!lease.deliveries.isEmpty()) {
      open.add(lease);
    }
    if (lease.holdsQueue) {
      queues.endHold(lease.queue());
    }
  }

  private boolean isOver(Pool pool, OpenGrant open) {
    return open.isCut
        || pool.isClosing
        || (open.hasResponses() && !open.isStanding)
        || (open.isOverdue && isCertain(pool, open));
  }

  /** Returns whether a grant may end without messages. If not, it sees to a look. */
  private boolean isCertain(Pool pool, OpenGrant open) {
    boolean isCertain = true;
    for (Member member : pool.members) {
      if (pool.wants(member) && member.mustLook) {
        isCertain = false;
      } else if (pool.wants(member) && !member.line.wasEmptyAfter(open.arrivedEvent)) {
        queues.verify(member);
        isCertain = false;
      }
    }
    return isCertain;
  }

  private void beginGrant(Pool pool) {
    OpenGrant open = pool.next;
    pool.open = open;
    pool.next = null;
    open.grant
        .queues()
        .or(() -> pool.passedOverQueues)
        .ifPresentOrElse(it -> turns.seat(pool, it), () -> turns.keepSeats(pool));
    pool.passedOverQueues = Optional.empty();
    open.isStanding =
        open.grant.isStanding()
            && open.grant.certainty() == Certainty.TRUSTING
            && pool.members.size() == 1;
    if (open.grant.certainty() == Certainty.LOOKING) {
      pool.members.forEach(it -> it.mustLook |= pool.wants(it));
    }
    long end = open.arrivedNanos + open.grant.waitAtMost().toNanos();
    if (end <= timeline.now()) {
      becomeOverdue(pool, open);
    } else {
      open.deadline = timeline.at(end, () -> becomeOverdue(pool, open));
    }
  }

  private void becomeOverdue(Pool pool, OpenGrant open) {
    open.isOverdue = true;
    open.isCut |= open.grant.certainty() == Certainty.TRUSTING;
    open.deadline = timeline.at(timeline.now() + GRACE.toNanos(), () -> giveUp(pool, open));
    changed.add(pool);
  }

  private void giveUp(Pool pool, OpenGrant open) {
    open.isCut = true;
    open.hasGivenUp = true;
    changed.add(pool);
  }

  private void finishGrant(Pool pool, OpenGrant open) {
    pool.open = null;
    timeline.cancel(open.deadline);
    // a consumer that asks for the state of the queue now must not be told that it is empty
    if (open.hasGivenUp && !open.hasResponses() && open.grant.waitAtMost().isZero()) {
      pool.members.stream()
          .filter(it -> it.mustLook && open.grant.limitOf(it.queue.name()) > 0)
          .forEach(it -> open.endWith(new Refused(it.queue.name(), open.commandOf(it), busy())));
    }
    if (!pool.isAbandoned && (open.hasResponses() || !pool.isClosing)) {
      report(pool, open, 0);
      pool.isClosing |= pool.isSingleUse;
    }
  }

  private static QueueBusyException busy() {
    return new QueueBusyException("consumers have not read the messages they were sent before");
  }

  private void report(Pool pool, OpenGrant open, int nextLease) {
    if (!open.hasResponses() && pool.members.size() == 1) {
      Member sole = pool.members.getFirst();
      open.endWith(new Consumed(sole.queue.name(), open.commandOf(sole), List.of()));
    }
    effects.add(open.takeResult(pool, nextLease));
  }

  private void remove(Pool pool) {
    turns.seat(pool, List.of());
    pools.remove(pool);
    pool.isClosed = true;
    if (!pool.isAbandoned) {
      effects.add(new Effect.Closed(pool));
    }
  }

  /** Throws unless every consumer with credit is in a line, and none waits beside a message. */
  void checkInvariants() {
    pools.forEach(turns::checkInvariants);
  }
}
