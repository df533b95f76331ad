package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.Duplicate;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.store.redis.RedisScripts;

/**
 * Puts the messages of one transaction into their queues. The partitions remember the transaction
 * until {@link #forget}, so each message is stored once, however often and however late the commit
 * is retried.
 */
final class TransactionCommit {
  private final TransactionId id;
  private final List<TransactedMessage> messages;
  private final RequestId request;

  /** The keys under which the partitions remember that they have stored the messages. */
  private final Map<Partition, List<String>> answers = new LinkedHashMap<>();

  /** By queue: the places of its messages in the transaction. */
  private final Map<String, List<Integer>> places = new LinkedHashMap<>();

  private final List<Integer> duplicates = new ArrayList<>();

  /**
   * @param id the id of the transaction, whose owner becomes the owner of new queues
   */
  TransactionCommit(TransactionId id, List<TransactedMessage> messages) {
    this.id = id;
    this.messages = messages;
    this.request = RequestId.ofTransaction(id.scoped());
    for (int place = 0; place < messages.size(); place++) {
      places.computeIfAbsent(messages.get(place).queue(), any -> new ArrayList<>()).add(place);
    }
  }

  /** Returns the place in the transaction of one of the messages for a queue, if that is a job. */
  Optional<Integer> placeOfJob(String queue, int index) {
    return Optional.of(places.get(queue).get(index))
        .filter(place -> messages.get(place).message().terms().jobId().isPresent());
  }

  /** Returns the places of the jobs that were not stored again, each after a space. */
  String duplicates() {
    return duplicates.stream().map(place -> " " + place).collect(Collectors.joining());
  }

  /** Returns the refusal of the first queue that has no room for its messages, or empty. */
  CompletableFuture<Optional<TransactionOutcome>> findFullQueue(RedisWorkQueue queues) {
    return inTurn((queue, command) ->
        queues
            .refusal(queue, command, request)
            .thenApply(refusal -> refusal.map(why -> new TransactionOutcome.Refused(queue, why))));
  }

  /**
   * Stores the messages, queue after queue. Stops at the first refusal and returns it, or returns
   * empty if there is none.
   */
  CompletableFuture<Optional<TransactionOutcome>> produceInto(RedisWorkQueue queues) {
    return inTurn((queue, command) ->
        queues
            .producePromised(queue, command, request)
            .thenApply(outcomes -> read(queue, outcomes)));
  }

  /** Makes the call for one queue after the other, until one of them has a result. */
  <T> CompletableFuture<Optional<T>> inTurn(
      BiFunction<String, Produce, CompletableFuture<Optional<T>>> call) {
    var all = CompletableFuture.completedFuture(Optional.<T>empty());
    for (Map.Entry<String, List<Integer>> its : places.entrySet()) {
      List<NewMessage> those =
          its.getValue().stream().map(it -> messages.get(it).message()).toList();
      var command = new Produce(those, Optional.empty(), Optional.empty(), id.owner());
      all =
          all.thenCompose(found ->
              found.isPresent()
                  ? CompletableFuture.completedFuture(found)
                  : call.apply(its.getKey(), command));
    }
    return all;
  }

  private Optional<TransactionOutcome> read(String queue, List<ProduceOutcome> outcomes) {
    for (int i = 0; i < outcomes.size(); i++) {
      switch (outcomes.get(i)) {
        case Produced it -> addAnswerKey(queue, it.messageId(), i);
        case Duplicate it -> {
          addAnswerKey(queue, it.messageId(), i);
          placeOfJob(queue, i).ifPresent(duplicates::add);
        }
        case ProduceOutcome refusal -> {
          return Optional.of(new TransactionOutcome.Refused(queue, refusal));
        }
      }
    }
    return Optional.empty();
  }

  private void addAnswerKey(String queue, String messageId, int place) {
    var partition = new Partition(queue, MessageId.parse(messageId).orElseThrow().partition());
    answers
        .computeIfAbsent(partition, any -> new ArrayList<>())
        .add(PartitionKeys.answer(partition, ProduceCall.VERB, request.part(place)));
  }

  /**
   * Makes the partitions forget the transaction after the given time. To be called when all
   * messages are known to be in their queues.
   */
  CompletableFuture<Void> forget(RedisScripts scripts, Duration after) {
    return PartitionScripts.inTurn(
        answers.values(),
        all ->
            Chunks.inTurn(
                all,
                keys ->
                    scripts
                        .runWithRetries(QueueScripts.forget(keys, after))
                        .thenAccept(any -> {})));
  }
}
