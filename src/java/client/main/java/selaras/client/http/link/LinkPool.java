package selaras.client.http.link;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.Network;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.ConnectionPool;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Lane;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.Urgency;

/**
 * The links to one node, in front of its connections of HTTP. A link is opened in the background
 * after the node has offered it in responses, so no call waits for one, and nodes of release 0.4
 * are never asked. Each {@link Lane} has its own. Safe for use by many threads.
 */
public final class LinkPool implements AutoCloseable {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** A program that makes fewer calls than this needs no link. */
  private static final int FIRST_OFFERS = 3;

  /** The pauses between attempts to open a link that is refused, or breaks soon. */
  private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final ConnectionPool pool;
  private final Dialer dialer;
  private final SocketWatch watch;
  private final Set<NodeLink> all = ConcurrentHashMap.newKeySet();
  private final Map<Lane, LaneLink> lanes = new EnumMap<>(Lane.class);
  private volatile boolean isClosed;
  private CompletableFuture<NodeLink> shared;

  /**
   * The link of one lane. An old link serves until its successor does, since every concurrent call
   * would otherwise open a connection, each with a TLS handshake.
   */
  private static final class LaneLink {
    private volatile NodeLink link;
    private volatile NodeLink replaced;
    private int offers;
    private boolean isOpening;
    private long pauseNanos;
    private long lastAttempt;

    boolean send(Exchange exchange) {
      NodeLink current = link;
      NodeLink former = replaced;
      if (current == null || !current.send(exchange)) {
        return former != null && former.send(exchange);
      }
      if (former != null && former != current) {
        former.retire();
      }
      return true;
    }

    boolean needsNewLink() {
      NodeLink current = link;
      return current == null || current.isRetired() || current.isOld();
    }

    synchronized boolean beginOpening() {
      long now = System.nanoTime();
      offers = Math.min(offers + 1, FIRST_OFFERS);
      boolean isNeeded = !isOpening && offers == FIRST_OFFERS && needsNewLink();
      if (!isNeeded
          || (pauseNanos > 0
              && now - lastAttempt < (link == null ? pauseNanos : FIRST_PAUSE_NANOS))) {
        return false;
      }
      pauseNanos =
          link == null
              ? Math.max(FIRST_PAUSE_NANOS, Math.min(2 * pauseNanos, MAX_PAUSE_NANOS))
              : FIRST_PAUSE_NANOS;
      lastAttempt = now;
      isOpening = true;
      return true;
    }

    /**
     * @param opened null after a failure
     */
    synchronized void endOpening(NodeLink opened) {
      if (link != null && !link.isRetired()) {
        replaced = link;
      }
      if (opened == null && replaced != null) {
        replaced.retire(); // its name may lead elsewhere by now, or the node has too many links
      }
      link = opened;
      isOpening = false;
    }
  }

  public LinkPool(Address node, Network network, SocketWatch watch, ThreadFactory threads) {
    this.dialer = new Dialer(node, network);
    this.watch = watch;
    this.pool = new ConnectionPool(node, dialer, watch, threads, this::offered);
    EnumSet.complementOf(EnumSet.of(Lane.NONE)).forEach(lane -> lanes.put(lane, new LaneLink()));
  }

  /** Sends an exchange over a link if one is open that takes it, and else by HTTP. */
  public void send(Exchange exchange, Urgency urgency, boolean mayReuse) {
    LaneLink lane = mayReuse ? lanes.get(exchange.request().lane()) : null;
    if (lane == null || !lane.send(exchange)) {
      pool.send(exchange, urgency, mayReuse);
    } else if (lane.needsNewLink()) {
      offered(exchange.request());
    }
  }

  /** Sends an exchange that needs a link, once there is one. */
  public void converse(Exchange exchange) {
    shared(exchange.request())
        .whenComplete(
            (link, failure) -> {
              if (failure != null) {
                exchange.response().completeExceptionally(failure);
              } else if (!link.offers(exchange.request())) {
                exchange.response().completeExceptionally(new NoLinkException("not offered", true));
              } else if (!link.send(exchange)) {
                exchange.response().completeExceptionally(new ConnectException("the link ended"));
              }
            });
  }

  private synchronized CompletableFuture<NodeLink> shared(Request request) {
    if (shared == null
        || shared.isCompletedExceptionally()
        || (shared.isDone() && shared.join().isRetired())) {
      CompletableFuture<NodeLink> opening = new CompletableFuture<>();
      shared = opening;
      try {
        pool.dials().execute(() -> open(request, opening));
      } catch (RejectedExecutionException e) {
        opening.completeExceptionally(new ConnectException("the client is closed"));
      }
    }
    return shared;
  }

  private void open(Request request, CompletableFuture<NodeLink> opening) {
    try {
      opening.complete(connect(request).welcomed().get());
    } catch (ProtocolException e) {
      opening.completeExceptionally(new NoLinkException(e.getMessage(), false));
    } catch (IOException | RuntimeException | ExecutionException | InterruptedException e) {
      opening.completeExceptionally(new ConnectException(e.toString()));
    }
  }

  /** Notes that the node offers the link for a request, and opens one if that is due. */
  private void offered(Request request) {
    LaneLink lane = lanes.get(request.lane());
    if (lane != null && lane.beginOpening()) {
      try {
        pool.dials().execute(() -> lane.endOpening(open(request)));
      } catch (RejectedExecutionException e) {
        LOG.log(Level.TRACE, "the client is closed", e);
      }
    }
  }

  /** Returns null if there is no link to be had. */
  private NodeLink open(Request request) {
    try {
      return connect(request);
    } catch (IOException | RuntimeException e) {
      LOG.log(Level.DEBUG, "{0} is called by HTTP, without a link: {1}", pool.node().origin(), e);
      return null;
    }
  }

  private NodeLink connect(Request request) throws IOException {
    Dialer.Route route = dialer.open(true);
    NodeLink link = new NodeLink(route, pool, watch, all::remove);
    all.add(link);
    try {
      if (isClosed) {
        throw new IOException("the client is closed");
      }
      ByteBuffer early = LinkHandshake.run(route.conduit(), pool.node(), request.fields());
      link.open(early);
      return link;
    } catch (IOException | RuntimeException e) {
      link.fail(e);
      throw e;
    }
  }

  public void sweep(long now) {
    pool.sweep(now);
    all.forEach(link -> link.sweep(now));
  }

  @Override
  public void close() {
    isClosed = true;
    pool.close();
    all.forEach(NodeLink::writeClose);
    all.forEach(link -> link.fail(new IOException("the client is closed")));
  }
}
