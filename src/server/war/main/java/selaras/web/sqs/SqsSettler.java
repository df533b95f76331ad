package selaras.web.sqs;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.async.Futures;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.WorkQueue;
import selaras.web.http.JsonAnswer;

/** The actions that delete received messages or change how long they stay leased. Thread-safe. */
@Singleton
public class SqsSettler {
  @Inject private QueueCatalog catalog;
  @Inject private WorkQueue queues;
  @Inject private QueueLimits limits;

  /** Settles messages if the queue exists. An unknown receipt may mean that it was just deleted. */
  private CompletableFuture<List<LeaseOutcome>> settle(
      SqsRequest request, Function<String, CompletableFuture<List<LeaseOutcome>>> call) {
    String name = request.queue();
    return SqsQueue.find(catalog, name)
        .thenCompose(exists -> call.apply(name))
        .thenCompose(outcomes ->
            outcomes.stream().allMatch(LeaseOutcome.NOT_LATEST::equals)
                ? SqsQueue.findLatest(catalog, name).thenApply(exists -> outcomes)
                : CompletableFuture.completedFuture(outcomes));
  }

  private static String receipt(SqsRequest request) {
    String receipt = request.text("ReceiptHandle");
    if (Receipt.parse(receipt).isEmpty()) {
      throw SqsException.badReceipt(receipt);
    }
    request.call().own("ReceiptHandle", Receipt.tokenOf(receipt));
    return receipt;
  }

  /**
   * Deletes a message. As in SQS this succeeds without an effect if the message was deleted before,
   * or was delivered to another consumer since.
   */
  CompletableFuture<JsonAnswer> delete(SqsRequest request) {
    String receipt = receipt(request);
    return settle(request, queue -> queues.ackAll(queue, List.of(receipt), Optional.empty()))
        .thenApply(outcome -> new JsonAnswer());
  }

  CompletableFuture<JsonAnswer> deleteBatch(SqsRequest request) {
    SqsBatch<String> batch = new SqsBatch<>(request, SqsSettler::receipt);
    return settle(request, queue -> queues.ackAll(queue, batch.values(), Optional.empty()))
        .thenApply(outcomes -> batch.results(outcomes, (receipt, any) -> new JsonAnswer()));
  }

  CompletableFuture<JsonAnswer> change(SqsRequest request) {
    LeaseCommand command = command(request);
    return settle(request, queue -> queues.settle(queue, command).thenApply(List::of))
        .thenApply(outcomes -> changed(command, outcomes.getFirst()));
  }

  CompletableFuture<JsonAnswer> changeBatch(SqsRequest request) {
    SqsBatch<LeaseCommand> batch = new SqsBatch<>(request, this::command);
    return settle(
            request,
            queue ->
                Futures.all(batch.values().stream().map(it -> queues.settle(queue, it)).toList()))
        .thenApply(outcomes -> batch.results(outcomes, SqsSettler::changed));
  }

  /**
   * Reads the new end of a lease. A timeout of 0 returns the message to its queue, and keeps the
   * handle valid.
   */
  private LeaseCommand command(SqsRequest request) {
    String receipt = receipt(request);
    int seconds =
        request
            .number(
                "VisibilityTimeout",
                0,
                (int) limits.visibilityMax().toSeconds(),
                "VisibilityTimeout must be an integer between 0 and 43200")
            .orElseThrow(() -> SqsException.missing("VisibilityTimeout"));
    return seconds == 0
        ? new LeaseCommand.EndLease(receipt, Optional.empty())
        : new LeaseCommand.Extend(
            receipt, Optional.of(Duration.ofSeconds(seconds)), Optional.empty());
  }

  private static JsonAnswer changed(LeaseCommand command, LeaseOutcome outcome) {
    return switch (outcome) {
      case DONE, CANCEL_REQUESTED -> new JsonAnswer();
      case NOT_LATEST ->
          throw SqsException.invalid(
              "ReceiptHandle",
              command.receipt(),
              "Message does not exist or is not available for visibility timeout change.");
    };
  }
}
