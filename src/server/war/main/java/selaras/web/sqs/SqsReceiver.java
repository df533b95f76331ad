package selaras.web.sqs;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.access.rules.Right;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.RecentConsumers;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.queue.ConsumeCalls;
import selaras.web.queue.ConsumerNotes;

/** The action that receives messages. Thread-safe. */
@Singleton
public class SqsReceiver {
  private static final int MOST_MESSAGES = 10;
  private static final int MOST_WAIT_SECONDS = 20;
  private static final String DEFAULT_WAIT = "ReceiveMessageWaitTimeSeconds";
  private static final Pattern APPLICATION = Pattern.compile(" app/([!-~]{1,50})");

  /**
   * The receives after which a message of a standard queue goes to the back. A group of a FIFO
   * queue goes there after one.
   */
  private static final int BACK_AFTER = 3;

  @Inject private QueueCatalog catalog;
  @Inject private ConsumeCalls consumeCalls;
  @Inject private SqsMoves moves;
  @Inject private QueueLimits limits;
  @Inject private ConsumerNotes consumers;

  CompletableFuture<JsonAnswer> receive(SqsRequest request) {
    var consumer = consumers.caller(request.call(), "sqs", application(request.call()));
    // a wait cannot be taken back, so it must not come from an outdated attribute
    return SqsQueue.find(
            catalog,
            request.queue(),
            cached -> cached.seconds(DEFAULT_WAIT) == 0 || requestedWait(request).isPresent())
        .thenCompose(queue -> receive(queue, request, consumer));
  }

  private CompletableFuture<JsonAnswer> receive(
      SqsQueue queue, SqsRequest request, RecentConsumers.Identity consumer) {
    request.call().unlessForeign(queue.name());
    request.require(Right.CONSUME, queue.name()); // the caller may become limited while it waits
    Consume asked = command(queue, request);
    Duration wait = waitTime(queue, request);
    Consume command = consumers.noted(queue.name(), consumer, asked);
    SqsDeliveries format = new SqsDeliveries(queue, request, () -> moves.sourcesOf(queue.name()));
    return consumeCalls
        .consume(
            request.call(),
            queue.name(),
            command,
            wait,
            () -> SqsException.unavailable("This node is stopping; try another one."))
        .thenCompose(all ->
            all.isEmpty()
                ? afterNoMessages(queue, request, consumer)
                : CompletableFuture.completedFuture(result(all, format)));
  }

  /** Consuming has refreshed the cache, which may now show a deletion or a default wait. */
  private CompletableFuture<JsonAnswer> afterNoMessages(
      SqsQueue assumed, SqsRequest request, RecentConsumers.Identity consumer) {
    return SqsQueue.find(catalog, assumed.name())
        .thenCompose(current ->
            waitTime(assumed, request).isZero() && !waitTime(current, request).isZero()
                ? receive(current, request, consumer)
                : CompletableFuture.completedFuture(new JsonAnswer()));
  }

  private static Duration waitTime(SqsQueue queue, SqsRequest request) {
    return Duration.ofSeconds(requestedWait(request).orElseGet(() -> queue.seconds(DEFAULT_WAIT)));
  }

  private static OptionalInt requestedWait(SqsRequest request) {
    return request.number(
        "WaitTimeSeconds", 0, MOST_WAIT_SECONDS, "Must be >= 0 and <= 20, if provided.");
  }

  /**
   * Returns the application id that the SDKs of AWS send if they are given one, or an empty text.
   */
  private static String application(Call call) {
    Matcher id = APPLICATION.matcher(Objects.toString(call.request().getHeader("User-Agent"), ""));
    return id.find() ? id.group(1) : "";
  }

  private Consume command(SqsQueue queue, SqsRequest request) {
    int max =
        request
            .number(
                "MaxNumberOfMessages", 1, MOST_MESSAGES, "Must be between 1 and 10, if provided.")
            .orElse(1);
    Optional<String> attempt =
        queue.isFifo() ? request.optionalText("ReceiveRequestAttemptId") : Optional.empty();
    int perKey = queue.isFifo() ? max : 1;
    return new Consume(max, visibility(request), false, request.call().owner().scope(attempt))
        .inOrder(perKey, queue.isFifo() ? 1 : BACK_AFTER)
        .by(Consume.Caller.of(request.call().owner()));
  }

  private Optional<Duration> visibility(SqsRequest request) {
    OptionalInt seconds =
        request.number(
            "VisibilityTimeout",
            0,
            (int) limits.visibilityMax().toSeconds(),
            "Must be >= 0 and <= 43200, if provided.");
    if (seconds.isEmpty()) {
      return Optional.empty();
    }
    // a lease has to last, since without one the message would be removed
    return Optional.of(
        seconds.getAsInt() == 0 ? Duration.ofMillis(1) : Duration.ofSeconds(seconds.getAsInt()));
  }

  private static JsonAnswer result(List<Delivery> deliveries, SqsDeliveries format) {
    List<JsonAnswer> messages = deliveries.stream().map(format::json).toList();
    return new JsonAnswer().with("Messages", messages);
  }
}
