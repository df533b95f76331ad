package selaras.cli.connection;

import com.google.gson.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.cli.terminal.CommandFailure;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.HttpTransport;
import selaras.client.http.ServerEvent;
import selaras.client.http.ServiceNodes;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;
import selaras.client.lease.SleepAwareClock;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.RoomWait;
import selaras.client.receive.SharedSubscription;

/** Calls the API at whichever node answers. A call that is not a success ends the command. */
public final class ClusterCalls implements AutoCloseable {
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(10);

  /** The time for calls that work on a whole queue, or on the members. */
  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

  private final ConnectionOptions options;
  private final LongSupplier clock = new SleepAwareClock();
  private DelayedTasks tasks;
  private Transport transport;
  private volatile boolean hasAnswer;

  public ClusterCalls(ConnectionOptions options) {
    this.options = options;
  }

  /** Returns a path with names that the user has given; see {@link Target}. */
  public static Target target(String template, String... names) {
    if (List.of(names).contains("")) {
      throw CommandFailure.usage("a name cannot be empty");
    }
    return Target.of(template, names);
  }

  public ConnectionOptions options() {
    return options;
  }

  public Duration timeout() {
    return options.timeoutOr(USUAL_TIMEOUT);
  }

  /** Returns a client of its own, which the caller closes. */
  public Selaras connect(Duration lease) {
    Options chosen = Options.defaults().withLease(lease).withTimeout(timeout());
    chosen = options.tokenSource().map(chosen::withToken).orElse(chosen);
    chosen = options.authorityFile().map(chosen::withAuthority).orElse(chosen);
    return Selaras.connect(addresses(), chosen);
  }

  private String addresses() {
    return options.nodes().stream().map(URI::toString).collect(Collectors.joining(","));
  }

  private synchronized Transport transport() {
    if (transport == null) {
      Optional<Supplier<String>> token = options.tokenSource();
      tasks = new DelayedTasks(Optional.empty());
      transport =
          new HttpTransport(
                  ServiceNodes.parse(addresses())
                      .sticky(), // a silent node delays a command only once
                  tasks,
                  clock,
                  () -> token.map(Supplier::get),
                  options.authority())
              .startingWithHttp();
    }
    return transport;
  }

  /** Returns a queue to consume. */
  public synchronized MessageSource messages(String queue, Duration lease) {
    var subscription = new SharedSubscription(transport(), tasks, clock);
    return new MessageSource(subscription, queue, lease, Duration.ofSeconds(1));
  }

  /** Follows a stream of events until this object is closed. */
  public void follow(Target path, Consumer<ServerEvent> listener) {
    transport().follow(ApiCall.get(path), listener);
  }

  public JsonObject get(Target path) {
    return call(id -> ApiCall.get(path), CallTimeouts.of(timeout()));
  }

  /** Like {@link #get}, but returns empty if there is no such thing. */
  public Optional<JsonObject> find(Target path) {
    Answer answer = send(id -> ApiCall.get(path), CallTimeouts.of(timeout()));
    return answer.isProblem("not-found") ? Optional.empty() : Optional.of(successful(answer));
  }

  /** Reads something with {@code wait_ms}, and returns the response, which may be a refusal. */
  public Answer await(Target path, Duration wait) {
    ApiCall call = ApiCall.get(path.with("wait_ms", wait.toMillis()));
    return send(id -> call, CallTimeouts.ofWait(timeout().plus(wait)));
  }

  /** Sends a change with a body, under a request id, so that it takes effect once. */
  public JsonObject change(String method, Target path, JsonObject body) {
    return call(withId(method, path, body), CallTimeouts.of(timeout()));
  }

  /** Like {@link #change}, for a call that may take long. */
  public JsonObject changeSlowly(String method, Target path, JsonObject body) {
    return call(withId(method, path, body), slowly());
  }

  /**
   * Sends a call and returns its response, which may be a refusal.
   *
   * @param call makes the call with a new id each time that the cluster has asked for patience
   */
  public Answer attempt(Function<String, ApiCall> call) {
    return send(call, CallTimeouts.of(timeout()));
  }

  private static Function<String, ApiCall> withId(String method, Target path, JsonObject body) {
    return new ApiCall(method, path, Payload.of(body))::withRequestId;
  }

  public JsonObject delete(Target path) {
    return call(ApiCall.delete(path)::withRequestId, slowly());
  }

  /** Sends a call that may take long, and that can be repeated without a request id. */
  public JsonObject repeatable(ApiCall call) {
    return call(id -> call, slowly());
  }

  /**
   * Returns the timeouts of a call that may take long. Such a call stays with a silent node for
   * seconds, so a quick one first lets the transport find a node that answers.
   */
  private CallTimeouts slowly() {
    if (!hasAnswer) {
      send(id -> ApiCall.ROLE, CallTimeouts.of(options.timeoutOr(LONG_TIMEOUT)));
    }
    return CallTimeouts.of(options.timeoutOr(LONG_TIMEOUT), Duration.ofSeconds(5));
  }

  private JsonObject call(Function<String, ApiCall> call, CallTimeouts timeouts) {
    return successful(send(call, timeouts));
  }

  /** Sends a call, and again while the cluster only asks for patience. */
  private Answer send(Function<String, ApiCall> call, CallTimeouts timeouts) {
    long end = clock.getAsLong() + timeouts.total().toNanos();
    while (true) {
      Answer answer = transport().send(call.apply(UUID.randomUUID().toString()), timeouts).join();
      hasAnswer = true;
      Duration pause = answer.retryAfter().plus(SHORTEST_PAUSE);
      boolean isBusy =
          answer.isProblem("too-many-calls")
              || answer.isProblem("queue-busy")
              || RoomWait.isNoRoom(answer);
      if (!isBusy || end - clock.getAsLong() < pause.toNanos()) {
        return answer;
      }
      pause(pause);
    }
  }

  /** Returns the document of a success, without the member that only says so. */
  public static JsonObject successful(Answer answer) {
    if (!answer.isSuccess()) {
      throw Remedies.ofProblem(answer.status(), answer.body());
    }
    answer.body().remove("success");
    return answer.body();
  }

  public static void pause(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure("interrupted");
    }
  }

  @Override
  public synchronized void close() {
    if (transport != null) {
      transport.close();
      tasks.close();
    }
  }
}
