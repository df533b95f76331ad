package selaras.queue.dispatch;

import static java.util.stream.Collectors.partitioningBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import selaras.access.LimitReached;
import selaras.credit.CreditShares;
import selaras.queue.Consume;
import selaras.queue.Delivery;

/**
 * Decides which lease begins next. A member with credit is always in one of three places: in its
 * line, among those who wait for bytes, or in a lease. Deterministic; not thread-safe.
 */
final class Turns {
  /** What a message costs beside its body and properties. */
  private static final long BYTES_PER_MESSAGE = 256;

  private final DispatchLimits limits;
  private final Timeline timeline;
  private final AwaitedQueues queues;
  private final Consumer<Effect> effects;
  private final Consumer<Pool> changed;
  private final ByteBudget budget;

  /**
   * @param changed is told of a pool whose grant may have ended, or may be spent further
   */
  Turns(
      DispatchLimits limits,
      Timeline timeline,
      AwaitedQueues queues,
      Consumer<Effect> effects,
      Consumer<Pool> changed) {
    this.limits = limits;
    this.timeline = timeline;
    this.queues = queues;
    this.effects = effects;
    this.changed = changed;
    this.budget = new ByteBudget(limits.nodeBytes());
  }

  /** Replaces the queues of a pool that has no lease in flight. */
  void seat(Pool pool, List<PooledQueue> its) {
    List<Member> former = pool.members;
    pool.shares = new CreditShares();
    pool.leases.reset();
    pool.members =
        its.stream()
            .map(it -> {
              Line line = queues.of(it.name()).enter(Line.Key.of(it.terms()));
              return new Member(pool, pool.shares, it, line, timeline.event());
            })
            .toList();
    pool.hasDelays = pool.latestNumber > 1 && its.size() > 1;
    if (pool.hasDelays) {
      // Over HTTP, each grant gets a new pool. These delays let each queue be first by its weight.
      var random = new SplittableRandom(timeline.event());
      pool.members.forEach(it -> it.delay(random.nextExponential()));
    }
    if (its.size() > 1) {
      pool.members.stream().filter(it -> !it.queue.isRefused()).forEach(queues::watch);
    }
    for (Member member : former) {
      member.line.watchers.remove(member);
      queues.leaveLine(member);
      budget.forget(member);
      member.line.queue.leave(member.line);
    }
  }

  /** Keeps the queues for a further grant. From now on, they take turns strictly by weight. */
  void keepSeats(Pool pool) {
    if (pool.hasDelays) {
      pool.hasDelays = false;
      pool.members.forEach(Member::endDelay);
    }
  }

  /** Spends the credit of a pool, or lets it wait in the lines of its queues. */
  void offer(Pool pool) {
    if (!pool.canLease()) {
      return;
    }
    if (pool.members.size() > 1) {
      beginRound(pool);
    }
    for (Member member : pool.members) {
      if (pool.canLease() && pool.wants(member) && !budget.isAwaitedBy(member)) {
        if (member.mustLook && pool.leases.isEmpty() && !member.line.queue.isHeld()) {
          beginRound(member, 1, false);
          changed.accept(pool);
        } else {
          join(member);
        }
      }
    }
  }

  /** Only waiting takes a place, so a consumer without one still gets what is ready. */
  private void join(Member member) {
    Optional<LimitReached> refusal = queues.join(member);
    if (refusal.isPresent() && member.line.isDue()) {
      giveTurn(member, 1);
    } else if (refusal.isPresent()) {
      member.pool.open.endWith(new GrantResult.OverLimit(member.queue.name(), refusal.get()));
      changed.accept(member.pool);
    }
  }

  /** Gives one turn, if any is due. Returns false if there is nothing left to do. */
  boolean serveNext() {
    if (budget.retryNext(this::retry)) {
      return true;
    }
    for (Line line; (line = queues.takeStirred()) != null; ) {
      Member first = line.isDue() ? takeFirst(line) : null;
      if (first != null) {
        queues.stir(line);
        giveTurn(first, 1);
        return true;
      }
    }
    return false;
  }

  /** Bytes are offered in the order of the wait for them, so the turn is given at once. */
  private void retry(Member member) {
    Pool pool = member.pool;
    if (pool.canLease() && pool.wants(member) && member.line.mayHaveMessages()) {
      giveTurn(member, 1);
    }
    changed.accept(pool);
  }

  private Member takeFirst(Line line) {
    Member first;
    do {
      first = line.waiting.pollFirst();
    } while (first != null && !canLease(first));
    return first;
  }

  boolean canLease(Member member) {
    return member.pool.canLease() && member.pool.wants(member) && !budget.isAwaitedBy(member);
  }

  /** Returns the credit that the member's queue has got. */
  private int giveTurn(Member member, int expected) {
    changed.accept(member.pool);
    return member.pool.members.size() == 1
        ? beginRound(member, expected, true)
        : beginRound(member.pool).getOrDefault(member, 0);
  }

  /** A standing grant keeps half of its credit for the next sends, unless there is a backlog. */
  private int beginRound(Member member, int expected, boolean isTurn) {
    OpenGrant open = member.pool.open;
    int credit = Math.min(open.credit(), open.grant.limitOf(member.queue.name()));
    if (open.isStanding && !member.line.hasBacklog()) {
      credit = Math.min(credit, Math.max(expected, credit - credit / 2));
    }
    credit = Math.min(credit, limits.leaseMax());
    boolean hasBegun = lease(member, credit, isTurn);
    open.rounds += hasBegun ? 1 : 0;
    return hasBegun ? credit : 0;
  }

  /**
   * Divides the credit of a larger pool among its queues that may have messages. It does not wait
   * for the leases of others, or a lower priority would get its credit.
   */
  private Map<Member, Integer> beginRound(Pool pool) {
    OpenGrant open = pool.open;
    List<Member> candidates = new ArrayList<>();
    for (Member it : pool.members) {
      if (canLease(it) && (it.line.mayHaveMessages() || (it.mustLook && !it.line.queue.isHeld()))) {
        candidates.add(it);
      }
    }
    if (open.rounds > 0 && candidates.stream().anyMatch(Turns::hasNews)) {
      candidates.removeIf(it -> !hasNews(it)); // they have had the first round of this grant
    }
    Map<Member, Integer> credit = divide(pool, candidates);
    credit.entrySet().removeIf(it -> !lease(it.getKey(), it.getValue(), true));
    open.rounds += credit.isEmpty() ? 0 : 1;
    if (credit.isEmpty() && !candidates.isEmpty()) {
      changed.accept(pool); // those wait for bytes now, and others may have messages
    }
    return credit;
  }

  /** The lease of a refused queue only reports that, so its priority takes nothing from others. */
  private Map<Member, Integer> divide(Pool pool, List<Member> candidates) {
    Map<Boolean, List<Member>> byRefusal =
        candidates.stream().collect(partitioningBy(it -> it.mustLook && it.queue.isRefused()));
    List<Member> refused = byRefusal.get(true);
    List<Member> others = byRefusal.get(false);
    int total = Math.min(pool.open.credit(), limits.leaseMax());
    int reports = Math.min(refused.size(), others.isEmpty() ? total : total / 2);
    Map<Member, Integer> credit =
        pool.shares.divide(total - reports, others, it -> pool.open.grant.limitOf(it.queue.name()));
    refused.subList(0, reports).forEach(it -> credit.put(it, 1));
    return credit;
  }

  private static boolean hasNews(Member member) {
    return member.mustLook || member.line.hasNews();
  }

  /** Begins a lease, unless the member has to wait for bytes. */
  private boolean lease(Member member, int credit, boolean isTurn) {
    Line line = member.line;
    OpenGrant open = member.pool.open;
    line.waiting.remove(member);
    long wished = Math.max(limits.leaseBytes(), line.expectedBytes());
    Optional<ByteBudget.Claim> claim = budget.reserve(member, line.neededBytes(), wished);
    if (claim.isEmpty()) {
      member.used(0, credit, false);
      return false;
    }
    // Named consumers keep their admission by asking, so they take turns even at an empty queue.
    if (open.isStanding || member.program().isPresent()) {
      member.ticket = timeline.event();
    }
    var how =
        new Consume.Dispatch(
            claim.get().bytes(), open.isStanding ? open.rounds : 0, line.queue.isAdmitted(member));
    Consume command = open.commandOf(member).atMost(credit).dispatched(how);
    LeaseCall lease =
        new LeaseCall(
            member, command, claim.get(), line.begin(timeline.event(), isTurn), timeline.now());
    open.spend(credit);
    member.pool.leases.add(lease);
    effects.accept(lease);
    return true;
  }

  void leased(LeaseCall lease) {
    Member member = lease.member;
    List<Delivery> found = lease.deliveries;
    if (found.isEmpty() && !lease.command.waits() && lease.command.requestId().isPresent()) {
      member.line.failed(lease.look); // the response may be a remembered one
    } else {
      member.line.leased(lease.look, found);
    }
    member.line.queue.admit(member);
    if (!found.isEmpty()) {
      queues.leaveLine(member);
      member.ticket = timeline.event();
    }
    queues.wakeOverdue(member.line);
    ended(lease);
  }

  void didNotFit(LeaseCall lease, long bytes) {
    lease.member.line.didNotFit(lease.look, bytes);
    ended(lease);
  }

  void failed(LeaseCall lease) {
    lease.member.line.failed(lease.look);
    lease.member.line.queue.dismiss(lease.member);
    ended(lease);
  }

  private void ended(LeaseCall lease) {
    List<Delivery> found = lease.deliveries;
    lease.member.used(
        found.size(), lease.command.max(), !found.isEmpty() && !found.getLast().isLast());
    budget.shrink(lease.claim, Delivery.chars(found) + BYTES_PER_MESSAGE * found.size());
    queues.stir(lease.member.line);
  }

  void release(Collection<ByteBudget.Claim> claims) {
    claims.forEach(budget::release);
  }

  /**
   * Lets a lease follow a send, even if others are in flight.
   *
   * @param roundTrip is equal for sends that the store runs as one script
   */
  void coming(String name, int messages, Object roundTrip) {
    Line line = queues.plainLineOf(name);
    if (line == null || line.joinsRide(roundTrip, messages)) {
      return;
    }
    line.signal("");
    int left = messages;
    for (Member first; left > 0 && line.admitsRide() && (first = takeFirst(line)) != null; ) {
      left -= giveTurn(first, left);
    }
    line.beganRide(roundTrip, -left);
    queues.stir(line);
  }

  long reservedBytes() {
    return budget.used();
  }

  void checkInvariants(Pool pool) {
    for (Member member : pool.members) {
      if (canLease(member)) {
        Invariants.require(member.line.waiting.contains(member), "a consumer with credit is lost");
        Invariants.require(!member.line.isDue(), "a consumer with credit waits beside a message");
      }
    }
  }
}
