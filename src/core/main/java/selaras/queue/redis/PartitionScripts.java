package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/**
 * Runs the scripts that work on one partition. The calls of this node that are in flight for one
 * queue are limited, so that a busy queue does not use up Redis for the others.
 *
 * <p>Thread-safe. A call beyond the limit is refused at once with a {@link QueueBusyException}. A
 * queue without calls uses no memory but for the names of its keys.
 */
public final class PartitionScripts {
  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The maximum number of calls whose answers share a hash. Redis removes an expired hash in one
   * step and executes no other command meanwhile: with 36,000 answers this took up to 144 ms.
   */
  static final int ANSWERS_MAX = 1_000;

  /** The maximum number of partitions with known keys. One more partition clears them. */
  static final int KNOWN_MAX = 4_096;

  /**
   * The common keys of the calls on a partition that begin in the same second.
   *
   * @param calls the number of these calls
   */
  private record CommonKeys(long second, AtomicInteger calls, List<String> names) {
    boolean areOver(long now) {
      return second != now || calls.incrementAndGet() > ANSWERS_MAX;
    }
  }

  private final RedisScripts scripts;
  private final int callsMax;
  private final RememberedAnswers answers;
  private final LongSupplier nanos;
  private final Map<String, Integer> calls = new ConcurrentHashMap<>();
  private final String node = RequestId.random();
  private final AtomicLong hashes = new AtomicLong();
  private final Map<Partition, CommonKeys> known = new ConcurrentHashMap<>();

  /**
   * @param callsMax the maximum number of calls in flight for one queue
   */
  public PartitionScripts(RedisScripts scripts, int callsMax, RememberedAnswers answers) {
    this(scripts, callsMax, answers, System::nanoTime);
  }

  /** Creates the scripts of a cluster whose nodes are all upgraded. */
  public PartitionScripts(RedisScripts scripts, int callsMax) {
    this(scripts, callsMax, System::nanoTime);
  }

  PartitionScripts(RedisScripts scripts, int callsMax, LongSupplier nanos) {
    this(scripts, callsMax, new RememberedAnswers(() -> true), nanos);
  }

  private PartitionScripts(
      RedisScripts scripts, int callsMax, RememberedAnswers answers, LongSupplier nanos) {
    this.answers = answers;
    this.scripts = scripts;
    this.callsMax = callsMax;
    this.nanos = nanos;
  }

  CompletableFuture<Object> run(Partition partition, ScriptCall call) {
    return limited(partition.queue(), () -> scripts.runWithRetries(call));
  }

  /** Returns the key of the answer to a part of a call, as {@code store/answers.lua} takes it. */
  String answerKey(Partition partition, String verb, RequestId request, int part) {
    String key = PartitionKeys.answer(partition, verb, request.part(part));
    return request.numbered().map(id -> answers.reference(key, id)).orElse(key);
  }

  /** Runs a task that may block on a thread for responses. */
  void execute(Runnable task) {
    scripts.callbacks().execute(task);
  }

  /** Runs a script with the keys of the partition, and blocks until its result is there. */
  Object runAndWait(LuaScript script, Partition partition, Object... args) {
    var call = new ScriptCall(script, PartitionKeys.of(partition), List.of(args));
    return Futures.await(run(partition, call));
  }

  /**
   * Makes the calls of one command to several partitions, one after the other. If a call fails
   * after the first one has succeeded, the failure says that the command may have taken effect.
   */
  static <T> CompletableFuture<Void> inTurn(
      Map<Partition, T> parts, BiFunction<Partition, T, CompletableFuture<Void>> call) {
    return inTurn(parts.entrySet(), part -> call.apply(part.getKey(), part.getValue()));
  }

  /** Does the same for parts of any kind. */
  static <T> CompletableFuture<Void> inTurn(
      Collection<T> parts, Function<T, CompletableFuture<Void>> call) {
    CompletableFuture<Void> all = null;
    for (T part : parts) {
      all =
          all == null
              ? call.apply(part)
              : all.thenCompose(
                  done -> call.apply(part).exceptionallyCompose(PartitionScripts::mayHaveHappened));
    }
    return all == null ? CompletableFuture.completedFuture(null) : all;
  }

  /** Marks a temporary failure as one after which the command may have taken effect. */
  static <T> CompletableFuture<T> mayHaveHappened(Throwable wrapped) {
    Throwable failure = Futures.causeOf(wrapped);
    return CompletableFuture.failedFuture(
        isTemporary(failure)
            ? new StoreUnavailableException(failure.getMessage(), true, failure)
            : failure);
  }

  static boolean isTemporary(Throwable failure) {
    return failure instanceof QueueBusyException || failure instanceof StoreUnavailableException;
  }

  /**
   * Returns the keys 1 to 13 of a script that carries out several calls, as described in {@code
   * together.lua}. The last one is a hash that remembers the answers to calls which this node may
   * retry. A new hash begins after a second or {@value #ANSWERS_MAX} calls.
   */
  List<String> commonKeys(Partition partition) {
    long now = Math.floorDiv(nanos.getAsLong(), SECOND_NANOS);
    CommonKeys keys = known.get(partition);
    if (keys == null || keys.areOver(now)) {
      List<String> names = new ArrayList<>(PartitionKeys.of(partition));
      names.add(PartitionKeys.part(partition, "recent:" + node + ":" + hashes.incrementAndGet()));
      keys = new CommonKeys(now, new AtomicInteger(1), List.copyOf(names));
      if (known.size() >= KNOWN_MAX) {
        known.clear();
      }
      known.put(partition, keys);
    }
    return keys.names;
  }

  /** Starts the call, unless the limit is reached. The call counts until its future is complete. */
  <T> CompletableFuture<T> limited(String queue, Supplier<CompletableFuture<T>> call) {
    boolean isTooMany = calls.merge(queue, 1, Integer::sum) > callsMax;
    CompletableFuture<T> answer =
        isTooMany
            ? CompletableFuture.failedFuture(
                new QueueBusyException(
                    "this node already processes the maximum number of calls for the queue"))
            : Futures.begun(call);
    return answer.whenComplete((result, failure) -> end(queue));
  }

  private void end(String queue) {
    calls.computeIfPresent(queue, (name, count) -> count == 1 ? null : count - 1);
  }
}
