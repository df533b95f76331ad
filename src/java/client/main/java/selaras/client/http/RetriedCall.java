package selaras.client.http;

import static selaras.client.http.CallTimeouts.longer;
import static selaras.client.http.CallTimeouts.shorter;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import selaras.client.http.routing.CallSituation;
import selaras.client.http.routing.CallSituation.Event;
import selaras.client.http.routing.CallSituation.Policy;
import selaras.client.http.routing.NextStep;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Response;

/**
 * One call in flight. It turns responses and timers into events, and carries out the {@link
 * NextStep} that each event leads to, until a node decides the call. Earlier attempts stay open,
 * since a slow node may still be the first to respond. Safe for use by many threads.
 */
final class RetriedCall {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
  private static final Duration SHORTEST_HOLD = Duration.ofMillis(50);
  private static final Duration LONGEST_HOLD = Duration.ofMillis(500);
  private static final int HOLDS_PER_AGE = 20;

  /** The longest time that an attempt waits for a connection before it tries another node. */
  private static final Duration LONGEST_UNSENT = Duration.ofSeconds(1);

  /** The longest time before a long wait is also sent to the next node. */
  private static final Duration LONGEST_PATIENCE = Duration.ofSeconds(30);

  /**
   * How long a wait stays open beside the attempt that replaces it. If the node saw its end first,
   * the caller would lose its place in the queue.
   */
  private static final Duration OVERLAP = Duration.ofSeconds(3);

  /** The length of a response that is too long to be parsed by the thread that reads all. */
  private static final int LARGE = 4 << 10;

  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int DECIDED = -1;

  private final HttpTransport transport;
  private final ApiCall call;
  private final CallTimeouts timeouts;
  private final CallKind kind;
  private final Policy policy;
  private final CompletableFuture<Answer> result = new CompletableFuture<>();

  /** The number of attempts so far, or {@link #DECIDED}, which rules out any more. */
  private final AtomicInteger count = new AtomicInteger();

  private final ReentrantLock lock = new ReentrantLock();
  private final Turn turn;
  private final OpenAttempts attempts;
  private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
  private List<ServiceNode> order;
  private long firstSent;
  private Future<?> scheduled;
  private String failure = "no answer";

  RetriedCall(HttpTransport transport, ApiCall call, CallTimeouts timeouts) {
    this.transport = transport;
    this.call = call;
    this.timeouts = timeouts;
    this.kind = CallKind.of(call, timeouts);
    this.policy = call.route() == Route.RECEIVE ? Policy.ONCE : kind.policy(timeouts);
    this.turn = new Turn(transport.slots(kind), kind, call, timeouts, now(), this::begin);
    this.attempts = new OpenAttempts(call, timeouts.waits());
  }

  private long now() {
    return transport.nanos.getAsLong();
  }

  CompletableFuture<Answer> start() {
    result.whenComplete((answer, failed) -> end());
    turn.enter();
    locked(() -> {
      if (turn.isInLine()) {
        after(turn.queued(), this::checkLine);
      }
    });
    return result;
  }

  private void checkLine() {
    if (turn.isInLine()) {
      turn.stillInLine(now());
      if (turn.left(now()) <= 0) {
        giveUp("too many other calls were waiting for a response");
      } else {
        after(timeouts.total(), this::checkLine);
      }
    }
  }

  private void begin() {
    boolean hasBegun =
        locked(() -> {
          firstSent = now();
          turn.take(firstSent);
          order = transport.order(call, firstSent);
          restart();
        });
    if (!hasBegun) {
      transport.slots(kind).leave(); // the call has failed before its turn
    }
  }

  void fail(String why) {
    locked(() -> giveUp(why));
  }

  /** Runs a task unless the call has ended, and returns whether it did. An exception ends it. */
  private boolean locked(Runnable task) {
    lock.lock();
    try {
      if (count.get() == DECIDED || result.isDone()) {
        return false;
      }
      task.run();
    } catch (RuntimeException | Error e) {
      giveUp(NoAnswerException.after(e, call));
    } finally {
      lock.unlock();
    }
    return true;
  }

  private void restart() {
    proceed(Event.START, null, failure);
  }

  /** Asks the rule what follows from an event, and does it. */
  private void proceed(Event event, Attempt subject, String why) {
    long now = now();
    NextStep step =
        NextStep.next(
            new CallSituation(
                event,
                policy,
                order.stream().map(node -> attempts.viewOf(node, now)).toList(),
                subject == null ? NextStep.NO_NODE : order.indexOf(subject.node),
                subject != null && isBusy(subject, now),
                transport.budget.level(),
                now - firstSent,
                turn.left(now)));
    if (step.blames() && event == Event.UNSENT) {
      subject.node.slowToConnect(now);
    } else if (step.blames()) {
      subject.node.failed(now, why);
    }
    if (step.spends()) {
      transport.budget.spend();
    }
    switch (step.action()) {
      case SEND -> send(order.get(step.node()), event, subject);
      case WAIT -> checkAfter(patience());
      case HOLD -> checkAfter(hold(now));
      case PAUSE -> after(pauses.next(), this::restart);
      case FAIL -> giveUp(failure);
    }
  }

  /** Hundreds of stuck calls that each asked twenty times a second would add to an overload. */
  private Duration hold(long now) {
    Duration byAge = Duration.ofNanos((now - firstSent) / HOLDS_PER_AGE);
    return shorter(longer(SHORTEST_HOLD, byAge), LONGEST_HOLD);
  }

  private boolean isBusy(Attempt attempt, long now) {
    long recently = now - Math.min(now - attempt.sent, LONGEST_PAUSE.toNanos()) / 2;
    return !attempt.isLost(now) && attempt.node.hasServedSince(call, recently);
  }

  private Duration patience() {
    if (timeouts.takesSilence()) {
      Duration waited = Duration.ofNanos(now() - firstSent);
      return longer(timeouts.beforeNext(), shorter(waited, LONGEST_PATIENCE));
    }
    return turn.isInPeak() ? timeouts.total() : timeouts.beforeNext();
  }

  private void send(ServiceNode node, Event event, Attempt subject) {
    if (event == Event.UNSENT) {
      if (!subject.exchange.withdraw()) {
        checkAfter(subject.patience); // its connection has opened just now
        return;
      }
      attempts.remove(subject, false);
    }
    int before = count.getAndUpdate(it -> it == DECIDED ? it : it + 1);
    if (before == DECIDED) {
      return;
    }
    long sent = before == 0 ? firstSent : now();
    // a second attempt at a node must not wait for the HTTP connection that the first one holds
    boolean needsOwn = timeouts.waits() || call.holdsOthersUp() || attempts.hasOneAt(node);
    Object group = needsOwn ? Exchange.UNLIMITED : kind;
    Exchange exchange = transport.ask(node, call, group);
    boolean isRival = event == Event.OVERDUE || (subject != null && subject.isRival);
    Attempt attempt = new Attempt(node, exchange, sent, patience(), isRival);
    if (timeouts.takesSilence() && attempts.hasOneAt(node)) {
      transport.delayedTasks.after(OVERLAP, () -> locked(() -> attempts.cancelLostBefore(attempt)));
    } else {
      attempts.cancelLostBefore(attempt);
    }
    attempts.add(attempt);
    checkAfter(attempt.patience);
    exchange.response().whenComplete((response, failed) -> ended(attempt, response, failed));
  }

  private void checkAfter(Duration time) {
    boolean isUnsent = attempts.latest().filter(it -> !it.exchange.isSent()).isPresent();
    after(isUnsent ? shorter(time, LONGEST_UNSENT) : time, this::check);
  }

  /** Sets the only timer of the call, at the latest for its deadline. */
  private void after(Duration time, Runnable task) {
    if (scheduled != null) {
      scheduled.cancel(false);
    }
    Duration left = Duration.ofNanos(turn.left(now()));
    scheduled = transport.delayedTasks.after(shorter(time, left), () -> locked(task));
  }

  /** Looks at the latest attempt, which has had no response for a while. */
  private void check() {
    long now = now();
    Attempt latest = attempts.latest().orElse(null);
    if (latest == null) {
      restart();
    } else if (attempts.isArriving(now)) {
      awaitResponse(latest.patience); // a second response would only share the slow line
    } else if (!latest.exchange.isSent()) {
      transport
          .graceToConnect(latest.node, shorter(latest.patience, LONGEST_UNSENT))
          .filter(grace -> turn.left(now) > now - firstSent) // other nodes get the second half
          .ifPresentOrElse(this::checkAfter, () -> proceed(Event.UNSENT, latest, failure));
    } else if (latest.exchange.age() < latest.patience.toNanos()) {
      awaitResponse(latest.patience.minusNanos(latest.exchange.age()));
    } else {
      latest.isOverdue = true;
      if (!latest.exchange.isOverHttp() || !isBusy(latest, now)) {
        latest.exchange.distrust();
      }
      proceed(Event.OVERDUE, latest, "no answer within " + latest.patience.toMillis() + " ms");
    }
  }

  private void awaitResponse(Duration time) {
    if (turn.left(now()) <= 0) {
      giveUp(failure);
    } else {
      checkAfter(time);
    }
  }

  /** A failure can be reported under the lock of another call, so it is handled elsewhere. */
  private void ended(Attempt attempt, Response response, Throwable failed) {
    if (failed != null) {
      if (!attempt.exchange.response().isCancelled()) {
        transport.delayedTasks.executor().execute(() -> locked(() -> broke(attempt, failed)));
      }
    } else if (response.body().length() < LARGE) {
      responded(attempt, response);
    } else {
      transport.delayedTasks.executor().execute(() -> responded(attempt, response));
    }
  }

  private void broke(Attempt attempt, Throwable why) {
    boolean wasSent = !(why instanceof ConnectException || why instanceof IllegalArgumentException);
    if (!attempts.remove(attempt, wasSent)) {
      return;
    }
    if (why instanceof IllegalArgumentException) {
      giveUp(why.getMessage()); // the token of the application is invalid, also at other nodes
      return;
    }
    if (wasSent) {
      attempt.exchange.distrust();
    }
    boolean isBreak =
        wasSent && why instanceof IOException && !(why instanceof SocketTimeoutException);
    Event event = isBreak && attempts.forgivesBreak(attempt.node) ? Event.BROKEN : Event.FAILED;
    failed(event, attempt, why.toString());
  }

  private void responded(Attempt attempt, Response response) {
    try {
      Optional<Answer> answer = Answer.of(call, response, firstSent, attempt.sent);
      if (answer.isEmpty()) {
        locked(() -> foreign(attempt, response.status()));
        return;
      }
      if (answer.get().isLimitOfNode()) {
        attempt.node.limited(now());
      }
      if (!answer.get().isDecision()) {
        locked(() -> undecided(attempt, answer.get()));
      } else if (answer.get().isPassingRefusal() && call.isChange() && !timeouts.waits()) {
        locked(() -> refusedForNow(attempt, answer.get()));
      } else {
        decided(attempt, answer.get());
      }
    } catch (RuntimeException | Error e) {
      locked(() -> giveUp(NoAnswerException.after(e, call)));
    }
  }

  private void foreign(Attempt attempt, int status) {
    if (attempts.remove(attempt, true)) { // a gateway may have passed the request on
      if (status == REQUEST_TIMEOUT) {
        attempt.exchange.distrust(); // some gateways end their idle connections in this way
      } else {
        attempt.exchange.avoidPeer();
      }
      failed(Event.FAILED, attempt, "status " + status + ", but not from Selaras");
    }
  }

  private void undecided(Attempt attempt, Answer answer) {
    if (attempts.remove(attempt, answer.mayHaveBeenApplied())) {
      Event event = answer.isOfWholeCluster() ? Event.CLUSTER_FAILED : Event.FAILED;
      failed(event, attempt, answer.description());
    }
  }

  /**
   * A refusal tells the caller that nothing was changed. So it decides the call only if no other
   * attempt can have done that. Of these refusals, only that of a full queue comes after the node
   * has looked for an earlier attempt.
   */
  private void refusedForNow(Attempt attempt, Answer answer) {
    if (!attempts.remove(attempt, false)) {
      return;
    }
    if (attempts.latest().isPresent()) {
      failure = attempt.node + ": " + answer.description();
    } else if (attempts.mayHaveBeenApplied() && !answer.isProblem("queue-full")) {
      failed(Event.CLUSTER_FAILED, attempt, answer.description());
    } else {
      decided(attempt, answer);
    }
  }

  private void failed(Event event, Attempt attempt, String why) {
    failure = attempt.node + ": " + why;
    proceed(event, attempt, why);
  }

  /** Completes the call, but never under the lock, since the future's callbacks would run there. */
  private void decided(Attempt attempt, Answer answer) {
    attempt.node.answered();
    if (policy == Policy.ONCE && answer.isUnauthorized()) {
      attempt.node.failed(now(), answer.description());
    } else if (answer.status() != TOO_MANY_REQUESTS) {
      long now = now();
      attempt.node.served(call, now);
      if (attempt.isRival && policy == Policy.BUDGETED) {
        transport.budget.helped(now - attempt.sent < timeouts.beforeNext().toNanos() / 2);
      }
    }
    count.set(DECIDED);
    if (lock.isHeldByCurrentThread()) {
      transport.delayedTasks.executor().execute(() -> result.complete(answer));
    } else {
      result.complete(answer);
    }
  }

  private void giveUp(String why) {
    giveUp(new NoAnswerException(call + ": " + why, attempts.mayHaveBeenApplied()));
  }

  private void giveUp(NoAnswerException none) {
    count.set(DECIDED);
    transport.delayedTasks.executor().execute(() -> result.completeExceptionally(none));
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
    Runnable leave;
    lock.lock();
    try {
      leave = turn.end(!result.isCompletedExceptionally());
      if (scheduled != null) {
        scheduled.cancel(false);
      }
      attempts.cancelAll();
    } finally {
      lock.unlock();
    }
    leave.run();
  }
}
