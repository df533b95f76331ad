package selaras.client.cache;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Backoff;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.LogLimit;
import selaras.client.http.Route;
import selaras.client.http.Transport;

/**
 * Keeps a watch open at a node, and passes the responses to its polls on to the copies. One call is
 * in flight at a time, and no thread is blocked. Whatever fails here, the lease ends by itself.
 * Thread-safe.
 */
final class WatchLoop {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** A little longer than the time between two heartbeats of a node, each of which ends a poll. */
  private static final int WAIT_MILLIS = 600;

  private static final CallTimeouts OPEN = CallTimeouts.of(Duration.ofSeconds(5));
  private static final CallTimeouts POLL =
      new CallTimeouts(Duration.ofSeconds(5), Duration.ofMillis(1_500), true, false);
  private static final Duration CLOSE = Duration.ofSeconds(1);
  private static final int TOO_MANY = 429;
  private static final Duration AFTER_FAILURE = Duration.ofMillis(200);

  /**
   * How often a call for a watch is sent before a 404 is believed. A load balancer may have given
   * it to another node than the one that has the watch.
   */
  static final int MAX_ATTEMPTS = 20;

  /**
   * A watch that is lost sooner makes the pause before the next one longer. Each lost watch can
   * delay strict writes, so a client whose calls reach changing nodes should have few.
   */
  private static final Duration STEADY = Duration.ofSeconds(5);

  /** How often the loop looks whether the machine was suspended, which a hit does not notice. */
  private static final Duration SLEEP_CHECK = Duration.ofMillis(100);

  private final HeapCopies copies;
  private final Transport transport;
  private final DelayedTasks delayedTasks;
  private final LongSupplier sleepAwareNanos;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(10));
  private final LogLimit logLimit = new LogLimit();
  private volatile Watch watch;
  private volatile boolean isClosed;

  /**
   * A watch that a node has opened.
   *
   * @param silence the greatest age of a hit
   */
  private record Watch(String id, long openedAt, Duration silence) {}

  WatchLoop(
      HeapCopies copies,
      Transport transport,
      DelayedTasks delayedTasks,
      LongSupplier sleepAwareNanos) {
    this.copies = copies;
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.sleepAwareNanos = sleepAwareNanos;
  }

  /** Starts the loop, unless it was started before. */
  void start() {
    if (!isStarted.getAndSet(true)) {
      checkSleep(slept());
      open();
    }
  }

  private long slept() {
    return sleepAwareNanos.getAsLong() - System.nanoTime();
  }

  private void checkSleep(long before) {
    long now = slept();
    if (now - before > SLEEP_CHECK.toNanos()) {
      copies.useWatch(null);
    }
    delayedTasks.after(SLEEP_CHECK, () -> checkSleep(Math.max(before, now)));
  }

  private void open() {
    JsonObject body = new JsonObject();
    body.addProperty("capacity", copies.capacity());
    send(ApiCall.post(Route.OPEN_WATCH.of(), body), OPEN, this::opened, this::open);
  }

  private void opened(Answer answer) {
    if (!answer.isSuccess()) {
      openLater("a node refuses to watch them: " + answer.description());
      return;
    }
    Duration silence = Duration.ofMillis(answer.number("silence_ms"));
    Watch opened = new Watch(answer.string("watch_id"), System.nanoTime(), silence);
    synchronized (this) {
      if (isClosed) {
        return;
      }
      watch = opened;
      copies.useWatch(opened.id);
    }
    poll(opened, 0);
  }

  private void poll(Watch its, long after) {
    JsonObject body = new JsonObject();
    body.addProperty("after", after);
    body.addProperty("wait_ms", WAIT_MILLIS);
    long sent = System.nanoTime();
    Runnable again = () -> poll(its, after);
    send(
        ApiCall.post(Route.WATCH.of(its.id), body),
        POLL,
        answer -> {
          if (answer.isSuccess() && follow(its, answer, sent)) {
            poll(its, answer.number("position"));
          } else if (answer.status() == TOO_MANY) {
            warn("a node refuses to watch them: " + answer.description());
            delayedTasks.after(backoff.next(), again);
          } else {
            lost(its); // also if the token is now that of another principal
          }
        },
        again);
  }

  private boolean follow(Watch its, Answer news, long sent) {
    List<String> keys =
        news.body().getAsJsonArray("keys").asList().stream().map(JsonElement::getAsString).toList();
    long leaseEnd = sent + TimeUnit.MILLISECONDS.toNanos(news.number("lease_ms"));
    return copies.follow(its.id, keys, news.string("all").equals("true"), leaseEnd);
  }

  private void lost(Watch its) {
    if (isClosed) {
      return;
    }
    copies.useWatch(null);
    end(its);
    if (System.nanoTime() - its.openedAt > STEADY.toNanos()) {
      backoff.reset();
    }
    if (backoff.isFresh()) {
      delayedTasks.after(backoff.next(), this::open);
    } else {
      openLater("the calls of this client keep changing their node, as behind a load balancer");
    }
  }

  /**
   * Tells the node of a watch that no copies are served under it, so that no strict write waits for
   * its lease. That may be any node, since the calls of this client can have moved to another.
   */
  private CompletableFuture<?> end(Watch its) {
    return untilFound(
        () -> transport.sendToAll(ApiCall.delete(Route.WATCH.of(its.id)), CLOSE), MAX_ATTEMPTS);
  }

  private void openLater(String why) {
    warn(why);
    delayedTasks.after(backoff.next(), this::open);
  }

  private void warn(String why) {
    if (!isClosed && logLimit.allows(System.nanoTime())) {
      LOG.log(Level.WARNING, "no local copies of cached values are served for now; {0}", why);
    }
  }

  /** Sends a call, and repeats it a little later if it has no usable response. */
  private void send(ApiCall call, CallTimeouts timeouts, Consumer<Answer> next, Runnable again) {
    if (!isClosed) {
      untilFound(
              () -> transport.send(call, timeouts),
              call.route() == Route.OPEN_WATCH ? 1 : MAX_ATTEMPTS)
          .thenAccept(next)
          .exceptionally(failure -> {
            warn("" + failure.getCause());
            delayedTasks.after(AFTER_FAILURE, again);
            return null;
          });
    }
  }

  private static CompletableFuture<Answer> untilFound(
      Supplier<CompletableFuture<Answer>> call, int attempts) {
    return call.get()
        .thenCompose(answer ->
            answer.status() == 404 && attempts > 1
                ? untilFound(call, attempts - 1)
                : CompletableFuture.completedFuture(answer));
  }

  /** Returns by how much a hit can be older than Redis now, or empty if none is served. */
  Optional<Duration> age() {
    long left = copies.leaseLeft();
    return left > 0 ? Optional.of(watch.silence.minusNanos(left)) : Optional.empty();
  }

  /** Drops all copies for good. The future completes when the node knows that. */
  CompletableFuture<?> close() {
    synchronized (this) {
      isClosed = true;
      copies.useWatch(null);
    }
    return watch == null ? CompletableFuture.completedFuture(null) : end(watch);
  }
}
