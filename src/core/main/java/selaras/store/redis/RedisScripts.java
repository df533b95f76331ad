package selaras.store.redis;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import selaras.async.Futures;
import selaras.async.Together;
import selaras.store.redis.RoundTrip.Plain;

/**
 * Runs Lua scripts in Redis. A script returns a {@code Long}, a {@code String}, a {@code List} or
 * null.
 *
 * <p>A call that was not sent, or was refused as by a replica, goes to the next master if its own
 * {@linkplain Servers#isReplaced is replaced}. That happens once.
 *
 * <p>Thread-safe. No call blocks its thread while it waits for calls of others: if a connection is
 * free, the returned future is complete; otherwise another thread completes it. Only a {@linkplain
 * ScriptCall#isLarge large} call blocks its thread, and any call while the nodes change the master.
 * Every failure is reported by the future, within the time bounds of {@link RedisStore}.
 */
public final class RedisScripts {
  private static final int REDIRECTIONS = 4;

  private final Servers servers;
  private final FailureTranslator failures;
  private final Duration timeout;
  private final Executor callbacks;

  /**
   * @param timeout the timeout of the wait for a connection; see {@link Combiner}
   * @param callbacks runs the retries
   */
  RedisScripts(Servers servers, FailureTranslator failures, Duration timeout, Executor callbacks) {
    this.servers = servers;
    this.failures = failures;
    this.timeout = timeout;
    this.callbacks = callbacks;
  }

  /** Returns whether the keys of a script are known to need a common hash slot. */
  public boolean isCluster() {
    return servers instanceof ClusterServers;
  }

  /** Returns whether Redis has refused a script since its keys are in several hash slots. */
  public static boolean isCrossSlot(Throwable failure) {
    return Futures.causeOf(failure) instanceof JedisException refusal
        && String.valueOf(refusal.getMessage()).contains("CROSSSLOT");
  }

  /** Runs an idempotent call, with {@linkplain Retries retries} after a transient failure. */
  public CompletableFuture<Object> runWithRetries(ScriptCall call) {
    long start = System.nanoTime();
    return run(call)
        .exceptionallyCompose(
            failure -> new Retries<>(() -> run(call), start, callbacks).after(failure));
  }

  public CompletableFuture<Object> run(ScriptCall call) {
    return call.isLarge() ? runBlocking(call).thenApply(call::resultIn) : result(call, begin(call));
  }

  /** Runs all of these calls in as few round trips as possible. Returns one result for each. */
  public List<CompletableFuture<Object>> runAll(List<ScriptCall> calls) {
    var replies = new IdentityHashMap<ScriptCall, CompletableFuture<Object>>();
    try {
      calls.stream()
          .collect(Collectors.groupingBy(call -> servers.serverFor(call.keys())))
          .forEach(
              (server, its) -> {
                var begun = server.begin(its, timeout).iterator();
                Together.include(
                    () ->
                        its.forEach(
                            call -> replies.put(call, orAtNextMaster(call, server, begun.next()))));
              });
    } catch (RuntimeException e) { // no master is known
      return Collections.nCopies(calls.size(), CompletableFuture.failedFuture(e));
    }
    return calls.stream().map(call -> result(call, replies.get(call))).toList();
  }

  /** Runs a script and blocks until its result is there. */
  public Object runAndWait(ScriptCall call) {
    return Futures.await(run(call));
  }

  /** Does the same with the retries of {@link #runWithRetries}. */
  public Object retryAndWait(ScriptCall call) {
    return Futures.await(runWithRetries(call));
  }

  private CompletableFuture<Object> begin(ScriptCall call) {
    return Futures.begun(
        () -> {
          RedisServer server = servers.serverFor(call.keys());
          return orAtNextMaster(call, server, beginAt(server, call));
        });
  }

  private CompletableFuture<Object> beginAt(RedisServer server, ScriptCall call) {
    return server.begin(List.of(call), timeout).getFirst();
  }

  private CompletableFuture<Object> orAtNextMaster(
      ScriptCall call, RedisServer server, CompletableFuture<Object> reply) {
    return reply
        .thenApply(RedisServer::requireSuccess)
        .exceptionallyCompose(
            failure ->
                isForNextMaster(server, Futures.causeOf(failure))
                    ? beginAt(servers.serverFor(call.keys()), call)
                    : reply);
  }

  /** Returns whether a failed call has had no effect, and its server is no longer the master. */
  private boolean isForNextMaster(RedisServer server, Throwable failure) {
    boolean isReadOnly = FailureTranslator.isReadOnly(failure);
    return (isReadOnly || FailureTranslator.isUnsent(failure))
        && servers.isReplaced(server, isReadOnly);
  }

  private CompletableFuture<Object> result(ScriptCall call, CompletableFuture<Object> reply) {
    return reply
        .thenApply(raw -> StoredText.read(RedisServer.requireSuccess(raw), call.keepsBytes()))
        .exceptionallyCompose(
            failure -> afterFailure(Futures.causeOf(failure), call).thenApply(call::resultIn));
  }

  private CompletableFuture<Object> afterFailure(Throwable failure, ScriptCall call) {
    return switch (failure) {
      case JedisRedirectionException elsewhere -> runBlocking(call);
      default -> CompletableFuture.failedFuture(failures.translated(failure));
    };
  }

  /** Runs the script on this thread and follows redirections. */
  private CompletableFuture<Object> runBlocking(ScriptCall call) {
    return Futures.begun(
        () -> CompletableFuture.completedFuture(failures.translating(() -> execute(call))));
  }

  private Object execute(ScriptCall call) {
    return StoredText.read(
        send(new CommandObject<>(call.command(), BuilderFactory.RAW_OBJECT)), call.keepsBytes());
  }

  /**
   * Sends a command to the server that has its keys, follows redirections, and blocks until the
   * reply is there.
   *
   * <p>At most {@value #REDIRECTIONS} redirections are followed, and only within the first timeout.
   * The cluster executor of Jedis has no such bound: it retries after failures, and looks for new
   * servers on the thread of the caller.
   */
  <T> T send(CommandObject<T> command) {
    long start = System.nanoTime();
    CommandArguments arguments = command.getArguments();
    RedisServer server = servers.serverFor(arguments.getKeys());
    boolean asking = false;
    for (int redirections = 0; ; redirections++) {
      try {
        Object reply = asking ? server.ask(arguments) : runAtThisOrNextMaster(server, arguments);
        return command.getBuilder().build(RedisServer.requireSuccess(reply));
      } catch (JedisRedirectionException e) {
        server = servers.redirected(e);
        asking = e instanceof JedisAskDataException;
        if (redirections == REDIRECTIONS || System.nanoTime() - start > timeout.toNanos()) {
          throw e;
        }
      }
    }
  }

  private Object runAtThisOrNextMaster(RedisServer server, CommandArguments command) {
    try {
      return RedisServer.requireSuccess(runAt(server, command));
    } catch (JedisException e) {
      if (!isForNextMaster(server, e)) {
        throw e;
      }
      return runAt(servers.serverFor(command.getKeys()), command);
    }
  }

  private Object runAt(RedisServer server, CommandArguments command) {
    try {
      return server.run(new Plain(command), timeout);
    } catch (TimeoutException e) {
      throw new RedisServer.NoFreeConnectionException(e);
    }
  }

  /** Returns the threads that complete the futures of calls. They may block. */
  public Executor callbacks() {
    return callbacks;
  }
}
