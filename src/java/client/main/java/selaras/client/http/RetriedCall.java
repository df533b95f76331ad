package selaras.client.http;

import static selaras.client.http.CallTimeouts.shorter;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import selaras.client.http.routing.RepeatBudget;
import selaras.client.http.routing.Situation.Budget;
import selaras.client.http.wire.Response;

/**
 * One call in flight with its retries. It is sent to one node after another until one decides it.
 * Earlier attempts stay open, since a slow node may still be the first to respond. If an attempt
 * takes longer than any response of a node, it counts as lost and can be replaced by a new one to
 * the same node. When all nodes have failed, the call pauses and starts again while there is time.
 * Safe for use by many threads.
 *
 * <p>An idle connection can die without a sign, and others with it. So after an attempt was silent
 * or broke, the call uses only new connections, and it does not wait long for the same node.
 *
 * <p>Repetitions that could add to an overload need the consent of a {@link RepeatBudget}.
 */
final class RetriedCall {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  /** How often a slow call asks the budget again. */
  private static final Duration BUDGET_PAUSE = Duration.ofMillis(50);

  /** The longest time before a long wait is also sent to the next node. */
  private static final Duration LONGEST_STAY = Duration.ofSeconds(30);

  /**
   * How long a wait stays open beside the attempt that replaces it. If the node saw its end first,
   * the caller would lose its place in the queue.
   */
  private static final Duration OVERLAP = Duration.ofSeconds(3);

  /** How long a call of the cache waits for a slot at most, while the service decides others. */
  private static final Duration LONGEST_IN_LINE = Duration.ofSeconds(30);

  /** The extra time of such a call, since a node that serves a peak may stall for a moment. */
  private static final Duration EXTRA_IN_PEAK = Duration.ofSeconds(2);

  /** The length of a response that is too long to be parsed by the thread that reads all. */
  private static final int LARGE = 4 << 10;

  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;

  private final HttpTransport transport;
  private final ApiCall call;
  private final CallTimeouts timeouts;
  private final CallKind kind;
  private final Slots slots;
  private final Object line;
  private final Runnable turn = this::begin;
  private final long created;
  private final CompletableFuture<Answer> result = new CompletableFuture<>();

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Attempt> attempts = new ArrayList<>();
  private final Set<ServiceNode> asked = new HashSet<>();
  private final Set<ServiceNode> askedAgain = new HashSet<>();
  private Attempt latest;
  private boolean mayReuse = true;
  private boolean isRepeated;

  /** The time from which the timeout counts, and the progress of the slots then. */
  private long begun;

  private long progress;
  private Future<?> scheduled;
  private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
  private Duration stay;
  private boolean isUnderWay;

  /** Whether the wait for a slot took so much time that a failure says little about the nodes. */
  private boolean beganLate;

  private Long firstSent;
  private boolean mayHaveBeenApplied;
  private String failure = "no answer";

  /** The attempt that was first repeated for being slow, or null. */
  private volatile Attempt overdue;

  /** Set by the first repetition, or by a response that comes before it and so rules it out. */
  private final AtomicBoolean isRepeatedOrDecided = new AtomicBoolean();

  /**
   * Whether the outcome is fixed. It is reported on another thread, and nothing is sent meanwhile.
   */
  private boolean isSettled;

  RetriedCall(HttpTransport transport, ApiCall call, CallTimeouts timeouts) {
    this.transport = transport;
    this.call = call;
    this.timeouts = timeouts;
    this.kind = CallKind.of(call, timeouts);
    this.slots = transport.slots(kind);
    this.line = kind.isSend() ? call.target().names() : kind;
    this.stay = timeouts.beforeNext();
    this.created = transport.nanos.getAsLong();
    this.begun = created;
    this.progress = slots.progress();
  }

  CompletableFuture<Answer> start() {
    result.whenComplete((answer, failed) -> end());
    slots.enter(line, turn);
    locked(
        () -> {
          if (!isUnderWay) {
            if (kind == CallKind.CACHE && !slots.isFailing()) {
              restartInPeak(created);
            }
            wakeAfter(startsWork() ? timeouts.total().dividedBy(2) : timeouts.total());
          }
        });
    return result;
  }

  private boolean startsWork() {
    return kind.isSend() || kind == CallKind.LOCK;
  }

  private void begin() {
    lock.lock();
    try {
      if (!isSettled && !result.isDone()) {
        restartIfLineMoves();
        isUnderWay = true;
        beganLate = transport.nanos.getAsLong() - begun > timeouts.beforeNext().toNanos();
        locked(this::askNext);
        return;
      }
    } finally {
      lock.unlock();
    }
    slots.leave(); // the call has failed before its turn
  }

  /**
   * Starts the timeout of a cache call anew while it waits for a slot behind calls that succeed.
   * That timeout is for a cache that is away. If it counted the time in line, a peak of callers
   * would go to the database, which is slower than the line.
   */
  private void restartIfLineMoves() {
    if (kind == CallKind.CACHE) {
      long now = transport.nanos.getAsLong();
      long before = progress;
      progress = slots.progress();
      if (progress > before && now - created < LONGEST_IN_LINE.toNanos()) {
        restartInPeak(now);
      }
    }
  }

  private void restartInPeak(long now) {
    begun = now + EXTRA_IN_PEAK.toNanos();
    stay = timeouts.total(); // early repetitions would add to the peak
  }

  boolean endsWith(CompletableFuture<Answer> answer) {
    return result == answer;
  }

  void endWait() {
    locked(() -> List.copyOf(attempts).forEach(attempt -> attempt.exchange.endWait()));
  }

  void fail(String why) {
    locked(() -> giveUp(why));
  }

  /** Runs a step unless the call has ended. If the step throws, the call fails. */
  private void locked(Runnable step) {
    lock.lock();
    try {
      if (!isSettled && !result.isDone()) {
        step.run();
      }
    } catch (RuntimeException | Error e) {
      giveUp(NoAnswerException.after(e, call));
    } finally {
      lock.unlock();
    }
  }

  private void giveUp(String why) {
    // an attempt that is still open may still be carried out
    boolean perhaps = mayHaveBeenApplied || !attempts.isEmpty();
    giveUp(new NoAnswerException(call + ": " + why, perhaps));
  }

  private void giveUp(NoAnswerException none) {
    isSettled = true;
    // on another thread, since callbacks of the future must not run while the lock is held
    transport.delayedTasks.executor().execute(() -> result.completeExceptionally(none));
  }

  /**
   * Calls another node. If all nodes were called, starts a new round. If all of them may still
   * respond, waits.
   */
  private void askNext() {
    if (firstSent != null && call.route() == Route.RECEIVE) {
      wakeAfter(timeouts.total());
      return;
    }
    Optional<ServiceNode> next = next();
    if (next.isEmpty()) {
      asked.clear();
      next = next();
    }
    next.ifPresentOrElse(this::ask, () -> wakeAfter(stay));
  }

  private Optional<ServiceNode> next() {
    long now = transport.nanos.getAsLong();
    Predicate<ServiceNode> isFree = node -> !asked.contains(node) && !isAboutToAnswer(node, now);
    Optional<ServiceNode> preferred =
        firstSent == null ? transport.preferred(call, now) : Optional.empty();
    return preferred.or(() -> transport.nodes.next(isFree, now));
  }

  private boolean isAboutToAnswer(ServiceNode node, long now) {
    for (Attempt attempt : attempts) {
      boolean mayBeDead = attempt.exchange.isReused() && call.isIdempotent();
      if (attempt.node == node && !attempt.isLost(now) && !mayBeDead) {
        return true;
      }
    }
    return false;
  }

  private void ask(ServiceNode node) {
    if (firstSent != null && !isRepeated) {
      if (isRepeatedOrDecided.getAndSet(true)) {
        return;
      }
      isRepeated = true;
    }
    asked.add(node);
    wakeAfter(stay);
    long sent = transport.nanos.getAsLong();
    ApiCall its = firstSent == null ? call : call.repeated();
    firstSent = firstSent == null ? sent : firstSent;
    Attempt attempt = new Attempt(node, call, transport.ask(node, its, kind, mayReuse), sent);
    if (timeouts.takesSilence() && !attempts.isEmpty()) {
      transport.delayedTasks.after(OVERLAP, () -> locked(() -> cancelLost(node, sent)));
    } else {
      cancelLost(node, sent);
    }
    attempts.add(attempt);
    latest = attempt;
    attempt
        .exchange
        .response()
        .whenComplete(
            (response, failed) -> {
              Runnable next = () -> onResponse(attempt, response, failed);
              if (failed != null || response.body().length() < LARGE) {
                next.run();
              } else {
                transport.delayedTasks.executor().execute(next);
              }
            });
  }

  private void cancelLost(ServiceNode node, long now) {
    for (Attempt attempt : List.copyOf(attempts)) {
      if (attempt.node == node && attempt.isLost(now)) {
        mayHaveBeenApplied = true;
        attempts.remove(attempt);
        attempt.cancel();
      }
    }
  }

  private void onResponse(Attempt attempt, Response response, Throwable failed) {
    try {
      decide(attempt, response, failed);
    } catch (RuntimeException | Error e) {
      locked(() -> giveUp(NoAnswerException.after(e, call)));
    }
  }

  private void decide(Attempt attempt, Response response, Throwable failed) {
    Optional<Answer> answer =
        failed == null ? Answer.of(call, response, firstSent, attempt.sent) : Optional.empty();
    if (answer.isPresent() && answer.get().isLimitOfNode()) {
      attempt.node.cooldown.begin(transport.nanos.getAsLong());
    }
    if (answer.isPresent() && isDecision(answer.get()) && !mayHideChange(answer.get())) {
      attempt.node.answered();
      if (answer.get().status() != TOO_MANY_REQUESTS) {
        noteServed(attempt);
      }
      complete(isRepeatedOrDecided.getAndSet(true) ? answer.get() : answer.get().ofOnlyAttempt());
      return;
    }
    locked(
        () -> {
          if (!attempts.remove(attempt)) {
            return; // the attempt was replaced as lost
          }
          if (failed != null) {
            connectionFailed(attempt, failed);
          } else if (answer.isEmpty()) {
            foreign(attempt, response.status());
          } else if (isDecision(answer.get())) {
            refusedForNow(attempt.node, answer.get());
          } else {
            undecided(attempt.node, answer.get());
          }
        });
  }

  private void noteServed(Attempt attempt) {
    long now = transport.nanos.getAsLong();
    attempt.node.succeeded(call.lane(), now);
    Attempt first = overdue;
    if (first != null && first != attempt) {
      boolean wasQuick = now - attempt.sent < timeouts.beforeNext().toNanos() / 2;
      transport.afterSilence.helped(wasQuick);
      if (wasQuick && first.wasExcused) {
        first.exchange.distrust();
      }
    }
  }

  private void foreign(Attempt attempt, int status) {
    mayHaveBeenApplied = true; // a gateway may have passed the request on
    if (status == REQUEST_TIMEOUT) {
      attempt.exchange.distrust(); // some gateways end their idle connections in this way
    } else {
      attempt.exchange.avoidPeer();
    }
    failed(attempt.node, "status " + status + ", but not from Selaras");
  }

  /** Returns whether a refusal leaves open what other attempts of a change have done. */
  private boolean mayHideChange(Answer answer) {
    return answer.isPassingRefusal() && call.isChange() && !timeouts.waits();
  }

  /**
   * A refusal tells the caller that nothing was changed. So it decides the call only if no other
   * attempt can have done that. Of these refusals, only that of a full queue comes after the node
   * has looked for an earlier attempt.
   */
  private void refusedForNow(ServiceNode node, Answer answer) {
    if (!attempts.isEmpty()) {
      failure = node + ": " + answer.description();
    } else if (mayHaveBeenApplied && !answer.isProblem("queue-full")) {
      failedEverywhere(node, answer.description());
    } else {
      node.answered();
      complete(answer);
    }
  }

  private void undecided(ServiceNode node, Answer answer) {
    mayHaveBeenApplied |= answer.mayHaveBeenApplied();
    if (answer.isOfWholeCluster()) {
      failedEverywhere(node, answer.description());
    } else {
      failed(node, answer.description());
    }
  }

  /** Handles a failure that the next node would probably report too. */
  private void failedEverywhere(ServiceNode node, String why) {
    if (call.route() == Route.RECEIVE
        || !hasBudget()
        || timeouts.oneRound()
        || trySpend(transport.afterFailure, false)) {
      failed(node, why);
    } else {
      noteFailure(node, why);
      wakeAfter(pauses.next());
    }
  }

  /** Renewals must not be late, waits back off by themselves, and each node has its own cache. */
  private boolean hasBudget() {
    return kind != CallKind.URGENT && kind != CallKind.CACHE && !timeouts.takesSilence();
  }

  private boolean isDecision(Answer answer) {
    return timeouts.oneRound() ? answer.isSuccess() : answer.isDecision();
  }

  /**
   * Completes the call, but never while this thread holds the lock, since callbacks would run under
   * it. That would happen if the response had already arrived when the callback was registered.
   */
  private void complete(Answer answer) {
    if (lock.isHeldByCurrentThread()) {
      isSettled = true;
      transport.delayedTasks.executor().execute(() -> result.complete(answer));
    } else {
      result.complete(answer);
    }
  }

  private void connectionFailed(Attempt attempt, Throwable why) {
    if (why instanceof IllegalArgumentException) {
      giveUp(why.getMessage()); // the token of the application is invalid, also at other nodes
      return;
    }
    if (!(why instanceof ConnectException)) {
      mayHaveBeenApplied = true;
      mayReuse = false;
      attempt.exchange.distrust();
      if (why instanceof IOException
          && call.route() != Route.RECEIVE
          && askedAgain.add(attempt.node)) {
        // the node may have closed an idle connection just when it was used again
        ask(attempt.node);
        return;
      }
    }
    failed(attempt.node, why.toString());
  }

  private void noteFailure(ServiceNode node, String why) {
    failure = node + ": " + why;
    node.failed(transport.nanos.getAsLong(), why);
  }

  private void failed(ServiceNode node, String why) {
    noteFailure(node, why);
    if (call.route() == Route.RECEIVE) {
      giveUp(failure);
    } else if (next().isPresent()) {
      askNext();
    } else if (attempts.isEmpty() && timeouts.oneRound()) {
      giveUp(failure);
    } else if (attempts.isEmpty()) {
      wakeAfter(pauses.next());
    }
  }

  private void wakeAfter(Duration time) {
    long left = timeouts.total().toNanos() - (transport.nanos.getAsLong() - begun);
    if (scheduled != null) {
      scheduled.cancel(false);
    }
    Duration atMost = Duration.ofNanos(left);
    scheduled = transport.delayedTasks.after(shorter(time, atMost), () -> locked(this::wake));
  }

  private void wake() {
    if (!isUnderWay) {
      restartIfLineMoves();
    }
    long now = transport.nanos.getAsLong();
    boolean isArriving = false;
    for (Attempt attempt : attempts) {
      isArriving |= attempt.isArriving(now);
    }
    boolean isSilent = !isArriving && attempts.contains(latest);
    boolean isOver = now - begun >= timeouts.total().toNanos();
    // its time ran out in the line, which is no reason to replace the connections of all calls
    isSilent &= !(isOver && beganLate && now - latest.sent < stay.toNanos());
    if (isSilent && hasBudget() && !mayRepeat(now) && !isOver) {
      wakeAfter(BUDGET_PAUSE);
      return;
    }
    boolean isSuspect = isSilent && !latest.wasExcused;
    if (isSuspect && !timeouts.takesSilence()) {
      latest.exchange.distrust();
    }
    if (isOver) {
      giveUp(isUnderWay ? failure : "too many other calls were waiting for a response");
      return;
    }
    if (!isUnderWay) {
      if (startsWork()) {
        slots.postpone(line, turn);
      }
      wakeAfter(timeouts.total());
      return;
    }
    if (isArriving) {
      wakeAfter(stay); // a second response would only share the slow line with the first
      return;
    }
    mayReuse &= !isSilent;
    if (timeouts.takesSilence()) {
      stay = shorter(stay.multipliedBy(2), LONGEST_STAY);
    } else if (isSuspect) {
      latest.node.failed(now, "no answer within " + stay.toMillis() + " ms");
    }
    if (timeouts.oneRound() && next().isEmpty()) {
      giveUp(failure);
    } else {
      askNext();
    }
  }

  /**
   * Decides whether the latest attempt, which is slow, gets a rival. If its node serves nothing,
   * the call needs no budget in the second half of the time that it had when it was sent.
   */
  private boolean mayRepeat(long now) {
    long recently = now - Math.min(now - latest.sent, LONGEST_PAUSE.toNanos()) / 2;
    boolean isBusy = !latest.isLost(now) && latest.node.hasSucceededSince(call.lane(), recently);
    latest.wasExcused = isBusy;
    boolean isLastChance = !isBusy && now - firstSent >= timeouts.total().toNanos() - (now - begun);
    boolean isNoneLeft = transport.nodes.all().stream().allMatch(it -> isAboutToAnswer(it, now));
    boolean may = isLastChance || isNoneLeft || trySpend(transport.afterSilence, isBusy);
    if (may && overdue == null) {
      overdue = latest;
    }
    return may;
  }

  private static boolean trySpend(RepeatBudget budget, boolean isDoubtful) {
    boolean may = isDoubtful ? budget.level() == Budget.AMPLE : budget.level() != Budget.NONE;
    if (may) {
      budget.spend();
    }
    return may;
  }

  private void end() {
    transport.ended(this);
    if (lock.isLocked()) {
      // the response has overtaken the thread that sent the call, and other responses must not wait
      transport.delayedTasks.executor().execute(this::cleanUp);
    } else {
      cleanUp();
    }
  }

  /** Cancels what belongs to a call that has ended. */
  private void cleanUp() {
    boolean leaves;
    lock.lock();
    try {
      leaves = isUnderWay;
      isUnderWay = false;
      if (scheduled != null) {
        scheduled.cancel(false);
      }
      attempts.forEach(Attempt::cancel);
    } finally {
      lock.unlock();
    }
    if (leaves) {
      boolean wasDecided = !result.isCompletedExceptionally();
      if (wasDecided || !beganLate) {
        slots.count(wasDecided);
      }
      slots.leave();
    } else {
      slots.withdraw(line, turn);
    }
  }
}
