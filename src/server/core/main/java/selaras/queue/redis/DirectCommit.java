package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.queue.JobIds;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.queue.Receipt;
import selaras.queue.definition.redis.DefinitionCache;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.store.StaleVersionException;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;

/**
 * Commits a transaction with one script, and so with one write to the disk of Redis. That is
 * possible if the transaction is small, and one server has all its keys: in a Redis Cluster, if it
 * uses only one partition.
 *
 * <p>Whether it is possible depends only on the transaction, and not on the node or the time. So
 * each attempt looks for the outcome of an earlier one under the same key.
 */
final class DirectCommit {
  /** The limits below which the script takes Redis a few milliseconds. */
  private static final int ENTRIES_MAX = 1_000;

  private static final int CHARS_MAX = 2 << 20;
  private static final int PARTITIONS_MAX = 64;

  private final TransactionId id;
  private final List<TransactedMessage> messages;
  private final List<TransactedReceipt> receipts;
  private final RedisWorkQueue queues;
  private final Duration rememberFor;

  private final Set<Partition> partitions = new LinkedHashSet<>();
  private final List<Check> checks = new ArrayList<>();
  private final List<ScriptCall> changes = new ArrayList<>();

  /** For each change, as {@code commit-directly.lua} takes them. */
  private final List<String> jobPlaces = new ArrayList<>();

  private int attempt = 1;

  /** A script whose result has to be at least a number. */
  private record Check(
      ScriptCall call, long least, Supplier<CompletableFuture<TransactionOutcome>> otherwise) {}

  DirectCommit(
      TransactionId id,
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      RedisWorkQueue queues,
      Duration rememberFor) {
    this.id = id;
    this.messages = messages;
    this.receipts = receipts;
    this.queues = queues;
    this.rememberFor = rememberFor;
  }

  /** Returns the outcome, or empty if nothing was done and the transaction has to be prepared. */
  CompletableFuture<Optional<TransactionOutcome>> run(RedisScripts scripts) {
    if (!isSmall()) {
      return completedFuture(Optional.empty());
    }
    return canTakeReceipts()
        .thenCompose(can -> can ? planMessages() : completedFuture(false))
        .thenCompose(hasQueues -> {
          planReceipts();
          if (!hasQueues || partitions.size() > PARTITIONS_MAX) {
            return completedFuture(Optional.empty());
          }
          return scripts.isCluster() ? inOnePartition() : inAllPartitions();
        })
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof StaleVersionException
                ? restart(scripts)
                : CompletableFuture.failedFuture(failure));
  }

  /** Redis does not say which queue has changed, so the next attempt verifies each of them. */
  private CompletableFuture<Optional<TransactionOutcome>> restart(RedisScripts scripts) {
    if (attempt == DefinitionCache.MAX_ATTEMPTS) {
      throw new QueueBusyException("the queues of the transaction keep being deleted");
    }
    var next = new DirectCommit(id, messages, receipts, queues, rememberFor);
    next.attempt = attempt + 1;
    return next.run(scripts);
  }

  private boolean isSmall() {
    return messages.size() + receipts.size() <= ENTRIES_MAX
        && Chunks.chars(messages) + receipts.stream().mapToLong(it -> it.result().length()).sum()
            <= CHARS_MAX;
  }

  /** Returns false if a receipt is of a temporary queue that has ended; a preparation takes it. */
  private CompletableFuture<Boolean> canTakeReceipts() {
    return Futures.all(
            receipts.stream()
                .map(TransactedReceipt::queue)
                .distinct()
                .map(queues::hasEnded)
                .toList())
        .thenApply(ended -> !ended.contains(true));
  }

  /** Returns false if a queue does not exist and cannot be created. */
  private CompletableFuture<Boolean> planMessages() {
    var commit = new TransactionCommit(id, messages);
    Optional<ProduceOutcome> tooLarge =
        queues.admission().transaction(id.owner(), queues.bytesByMaster(messages));
    return commit
        .inTurn((queue, command) -> plan(commit, queue, command, tooLarge))
        .thenApply(Optional::isEmpty);
  }

  /** Returns the queue if it refuses the messages whatever its depth. */
  private CompletableFuture<Optional<String>> plan(
      TransactionCommit commit, String queue, Produce command, Optional<ProduceOutcome> tooLarge) {
    Optional<ProduceOutcome> overLimit =
        tooLarge.or(() -> queues.overMessageLimit(queue, id.owner()));
    return queues
        .steps(queue, command, RequestId.ofDirectCommit(id.scoped()), attempt > 1)
        .thenApply(steps -> {
          for (ProduceCall.Step step : steps) {
            long room = overLimit.isPresent() ? Long.MAX_VALUE : step.indexes().size();
            var check = new Check(step.room(), room, () -> refusal(queue, overLimit, step));
            add(
                step.partition(),
                check,
                step.store(),
                jobPlaces(commit, queue, step),
                changes.size());
          }
          return steps.isEmpty() ? Optional.of(queue) : Optional.empty();
        });
  }

  private static String jobPlaces(TransactionCommit commit, String queue, ProduceCall.Step step) {
    var places = step.indexes().stream().map(index -> commit.placeOfJob(queue, index)).toList();
    return places.stream().allMatch(Optional::isEmpty)
        ? ""
        : places.stream()
            .map(it -> it.map(String::valueOf).orElse("-"))
            .collect(Collectors.joining(" "));
  }

  private static CompletableFuture<TransactionOutcome> refusal(
      String queue, Optional<ProduceOutcome> overLimit, ProduceCall.Step step) {
    return overLimit
        .map(CompletableFuture::completedFuture)
        .orElseGet(step.full())
        .thenApply(why -> new TransactionOutcome.Refused(queue, why));
  }

  private void planReceipts() {
    boolean comeFirst = mayReplaceJob();
    HeldMessages.byPartition(receipts)
        .forEach((partition, entries) -> {
          List<Receipt> those = entries.stream().map(TransactedReceipt::receipt).toList();
          Map<Receipt, String> results = new HashMap<>();
          entries.forEach(it -> results.putIfAbsent(it.receipt(), it.result()));
          var refusal = new TransactionOutcome.NotLatest(partition.queue());
          var count = QueueScripts.COUNT_LATEST.call().data("receipts", SettleCalls.runs(those));
          add(
              partition,
              new Check(count, those.size(), () -> completedFuture(refusal)),
              SettleCalls.ack(those, results::get),
              "",
              comeFirst ? 0 : changes.size());
        });
  }

  /** A job whose lease has ended could lose its result to a message with its name. */
  private boolean mayReplaceJob() {
    return messages.stream().anyMatch(it -> it.message().terms().name().isPresent())
        && receipts.stream().anyMatch(it -> JobIds.isJob(it.receipt().messageId()));
  }

  private void add(
      Partition partition, Check check, ScriptCall change, String placesOfJobs, int place) {
    jobPlaces.add(place, placesOfJobs);
    partitions.add(partition);
    checks.add(new Check(PartitionKeys.add(partition, check.call), check.least, check.otherwise));
    changes.add(place, PartitionKeys.add(partition, change));
  }

  /** A proxy can hide that Redis has hash slots, until a script needs several of them. */
  private CompletableFuture<Optional<TransactionOutcome>> inAllPartitions() {
    return send(call(RedisTransactions.outcomeKey(id.scoped()))
            .key("ENTRIES", RedisTransactions.ALL))
        .exceptionallyCompose(failure ->
            RedisScripts.isCrossSlot(failure)
                ? inOnePartition()
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Optional<TransactionOutcome>> inOnePartition() {
    if (partitions.size() > 1) {
      return completedFuture(Optional.empty());
    }
    Partition only = partitions.iterator().next();
    return send(call(PartitionKeys.answer(only, "commit", id.scoped())));
  }

  private ScriptCall call(String outcomeKey) {
    List<ScriptCall> steps =
        Stream.concat(checks.stream().map(Check::call), changes.stream()).toList();
    List<List<Object>> keys = steps.stream().map(ScriptCall::keys).toList();
    List<List<Object>> values = steps.stream().map(ScriptCall::values).toList();
    return (messages.isEmpty() ? QueueScripts.COMMIT_RECEIPTS : QueueScripts.COMMIT_DIRECTLY)
        .call()
        .finishingIf(!receipts.isEmpty())
        .rememberedIn(outcomeKey, rememberFor)
        .data("id", id.scoped())
        .data("committed", RedisTransactions.committed(messages.size()))
        .data("steps", steps, it -> it.script().name())
        .data(
            "job_places",
            Stream.concat(Collections.nCopies(checks.size(), "").stream(), jobPlaces.stream())
                .toList())
        .data("least", checks, Check::least)
        .data("key_counts", keys, List::size)
        .key("STEP_KEYS", keys.stream().flatMap(List::stream).toList())
        .data("value_counts", values, List::size)
        .data("step_values", values.stream().flatMap(List::stream).toList());
  }

  private CompletableFuture<Optional<TransactionOutcome>> send(ScriptCall call) {
    return queues
        .partitionScripts()
        .run(partitions.iterator().next(), call)
        .thenCompose(this::read);
  }

  private CompletableFuture<Optional<TransactionOutcome>> read(Object reply) {
    if (reply instanceof Long failed) {
      return checks.get(failed.intValue() - 1).otherwise().get().thenApply(Optional::of);
    }
    return completedFuture(
        reply.equals("prepared")
            ? Optional.empty()
            : Optional.of(RedisTransactions.ended((String) reply)));
  }
}
