package selaras.client.http;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Response;
import selaras.client.local.Listeners;

/**
 * A stream of events with failover: if the node ends the stream or stops sending, it continues at
 * another node after the last delivered event. It uses a thread only while it delivers events. Safe
 * for use by many threads; the listener is called by one thread at a time.
 */
final class FailoverStream implements EventReader {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** How long a node may send nothing. Nodes send at least a comment every ten seconds. */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  /** Failures after which the pause is longer than this are logged only for debugging. */
  private static final Duration QUIET_PAUSE = Duration.ofSeconds(2);

  /** How long a stream has to last to count as a success, after which the pauses start anew. */
  private static final Duration STABLE = Duration.ofSeconds(1);

  private final HttpTransport transport;
  private final ApiCall call;
  private final Consumer<ServerEvent> listener;
  private final Executor ofListener;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<ServiceNode> asked = new HashSet<>();
  private Exchange exchange;
  private EventLines lines;
  private Future<?> scheduled;
  private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
  private long opened;
  private boolean hasReceived;
  private volatile String last = "";

  /** Whether events are being delivered. Nothing is read meanwhile, so silence is no failure. */
  private boolean isDelivering;

  private volatile boolean closed;

  FailoverStream(
      HttpTransport transport, ApiCall call, Consumer<ServerEvent> listener, Executor ofListener) {
    this.transport = transport;
    this.call = call;
    this.listener = listener;
    this.ofListener = ofListener;
  }

  /** Opens the stream at the next node. */
  void ask() {
    lock.lock();
    try {
      if (closed) {
        return;
      }
      long now = transport.nanos.getAsLong();
      if (asked.containsAll(transport.nodes.all())) {
        asked.clear();
      }
      ServiceNode node = ServiceNodes.first(transport.order(call, now), asked::contains, now);
      asked.add(node);
      opened = now;
      hasReceived = false;
      Map<String, String> fields = new HashMap<>(Map.of("Accept", "text/event-stream"));
      String after = last;
      if (!after.isEmpty()) {
        fields.put("Last-Event-ID", after);
      }
      EventLines reader = new EventLines(after, id -> last = id, this::deliver);
      lines = reader;
      exchange = transport.stream(node, call, fields, bytes -> received(reader, bytes));
      schedule(SILENCE, this::endIfSilent);
      exchange
          .response()
          .whenCompleteAsync(
              (response, failure) ->
                  ended(node, failure == null ? describe(response) : "" + failure),
              transport.delayedTasks.executor());
    } finally {
      lock.unlock();
    }
  }

  private String describe(Response response) {
    return Answer.of(call, response, 0, 0)
        .map(Answer::description)
        .orElse("the response with status " + response.status() + " has no more events");
  }

  private CompletionStage<?> received(EventLines reader, byte[] bytes) {
    return CompletableFuture.runAsync(() -> read(reader, bytes), ofListener);
  }

  private void read(EventLines reader, byte[] bytes) {
    if (beginDelivery(reader)) {
      try {
        reader.received(bytes);
      } finally {
        endDelivery();
      }
    }
  }

  /** Returns false if the response has been given up, so that the next one has these events. */
  private boolean beginDelivery(EventLines reader) {
    lock.lock();
    try {
      if (reader != lines || exchange.response().isDone()) {
        return false;
      }
      isDelivering = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void endDelivery() {
    lock.lock();
    try {
      isDelivering = false;
      hasReceived = true;
      if (!exchange.response().isDone()) { // otherwise the timer belongs to the next request
        schedule(SILENCE, this::endIfSilent);
      }
    } finally {
      lock.unlock();
    }
  }

  private void endIfSilent() {
    lock.lock();
    try {
      if (!isDelivering) {
        exchange.distrust();
        exchange.response().cancel(true);
      }
    } finally {
      lock.unlock();
    }
  }

  private void deliver(ServerEvent event) {
    if (!closed) {
      Listeners.tell(listener, event);
    }
  }

  private void ended(ServiceNode node, String why) {
    lock.lock();
    try {
      if (!closed) {
        if (hasReceived && transport.nanos.getAsLong() - opened >= STABLE.toNanos()) {
          pauses.reset();
        }
        Duration pause = pauses.next();
        Level level = pause.compareTo(QUIET_PAUSE) > 0 ? Level.DEBUG : Level.INFO;
        LOG.log(level, "{0} ended at {1}, continues at another node: {2}", call, node, why);
        schedule(pause, this::ask);
      }
    } finally {
      lock.unlock();
    }
  }

  private void schedule(Duration time, Runnable step) {
    if (scheduled != null) {
      scheduled.cancel(false);
    }
    scheduled = transport.delayedTasks.after(time, step);
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      if (exchange != null) {
        scheduled.cancel(false);
        exchange.response().cancel(true);
      }
    } finally {
      lock.unlock();
    }
    transport.ended(this);
  }
}
