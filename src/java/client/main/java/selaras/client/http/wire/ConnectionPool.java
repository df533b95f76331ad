package selaras.client.http.wire;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dials;

/**
 * The HTTP connections to one node. Each group of requests may use only a few at a time, and the
 * rest wait in its line. A new connection goes to whichever request is next, so a slow handshake is
 * not wasted. The connection that was used last is used next, so that those of a peak become idle
 * and are closed. Safe for use by many threads.
 */
public final class ConnectionPool implements AutoCloseable {
  private static final int MAX_DIALS = 4;
  private static final Duration DIAL_INTERVAL = Duration.ofSeconds(1);

  /** Receives each request whose response has offered the link. */
  final Consumer<Request> onLinkOffer;

  final Counterpart peer;

  private final IntSupplier perGroup;
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final Set<Connection> all = ConcurrentHashMap.newKeySet();

  /** The number of changes since a thread last looked for requests that can start. */
  private final AtomicInteger changes = new AtomicInteger();

  // guarded by this object
  private final Map<Object, Group> groups = new LinkedHashMap<>();
  private final Dials dials;
  private boolean isClosed;

  private static final class Group {
    final Set<Exchange> line = new LinkedHashSet<>();
    int sent;
  }

  /**
   * @param perGroup how many connections each group may use now
   */
  public ConnectionPool(Counterpart peer, IntSupplier perGroup, Consumer<Request> onLinkOffer) {
    this.peer = peer;
    this.perGroup = perGroup;
    this.onLinkOffer = onLinkOffer;
    this.dials = peer.newDials();
  }

  public void send(Exchange exchange) {
    if (enter(exchange)) {
      exchange.response().whenComplete((response, failure) -> leave(exchange));
      advance();
    } else {
      exchange.response().completeExceptionally(new ConnectException("the client is closed"));
    }
  }

  private synchronized boolean enter(Exchange exchange) {
    return !isClosed
        && groups.computeIfAbsent(exchange.group, it -> new Group()).line.add(exchange);
  }

  private synchronized void leave(Exchange exchange) {
    groups.get(exchange.group).line.remove(exchange);
  }

  /** Starts what can start. Only one thread does so at a time, so that the calls do not nest. */
  private void advance() {
    if (changes.getAndIncrement() == 0) {
      for (int seen = 1; seen > 0; seen = changes.addAndGet(-seen)) {
        for (Runnable start; (start = next()) != null; ) {
          start.run();
        }
      }
    }
  }

  /** Pairs a request with an idle connection. Otherwise dials as needed, and returns null. */
  private synchronized Runnable next() {
    int wanted = 0;
    for (Map.Entry<Object, Group> entry : groups.entrySet()) {
      Group group = entry.getValue();
      int ready = ready(entry.getKey(), group);
      Connection connection = ready == 0 ? null : takeIdle();
      if (connection != null) {
        Exchange exchange = group.line.iterator().next();
        group.line.remove(exchange);
        group.sent++;
        return () -> connection.begin(exchange, () -> ended(group));
      }
      wanted += ready;
    }
    if (wanted > 0 && !isClosed) {
      long now = System.nanoTime();
      if (dials.count() < Math.min(wanted, MAX_DIALS) || dials.areOverdue(now, DIAL_INTERVAL)) {
        dials.start(this::dial, now);
      }
      peer.watch().sweepSoon();
    }
    return null;
  }

  /** Returns how many requests of a group lack only a connection. */
  private int ready(Object name, Group group) {
    int limit = name == Exchange.UNLIMITED ? Integer.MAX_VALUE : perGroup.getAsInt();
    return Math.max(0, Math.min(group.line.size(), limit - group.sent));
  }

  private Connection takeIdle() {
    Connection latest = idle.pollFirst();
    while (latest != null && !latest.isOpen()) {
      latest = idle.pollFirst();
    }
    return latest;
  }

  private void ended(Group group) {
    synchronized (this) {
      group.sent--;
    }
    advance();
  }

  private void dial() {
    Connection opened = null;
    try {
      opened = new Connection(peer.dialer().open(false), this);
      all.add(opened);
      opened.open();
      if (!adopt(opened)) {
        opened.close();
      }
    } catch (IOException | RuntimeException | Error e) {
      if (opened != null) {
        opened.close();
      }
      String why = e instanceof ConnectException ? e.getMessage() : e.toString();
      dialFailed().forEach(it -> notSent(it, why, e));
    }
    advance();
  }

  private synchronized boolean adopt(Connection opened) {
    return dials.finish() && idle.offerFirst(opened);
  }

  /** Returns the requests that have waited in vain. */
  private synchronized List<Exchange> dialFailed() {
    List<Exchange> failed = new ArrayList<>();
    if (dials.finish()) {
      groups.forEach((name, group) -> {
        if (ready(name, group) > 0) {
          failed.addAll(group.line);
          group.line.clear();
        }
      });
    }
    return failed;
  }

  private static void notSent(Exchange exchange, String why, Throwable cause) {
    exchange.response().completeExceptionally(new ConnectException(why).initCause(cause));
  }

  void release(Connection connection) {
    idle.addFirst(connection);
  }

  void closed(Connection connection) {
    all.remove(connection);
  }

  /** See {@link Exchange#distrust}. */
  public void distrust(InetAddress silent, long since) {
    peer.dialer().avoid(silent);
    closeIdleBefore(since);
  }

  /** Closes the connections that have been idle for too long, and starts the dials that are due. */
  public void sweep(long now) {
    closeIdleBefore(now - Carrier.MAX_IDLE_NANOS);
    advance();
  }

  private void closeIdleBefore(long time) {
    for (Connection connection : idle) {
      if (connection.idleSince() - time < 0) {
        closeIfIdle(connection);
      }
    }
  }

  void closeIfIdle(Connection connection) {
    if (idle.removeLastOccurrence(connection)) {
      connection.close();
    }
  }

  @Override
  public void close() {
    List<Exchange> unsent = new ArrayList<>();
    synchronized (this) {
      isClosed = true;
      dials.cancelAll();
      groups.values().forEach(group -> unsent.addAll(group.line));
      groups.values().forEach(group -> group.line.clear());
    }
    unsent.forEach(exchange -> notSent(exchange, "the client is closed", null));
    all.forEach(connection -> connection.fail(new IOException("the client is closed")));
    idle.clear();
  }
}
