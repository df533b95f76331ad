package selaras.queue.redis;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.input.NumberedId;
import selaras.input.OwnSeries;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.definition.redis.VersionCheck;
import selaras.queue.move.redis.JobHead;
import selaras.queue.move.redis.JobHeads;
import selaras.queue.paging.PagedTexts;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/**
 * Runs the scripts that work on one partition. The calls of this node that are in flight for one
 * queue are limited, so that a busy queue does not use up Redis for the others. Calls that
 * {@linkplain ScriptCall#finishesWork finish work} have a separate, higher limit, which new work
 * cannot use up.
 *
 * <p>Thread-safe. A call beyond the limit is refused at once with a {@link QueueBusyException}. A
 * queue without calls uses no memory.
 */
public final class PartitionScripts {
  private static final int FINISHING_FACTOR = 10;

  private final RedisScripts scripts;
  private final int callsMax;
  private final PagedReplies paged;
  private final Map<String, Integer> calls;
  private final Map<String, Integer> finishingCalls;
  private final OwnSeries series;
  private final VersionCheck version;

  /**
   * @param callsMax the maximum number of calls in flight for one queue
   */
  public PartitionScripts(RedisScripts scripts, int callsMax, PagedTexts texts) {
    this.paged = new PagedReplies(texts);
    this.scripts = scripts;
    this.callsMax = callsMax;
    this.calls = new ConcurrentHashMap<>();
    this.finishingCalls = new ConcurrentHashMap<>();
    this.series = new OwnSeries(RequestId.random());
    this.version = VersionCheck.NONE;
  }

  /** Creates a view whose scripts carry the version of a definition. */
  PartitionScripts(PartitionScripts shared, VersionCheck version) {
    this.paged = shared.paged;
    this.scripts = shared.scripts;
    this.callsMax = shared.callsMax;
    this.calls = shared.calls;
    this.finishingCalls = shared.finishingCalls;
    this.series = shared.series;
    this.version = version;
  }

  /**
   * Runs a script that remembers its answer, so that a retry has no effect of its own.
   *
   * @param call builds the call, given the keys of the answers to the parts of the request
   */
  CompletableFuture<Object> runOnce(
      Partition partition,
      String verb,
      RequestId request,
      Function<IntFunction<String>, CompletableFuture<ScriptCall>> call) {
    if (request.sent()) {
      return call.apply(part -> answerKey(partition, verb, request, part))
          .thenCompose(its -> run(partition, its));
    }
    NumberedId id = series.begin();
    String key =
        RememberedAnswers.referenceOfNode(PartitionKeys.answer(partition, verb, id.series()), id);
    return Futures.begun(() -> call.apply(onlyPart -> key))
        .thenCompose(its -> run(partition, its))
        .whenComplete((reply, failure) -> series.end(id));
  }

  /** Does the same for a call that has one answer, and may share its script with others. */
  CompletableFuture<Object> runOnce(
      Partition partition, String verb, RequestId request, ScriptCall call) {
    return runOnce(
        partition,
        verb,
        request,
        keys ->
            CompletableFuture.completedFuture(
                call.combinable().key("ANSWERS", List.of(keys.apply(0)))));
  }

  /** Runs an idempotent call, to which it adds the keys of the partition. */
  CompletableFuture<Object> run(Partition partition, ScriptCall call) {
    return limited(
        partition.queue(),
        call.finishesWork(),
        () -> version.run(PartitionKeys.add(partition, call), scripts::runWithRetries));
  }

  /** See {@link JobHeads#read}. */
  Map<String, JobHead> jobHeads(Partition partition, List<String> ids) {
    return JobHeads.read(ids, call -> runAndWait(partition, call), paged().texts());
  }

  PagedReplies paged() {
    return paged;
  }

  /** Returns the key of the answer to a part of a call, as {@code store/answers.lua} takes it. */
  String answerKey(Partition partition, String verb, RequestId request, int part) {
    String key = PartitionKeys.answer(partition, verb, request.part(part));
    return request.numbered().map(id -> RememberedAnswers.reference(key, id)).orElse(key);
  }

  /** Runs a task that may block on a thread for responses. */
  void execute(Runnable task) {
    scripts.callbacks().execute(task);
  }

  /** Does the same as {@link #run}, also for a call that names a message by its id. Blocks. */
  Object runAndWait(Partition partition, ScriptCall call) {
    return Futures.await(paged.byId(partition, () -> run(partition, call)));
  }

  /** Runs a command of an operator, whose answer has a key of its own. Blocks. */
  Object commandOnce(Partition partition, String verb, RequestId request, ScriptCall call) {
    String key = PartitionKeys.answer(partition, verb, request.id());
    ScriptCall once = call.rememberedIn(key, request.rememberFor());
    return runAndWait(partition, once);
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

  /** Starts the call, unless the limit is reached. The call counts until its future is complete. */
  <T> CompletableFuture<T> limited(
      String queue, boolean finishesWork, Supplier<CompletableFuture<T>> call) {
    Map<String, Integer> counts = finishesWork ? finishingCalls : calls;
    long max = finishesWork ? (long) FINISHING_FACTOR * callsMax : callsMax;
    boolean isTooMany = counts.merge(queue, 1, Integer::sum) > max;
    CompletableFuture<T> answer =
        isTooMany
            ? CompletableFuture.failedFuture(
                new QueueBusyException(
                    "this node already processes the maximum number of calls for the queue"))
            : Futures.begun(call);
    return answer.whenComplete((result, failure) -> end(counts, queue));
  }

  private static void end(Map<String, Integer> counts, String queue) {
    counts.computeIfPresent(queue, (name, count) -> count == 1 ? null : count - 1);
  }
}
