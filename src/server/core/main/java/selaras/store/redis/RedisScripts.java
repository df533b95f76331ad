package selaras.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisException;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.store.Polling;
import selaras.store.redis.RoundTrip.Plain;
import selaras.store.redis.outage.OutageTracker;
import selaras.store.retry.FailoverQueue;
import selaras.store.scheduling.CallCosts;

/**
 * Runs Lua scripts in Redis. A script returns a {@code Long}, a {@code String}, a {@code List} or
 * null.
 *
 * <p>A call that has had no effect follows redirections and failovers; see {@link RedisCall}.
 *
 * <p>Thread-safe. No call blocks its thread while it waits for calls of others: if a connection is
 * free, the returned future is complete; otherwise another thread completes it. Only a {@linkplain
 * ScriptCall#isLarge large} call may block its thread. Every failure is reported by the future,
 * within the time bounds of {@link RedisStore}.
 */
public final class RedisScripts {
  /** The total size of the large calls that are in progress without blocking a link's thread. */
  private static final int LARGE_ASYNC_CHARS = 4 << 20;

  private final Semaphore largeAsync = new Semaphore(LARGE_ASYNC_CHARS);
  private final LongAdder work = new LongAdder();
  private final RedisCall.Context context;

  /**
   * @param timeout the timeout of the wait for a connection; see {@link Combiner}
   * @param callbacks runs the retries
   */
  RedisScripts(
      Servers servers,
      FailureTranslator failures,
      OutageTracker outages,
      Duration timeout,
      Executor callbacks) {
    context =
        new RedisCall.Context(
            servers, failures, outages, timeout, callbacks, new FailoverQueue(), new CallCosts());
  }

  /** Returns whether the keys of a script are known to need a common hash slot. */
  public boolean isCluster() {
    return context.servers() instanceof ClusterServers;
  }

  /** Returns whether Redis has refused a script since its keys are in several hash slots. */
  public static boolean isCrossSlot(Throwable failure) {
    return Futures.causeOf(failure) instanceof JedisException refusal
        && String.valueOf(refusal.getMessage()).contains("CROSSSLOT");
  }

  /** Runs an idempotent call, with retries after a transient failure. */
  public CompletableFuture<Object> runWithRetries(ScriptCall call) {
    return start(call, true);
  }

  public CompletableFuture<Object> run(ScriptCall call) {
    return start(call, false);
  }

  private CompletableFuture<Object> start(ScriptCall call, boolean isIdempotent) {
    count(call);
    RedisCall attempts = new RedisCall(context, call, isIdempotent);
    if (!call.isLarge()) {
      return attempts.start(false);
    }
    int chars = call.chars();
    if (CallBatch.current().filter(CallBatch::hasRunner).isEmpty()
        || !largeAsync.tryAcquire(chars)) {
      return attempts.start(true);
    }
    return Futures.begun(() -> attempts.start(false))
        .whenComplete((result, failure) -> largeAsync.release(chars))
        .copy(); // cancelling the stage itself would skip the release
  }

  /** Runs all of these calls in as few round trips as possible. Returns one result for each. */
  public List<CompletableFuture<Object>> runAll(List<ScriptCall> calls) {
    calls.forEach(this::count);
    return RedisCall.startAll(
        context, calls.stream().map(call -> new RedisCall(context, call, false)).toList());
  }

  private void count(ScriptCall call) {
    if (!call.script().isExpendable() || (call.script().isRepeatable() && !Polling.isActive())) {
      work.increment();
    }
  }

  /** Returns how many scripts this node has run for callers, as opposed to heartbeats and polls. */
  public long workCount() {
    return work.sum();
  }

  /** Runs a script and blocks until its result is there. */
  public Object runAndWait(ScriptCall call) {
    return Futures.await(run(call));
  }

  /** Does the same with the retries of {@link #runWithRetries}. */
  public Object retryAndWait(ScriptCall call) {
    return Futures.await(runWithRetries(call));
  }

  /** Sends a command to the server that has its keys, and blocks until the reply is there. */
  <T> T send(CommandObject<T> command) {
    var call = new RedisCall(context, new Plain(command.getArguments()), false);
    return command.getBuilder().build(Futures.await(call.start(true)));
  }

  /** Does the same without waiting for other calls, so that a {@link CallBatch} can collect it. */
  <T> CompletableFuture<T> begin(CommandObject<T> command) {
    var call = new RedisCall(context, new Plain(command.getArguments()), false);
    return call.start(false).thenApply(command.getBuilder()::build);
  }

  /** Returns the threads that complete the futures of calls. They may block. */
  public Executor callbacks() {
    return context.callbacks();
  }
}
