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
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.policy.RetryPolicy;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/** Settles messages by their receipts, which contain the partition. Thread-safe. */
final class SettleCalls {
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

  /** Settles one message. */
  CompletableFuture<LeaseOutcome> one(String queue, LeaseCommand command) {
    if (command instanceof LeaseCommand.Ack ack) {
      return acks(queue, List.of(ack.receipt()), ack.requestId()).thenApply(all -> all.get(0));
    }
    Optional<Receipt> receipt = Receipt.parse(command.receipt());
    return catalog
        .lookUp(queue)
        .thenCompose(
            definition ->
                definition.isPresent() && receipt.isPresent()
                    ? settle(queue, definition.get(), receipt.get(), command)
                    : CompletableFuture.completedFuture(LeaseOutcome.NOT_LATEST));
  }

  private CompletableFuture<LeaseOutcome> settle(
      String queue, QueueDefinition definition, Receipt receipt, LeaseCommand command) {
    Partition partition = new Partition(queue, receipt.messageId().partition());
    RequestId request = RequestId.of(command.requestId(), limits);
    List<Object> args = new ArrayList<>(List.of(request.rememberMillis()));
    args.add(receipt.messageId().sequence());
    args.add(receipt.delivery());
    args.add(receipt.token());
    LuaScript script =
        switch (command) {
          case LeaseCommand.Ack ack -> throw new IllegalArgumentException("acknowledged together");
          case LeaseCommand.Nack nack -> {
            args.addAll(
                List.of(
                    delays(
                        nack.delay().map(RetryPolicy::fixed).orElse(definition.policy().retry())),
                    definition.maxDeliveriesOnReturn(),
                    "failed",
                    nack.error()));
            yield QueueScripts.NACK;
          }
          case LeaseCommand.Reject reject -> {
            args.addAll(List.of("", definition.maxDeliveries(), "rejected", reject.error()));
            yield QueueScripts.NACK;
          }
          case LeaseCommand.Excuse excuse -> {
            args.addAll(List.of("", definition.maxDeliveries(), "excused", excuse.error()));
            yield QueueScripts.NACK;
          }
          case LeaseCommand.Extend extend -> {
            args.add(extend.visibility().orElse(definition.visibility()).toMillis());
            args.add(definition.retention().toMillis());
            yield QueueScripts.EXTEND;
          }
          case LeaseCommand.EndLease end -> {
            args.add(definition.maxDeliveriesOnReturn());
            yield QueueScripts.END_LEASE;
          }
          case LeaseCommand.HandBack back -> QueueScripts.HAND_BACK;
        };
    return partitions
        .runOnceWithKey(
            partition,
            script.name(),
            request,
            key ->
                new ScriptCall(script, PartitionKeys.of(partition), List.of(), List.of(key), args))
        .thenApply(SettleCalls::outcome)
        .thenCompose(
            outcome ->
                outcome == LeaseOutcome.DONE && makesDeadLetter(command, receipt, definition)
                    ? deadLetters.move(partition, definition).thenApply(moved -> outcome)
                    : CompletableFuture.completedFuture(outcome));
  }

  /** Returns a policy as {@code nack.lua} takes it, with its jitter drawn. */
  private static String delays(RetryPolicy retry) {
    int stretch = 1000 + ThreadLocalRandom.current().nextInt(10 * retry.jitterPercent() + 1);
    return retry.immediate()
        + " "
        + retry.first().toMillis()
        + " "
        + retry.factor()
        + " "
        + retry.longest().toMillis()
        + " "
        + stretch;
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
    return "done".equals(reply) ? LeaseOutcome.DONE : LeaseOutcome.NOT_LATEST;
  }

  /** Acknowledges several messages, with one script for each partition. */
  CompletableFuture<List<LeaseOutcome>> acks(
      String queue, List<String> receipts, Optional<String> requestId) {
    RequestId request = RequestId.of(requestId, limits);
    LeaseOutcome[] outcomes = new LeaseOutcome[receipts.size()];
    Map<Partition, Map<Integer, Receipt>> parts = new LinkedHashMap<>();
    for (int i = 0; i < outcomes.length; i++) {
      int place = i;
      outcomes[i] = LeaseOutcome.NOT_LATEST;
      Receipt.parse(receipts.get(i))
          .ifPresent(
              receipt ->
                  parts
                      .computeIfAbsent(
                          new Partition(queue, receipt.messageId().partition()),
                          any -> new LinkedHashMap<>())
                      .put(place, receipt));
    }
    return PartitionScripts.inTurn(
            parts, (partition, those) -> ack(partition, those, request, outcomes))
        .thenApply(done -> List.of(outcomes));
  }

  private CompletableFuture<Void> ack(
      Partition partition,
      Map<Integer, Receipt> receipts,
      RequestId request,
      LeaseOutcome[] outcomes) {
    return partitions
        .runOnceWithKey(
            partition,
            QueueScripts.ACK.name(),
            request,
            key -> ack(partition, receipts.values(), key, request.rememberMillis()))
        .thenAccept(
            reply -> {
              var answers = Arrays.asList(((String) reply).split(",")).iterator();
              for (int place : receipts.keySet()) {
                // there are fewer answers if this request id was sent before with fewer receipts
                if (answers.hasNext()) {
                  outcomes[place] = outcome(answers.next());
                }
              }
            });
  }

  ScriptCall ack(
      Partition partition, Collection<Receipt> receipts, String answerKey, long rememberMillis) {
    return new ScriptCall(
        QueueScripts.ACK,
        PartitionKeys.of(partition),
        List.of(),
        List.of(answerKey),
        List.of(rememberMillis, runs(receipts)));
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
