package selaras.queue.subscription;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.credit.CreditShares;
import selaras.credit.SerialSteps;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.queue.subscription.GrantResult.Consumed;
import selaras.queue.subscription.GrantResult.OfQueue;
import selaras.queue.subscription.GrantResult.Refused;

/**
 * The queues that share one credit. Each queue is either <i>watched</i>, which means that the pool
 * stands in its line, or a candidate for credit. A grant is spent in rounds: a round divides it
 * among the candidates, and consumes from them in one round trip. The grant ends with the first
 * round that brings messages or a refusal.
 *
 * <p>Thread-safe: all state belongs to the steps.
 */
final class CreditPool {
  /** A client that waits less than this wants to know what the queue has right now. */
  private static final Duration MIN_TRUSTING_WAIT = Duration.ofMillis(50);

  private static final ConsumeOutcome NOTHING = new ConsumeOutcome.Delivered(List.of());

  private final LongPolls lines;
  private final Consumer<GrantResult> results;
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

    /** Whether it ends as soon as no candidate is left, or after the present round. */
    boolean isOverdue;

    boolean isCut;

    Open(CreditGrant grant) {
      this.grant = grant;
      this.isOverdue = grant.waitAtMost().isZero();
    }
  }

  private static final class Member extends CreditShares.Share {
    final PooledQueue queue;

    /** Its place in the queue's line, or null while it is a candidate. */
    CompletableFuture<ConsumeOutcome> watch;

    /** Whether it is consumed even if the queue is known to be empty. */
    boolean mustLook;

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

  CreditPool(LongPolls lines, Consumer<GrantResult> results) {
    this.lines = lines;
    this.results = results;
  }

  /** The batch keeps a round trip out of the step, which would block all others. */
  private void step(Runnable change) {
    CallBatch.include(() ->
        steps.execute(() -> {
          change.run();
          advance();
        }));
  }

  void grant(CreditGrant grant) {
    Open arrived = new Open(grant);
    step(() -> {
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
    step(() -> {
      if (number > latestNumber && !isClosing) {
        latestNumber = number;
        replaceNext(
            new Open(
                new CreditGrant(pool, number, "", 0, Duration.ZERO, Map.of(), Optional.empty())));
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
      if (open != null && (!open.responses.isEmpty() || (open.isCut && !isClosing))) {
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
    if (open.grant.waitAtMost().compareTo(MIN_TRUSTING_WAIT) < 0) {
      members.forEach(member -> member.mustLook = true);
    }
  }

  private void replaceQueues(List<PooledQueue> queues) {
    members.forEach(Member::unwatch);
    shares = new CreditShares();
    members = queues.stream().map(queue -> new Member(shares, queue)).toList();
  }

  /** Begins a round, or cuts the open grant. Returns false if the grant has to wait instead. */
  private boolean spend() {
    Open its = open;
    List<Member> candidates = new ArrayList<>();
    for (Member member : members) {
      if ((member.watch == null || member.mustLook) && isCandidate(member)) {
        candidates.add(member);
      }
    }
    if (!candidates.isEmpty()) {
      beginRound(
          shares.divide(its.grant.max(), candidates, it -> its.grant.limitOf(it.queue.name())));
    } else if (its.isOverdue) {
      its.isCut = true;
    } else if (its.responses.isEmpty()) {
      if (its.timeout == null) {
        Duration left = its.grant.waitAtMost().minusNanos(System.nanoTime() - its.arrived);
        its.timeout = lines.after(left, () -> step(() -> its.isOverdue = true));
      }
      return false;
    }
    return true;
  }

  /** Watches the queue instead if it is known to be empty. */
  private boolean isCandidate(Member member) {
    if (Math.min(open.grant.max(), open.grant.limitOf(member.queue.name())) == 0) {
      return false;
    }
    Optional<Consume> terms = termsOf(member);
    if (terms.isPresent()
        && !member.mustLook
        && lines.isKnownEmpty(member.queue.name(), terms.get())) {
      watch(member, terms.get());
      return false;
    }
    return terms.isPresent();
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
    turn.whenComplete((outcome, failure) ->
        step(() -> {
          if (turn.equals(member.watch)) {
            member.watch = null;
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
    credit.forEach((member, max) ->
        termsOf(member).ifPresent(terms -> looks.add(look(its, member, terms, max))));
    isInRound = true;
    Futures.all(looks)
        .thenAccept(ends ->
            step(() -> {
              isInRound = false;
              ends.forEach(Runnable::run);
            }));
  }

  /** Consumes from one queue, and returns what the step at the end of the round does about it. */
  private CompletableFuture<Runnable> look(Open its, Member member, Consume terms, int max) {
    String queue = member.queue.name();
    Consume command = terms.inPoll(its.grant.pollId()).atMost(its.grant.max());
    member.unwatch();
    return lines
        .look(queue, command.atMost(max))
        .handle((found, failure) ->
            () -> {
              // a refused consumer has to keep asking, and an ack releases the next of its key
              member.mustLook = failure != null || found.stream().anyMatch(CreditPool::hasKey);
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

  private static boolean hasKey(Delivery delivery) {
    return delivery.message().key().isPresent();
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
