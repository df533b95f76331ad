package selaras.web.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import selaras.access.Sha256;
import selaras.content.Content;
import selaras.queue.MessageOrigin;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.WorkQueue;
import selaras.queue.property.MessageProperty;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** The actions that send messages. Thread-safe. */
@Singleton
public class SqsSender {
  private static final int MOST_DELAY_SECONDS = 900;
  private static final int LEAST_BATCH_BYTES = 1 << 20;
  private static final Pattern TRACE = Pattern.compile("[ -~]{1,512}");
  private static final Pattern ID = Pattern.compile("[\\x21-\\x7e]{1,128}");

  @Inject private QueueCatalog catalog;
  @Inject private WorkQueue queues;
  @Inject private QueueLimits limits;

  /** A message that is ready to be stored. */
  private record Letter(SqsMessage content, NewMessage message) {
    /** Returns the size that counts towards the limits. */
    int bytes() {
      return content.body().getBytes(UTF_8).length + MessageAttributes.bytes(content.attributes());
    }
  }

  /** The messages of a request, and how their outcomes make its response. */
  private record Draft(List<Letter> letters, Function<List<ProduceOutcome>, JsonAnswer> response) {}

  CompletableFuture<JsonAnswer> send(SqsRequest request) {
    return store(
        request,
        queue -> {
          Letter letter = letter(queue, request);
          requireSize(letter.bytes(), queue, "are invalid");
          return new Draft(List.of(letter), outcomes -> sent(queue, letter, outcomes.get(0)));
        });
  }

  CompletableFuture<JsonAnswer> sendBatch(SqsRequest request) {
    return store(
        request,
        queue -> {
          SqsBatch<Letter> batch = batch(queue, request);
          return new Draft(
              batch.values(),
              outcomes ->
                  batch.results(outcomes, (letter, outcome) -> sent(queue, letter, outcome)));
        });
  }

  /**
   * Messages depend on attributes such as the delay, so they are drafted again if the cached ones
   * refuse them or prove outdated.
   */
  private CompletableFuture<JsonAnswer> store(
      SqsRequest request, Function<SqsQueue, Draft> drafter) {
    return SqsQueue.find(catalog, request.queue())
        .thenCompose(cached -> storeIfCurrent(cached, request, drafter))
        .thenCompose(response ->
            response
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> storeWithLatest(request, drafter)));
  }

  /** Returns empty if nothing was stored, possibly because of outdated attributes. */
  private CompletableFuture<Optional<JsonAnswer>> storeIfCurrent(
      SqsQueue cached, SqsRequest request, Function<SqsQueue, Draft> drafter) {
    Draft draft;
    try {
      draft = drafter.apply(cached);
    } catch (SqsException refusal) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return produce(cached, command(draft, request).basedOn(cached.definition()))
        .thenApply(outcomes ->
            outcomes.stream().allMatch(ProduceOutcome.NoSuchQueue.class::isInstance)
                ? Optional.empty()
                : Optional.of(draft.response.apply(outcomes)));
  }

  private CompletableFuture<JsonAnswer> storeWithLatest(
      SqsRequest request, Function<SqsQueue, Draft> drafter) {
    return SqsQueue.findLatest(catalog, request.queue())
        .thenCompose(queue -> {
          Draft draft = drafter.apply(queue);
          return produce(queue, command(draft, request)).thenApply(draft.response);
        });
  }

  private SqsBatch<Letter> batch(SqsQueue queue, SqsRequest request) {
    AtomicLong bytes = new AtomicLong();
    SqsBatch<Letter> batch =
        new SqsBatch<>(
            request,
            entry -> {
              Letter letter = letter(queue, entry);
              int size = letter.bytes();
              bytes.addAndGet(size);
              requireSize(size, queue, "cannot be validated");
              return letter;
            });
    for (SqsRequest entry : queue.isFifo() ? request.entries() : List.<SqsRequest>of()) {
      if (entry.optionalText("MessageGroupId").isEmpty()) {
        throw SqsException.invalid(SqsException.missing("MessageGroupId").getMessage());
      }
      requireIds(queue, entry);
    }
    int max = Math.max(LEAST_BATCH_BYTES, limits.defaults().messageBytes());
    if (bytes.get() > max) {
      throw SqsException.legacy(
          "BatchRequestTooLong",
          "Batch requests cannot be longer than %d bytes. You have sent %d bytes."
              .formatted(max, bytes.get()));
    }
    return batch;
  }

  private static Produce command(Draft draft, SqsRequest request) {
    List<NewMessage> messages = draft.letters.stream().map(Letter::message).toList();
    return new Produce(messages, Optional.empty(), Optional.empty(), request.call().owner(), false);
  }

  private CompletableFuture<List<ProduceOutcome>> produce(SqsQueue queue, Produce command) {
    return command.messages().isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : queues.produce(queue.name(), command);
  }

  private Letter letter(SqsQueue queue, SqsRequest request) {
    String body = request.text("MessageBody");
    if (body.isEmpty()) {
      throw SqsException.missing("MessageBody");
    }
    Optional<String> group = id(request, "MessageGroupId");
    Optional<String> dedupId = id(request, "MessageDeduplicationId");
    if (queue.isFifo()) {
      requireIds(queue, request);
    } else if (dedupId.isPresent()) {
      throw wrongType("MessageDeduplicationId", dedupId.get());
    }
    JsonObject attributes = request.object("MessageAttributes").orElseGet(JsonObject::new);
    JsonObject system = request.object("MessageSystemAttributes").orElseGet(JsonObject::new);
    MessageAttributes.checkNew(attributes);
    MessageAttributes.checkNew(system);
    if (!MessageAttributes.isAllowed(body)) {
      throw SqsException.badContents();
    }
    SqsMessage content = new SqsMessage(body, attributes, system, dedupId.orElse(""));
    Optional<String> dedupOrSum =
        queue.isFifo() ? dedupId.or(() -> Optional.of(Sha256.of(body))) : dedupId;
    Map<String, MessageProperty> properties =
        new LinkedHashMap<>(AttributeProperties.properties(attributes));
    String trace = request.call().request().getHeader("X-Amzn-Trace-Id");
    if (trace != null && TRACE.matcher(trace).matches()) {
      properties.put(SqsMessage.TRACE_PROPERTY, MessageProperty.string(trace));
    }
    properties.putAll(content.traceProperty());
    NewMessage message =
        new NewMessage(
            Content.ofJson(content.withoutAttributes().json()),
            group,
            delay(queue, request),
            dedupOrSum,
            Optional.empty(),
            !queue.deduplicatesByGroup(),
            Optional.empty(),
            Map.of(),
            MessageTerms.DEFAULT);
    return new Letter(content, message.withProperties(properties));
  }

  private static Optional<String> id(SqsRequest request, String name) {
    Optional<String> id = request.optionalText(name);
    if (id.isPresent() && !ID.matcher(id.get()).matches()) {
      throw SqsException.invalid(
          name,
          id.get(),
          name + " can only include alphanumeric and punctuation characters. 1 to 128 in length.");
    }
    return id;
  }

  private static void requireIds(SqsQueue queue, SqsRequest request) {
    if (request.optionalText("MessageGroupId").isEmpty()) {
      throw SqsException.missing("MessageGroupId");
    }
    if (request.optionalText("MessageDeduplicationId").isEmpty()
        && !queue.deduplicatesByContent()) {
      throw SqsException.invalid(
          "The queue should either have ContentBasedDeduplication enabled or"
              + " MessageDeduplicationId provided explicitly");
    }
  }

  private static void requireSize(int bytes, SqsQueue queue, String wording) {
    if (bytes > queue.messageBytes()) {
      throw tooLong(queue, wording);
    }
  }

  /** Returns the error for a message that is too long. SQS words it differently in a batch. */
  private static SqsException tooLong(SqsQueue queue, String wording) {
    return SqsException.invalid(
        "One or more parameters %s. Reason: Message must be shorter than %d bytes."
            .formatted(wording, queue.messageBytes()));
  }

  /** Returns the delay of a message. In a FIFO queue only the queue has one. */
  private static Duration delay(SqsQueue queue, SqsRequest request) {
    OptionalInt seconds =
        request.number(
            "DelaySeconds", 0, MOST_DELAY_SECONDS, "DelaySeconds must be >= 0 and <= 900.");
    if (queue.isFifo() && seconds.orElse(0) > 0) {
      throw wrongType("DelaySeconds", seconds.getAsInt());
    }
    return Duration.ofSeconds(
        queue.isFifo() || seconds.isEmpty() ? queue.seconds("DelaySeconds") : seconds.getAsInt());
  }

  private static SqsException wrongType(String name, Object value) {
    return SqsException.invalid(
        name, value, "The request include parameter that is not valid for this queue type.");
  }

  private static JsonAnswer sent(SqsQueue queue, Letter letter, ProduceOutcome outcome) {
    return switch (outcome) {
      case ProduceOutcome.Produced it -> sent(queue, letter, it.messageId());
      case ProduceOutcome.Duplicate it -> sent(queue, letter, it.messageId());
      case ProduceOutcome.TooLarge it -> throw tooLong(queue, "are invalid");
      case ProduceOutcome.NoSuchQueue it -> throw SqsException.noSuchQueue();
      case ProduceOutcome.OverLimit it -> throw SqsException.of(Problem.tooMany(it.limit()));
      case ProduceOutcome.QueueFull it -> throw SqsException.throttled(it.detail("queue"));
      default -> throw SqsException.throttled("The queue accepts no message now.");
    };
  }

  private static JsonAnswer sent(SqsQueue queue, Letter letter, String messageId) {
    SqsMessage content = letter.content();
    return new JsonAnswer()
        .with("MessageId", MessageOrigin.uuidOf(messageId))
        .with("MD5OfMessageBody", Checksums.md5(content.body()))
        .with("MD5OfMessageAttributes", sum(content.attributes()))
        .with("MD5OfMessageSystemAttributes", sum(content.systemAttributes()))
        .with("SequenceNumber", queue.isFifo() ? SqsMessage.sequenceOf(messageId) : null);
  }

  private static String sum(JsonObject attributes) {
    return attributes.isEmpty() ? null : Checksums.md5(attributes);
  }
}
