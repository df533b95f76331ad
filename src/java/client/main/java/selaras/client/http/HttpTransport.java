package selaras.client.http;

import java.net.ConnectException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.client.http.routing.RepeatBudget;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.Response;

/**
 * A transport that calls the nodes over their links, and else by HTTP/1.1, where a request is
 * cancelled by closing its connection. With HTTP/2, the stream limit of one connection would also
 * limit the calls that can wait at a node. Each {@link CallKind} has its own limit for calls in
 * flight.
 */
public final class HttpTransport implements Transport {

  final ServiceNodes nodes;
  final DelayedTasks delayedTasks;
  final LongSupplier nanos;
  final PreferredNodes preferences;

  final RepeatBudget budget;

  private final Supplier<Optional<String>> token;
  private final WireClient wire;
  private final RequestSeries series;
  private final Set<RetriedCall> open = ConcurrentHashMap.newKeySet();
  private final Set<FailoverStream> streams = ConcurrentHashMap.newKeySet();
  private final Map<CallKind, Slots> slots = new EnumMap<>(CallKind.class);
  private volatile boolean closed;

  /**
   * @param delayedTasks the timer, whose executor also handles responses; they never block it
   * @param nanos a monotonic clock in nanoseconds, like {@link System#nanoTime}
   * @param token the bearer token of the requests; read before each attempt
   * @param authority the authority whose certificates are trusted; empty: those that the Java
   *     platform trusts
   */
  public HttpTransport(
      ServiceNodes nodes,
      DelayedTasks delayedTasks,
      LongSupplier nanos,
      Supplier<Optional<String>> token,
      Optional<Authority> authority) {
    this.nodes = nodes;
    this.delayedTasks = delayedTasks;
    this.nanos = nanos;
    this.preferences = new PreferredNodes(this, nanos.getAsLong());
    this.budget = new RepeatBudget(nanos);
    this.token = token;
    this.series = new RequestSeries(nanos);
    for (CallKind kind : CallKind.values()) {
      slots.put(kind, new Slots(kind.maxInFlight()));
    }
    this.wire =
        new WireClient(
            nodes.all().stream().map(node -> node.address).toList(),
            authority.map(Authority::context),
            delayedTasks.threads().named("selaras-client-network-"));
  }

  /** Sends the first few calls by HTTP, which is quicker for a program that makes no more. */
  public HttpTransport startingWithHttp() {
    wire.startWithHttp();
    return this;
  }

  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    if (!call.needsId()) {
      return start(call, timeouts, () -> {});
    }
    RequestSeries.Id id = series.begin();
    return start(call.withRequestId(id.toString()), timeouts, () -> series.end(id));
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new LinkDialogue(this, call, listener);
  }

  private CompletableFuture<Answer> start(ApiCall call, CallTimeouts timeouts, Runnable atEnd) {
    if (closed) {
      String why = call + ": the client is closed";
      return CompletableFuture.failedFuture(new NoAnswerException(why, false));
    }
    RetriedCall sending = new RetriedCall(this, call, timeouts);
    open.add(sending);
    CompletableFuture<Answer> answer = sending.start();
    answer.whenComplete((decision, failure) -> atEnd.run());
    if (closed) {
      sending.fail("the client is closed");
    }
    return answer;
  }

  @Override
  public CompletableFuture<Answer> sendToAll(ApiCall call, Duration timeout) {
    CompletableFuture<Answer> result = new CompletableFuture<>();
    List<CompletableFuture<Answer>> answers =
        nodes.all().stream().map(node -> sendTo(node, call, timeout)).toList();
    CompletableFuture.allOf(
            answers.stream()
                .map(each -> each.thenAccept(answer -> completeIfSuccess(result, answer)))
                .toArray(CompletableFuture[]::new))
        .whenComplete((all, failure) -> {
          if (failure == null) {
            result.complete(answers.get(0).join());
          } else {
            result.completeExceptionally(
                new NoAnswerException(call + ": " + failure.getCause(), true));
          }
        });
    return result;
  }

  private static void completeIfSuccess(CompletableFuture<Answer> result, Answer answer) {
    if (answer.isSuccess()) {
      result.complete(answer);
    }
  }

  /** Sends a call to one node, without a retry and without an effect on the order of the nodes. */
  CompletableFuture<Answer> sendTo(ServiceNode node, ApiCall call, Duration timeout) {
    long sent = nanos.getAsLong();
    Exchange exchange = ask(node, call, CallKind.OTHER);
    CompletableFuture<Response> asked = exchange.response();
    Runnable giveUp =
        () -> {
          exchange.distrust();
          asked.cancel(true);
        };
    var bound = delayedTasks.after(timeout, giveUp);
    return asked
        .whenComplete((response, failure) -> bound.cancel(false))
        .thenApply(response -> Answer.of(call, response, sent, sent).orElseThrow());
  }

  Slots slots(CallKind kind) {
    return slots.get(kind);
  }

  /** Returns the nodes in the order in which they suit a call. */
  List<ServiceNode> order(ApiCall call, long now) {
    return nodes.order(preferences.forCall(call, open.size(), now));
  }

  /** Returns the node for the first attempt of a call. */
  ServiceNode first(ApiCall call, long now) {
    return ServiceNodes.first(order(call, now), node -> false, now);
  }

  boolean isDown(ServiceNode node) {
    return wire.isDown(node.address);
  }

  /** Returns how much longer a late connection deserves because its handshake is advancing. */
  Optional<Duration> graceToConnect(ServiceNode node, Duration patience) {
    long left = patience.toNanos() - wire.dialSilenceNanos(node.address);
    return left > 0 ? Optional.of(Duration.ofNanos(left)) : Optional.empty();
  }

  boolean isClosed() {
    return closed;
  }

  void ended(RetriedCall sending) {
    open.remove(sending);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    return follow(call, listener, delayedTasks.executor());
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener, Executor executor) {
    FailoverStream following = new FailoverStream(this, call, listener, executor);
    streams.add(following);
    following.ask();
    if (closed) {
      following.close();
    }
    return following;
  }

  void ended(FailoverStream following) {
    streams.remove(following);
  }

  /** Sends one attempt of a call; see {@link Exchange#of}. */
  Exchange ask(ServiceNode node, ApiCall call, Object group) {
    return exchange(node, call, Map.of(), call.suitsLink(), it -> Exchange.of(it, group));
  }

  /** Opens a dialogue with one node. */
  Exchange converse(ServiceNode node, ApiCall call, Exchange.Notes notes) {
    return exchange(node, call, Map.of(), true, it -> Exchange.withNotes(it, notes));
  }

  /** Requests an event stream from one node; see {@link Exchange#withEvents}. */
  Exchange stream(
      ServiceNode node,
      ApiCall call,
      Map<String, String> fields,
      Function<byte[], CompletionStage<?>> events) {
    return exchange(node, call, fields, false, it -> Exchange.withEvents(it, events));
  }

  private Exchange exchange(
      ServiceNode node,
      ApiCall call,
      Map<String, String> fields,
      boolean suitsLink,
      Function<Request, Exchange> kind) {
    Map<String, String> all = new HashMap<>(fields);
    try {
      bearer().ifPresent(word -> all.put("Authorization", "Bearer " + word));
    } catch (ConnectException | IllegalArgumentException e) {
      return Exchange.failed(e);
    }
    String path = call.target().toString();
    String template = suitsLink ? call.route().template : "";
    Request request = new Request(call.method(), path, all, call.payload(), template);
    return wire.send(node.address, kind.apply(request));
  }

  /**
   * Returns the bearer token.
   *
   * @throws ConnectException if there is none now. Nothing is sent, and a retry may get a token.
   *     Only the type of the cause is reported, since its message may contain the token
   * @throws IllegalArgumentException if the token is invalid
   */
  private Optional<String> bearer() throws ConnectException {
    Optional<String> given;
    try {
      given = token.get();
    } catch (Exception | Error e) { // other languages throw checked exceptions too
      throw new ConnectException("no token: " + e.getClass().getName());
    }
    return given.map(BearerToken::checked);
  }

  @Override
  public void close() {
    closed = true;
    open.forEach(sending -> sending.fail("the client is closed"));
    streams.forEach(FailoverStream::close);
    wire.close();
  }
}
