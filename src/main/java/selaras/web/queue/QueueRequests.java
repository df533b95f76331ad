package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import selaras.access.Caller;
import selaras.access.Owner;
import selaras.queue.Consume;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Produce;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.TraceContext;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.Subscriber;
import selaras.web.access.CurrentCaller;
import selaras.web.access.Fencing;
import selaras.web.access.Ownership;
import selaras.web.http.Body;
import selaras.web.http.ParameterChecks;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;
import selaras.web.http.RequestTarget;

/**
 * Reads queue commands from the requests of the current caller. An invalid member is answered with
 * a 400. Thread-safe.
 */
@Singleton
class QueueRequests {
  /** The credit of a subscriber that does not set one. */
  private static final int DEFAULT_CREDIT = 10;

  private static final Duration MOST_RETENTION = Duration.ofDays(36_500);

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final CurrentCaller callers;
  private final QueueLimits limits;
  private final ConsumerLimits consumers;
  private final RequestLimits api;
  private final int batchMax;
  private final long visibilityMaxMillis;
  private final long waitMaxMillis;

  @Inject
  QueueRequests(
      CurrentCaller callers, QueueLimits limits, ConsumerLimits consumers, RequestLimits api) {
    this.callers = callers;
    this.limits = limits;
    this.consumers = consumers;
    this.api = api;
    this.batchMax = limits.batchMax();
    this.visibilityMaxMillis = limits.visibilityMax().toMillis();
    this.waitMaxMillis = consumers.waitMax().toMillis();
  }

  /**
   * Returns the name of the queue in the path.
   *
   * @param before the part of the path before it, such as {@code /queue/ack/}
   */
  String queue(RequestTarget target, String before) {
    return ParameterChecks.afterPath(before, "queue", target, api);
  }

  Query query(RequestTarget target) {
    return new Query(target, api);
  }

  Owner owner() {
    return callers.current().owner();
  }

  Optional<String> id(Body body) {
    return body.requestId(owner());
  }

  Optional<String> id(RequestTarget target) {
    return query(target).requestId(owner());
  }

  Produce produce(List<NewMessage> messages, Body body) {
    Caller caller = callers.current();
    return new Produce(
        messages, body.requestId(caller.owner()), Fencing.of(body, caller), caller.owner());
  }

  NewMessage message(Body body) {
    return new NewMessage(
        body.anyJson("message"),
        body.optionalName("key"),
        delay(body),
        body.optionalName("dedup_id"),
        Optional.empty(),
        false,
        trace(body));
  }

  private static Optional<TraceContext> trace(Body body) {
    Optional<String> state = body.optionalText("tracestate", TraceContext::isTracestate);
    Optional<String> parent = body.optionalText("traceparent", TraceContext::isTraceparent);
    if (state.isPresent() && parent.isEmpty()) {
      body.name("traceparent"); // is required then
    }
    return parent.map(ids -> new TraceContext(ids, state.orElse("")));
  }

  /**
   * Reads several messages. The values that an application passes on, such as the key, are checked
   * for each entry, so an invalid one only refuses its entry. An invalid delay_ms is a fault of the
   * calling program and refuses the whole request.
   */
  BatchEntries<NewMessage> messages(Body body) {
    body.refuseTogetherWith(
        "messages", "message", "key", "delay_ms", "dedup_id", "traceparent", "tracestate");
    List<Body> entries = body.objects("messages", batchMax);
    entries.forEach(this::delay);
    return BatchEntries.of(entries, this::message);
  }

  Consume consume(Query query) {
    Owner consumer = owner();
    return new Consume(
            max(query),
            millis(query.optionalNumber("visibility_ms", 1, visibilityMaxMillis)),
            query.choice("ack", "manual", "manual", "auto").equals("auto"),
            query.requestId(consumer))
        .by(consumer);
  }

  /** Returns how long a consumer waits if there is no message. */
  Duration wait(Query query) {
    return Duration.ofMillis(query.number("wait_ms", 0, 0, waitMaxMillis));
  }

  /**
   * Reads the options of a subscriber of a queue.
   *
   * @param byDefault the lease time of messages if the subscriber does not set one; see {@link
   *     Subscriber.Options}
   */
  Subscriber.Options options(String queue, Query query, Supplier<Duration> byDefault) {
    int credit = Math.min(DEFAULT_CREDIT, consumers.creditMax());
    Optional<Duration> visibility =
        millis(query.optionalNumber("visibility_ms", 1, visibilityMaxMillis));
    return new Subscriber.Options(
        queue,
        owner(),
        (int) query.number("credit", credit, 1, consumers.creditMax()),
        () -> visibility.orElseGet(byDefault));
  }

  LeaseCommand ack(Body body) {
    return new LeaseCommand.Ack(receipt(body), id(body));
  }

  /** Returns the receipt, which must belong to the caller. */
  String receipt(Body body) {
    String receipt = body.name("receipt");
    Ownership.check("receipt", Receipt.tokenOf(receipt), callers.current());
    return receipt;
  }

  /**
   * Reads several receipts. A receipt that was issued to another principal refuses the whole
   * request.
   */
  BatchEntries<String> receipts(Body body) {
    body.refuseTogetherWith("receipts", "receipt");
    List<Body.Name> names = body.uncheckedNames("receipts", batchMax);
    BatchEntries<String> receipts = BatchEntries.of(names, Body.Name::checked);
    names.stream()
        .filter(Body.Name::isPossible)
        .forEach(
            name ->
                Ownership.check(name.member(), Receipt.tokenOf(name.text()), callers.current()));
    return receipts;
  }

  /** Reads a nack. With {@code "dead":true} the message becomes a dead letter at once. */
  LeaseCommand nack(Body body) {
    String receipt = receipt(body);
    Optional<String> requestId = id(body);
    boolean dead = body.flag("dead", false);
    if (body.flag("untried", false)) {
      if (dead || body.has("delay_ms")) {
        throw Problem.badMember("untried", "goes with neither dead nor delay_ms");
      }
      return new LeaseCommand.HandBack(receipt, requestId);
    }
    return dead
        ? new LeaseCommand.Reject(receipt, requestId)
        : new LeaseCommand.Nack(receipt, delay(body), requestId);
  }

  LeaseCommand extend(Body body) {
    return new LeaseCommand.Extend(
        receipt(body),
        millis(body.optionalNumber("visibility_ms", 1, visibilityMaxMillis)),
        id(body));
  }

  QueueDefinition definition(String queue, Body body) {
    Optional<String> deadLetterQueue = body.optionalName("dead_letter_queue");
    if (deadLetterQueue.filter(queue::equals).isPresent()) {
      throw Problem.badMember("dead_letter_queue", "must be another queue");
    }
    QueueDefinition other = limits.defaults();
    String ordering = body.choice("ordering", "fifo", "fifo", "key");
    return new QueueDefinition(
        number(body, "partitions", other.partitions(), limits.partitionsMax()),
        Ordering.valueOf(ordering.toUpperCase(Locale.ROOT)),
        number(body, "max_deliveries", other.maxDeliveries(), UNLIMITED),
        duration(body, "visibility_ms", other.visibility(), 1),
        number(body, "depth_max", other.depthMax(), UNLIMITED),
        number(body, "in_flight_max", other.inFlightMax(), UNLIMITED),
        number(body, "message_max_bytes", other.messageBytes(), api.valueBytes()),
        duration(body, "dedup_window_ms", other.dedupWindow(), 1),
        Duration.ofMillis(body.number("retention_ms", 0, 0, MOST_RETENTION.toMillis())),
        deadLetterQueue,
        Map.of());
  }

  /** Returns the id of a message in the queue. */
  static String messageId(String member, String id) {
    if (MessageId.parse(id).isEmpty()) {
      throw Problem.badMember(member, "is no message id");
    }
    return id;
  }

  /** Returns the maximum number of messages that a consumer requests. */
  int max(Query query) {
    return (int) query.number("max", 1, 1, batchMax);
  }

  /** Returns the maximum number of entries in a list. */
  int entries(Query query) {
    return (int) query.number("max", batchMax, 1, batchMax);
  }

  private Duration delay(Body body) {
    return duration(body, "delay_ms", Duration.ZERO, 0);
  }

  private Duration duration(Body body, String member, Duration byDefault, long minMillis) {
    return Duration.ofMillis(
        body.number(member, byDefault.toMillis(), minMillis, visibilityMaxMillis));
  }

  private static int number(Body body, String member, int byDefault, int max) {
    return (int) body.number(member, byDefault, 1, max);
  }

  private static Optional<Duration> millis(OptionalLong value) {
    return value.isPresent() ? Optional.of(Duration.ofMillis(value.getAsLong())) : Optional.empty();
  }
}
