package selaras.queue.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import selaras.access.LimitReached;
import selaras.access.Places;
import selaras.credit.CreditShares;
import selaras.queue.Consume;
import selaras.queue.Delivery;

/**
 * Decides which lease begins next. A member with credit is always in one of three places: in its
 * line, among those who wait for bytes, or in a lease. Deterministic; not thread-safe.
 */
final class Turns {
  /** A later wake is cut to this, since the lease at that time learns the next one. */
  private static final Duration MAX_WAKE = Duration.ofSeconds(5);

  /** What a message costs beside its body and properties. */
  private static final long BYTES_PER_MESSAGE = 256;

  /** The queues that a regular check is about, and the event at which it began. */
  record Check(long event, List<String> queues) {}

  private final DispatchLimits limits;
  private final Deadlines deadlines;
  private final Consumer<Effect> effects;
  private final Consumer<Pool> changed;
  private final Places places;
  private final ByteBudget budget;
  private final Map<String, AwaitedQueue> queues = new LinkedHashMap<>();
  private final SequencedSet<Line> stirred = new LinkedHashSet<>();

  /** Orders what happens, so that a lease is known to have begun after a grant has arrived. */
  private long events;

  private long now;

  /**
   * @param changed is told of a pool whose grant may have ended, or may be spent further
   */
  Turns(
      DispatchLimits limits,
      Deadlines deadlines,
      Consumer<Effect> effects,
      Consumer<Pool> changed) {
    this.limits = limits;
    this.deadlines = deadlines;
    this.effects = effects;
    this.changed = changed;
    this.places = new Places(limits.waitersOfNode());
    this.budget = new ByteBudget(limits.nodeBytes());
  }

  void begin(long nanos) {
    now = nanos;
  }

  long event() {
    return ++events;
  }

  /** Replaces the queues of a pool that has no lease in flight. */
  void seat(Pool pool, List<PooledQueue> its) {
    List<Member> former = pool.members;
    pool.shares = new CreditShares();
    pool.leases.reset();
    pool.members =
        its.stream()
            .map(
                it -> {
                  Line line = queueOf(it.name()).enter(Line.Key.of(it.terms()));
                  return new Member(pool, pool.shares, it, line, event());
                })
            .toList();
    if (pool.latestNumber > 1 && its.size() > 1) {
      // Over HTTP, each grant gets a new pool. These delays let each queue be first by its weight.
      var random = new SplittableRandom(events);
      pool.members.forEach(it -> it.delay(random.nextExponential()));
    }
    if (its.size() > 1) {
      pool.members.stream().filter(it -> !it.queue.isRefused()).forEach(this::watch);
    }
    for (Member member : former) {
      member.line.watchers.remove(member);
      leaveLine(member);
      budget.forget(member);
      member.line.queue.leave(member.line);
    }
  }

  /** A busy pool stands in no line, but must still learn that another queue has messages. */
  private void watch(Member member) {
    member.line.watchers.add(member);
    listen(member.line.queue);
  }

  private void listen(AwaitedQueue queue) {
    if (!queue.isListening) {
      queue.isListening = true;
      effects.accept(new Effect.Listen(queue.name, true));
    }
  }

  private AwaitedQueue queueOf(String name) {
    return queues.computeIfAbsent(name, AwaitedQueue::new);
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

  private void join(Member member) {
    AwaitedQueue queue = member.line.queue;
    if (!member.hasPlace && !member.mustLook) {
      Optional<LimitReached> refusal =
          queue.places >= limits.waitersOfQueue().max()
              ? Optional.of(limits.waitersOfQueue().full())
              : places.take(member.placeOwner());
      if (refusal.isPresent() && member.line.isDue()) {
        giveTurn(member, 1); // only waiting takes a place
        return;
      } else if (refusal.isPresent()) {
        member.pool.open.endWith(new GrantResult.OverLimit(queue.name, refusal.get()));
        changed.accept(member.pool);
        return;
      }
      member.hasPlace = true;
      queue.places++;
    }
    member.line.waiting.add(member);
    stirred.add(member.line);
    if (!member.mustLook) {
      listen(queue);
    }
  }

  private void leaveLine(Member member) {
    member.line.waiting.remove(member);
    if (member.hasPlace) {
      member.hasPlace = false;
      member.line.queue.places--;
      places.giveBack(member.placeOwner());
    }
  }

  /** Gives one turn, if any is due. Returns false if there is nothing left to do. */
  boolean serveNext() {
    if (budget.retryNext(this::retry)) {
      return true;
    }
    while (!stirred.isEmpty()) {
      Line line = stirred.getFirst();
      Member first = line.isDue() ? takeFirst(line) : null;
      if (first != null) {
        giveTurn(first, 1);
        return true;
      }
      stirred.removeFirst();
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

  private boolean canLease(Member member) {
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
    Map<Member, Integer> credit =
        pool.shares.divide(
            Math.min(open.credit(), limits.leaseMax()),
            candidates,
            it -> open.grant.limitOf(it.queue.name()));
    credit.entrySet().removeIf(it -> !lease(it.getKey(), it.getValue(), true));
    open.rounds += credit.isEmpty() ? 0 : 1;
    if (credit.isEmpty() && !candidates.isEmpty()) {
      changed.accept(pool); // those wait for bytes now, and others may have messages
    }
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
      member.ticket = event();
    }
    var how =
        new Consume.Dispatch(
            claim.get().bytes(), open.isStanding ? open.rounds : 0, line.queue.isAdmitted(member));
    Consume command = open.commandOf(member).atMost(credit).dispatched(how);
    LeaseCall lease = new LeaseCall(member, command, claim.get(), line.begin(event(), isTurn), now);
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
      leaveLine(member);
      member.ticket = event();
    }
    wakeOverdue(member.line);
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
    stirred.add(lease.member.line);
  }

  void release(Collection<ByteBudget.Claim> claims) {
    claims.forEach(budget::release);
  }

  /** Sees to a lease that tells an overdue member whether its queue is empty. */
  void verify(Member member) {
    member.line.hasOverdue = true;
    member.line.doubt();
    stirred.add(member.line);
  }

  private void wakeOverdue(Line line) {
    if (line.hasOverdue) {
      line.hasOverdue = false;
      line.waiting.forEach(it -> changed.accept(it.pool));
    }
  }

  /** Takes a notification, which may name a new message. */
  void ready(String name, String message) {
    AwaitedQueue queue = queues.get(name);
    for (Line line : queue == null ? List.<Line>of() : queue.lines.values()) {
      line.signal(message);
      stirred.add(line);
    }
  }

  /** Keeps only the earliest time, since the lease at that time learns the next one. */
  void readyIn(String name, Duration time) {
    AwaitedQueue queue = queues.get(name);
    long at = now + (time.compareTo(MAX_WAKE) < 0 ? time : MAX_WAKE).toNanos();
    if (queue != null && (queue.wake == null || at < queue.wake.nanos())) {
      deadlines.cancel(queue.wake);
      queue.wake =
          deadlines.at(
              at,
              () -> {
                queue.wake = null;
                ready(name, "");
              });
    }
  }

  /**
   * Lets a lease follow a send, even if others are in flight.
   *
   * @param roundTrip is equal for sends that the store runs as one script
   */
  void coming(String name, int messages, Object roundTrip) {
    AwaitedQueue queue = queues.get(name);
    Line line = queue == null ? null : queue.lines.get(Line.Key.PLAIN);
    if (line == null || line.joinsRide(roundTrip, messages)) {
      return;
    }
    line.signal("");
    int left = messages;
    for (Member first; left > 0 && line.admitsRide() && (first = takeFirst(line)) != null; ) {
      left -= giveTurn(first, left);
    }
    line.beganRide(roundTrip, -left);
    stirred.add(line);
  }

  /** Returns messages that have reached nobody, and leases no others until they are back. */
  void handBack(String name, List<Delivery> deliveries) {
    if (!deliveries.isEmpty()) {
      queueOf(name).hold();
      effects.accept(new Effect.HandBack(name, deliveries));
    }
  }

  /** Ends a hand-back, whether or not it has succeeded. */
  void returned(String name) {
    ready(name, "");
    endHold(name);
  }

  void endHold(String name) {
    AwaitedQueue queue = queues.get(name);
    queue.endHold();
    if (!queue.isHeld()) {
      queue.lines.values().forEach(line -> line.waiting.forEach(it -> changed.accept(it.pool)));
    }
  }

  boolean isAnyHeld() {
    return queues.values().stream().anyMatch(AwaitedQueue::isHeld);
  }

  /** Forgets the queues that nobody uses, and returns those that consumers are waiting for. */
  Check beginCheck() {
    List<String> awaited = new ArrayList<>();
    for (AwaitedQueue queue : List.copyOf(queues.values())) {
      if (!queue.age()) {
        forget(queue);
      } else if (queue.lines.values().stream().filter(this::keepsWaiting).count() > 0) {
        awaited.add(queue.name);
      }
    }
    return new Check(event(), awaited);
  }

  /** Drops the members that have no credit, and returns whether anybody is interested. */
  private boolean keepsWaiting(Line line) {
    for (Member member : List.copyOf(line.waiting)) {
      if (!canLease(member)) {
        leaveLine(member);
      }
    }
    line.askers().filter(line.queue::isAdmitted).forEach(line.queue::admit);
    return line.isAwaited();
  }

  private void forget(AwaitedQueue queue) {
    queues.remove(queue.name);
    deadlines.cancel(queue.wake);
    if (queue.isListening) {
      effects.accept(new Effect.Listen(queue.name, false));
    }
  }

  /**
   * @param empty the queues that had no messages at all, so that any program would be let in
   */
  void endCheck(Check check, Set<String> empty) {
    for (String name : check.queues()) {
      AwaitedQueue queue = queues.get(name);
      for (Line line : queue == null ? List.<Line>of() : queue.lines.values()) {
        if (empty.contains(name)) {
          line.foundEmpty(check.event());
          line.askers().forEach(queue::admit);
          wakeOverdue(line);
        } else if (line.isAwaited()) {
          line.checked();
          stirred.add(line);
        }
      }
    }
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
