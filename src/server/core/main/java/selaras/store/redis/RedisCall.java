package selaras.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.store.ElectedMaster;
import selaras.store.Polling;
import selaras.store.StaleVersionException;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreUnavailableException.Extent;
import selaras.store.redis.RoundTrip.Poll;
import selaras.store.redis.RoundTrip.Sending;
import selaras.store.redis.outage.OutageTracker;
import selaras.store.retry.AttemptOutcome;
import selaras.store.retry.FailoverQueue;
import selaras.store.retry.RetryBudget;
import selaras.store.scheduling.CallCosts;
import selaras.store.scheduling.Flow;

/**
 * One call to Redis with all of its attempts. Every attempt ends in {@link #ended}. After a
 * transient failure, the call follows a redirection, moves to the next master, or pauses and tries
 * again, as far as its {@link RetryBudget} allows.
 *
 * <p>Only one thread works on a call at a time, and hands it over through a queue or a future.
 */
final class RedisCall implements RedisServer.Request {
  /** What all calls to one deployment share. */
  record Context(
      Servers servers,
      FailureTranslator failures,
      OutageTracker outages,
      Duration timeout,
      Executor callbacks,
      FailoverQueue failoverQueue,
      CallCosts costs) {}

  private final Context context;
  private final Sending what;
  private final Flow flow;
  private final long costOfArguments;
  private final boolean isIdempotent;
  private final boolean isPoll = Polling.isActive();
  private final CompletableFuture<Object> result = new CompletableFuture<>();

  private boolean isBlocking;
  private boolean usedFailoverQueue;
  private boolean isLeftOut;

  /** When the current attempt began to wait for a master and a connection. */
  private long readyAt = System.nanoTime();

  private long queuedNanos;

  /** The server of the current attempt, or null if none was found. */
  private RedisServer server;

  /** Null until an attempt fails. */
  private RetryBudget budget;

  RedisCall(Context context, Sending what, boolean isIdempotent) {
    this.context = context;
    this.what = what;
    this.flow = what instanceof ScriptCall call ? call.flow() : Flow.SHARED;
    this.costOfArguments =
        what instanceof ScriptCall call ? call.cost() : BoundedWrites.bytesOf(what.command());
    this.isIdempotent = isIdempotent;
  }

  /**
   * Returns the decoded result of a script, or the raw reply to any other command.
   *
   * @param blocking whether this thread does the waiting, until the first pause
   */
  CompletableFuture<Object> start(boolean blocking) {
    isBlocking = blocking;
    attempt();
    return result;
  }

  /** Starts the calls in order, with as few round trips as possible. */
  static List<CompletableFuture<Object>> startAll(Context context, List<RedisCall> calls) {
    if (context.servers.isElecting()) {
      CallBatch.include(() -> calls.forEach(RedisCall::attempt));
    } else {
      sendAll(context, calls);
    }
    return calls.stream().map(call -> call.result).toList();
  }

  private static void sendAll(Context context, List<RedisCall> calls) {
    Map<RedisServer, List<RedisCall>> byServer = new LinkedHashMap<>();
    try {
      calls.forEach(it -> byServer.computeIfAbsent(it.route(), key -> new ArrayList<>()).add(it));
    } catch (RuntimeException noMaster) {
      calls.forEach(call -> call.fail(noMaster));
      return;
    }
    byServer.forEach((server, its) -> {
      if (context.outages.isDown(server.address())) {
        its.forEach(RedisCall::send);
        return;
      }
      var replies = server.begin(its, context.timeout).iterator();
      CallBatch.include(() -> its.forEach(call -> replies.next().whenComplete(call::ended)));
    });
  }

  @Override
  public Sending takeTurn(long nanoTime) {
    queuedNanos = nanoTime - readyAt;
    return isPoll ? new Poll(what) : what;
  }

  @Override
  public boolean isExpired(long nanoTime) {
    return (budget != null && budget.isTooLateToRepeat())
        || (usedFailoverQueue && nanoTime - readyAt > maxFailoverWait().toNanos());
  }

  @Override
  public void leaveOut() {
    isLeftOut = true;
  }

  @Override
  public Flow flow() {
    return flow;
  }

  @Override
  public long cost() {
    return costOfArguments + context.costs.expected(scriptName(), flow);
  }

  @Override
  public void learnCost(Object reply) {
    context.costs.replied(scriptName(), flow, reply);
  }

  private String scriptName() {
    return what instanceof ScriptCall call ? call.script().name() : "";
  }

  /** Allows for hearing of an election, for the election, and for getting a connection. */
  private Duration maxFailoverWait() {
    return ElectedMaster.CHANGE_MAX.multipliedBy(2).plus(maxConnectionWait());
  }

  private Duration maxConnectionWait() {
    return context.timeout.multipliedBy(Combiner.TIMEOUTS_OF_A_BATCH);
  }

  private void attempt() {
    if (context.servers.isElecting()) {
      waitForMaster(this::send);
    } else {
      send();
    }
  }

  private void send() {
    Futures.begun(() -> sendTo(routeIfUp())).whenComplete(this::ended);
  }

  private RedisServer routeIfUp() {
    context.outages.requireUp(route().address());
    return server;
  }

  private RedisServer route() {
    server = null;
    server = context.servers.serverFor(what.keys());
    return server;
  }

  private CompletableFuture<Object> sendTo(RedisServer target) {
    if (isExpired(System.nanoTime())) {
      return CompletableFuture.failedFuture(RedisServer.expiry());
    }
    return isBlocking
        ? target.runBlocking(this, context.timeout)
        : target.begin(List.of(this), context.timeout).getFirst();
  }

  private void ended(Object reply, Throwable failure) {
    try {
      if (isLeftOut) {
        isLeftOut = false;
        failed(RedisServer.expiry());
      } else if (failure != null) {
        failed(Futures.causeOf(failure));
      } else if (reply instanceof Exception error) {
        failed(error);
      } else {
        if (what instanceof ScriptCall) { // a master that lacks replicas still serves plain reads
          context.outages.succeeded(server.address());
        }
        finish(
            what instanceof ScriptCall it ? StoredText.read(reply, it.keepsBytes()) : reply, null);
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void failed(Throwable cause) {
    Throwable translated = context.failures.translated(cause);
    if (!(translated instanceof StoreUnavailableException failure)) {
      fail(translated);
      return;
    }
    recordFailure(cause);
    if (cause instanceof JedisRedirectionException redirection) {
      follow(redirection, failure);
    } else if (mayHaveSuccessor(cause) && budget.tryReroute(isRepeatable())) {
      waitForMaster(() -> moveToSuccessor(failure));
    } else {
      retryOrFail(failure);
    }
  }

  private void recordFailure(Throwable cause) {
    if (budget == null) {
      budget = new RetryBudget(isIdempotent, readyAt, maxConnectionWait(), System::nanoTime);
    }
    budget.failed(FailureTranslator.outcomeOf(cause), queuedNanos);
    queuedNanos = 0;
    readyAt = System.nanoTime();
  }

  private void follow(JedisRedirectionException redirection, StoreUnavailableException failure) {
    server = context.servers.redirected(redirection);
    if (budget.isTooLateToRepeat() || !budget.tryReroute(false)) {
      retryOrFail(failure);
    } else if (redirection instanceof JedisAskDataException) {
      Futures.begun(() -> CompletableFuture.completedFuture(server.ask(what)))
          .whenComplete(this::ended);
    } else {
      sendTo(server).whenComplete(this::ended);
    }
  }

  private boolean mayHaveSuccessor(Throwable cause) {
    Servers servers = context.servers;
    if (server == null) {
      return false;
    }
    // a new member of a Redis Cluster looks replaced, and its other refusals call for a pause
    boolean isGone = FailureTranslator.isMasterGone(cause);
    boolean isRefused = FailureTranslator.outcomeOf(cause) == AttemptOutcome.REFUSED;
    return servers.isElected()
        ? isGone || servers.isReplaced(server)
        : (isGone || !isRefused) && servers.isReplaced(server);
  }

  /** Reads change nothing, and a polling task would repeat its expendable script anyway. */
  private boolean isRepeatable() {
    return what instanceof ScriptCall call
        ? call.script().isRepeatable() || (isPoll && call.script().isExpendable())
        : MajorityAcknowledgement.isRead(what.command());
  }

  private void moveToSuccessor(StoreUnavailableException failure) {
    if (context.servers.awaitReplacement(server)) {
      send();
    } else {
      retryOrFail(failure);
    }
  }

  /** Runs a step that may block until there is a master. */
  private void waitForMaster(Runnable step) {
    if (isBlocking) {
      step.run();
    } else {
      usedFailoverQueue = true;
      runOn(context.failoverQueue, step);
    }
  }

  private void retryOrFail(StoreUnavailableException cause) {
    StoreUnavailableException failure =
        server == null ? cause : context.outages.locate(cause, server.address(), what.keys());
    budget
        .nextPause()
        .filter(any -> StoreUnavailableException.extentOf(failure) != Extent.LASTING_PART)
        .ifPresentOrElse(this::retryAfter, () -> fail(failure));
  }

  private void retryAfter(Duration pause) {
    isBlocking = false;
    long nanos = pause.toNanos();
    readyAt = System.nanoTime() + nanos;
    runOn(
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, context.callbacks),
        this::attempt);
  }

  private void runOn(Executor executor, Runnable step) {
    executor.execute(() -> {
      try {
        step.run();
      } catch (RuntimeException | Error e) {
        fail(e);
      }
    });
  }

  private void fail(Throwable failure) {
    if (failure instanceof StoreUnavailableException e) {
      context.outages.failed(e);
    }
    finish(null, budget != null && budget.mayHaveBeenApplied() ? asUncertain(failure) : failure);
  }

  private static Throwable asUncertain(Throwable failure) {
    return switch (failure) {
      case StoreUnavailableException e ->
          e.mayHaveHappened() ? e : new StoreUnavailableException(e.getMessage(), true, e);
      // restarting the call under a new id could repeat the effect of the unanswered attempt
      case StaleVersionException e ->
          new StoreUnavailableException("Redis does not answer", true, e);
      default -> failure;
    };
  }

  /** The caller's code may block, so it must not run on the thread of the failover queue. */
  private void finish(Object value, Throwable failure) {
    Throwable wrapped = failure == null ? null : new CompletionException(failure);
    if (usedFailoverQueue) {
      context.callbacks.execute(() -> Futures.end(result, value, wrapped));
    } else {
      Futures.end(result, value, wrapped);
    }
  }
}
