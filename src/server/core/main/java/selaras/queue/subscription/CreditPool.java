package selaras.queue.subscription;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.credit.CreditShares;
import selaras.credit.SerialSteps;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.DoesNotFitException;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.queue.subscription.GrantResult.Consumed;
import selaras.queue.subscription.GrantResult.OfQueue;
import selaras.queue.subscription.GrantResult.Refused;
import selaras.store.StoreUnavailableException;

/**
 * The queues that share one credit. Each queue is either <i>watched</i>, which means that the pool
 * stands in its line, or a candidate for credit. A grant is spent in rounds: a round divides it
 * among the candidates, and consumes from them in one round trip. The grant ends with the first
 * round that brings messages or a refusal.
 *
 * <p>Thread-safe: all state belongs to the steps.
 */
final class CreditPool {
  private static final Duration BACKED_UP_PAUSE = Duration.ofMillis(20);

  private static final Duration MIN_WAIT_IN_LINE = Duration.ofMillis(750);

  /** The bytes that the queues of one round share. A larger message has a round of its own. */
  private static final long ROUND_BYTES = 2 << 20;

  private static final ConsumeOutcome NOTHING = new ConsumeOutcome.Delivered(List.of());

  private final LongPolls lines;
  private final ResultReceiver results;
  private final SerialSteps steps = new SerialSteps();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private CreditShares shares = new CreditShares();
  private List<Member> members = List.of();
  private long latestNumber = -1;

  /** The grant that is being spent, or null. */
  private Open open;

  /** A grant that has arrived before the result of the open one, or null. */
  private Open next;

  private boolean isInRound;
  private boolean isClosing;

  private static final class Open {
    final CreditGrant grant;
    final long arrived = System.nanoTime();
    final List<OfQueue> responses = new ArrayList<>();
    long roundBegan = arrived;
    Future<?> timeout;

    int looks;

    /** Whether it ends after the present round. */
    boolean isCut;

    Open(CreditGrant grant) {
      this.grant = grant;
    }

    Duration waitLeft() {
      return grant.waitAtMost().minusNanos(System.nanoTime() - arrived);
    }

    boolean isOverdue() {
      return !waitLeft().isPositive();
    }
  }

  private static final class Member extends CreditShares.Share {
    final PooledQueue queue;

    /** Its place in the queue's line, or null while it is a candidate. */
    CompletableFuture<ConsumeOutcome> watch;

    /** Whether it is consumed even if the queue is known to be empty. */
    boolean mustLook;

    /** Whether only a regular poll has woken it, so that it is most likely empty. */
    boolean isDoubtful;

    /** The size of its next message, if that did not fit into its part of a round. */
    long neededBytes;

    Member(CreditShares shares, PooledQueue queue) {
      super(shares, queue.priority(), queue.weight());
      this.queue = queue;
    }

    void unwatch() {
      CompletableFuture<ConsumeOutcome> its = watch;
      watch = null;
      if (its != null) {
        its.cancel(false);
      }
    }
  }

  CreditPool(LongPolls lines, ResultReceiver results) {
    this.lines = lines;
    this.results = results;
  }

  /** The batch keeps a round trip out of the step, which would block all others. */
  private void step(Runnable change) {
    CallBatch.include(
        () ->
            steps.execute(
                () -> {
                  change.run();
                  advance();
                }));
  }

  void grant(CreditGrant grant) {
    Open arrived = new Open(grant);
    step(
        () -> {
          if (grant.number() > latestNumber && !isClosing) {
            latestNumber = grant.number();
            replaceNext(arrived);
          }
        });
  }

  private void replaceNext(Open arrived) {
    if (open != null) {
      open.isCut = true;
    }
    if (next != null) {
      next.grant.queues().ifPresent(this::replaceQueues);
      report(next);
    }
    next = arrived;
  }

  /** Ends a grant now. One that has not arrived yet, on an acknowledgement, will be ignored. */
  void end(int pool, long number) {
    step(
        () -> {
          if (number > latestNumber && !isClosing) {
            latestNumber = number;
            replaceNext(
                new Open(
                    new CreditGrant(
                        pool, number, "", 0, Duration.ZERO, Map.of(), Optional.empty())));
          }
          for (Open it : new Open[] {open, next}) {
            if (it != null && it.grant.number() == number) {
              it.isCut = true;
            }
          }
        });
  }

  /**
   * Leaves all lines. The future completes after the result of the round in flight. A grant that
   * has brought nothing by then gets no result.
   */
  CompletableFuture<Void> close() {
    step(() -> isClosing = true);
    return closed;
  }

  private void advance() {
    while (!isInRound && !closed.isDone()) {
      if (open != null && hasResult(open)) {
        report(takeOpen());
      } else if (isClosing) {
        takeOpen();
        members.forEach(Member::unwatch);
        closed.complete(null);
      } else if (open == null && next != null) {
        begin();
      } else if (open == null || !spend()) {
        return;
      }
    }
  }

  private boolean hasResult(Open its) {
    return !its.responses.isEmpty()
        || (its.isCut && !isClosing)
        || (its.isOverdue() && its.looks >= members.size());
  }

  private Open takeOpen() {
    Open ended = open;
    open = null;
    if (ended != null && ended.timeout != null) {
      ended.timeout.cancel(false);
    }
    return ended;
  }

  private void begin() {
    open = next;
    next = null;
    open.grant.queues().ifPresent(this::replaceQueues);
    if (open.grant.waitAtMost().compareTo(results.minTrustingWait()) < 0) {
      members.forEach(member -> member.mustLook |= !staysInLine(member));
    }
  }

  /**
   * Spring's JMS containers ask again every second. Like long polls, they wait behind the others
   * then, or an idle fleet would call Redis once a second for each instance and queue.
   */
  private boolean staysInLine(Member member) {
    return member.watch != null
        && open.grant.waitAtMost().compareTo(MIN_WAIT_IN_LINE) >= 0
        && lines.waitersOf(member.queue.name()) > 1;
  }

  private void replaceQueues(List<PooledQueue> queues) {
    members.forEach(Member::unwatch);
    shares = new CreditShares();
    members = queues.stream().map(queue -> new Member(shares, queue)).toList();
    if (latestNumber > 1) {
      // Over HTTP, each grant gets a new pool. These delays let each queue be first by its weight.
      members.forEach(member -> member.delay(ThreadLocalRandom.current().nextExponential()));
    }
  }

  /** Begins a round, or cuts the open grant. Returns false if the grant has to wait instead. */
  private boolean spend() {
    Open its = open;
    if (results.isBackedUp()) {
      wakeAfter(BACKED_UP_PAUSE);
      return false;
    }
    List<Member> candidates = new ArrayList<>();
    for (Member member : members) {
      if ((member.watch == null || member.mustLook) && isCandidate(member)) {
        candidates.add(member);
      }
    }
    if (its.looks > 0 && candidates.stream().anyMatch(it -> !it.isDoubtful)) {
      candidates.removeIf(it -> it.isDoubtful); // they get one round of each grant
    }
    Optional<Member> large = candidates.stream().filter(it -> it.neededBytes > 0).findFirst();
    large.ifPresent(it -> candidates.retainAll(List.of(it)));
    if (!candidates.isEmpty()) {
      beginRound(
          shares.divide(its.grant.max(), candidates, it -> its.grant.limitOf(it.queue.name())));
    } else if (its.isOverdue()) {
      its.isCut = true;
    } else if (its.responses.isEmpty()) {
      wakeAfter(its.waitLeft());
      return false;
    }
    return true;
  }

  private void wakeAfter(Duration time) {
    if (open.timeout != null) {
      open.timeout.cancel(false);
    }
    open.timeout = lines.after(time, () -> step(() -> {}));
  }

  /** Watches the queue instead if a look would tell nothing new. */
  private boolean isCandidate(Member member) {
    if (Math.min(open.grant.max(), open.grant.limitOf(member.queue.name())) == 0) {
      return false;
    }
    Optional<Consume> terms = termsOf(member);
    if (terms.isPresent() && !member.mustLook && mayWait(member.queue.name(), terms.get())) {
      watch(member, terms.get());
      return false;
    }
    if (member.isDoubtful && terms.isPresent()) {
      member.isDoubtful = !lines.hasNews(member.queue.name(), terms.get());
    }
    return terms.isPresent();
  }

  /**
   * A larger pool must not wait for the looks of others, or a lower priority would get its credit.
   */
  private boolean mayWait(String queue, Consume terms) {
    return members.size() == 1 ? lines.isCovered(queue, terms) : lines.isKnownEmpty(queue, terms);
  }

  /** Returns the terms of a queue, or adds their refusal to the responses. */
  private Optional<Consume> termsOf(Member member) {
    try {
      return Optional.of(member.queue.terms().get());
    } catch (RuntimeException e) {
      open.responses.add(new Refused(member.queue.name(), null, e));
      return Optional.empty();
    }
  }

  private void watch(Member member, Consume terms) {
    String queue = member.queue.name();
    CompletableFuture<ConsumeOutcome> turn = lines.watch(queue, terms, members.size() > 1);
    member.watch = turn;
    turn.whenComplete(
        (outcome, failure) ->
            step(
                () -> {
                  if (turn.equals(member.watch)) {
                    member.watch = null;
                    member.isDoubtful = !lines.hasNews(queue, terms);
                    if (open != null && outcome != null && !outcome.equals(NOTHING)) {
                      open.responses.add(new Consumed(queue, terms, outcome));
                    }
                  }
                }));
  }

  private void beginRound(Map<Member, Integer> credit) {
    Open its = open;
    its.roundBegan = System.nanoTime();
    List<CompletableFuture<Runnable>> looks = new ArrayList<>();
    credit.forEach(
        (member, max) ->
            termsOf(member)
                .map(it -> it.within(Math.max(member.neededBytes, ROUND_BYTES / credit.size())))
                .ifPresent(terms -> looks.add(look(its, member, terms, max))));
    isInRound = true;
    Futures.all(looks)
        .thenAccept(
            ends ->
                step(
                    () -> {
                      isInRound = false;
                      ends.forEach(Runnable::run);
                    }));
  }

  /** Consumes from one queue, and returns what the step at the end of the round does about it. */
  private CompletableFuture<Runnable> look(Open its, Member member, Consume terms, int max) {
    String queue = member.queue.name();
    Consume command = terms.inPoll(its.grant.pollId()).atMost(its.grant.max());
    member.unwatch();
    member.isDoubtful = false;
    its.looks++;
    return lines
        .look(queue, command.atMost(max))
        .handle(
            (found, failure) ->
                () -> {
                  if (failure != null
                      && Futures.causeOf(failure) instanceof DoesNotFitException it) {
                    member.neededBytes = it.bytes();
                    member.mustLook = true;
                    its.looks--;
                    return;
                  }
                  member.neededBytes = 0;
                  member.mustLook = mustLookAgain(member, found, failure);
                  int leased = failure == null ? found.size() : 0;
                  member.used(leased, max, leased > 0 && !found.getLast().isLast());
                  if (failure != null) {
                    its.responses.add(new Refused(queue, command, Futures.causeOf(failure)));
                  } else if (!found.isEmpty()) {
                    its.responses.add(
                        new Consumed(queue, command, new ConsumeOutcome.Delivered(found)));
                  } else if (members.contains(member)) {
                    watch(member, terms);
                  }
                });
  }

  /**
   * A refused consumer has to keep asking, and an ack releases the next message of its key. An
   * overloaded Redis fails all consumers, who must not all bypass the line when they return.
   */
  private static boolean mustLookAgain(Member member, List<Delivery> found, Throwable failure) {
    if (failure == null) {
      return found.stream().anyMatch(it -> it.message().key().isPresent());
    }
    return member.mustLook || !(Futures.causeOf(failure) instanceof StoreUnavailableException);
  }

  private void report(Open ended) {
    if (ended.responses.isEmpty() && members.size() == 1) {
      ended.responses.add(nothingFrom(members.getFirst().queue, ended.grant));
    }
    Duration waited = Duration.ofNanos(ended.roundBegan - ended.arrived);
    results.accept(
        new GrantResult(ended.grant.pool(), ended.grant.number(), waited, ended.responses));
  }

  private static OfQueue nothingFrom(PooledQueue queue, CreditGrant grant) {
    try {
      return new Consumed(queue.name(), queue.terms().get().atMost(grant.max()), NOTHING);
    } catch (RuntimeException e) {
      return new Refused(queue.name(), null, e);
    }
  }
}
