package selaras.client.messaging;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.client.handler.ConsumerLabel;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Route;
import selaras.client.http.SharedCalls;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;
import selaras.client.local.Newest;
import selaras.client.receive.CreditPool;
import selaras.client.receive.CreditRide;
import selaras.client.receive.Leases;
import selaras.client.receive.Seat;
import selaras.client.receive.SharedSubscription;
import selaras.link.PushedMessage;
import selaras.selector.Selector;

/** A queue from which this process consumes messages. Safe for use by many threads. */
public final class MessageSource {
  /** A node's default limit for the entries of a call, and for a grant over HTTP. */
  public static final int MAX_BATCH = 100;

  private static final int MAX_FAILURE_KINDS = 16;

  private final SharedSubscription subscription;
  final Transport transport;
  final DelayedTasks delayedTasks;
  final LongSupplier clock;
  final String queue;
  final Duration lease;
  final Duration beforeNext;

  /** The selector, or empty. */
  private final String selector;

  private final Optional<NamedConsumer> consumer;

  /** Gives each loop its place in the client's subscription. */
  private final BiFunction<String, Seat.Occupant, Seat> seats;

  /** Its priority and weight in a worker pool, as fields of a grant's entry. */
  private final JsonObject share;

  /** The ride of a grant that the next acknowledgement may carry. */
  private final AtomicReference<CreditRide> ride = new AtomicReference<>();

  /**
   * The newest ids of messages that were processed, but are not known to be acknowledged. Older
   * ones may be those of messages that another process got.
   */
  final Set<String> processed = Newest.set(10_000);

  /** Messages that are processed while an acknowledgement is under way share the next one. */
  final SharedCalls<Receipt> acknowledgements;

  /** Likewise for a consumer that holds many messages, and extends or returns them together. */
  final SharedCalls<Receipt> extensions;

  final SharedCalls<Receipt> returns;
  final SharedCalls<Receipt> untriedReturns;
  final SharedCalls<Receipt> retries;

  /** Extensions that restart the time limit of messages whose handlers have not started. */
  final SharedCalls<Receipt> untriedExtensions;

  /** The calls of the latest kinds of failures, by their fields. */
  private final Map<JsonObject, SharedCalls<Receipt>> failures = new ConcurrentHashMap<>();

  final JobChecks jobChecks = new JobChecks(this);

  /**
   * Creates a source of messages; sends nothing.
   *
   * @param lease the lease time of a message, from its delivery and from each extension
   * @param beforeNext how long a node may take to respond to a call about a message, before another
   *     node is called too
   */
  public MessageSource(
      SharedSubscription subscription, String queue, Duration lease, Duration beforeNext) {
    this(
        subscription,
        queue,
        lease,
        beforeNext,
        new Choice("", Optional.empty(), subscription::newSeat, new JsonObject()));
  }

  /** What a source can be given after its creation. */
  private record Choice(
      String selector,
      Optional<NamedConsumer> consumer,
      BiFunction<String, Seat.Occupant, Seat> seats,
      JsonObject share) {}

  private MessageSource(
      SharedSubscription subscription,
      String queue,
      Duration lease,
      Duration beforeNext,
      Choice choice) {
    this.consumer = choice.consumer();
    this.selector = choice.selector();
    this.seats = choice.seats();
    this.share = choice.share();
    this.subscription = subscription;
    this.transport = subscription.transport;
    this.delayedTasks = subscription.delayedTasks;
    this.clock = subscription.clock;
    this.queue = queue;
    this.lease = lease;
    this.beforeNext = beforeNext;
    this.acknowledgements = shared(Route.ACK, body -> body.addProperty("brief", true));
    this.extensions =
        shared(Route.EXTEND, body -> body.addProperty("visibility_ms", lease.toMillis()));
    this.untriedExtensions =
        shared(
            Route.EXTEND,
            body -> {
              body.addProperty("visibility_ms", lease.toMillis());
              body.addProperty("untried", true);
            });
    this.returns =
        shared(
            Route.NACK,
            body -> {
              body.addProperty("delay_ms", 0);
              body.addProperty("error", "the consumer closed without acknowledging the message");
            });
    this.retries =
        shared(
            Route.NACK,
            body -> body.addProperty("error", "the session was rolled back or recovered"));
    this.untriedReturns = shared(Route.NACK, body -> body.addProperty("untried", true));
  }

  /**
   * Returns a new source of only those messages of the queue that match a selector.
   *
   * @param selector null or blank for all messages
   * @throws IllegalArgumentException if the selector is invalid
   */
  public MessageSource withSelector(String selector) {
    return with(new Choice(SelectorSyntax.check(selector), consumer, seats, share));
  }

  /**
   * Returns a new source for a consumer with a name. It lets no message overtake those of a dead
   * program, and can be the single active consumer of its queue.
   *
   * @param serial empty if the consumer handles messages in parallel
   */
  MessageSource named(Heartbeats program, Optional<SerialConsumer> serial) {
    return with(
        new Choice(selector, Optional.of(new NamedConsumer(program, queue, serial)), seats, share));
  }

  /** Returns a new source that shares the credit of a worker pool. */
  public MessageSource inPool(CreditPool pool, int priority, int weight) {
    JsonObject its = new JsonObject();
    its.addProperty("priority", priority);
    its.addProperty("weight", weight);
    return with(new Choice(selector, consumer, pool::join, its));
  }

  private MessageSource with(Choice choice) {
    return new MessageSource(subscription, queue, lease, beforeNext, choice);
  }

  /** Does the same for a consumer that is a program of its own, and relies on its leases. */
  public MessageSource named(ConsumerLabel label) {
    return named(new Heartbeats(transport, delayedTasks, false, label), Optional.empty());
  }

  /** Returns the name by which operators know its consumer. */
  String shownName() {
    return consumer
        .map(NamedConsumer::shownName)
        .orElseGet(() -> ProcessName.of(ConsumerLabel.NONE));
  }

  /**
   * Returns whether the selector is as long as that of a requester which lists its waiting callers.
   * Such a program has a new consumer for each reply.
   */
  public boolean hasLongSelector() {
    return selector.length() > Selector.MAX_FILTER_CHARS;
  }

  /** Ends the wait for the messages of a dead program, since a heartbeat lets a program in. */
  void goOnWithoutOrder() {
    consumer.ifPresent(NamedConsumer::sendHeartbeat);
  }

  /** Notes that the consumer asks for no more messages. The future never fails. */
  CompletableFuture<Void> close(Optional<String> latePoll) {
    return consumer
        .map(it -> it.close(latePoll))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  /**
   * A message to acknowledge, extend or return.
   *
   * @param end when it is too late, by the clock of the source
   * @param result that of a job which is acknowledged, or JSON's null
   * @param isBackground whether the application goes on without waiting for the acknowledgement
   */
  record Receipt(String receipt, long end, JsonElement result, boolean isBackground) {
    Receipt(String receipt, long end) {
      this(receipt, end, JsonNull.INSTANCE, false);
    }

    Receipt inBackground() {
      return new Receipt(receipt, end, result, true);
    }

    boolean hasResult() {
      return !result.isJsonNull();
    }
  }

  /**
   * @param members adds the members of a request other than its receipts
   */
  private SharedCalls<Receipt> shared(Route route, Consumer<JsonObject> members) {
    return new SharedCalls<>(delayedTasks, messages -> call(route, members, messages));
  }

  /** Returns the calls that messages share if they fail alike, as when a database is down. */
  SharedCalls<Receipt> failuresWith(JsonObject fields) {
    if (failures.size() > MAX_FAILURE_KINDS) {
      failures.clear();
    }
    return failures.computeIfAbsent(
        fields, any -> shared(Route.NACK, body -> fields.asMap().forEach(body::add)));
  }

  private CompletableFuture<Answer> call(
      Route route, Consumer<JsonObject> members, List<Receipt> messages) {
    JsonObject body = new JsonObject();
    if (messages.size() == 1) {
      body.addProperty("receipt", messages.get(0).receipt());
    } else {
      JsonArray receipts = new JsonArray();
      messages.forEach(message -> receipts.add(message.receipt()));
      body.add("receipts", receipts);
    }
    addResults(body, messages);
    // a full batch comes from a backlog, where the next poll may depend on it
    if (messages.size() < MAX_BATCH && messages.stream().allMatch(Receipt::isBackground)) {
      body.addProperty("background", true);
    }
    members.accept(body);
    long end = messages.stream().mapToLong(Receipt::end).min().orElseThrow();
    Duration left = Duration.ofNanos(Math.max(1, end - clock.getAsLong()));
    Optional<CreditRide.Waiting> grant =
        Optional.ofNullable(route == Route.ACK ? ride.get() : null).flatMap(CreditRide::take);
    grant.ifPresent(it -> body.add("credit", it.json()));
    CompletableFuture<Answer> sent =
        route == Route.EXTEND ? call(route, body, left) : callOnce(route, body, left);
    grant.ifPresent(it -> it.follow(sent));
    return sent;
  }

  /** Acknowledges a message. If that call leaves at once, it carries the grant of the ride. */
  void acknowledgeCarrying(MessageLease message, CreditRide its) {
    ride.set(its);
    try {
      message.acknowledge();
    } finally {
      ride.compareAndSet(its, null);
    }
  }

  private static void addResults(JsonObject body, List<Receipt> messages) {
    if (messages.stream().anyMatch(Receipt::hasResult)) {
      JsonArray results = new JsonArray();
      messages.forEach(message -> results.add(message.result()));
      boolean isOne = messages.size() == 1;
      body.add(isOne ? "result" : "results", isOne ? results.get(0) : results);
    }
  }

  /**
   * Acknowledges a job with its result. A large result has a call of its own. So has one that is
   * refused in a shared call, since the size of that call may be the cause.
   */
  CompletableFuture<Answer> acknowledgeWithResult(Receipt job) {
    Supplier<CompletableFuture<Answer>> alone = () -> call(Route.ACK, body -> {}, List.of(job));
    return Payload.lengthOf(job.result()) > MessageSender.MAX_SHARED_CHARS
        ? alone.get()
        : acknowledgements
            .send(job)
            .thenCompose(answer ->
                answer.status() == 413 ? alone.get() : CompletableFuture.completedFuture(answer));
  }

  /** Returns the executor of the responses. */
  public Executor executor() {
    return delayedTasks.executor();
  }

  /** See {@link Seat.Occupant}. */
  Seat newSeat(Duration timeout, Runnable onArrival) {
    return seats.apply(
        queue, new Seat.Occupant(timeout, lease, leases -> withdraw(leases, timeout), onArrival));
  }

  /** Returns the queue as an entry of a grant. */
  JsonObject terms() {
    JsonObject terms = consumer.map(NamedConsumer::terms).orElseGet(JsonObject::new);
    terms.addProperty("queue", queue);
    terms.addProperty("visibility_ms", lease.toMillis());
    if (!selector.isEmpty()) {
      terms.addProperty("selector", selector);
    }
    share.asMap().forEach(terms::add);
    return terms;
  }

  /** Returns the messages of a grant to the queue without counting their delivery. */
  private CompletableFuture<Answer> withdraw(Leases leases, Duration atMost) {
    JsonObject body = consumer.map(NamedConsumer::body).orElseGet(JsonObject::new);
    body.addProperty("poll_id", leases.pollId());
    if (leases.from() > 0) {
      body.addProperty("from_lease", leases.from());
    }
    return call(Route.NACK, body, CallTimeouts.shorter(atMost, lease));
  }

  /**
   * Returns the messages of a successful response. Their leases count from the moment at which the
   * request was sent. Messages that this process has already processed are left out, and only
   * acknowledged: no node was reached for that before their last lease ended.
   */
  public List<MessageLease> messages(Answer answer) {
    Optional<Duration> timeLimit =
        Optional.ofNullable(answer.body().get("time_limit_ms"))
            .map(it -> Duration.ofMillis(it.getAsLong()));
    Map<String, JsonElement> checkpoints = DeliveredMessages.checkpoints(answer);
    Map<Boolean, List<MessageLease>> byWhetherProcessed =
        DeliveredMessages.of(answer).stream()
            .map(delivery ->
                new MessageLease(
                    this,
                    delivery,
                    answer.sent(),
                    timeLimit,
                    Optional.ofNullable(checkpoints.get(delivery.receipt()))))
            .collect(Collectors.partitioningBy(MessageLease::wasProcessed));
    byWhetherProcessed.get(true).forEach(MessageLease::acknowledge);
    consumer.ifPresent(it -> it.received(answer, byWhetherProcessed.get(false)));
    return byWhetherProcessed.get(false);
  }

  /** Returns the receipts of all messages of a response, which the link has beside its body. */
  public static List<String> receipts(Answer answer) {
    return DeliveredMessages.of(answer).stream().map(PushedMessage::receipt).toList();
  }

  /** Asks whether the queue has never been defined or used. It counts as known if nobody says. */
  public CompletableFuture<Boolean> isUnknown() {
    return definition().handle((answer, failure) -> failure == null && answer.isNotFound());
  }

  /**
   * Requests the number of deliveries after which the queue makes a message a dead letter. The
   * result is the largest integer if no node responds.
   */
  public CompletableFuture<Integer> maxDeliveries() {
    return definition()
        .handle((answer, failure) ->
            failure == null && answer.isSuccess() && answer.body().has("max_deliveries")
                ? (int) answer.number("max_deliveries")
                : Integer.MAX_VALUE);
  }

  private CompletableFuture<Answer> definition() {
    return transport.send(
        ApiCall.get(Target.of("/queue/{}", queue)), CallTimeouts.of(beforeNext.multipliedBy(3)));
  }

  /** Sends a call about a message, and retries it for the given time. */
  CompletableFuture<Answer> call(Route route, JsonObject body, Duration atMost) {
    return transport.send(ApiCall.post(route.of(queue), body), CallTimeouts.of(atMost, beforeNext));
  }

  /** Does the same under a new request id, for a call that must not take effect twice. */
  CompletableFuture<Answer> callOnce(Route route, JsonObject body, Duration atMost) {
    return transport.send(
        ApiCall.post(route.of(queue), body).withRequestId(), CallTimeouts.of(atMost, beforeNext));
  }
}
