package selaras.queue.redis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.async.Futures;
import selaras.memory.PartitionQuota;
import selaras.queue.JobIds;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.WorkQueue;
import selaras.queue.paging.ResultBackpressure;
import selaras.queue.policy.FailureReport;
import selaras.queue.policy.JobPolicy;
import selaras.queue.policy.ResultLimitLoweredException;
import selaras.queue.policy.RetryPolicy;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/** Settles messages by their receipts, which contain the partition. Thread-safe. */
final class SettleCalls {
  /**
   * How many jobs of a partition can have a checkpoint however full Redis is, so that it drains.
   */
  private static final int MIN_CHECKPOINTS = 1_000;

  private final RedisQueueCatalog catalog;
  private final PartitionScripts partitions;
  private final QueueLimits limits;
  private final DeadLetterTrigger deadLetters;

  SettleCalls(
      RedisQueueCatalog catalog,
      PartitionScripts partitions,
      QueueLimits limits,
      DeadLetterTrigger deadLetters) {
    this.deadLetters = deadLetters;
    this.catalog = catalog;
    this.partitions = partitions;
    this.limits = limits;
  }

  /** Runs one script for each partition. */
  CompletableFuture<List<LeaseOutcome>> all(
      String queue, List<LeaseCommand> commands, Optional<String> requestId) {
    List<String> receipts = commands.stream().map(LeaseCommand::receipt).toList();
    if (commands.getFirst() instanceof LeaseCommand.Ack) {
      return acks(queue, receipts, Map.of(), requestId);
    }
    LeaseOutcome[] outcomes = notLatest(receipts.size());
    List<CompletableFuture<Boolean>> parts = new ArrayList<>();
    byPartition(queue, receipts)
        .forEach((partition, those) -> {
          LeaseCommand command = commands.get(placeOfAnyJob(those));
          parts.add(
              catalog.withQueue(
                  queue,
                  it -> partition.index() < it.partitions(),
                  it ->
                      it.exists()
                          ? settle(it, partition, command, requestId, those, outcomes)
                          : CompletableFuture.completedFuture(false)));
        });
    return Futures.all(parts).thenApply(done -> List.of(outcomes));
  }

  /** Only the command for a job has a failure report, which other messages ignore. */
  private static int placeOfAnyJob(Map<Integer, Receipt> receipts) {
    return receipts.keySet().stream()
        .filter(place -> JobIds.isJob(receipts.get(place).messageId()))
        .findFirst()
        .orElse(0);
  }

  /** Enters the outcomes at their places, and returns whether there are new dead letters. */
  private CompletableFuture<Boolean> settle(
      PartitionContext context,
      Partition partition,
      LeaseCommand command,
      Optional<String> requestId,
      Map<Integer, Receipt> receipts,
      LeaseOutcome[] outcomes) {
    QueueDefinition definition = context.definition();
    RequestId request = RequestId.of(requestId, limits);
    ScriptCall call =
        action(command, definition, context.quotaOf(partition), receipts.size())
            .data("receipts", List.of(runs(receipts.values())));
    Predicate<Integer> isDead =
        place ->
            outcomes[place] == LeaseOutcome.DONE
                && makesDeadLetter(command, receipts.get(place), definition);
    return runOnce(context.scripts(), partition, verb(command), request, call)
        .thenAccept(reply -> read((String) reply, receipts.keySet(), outcomes))
        .thenCompose(done ->
            receipts.keySet().stream().anyMatch(isDead)
                ? deadLetters.move(partition, definition).thenApply(moved -> true)
                : CompletableFuture.completedFuture(false))
        .thenCompose(hasLetters ->
            paceFailures(partition, command, receipts, outcomes).thenApply(paced -> hasLetters));
  }

  /** The record of each failed job gets its own copy of the error. */
  private CompletableFuture<Void> paceFailures(
      Partition partition,
      LeaseCommand command,
      Map<Integer, Receipt> receipts,
      LeaseOutcome[] outcomes) {
    long each =
        switch (command) {
          case LeaseCommand.Nack it -> it.error().length() + it.report().stackTrace().length();
          case LeaseCommand.Reject it -> it.error().length() + it.report().stackTrace().length();
          default -> 0;
        };
    long jobs =
        receipts.entrySet().stream()
            .filter(it -> outcomes[it.getKey()] == LeaseOutcome.DONE)
            .filter(it -> JobIds.isJob(it.getValue().messageId()))
            .count();
    return each * jobs == 0
        ? CompletableFuture.completedFuture(null)
        : pace(partition, each * jobs);
  }

  private static LeaseOutcome[] notLatest(int count) {
    LeaseOutcome[] outcomes = new LeaseOutcome[count];
    Arrays.fill(outcomes, LeaseOutcome.NOT_LATEST);
    return outcomes;
  }

  /** Returns the well-formed receipts of each partition, by their places in the list. */
  private static Map<Partition, Map<Integer, Receipt>> byPartition(
      String queue, List<String> receipts) {
    Map<Partition, Map<Integer, Receipt>> parts = new LinkedHashMap<>();
    for (int i = 0; i < receipts.size(); i++) {
      int place = i;
      Receipt.parse(receipts.get(i))
          .ifPresent(receipt ->
              parts
                  .computeIfAbsent(
                      new Partition(queue, receipt.messageId().partition()),
                      any -> new LinkedHashMap<>())
                  .put(place, receipt));
    }
    return parts;
  }

  private CompletableFuture<Void> paceResults(
      Partition partition, Collection<Receipt> receipts, Map<String, String> results) {
    long bytes =
        receipts.stream().mapToLong(it -> results.getOrDefault(it.toString(), "").length()).sum();
    return pace(partition, bytes);
  }

  private CompletableFuture<Void> pace(Partition partition, long bytes) {
    return new ResultBackpressure(
            catalog.memory(), catalog.masterOf(partition), partitions::execute)
        .afterStoring(bytes, () -> isPagerBehind(partition));
  }

  private CompletableFuture<Boolean> isPagerBehind(Partition partition) {
    long quota = catalog.shareOf(partition);
    return partitions
        .run(
            partition,
            QueueScripts.RESULT_BACKLOG.call().finishingIf(true).with("waits_above", quota))
        .thenApply(bytes -> quota > 0 && (Long) bytes > quota);
  }

  /** The time is in a list, so that calls with and without a request id can share a script. */
  private static CompletableFuture<Object> runOnce(
      PartitionScripts partitions,
      Partition partition,
      String verb,
      RequestId request,
      ScriptCall call) {
    var memory = List.of(request.rememberFor().toMillis());
    return partitions.runOnce(partition, verb, request, call.data("answers_ms", memory));
  }

  /** Returns the word in the key of the answer, which all releases share. */
  private static String verb(LeaseCommand command) {
    return switch (command) {
      case LeaseCommand.Extend extend -> "queue/extend";
      case LeaseCommand.EndLease end -> "queue/end-lease";
      case LeaseCommand.HandBack back -> "queue/hand-back";
      default -> "queue/nack";
    };
  }

  private ScriptCall action(
      LeaseCommand command, QueueDefinition definition, PartitionQuota quota, int messages) {
    ScriptCall call =
        QueueScripts.timed(QueueScripts.SETTLE.call(), definition)
            .handlingTextsOf(definition.messageBytes())
            .with("max_deliveries", definition.maxDeliveriesOnReturn());
    return switch (command) {
      case LeaseCommand.Ack ack -> throw new IllegalArgumentException("acknowledged together");
      case LeaseCommand.Nack it ->
          delayed(
                  failed(call, it.error(), it.report()),
                  it.delay().map(RetryPolicy::fixed).orElse(definition.policy().retry()),
                  messages)
              .with("action", "fail");
      case LeaseCommand.Reject it -> failed(call, it.error(), it.report()).with("action", "reject");
      case LeaseCommand.Excuse it -> failed(call, it.error(), it.report()).with("action", "excuse");
      case LeaseCommand.Extend it ->
          withJobState(call, it, quota)
              .with("action", "extend")
              .with("is_untried", it.isUntried())
              .data(
                  "leases_ms", List.of(it.visibility().orElse(definition.visibility()).toMillis()))
              .with("retention_ms", definition.retention());
      case LeaseCommand.EndLease it -> call.with("action", "end lease");
      case LeaseCommand.HandBack it -> call.with("action", "hand back");
    };
  }

  private static ScriptCall withJobState(
      ScriptCall call, LeaseCommand.Extend it, PartitionQuota quota) {
    ScriptCall withProgress =
        it.progress().isEmpty() ? call : call.data("progresses", List.of(it.progress()));
    return it.checkpoint().isEmpty()
        ? withProgress
        : limitCheckpoints(withProgress, quota).data("checkpoints", List.of(it.checkpoint()));
  }

  /** Checkpoints can be several times larger than the jobs that the queue's quota has admitted. */
  private static ScriptCall limitCheckpoints(ScriptCall call, PartitionQuota quota) {
    long inQuota = quota.transientBytes() / JobPolicy.MAX_PROGRESS_BYTES;
    return quota.transientBytes() > 0
        ? call.with("max_checkpoints", Math.max(MIN_CHECKPOINTS, inQuota))
        : call;
  }

  private static ScriptCall failed(ScriptCall call, String error, FailureReport report) {
    ScriptCall withError = call.data("errors", List.of(error));
    return report.equals(FailureReport.NONE)
        ? withError
        : withError
            .data("workers", List.of(report.worker()))
            .data("stack_traces", List.of(report.stackTrace()));
  }

  /** Adds a policy, with the jitter of each message drawn. */
  private static ScriptCall delayed(ScriptCall call, RetryPolicy retry, int messages) {
    StringBuilder stretches = new StringBuilder();
    for (int i = 0; i < messages; i++) {
      stretches.append(1000 + ThreadLocalRandom.current().nextInt(10 * retry.jitterPercent() + 1));
    }
    return call.data("immediate", List.of(retry.immediate()))
        .data("first_ms", List.of(retry.first().toMillis()))
        .data("factor", List.of(retry.factor()))
        .data("longest_ms", List.of(retry.longest().toMillis()))
        .data("stretch_permille", List.of(stretches.toString()));
  }

  private static boolean makesDeadLetter(
      LeaseCommand command, Receipt receipt, QueueDefinition definition) {
    boolean isReturn =
        command instanceof LeaseCommand.Nack || command instanceof LeaseCommand.EndLease;
    return command instanceof LeaseCommand.Reject
        || (isReturn && receipt.delivery() >= definition.maxDeliveriesOnReturn());
  }

  private static LeaseOutcome outcome(Object reply) {
    RememberedAnswers.checkNotSuperseded(reply);
    return switch ((String) reply) {
      case "done" -> LeaseOutcome.DONE;
      case "no space" ->
          throw new QueueBusyException(
              "Redis is short of memory, and too many jobs of this queue have a checkpoint");
      case "cancel requested" -> LeaseOutcome.CANCEL_REQUESTED;
      default -> LeaseOutcome.NOT_LATEST;
    };
  }

  /** Acknowledges several messages, with one script for each partition. */
  CompletableFuture<List<LeaseOutcome>> acks(
      String queue,
      List<String> receipts,
      Map<String, String> results,
      Optional<String> requestId) {
    RequestId request = RequestId.of(requestId, limits);
    if (results.values().stream().allMatch(SettleCalls::isNoValue)) {
      return acks(partitions, queue, receipts, results, request);
    }
    Predicate<QueueDefinition> accepts =
        it ->
            results.values().stream()
                .allMatch(result -> isNoValue(result) || it.policy().jobs().accepts(result));
    return catalog.withQueue(
        queue,
        accepts,
        it ->
            !it.exists() || accepts.test(it.definition())
                ? acks(it.scripts(), queue, receipts, results, request)
                : CompletableFuture.failedFuture(new ResultLimitLoweredException()));
  }

  private static boolean isNoValue(String result) {
    return result.isEmpty() || result.equals(WorkQueue.MOVED);
  }

  private CompletableFuture<List<LeaseOutcome>> acks(
      PartitionScripts partitions,
      String queue,
      List<String> receipts,
      Map<String, String> results,
      RequestId request) {
    LeaseOutcome[] outcomes = notLatest(receipts.size());
    return PartitionScripts.inTurn(
            byPartition(queue, receipts),
            (partition, those) -> {
              ScriptCall call =
                  ack(
                      those.values(),
                      it -> results.isEmpty() ? "" : results.getOrDefault(it.toString(), ""));
              CompletableFuture<Void> stored =
                  runOnce(partitions, partition, QueueScripts.ACK.name(), request, call)
                      .thenAccept(reply -> read((String) reply, those.keySet(), outcomes));
              return results.isEmpty()
                  ? stored
                  : stored.thenCompose(done -> paceResults(partition, those.values(), results));
            })
        .thenApply(done -> List.of(outcomes));
  }

  private static void read(String reply, Collection<Integer> places, LeaseOutcome[] outcomes) {
    var answers = Arrays.asList(reply.split(",")).iterator();
    for (int place : places) {
      // there are fewer answers if this request id was sent before with fewer receipts
      if (answers.hasNext()) {
        outcomes[place] = outcome(answers.next());
      }
    }
  }

  /**
   * @param resultOf returns the result of a job, or an empty text
   */
  static ScriptCall ack(Collection<Receipt> receipts, Function<Receipt, String> resultOf) {
    StringBuilder results = new StringBuilder();
    for (Receipt it : receipts) {
      String result = resultOf.apply(it);
      if (!result.isEmpty()) {
        results.append(it.delivery()).append(':').append(it.token()).append(':');
        results.append(it.messageId().sequence()).append(' ').append(result).append('\n');
      }
    }
    ScriptCall call = QueueScripts.ACK.call().data("receipts", List.of(runs(receipts)));
    return results.isEmpty() ? call : call.data("results", List.of(results.toString()));
  }

  /** Returns receipts as the function {@code runs} of {@code leases.lua} reads them. */
  static String runs(Collection<Receipt> receipts) {
    StringBuilder text = new StringBuilder();
    Receipt before = null;
    for (Receipt it : receipts) {
      if (before != null
          && before.delivery() == it.delivery()
          && before.token().equals(it.token())) {
        text.setCharAt(text.length() - 1, ' ');
      } else {
        text.append(it.delivery()).append(':').append(it.token()).append(':');
      }
      text.append(it.messageId().sequence()).append(';');
      before = it;
    }
    return text.toString();
  }
}
