package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import selaras.async.Futures;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.Receipt;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.store.redis.LuaScript;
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
  private final long rememberMillis;

  private final Set<Partition> partitions = new LinkedHashSet<>();
  private final List<Check> checks = new ArrayList<>();
  private final List<ScriptCall> changes = new ArrayList<>();

  /** A script whose result has to be at least a number. */
  private record Check(ScriptCall call, long least, TransactionOutcome otherwise) {}

  DirectCommit(
      TransactionId id,
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      RedisWorkQueue queues,
      long rememberMillis) {
    this.id = id;
    this.messages = messages;
    this.receipts = receipts;
    this.queues = queues;
    this.rememberMillis = rememberMillis;
  }

  /** Returns the outcome, or empty if nothing was done and the transaction has to be prepared. */
  CompletableFuture<Optional<TransactionOutcome>> run(RedisScripts scripts) {
    if (!isSmall()) {
      return completedFuture(Optional.empty());
    }
    return canTakeReceipts()
        .thenCompose(can -> can ? planMessages() : completedFuture(false))
        .thenCompose(
            hasQueues -> {
              planReceipts();
              if (!hasQueues || partitions.size() > PARTITIONS_MAX) {
                return completedFuture(Optional.empty());
              }
              return scripts.isCluster() ? inOnePartition() : inAllPartitions();
            });
  }

  private boolean isSmall() {
    return messages.size() + receipts.size() <= ENTRIES_MAX
        && messages.stream().mapToLong(it -> Chunks.chars(it.message())).sum() <= CHARS_MAX;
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
    Map<String, List<NewMessage>> byQueue = new LinkedHashMap<>();
    messages.forEach(
        it -> byQueue.computeIfAbsent(it.queue(), any -> new ArrayList<>()).add(it.message()));
    CompletableFuture<Boolean> all = completedFuture(true);
    for (Map.Entry<String, List<NewMessage>> its : byQueue.entrySet()) {
      all = all.thenCompose(ok -> ok ? plan(its.getKey(), its.getValue()) : completedFuture(false));
    }
    return all;
  }

  private CompletableFuture<Boolean> plan(String queue, List<NewMessage> its) {
    var command = new Produce(its, Optional.empty(), Optional.empty(), id.owner());
    Optional<ProduceOutcome> overLimit = queues.overMessageLimit(queue, id.owner());
    return queues
        .steps(queue, command, RequestId.ofDirectCommit(id.scoped()))
        .thenApply(
            steps -> {
              for (ProduceCall.Step step : steps) {
                var refusal = new TransactionOutcome.Refused(queue, overLimit.orElse(step.full()));
                long room = overLimit.isPresent() ? Long.MAX_VALUE : step.messages();
                partitions.add(step.partition());
                checks.add(new Check(step.room(), room, refusal));
                changes.add(step.store());
              }
              return !steps.isEmpty();
            });
  }

  private void planReceipts() {
    HeldMessages.byPartition(receipts)
        .forEach(
            (partition, those) -> {
              var refusal = new TransactionOutcome.NotLatest(partition.queue());
              partitions.add(partition);
              checks.add(new Check(countLatest(partition, those), those.size(), refusal));
              changes.add(
                  queues.settling().ack(partition, those, PartitionKeys.none(partition), 0));
            });
  }

  private static ScriptCall countLatest(Partition partition, List<Receipt> those) {
    return new ScriptCall(
        QueueScripts.COUNT_LATEST, PartitionKeys.of(partition), List.of(SettleCalls.runs(those)));
  }

  /** A proxy can hide that Redis has hash slots, until a script needs several of them. */
  private CompletableFuture<Optional<TransactionOutcome>> inAllPartitions() {
    return send(RedisTransactions.outcomeKey(id.scoped()), RedisTransactions.ALL)
        .exceptionallyCompose(
            failure ->
                RedisScripts.isCrossSlot(failure)
                    ? inOnePartition()
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Optional<TransactionOutcome>> inOnePartition() {
    if (partitions.size() > 1) {
      return completedFuture(Optional.empty());
    }
    Partition only = partitions.iterator().next();
    return send(PartitionKeys.answer(only, "commit", id.scoped()), PartitionKeys.none(only));
  }

  private CompletableFuture<Optional<TransactionOutcome>> send(String outcome, String open) {
    List<String> keys = new ArrayList<>(List.of(outcome, open));
    List<Object> args =
        new ArrayList<>(
            List.of(id.scoped(), RedisTransactions.committed(messages.size()), rememberMillis));
    checks.forEach(check -> addStep(check.call(), check.least(), keys, args));
    changes.forEach(change -> addStep(change, "", keys, args));
    LuaScript script =
        messages.isEmpty() ? QueueScripts.COMMIT_RECEIPTS : QueueScripts.COMMIT_DIRECTLY;
    return queues
        .partitionScripts()
        .run(partitions.iterator().next(), new ScriptCall(script, keys, args))
        .thenApply(this::read);
  }

  private static void addStep(ScriptCall call, Object least, List<String> keys, List<Object> args) {
    args.add(call.script().name());
    args.add(least);
    args.add(call.keys().size() + call.ownKeys().size());
    args.add(call.args().size() + call.ownArgs().size());
    args.addAll(call.args());
    args.addAll(call.ownArgs());
    keys.addAll(call.keys());
    keys.addAll(call.ownKeys());
  }

  private Optional<TransactionOutcome> read(Object reply) {
    if (reply instanceof Long failed) {
      return Optional.of(checks.get(failed.intValue() - 1).otherwise());
    }
    return reply.equals("prepared")
        ? Optional.empty()
        : Optional.of(RedisTransactions.ended((String) reply));
  }
}
