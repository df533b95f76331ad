package selaras.client.http.link;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dials;
import selaras.client.http.wire.ConnectionPool;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Request;

/**
 * The link to one node, in front of its HTTP connections. Calls wait while the link opens. It is
 * replaced if it is silent, broken or old, and never because a call is slow. If the node or a
 * gateway refuses it, calls use HTTP until a later attempt succeeds. Safe for use by many threads;
 * no exchange is sent or completed under the lock.
 */
public final class LinkPool implements AutoCloseable {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** The HTTP connections of each group of calls if there is no link. Beside one, it is one. */
  private static final int CONNECTIONS_WITHOUT_LINK = 4;

  /** A program that starts with HTTP and makes fewer calls than this needs no link. */
  private static final int FIRST_OFFERS = 3;

  /** See {@link Dials#areOverdue}. The first handshake of a JVM is slow, and resumes no session. */
  private static final Duration FIRST_DIAL_INTERVAL = Duration.ofSeconds(1);

  private static final Duration DIAL_INTERVAL = Duration.ofMillis(400);

  /** After this time without a response to the first upgrade, short calls try HTTP meanwhile. */
  private static final Duration UPGRADE_PATIENCE = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration FIRST_LONG_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final Counterpart peer;
  private final ConnectionPool http;
  private final LinkOpener opener;
  private volatile NodeLink link;
  private volatile boolean usesHttp;

  /** The header fields of the latest call, with which the next link is opened. */
  private volatile Map<String, String> credentials = Map.of();

  /** Why the latest attempt has failed, or null. */
  private volatile IOException failure;

  // guarded by this object
  private final Set<Exchange> line = new LinkedHashSet<>();
  private final Dials dials;
  private long pausedUntil = System.nanoTime();
  private Duration longPause = FIRST_LONG_PAUSE;
  private int offers = FIRST_OFFERS;
  private boolean isClosed;

  public LinkPool(Counterpart peer) {
    this.peer = peer;
    this.http =
        new ConnectionPool(peer, () -> usesHttp ? CONNECTIONS_WITHOUT_LINK : 1, this::offered);
    this.opener = new LinkOpener(peer, http);
    this.dials = peer.newDials();
  }

  /** Lets calls use HTTP until there have been enough of them to make a link worthwhile. */
  public synchronized void startWithHttp() {
    usesHttp = true;
    offers = 0;
  }

  /** Returns whether the link is silent, or the node could not be reached to open one. */
  public boolean isDown() {
    NodeLink current = link;
    if (current == null || current.isRetired()) {
      return !usesHttp && failure != null;
    }
    return current.isSilent();
  }

  /** See {@link selaras.client.http.socket.Dialer#silenceNanos}. */
  public long dialSilenceNanos() {
    return peer.dialer().silenceNanos();
  }

  public void send(Exchange exchange) {
    if (!exchange.request().fitsLink() && exchange.notes() == null) {
      http.send(exchange);
      return;
    }
    credentials = exchange.request().fields();
    NodeLink current = link;
    if (!isUsable(current)) {
      await(exchange).run();
    } else if (!current.send(exchange)) {
      sendAgainOrBeside(current, exchange);
    } else if (needsSuccessor(current)) {
      openIfDue(System.nanoTime());
    }
  }

  private void sendAgainOrBeside(NodeLink refusing, Exchange exchange) {
    if (refusing.isRetired()) {
      send(exchange);
    } else if (exchange.notes() == null) {
      http.send(exchange);
    } else {
      exchange.response().completeExceptionally(new NoLinkException("not offered"));
    }
  }

  private static boolean isUsable(NodeLink it) {
    return it != null && !it.isRetired() && !it.isSilent();
  }

  private boolean needsSuccessor(NodeLink it) {
    return it.isOld() || (peer.isOnlyAddress() && it.hasFailed());
  }

  /** Puts an exchange in line if there is hope of a link. Returns what to do outside the lock. */
  private synchronized Runnable await(Exchange exchange) {
    long now = System.nanoTime();
    if (isClosed || (usesHttp && exchange.notes() == null)) {
      return () -> http.send(exchange);
    }
    if (isUsable(link)) {
      return () -> send(exchange);
    }
    IOException recent = failure;
    if (recent != null && (usesHttp || now - pausedUntil < 0)) {
      openIfDue(now); // nobody waits for it, since a gateway may take seconds to refuse again
      return () -> exchange.response().completeExceptionally(recent);
    }
    line.add(exchange);
    openIfDue(now);
    peer.watch().sweepSoon();
    return () -> exchange.response().whenComplete((response, failed) -> leave(exchange));
  }

  private synchronized void leave(Exchange exchange) {
    line.remove(exchange);
  }

  /** Notes that an HTTP response has offered the link. */
  private synchronized void offered(Request request) {
    offers = Math.min(offers + 1, FIRST_OFFERS);
    if (usesHttp && request.fitsLink() && offers == FIRST_OFFERS) {
      openIfDue(System.nanoTime());
    }
  }

  private synchronized void openIfDue(long now) {
    if (!isClosed && dials.count() == 0 && now - pausedUntil >= 0) {
      dials.start(this::dial, now);
    }
  }

  private void dial() {
    try {
      adopt(opener.open(credentials, link != null)).run();
    } catch (NoLinkException | ConnectException e) {
      // the calls that would report a silent node have long moved to another one
      boolean isNews = failure == null && e.getCause() instanceof SocketTimeoutException;
      Level level = isNews ? Level.INFO : Level.DEBUG;
      LOG.log(level, "{0} has no link: {1}", peer.address().origin(), e.getMessage());
      failed(e).forEach(exchange -> divert(exchange, e));
    }
    sendWaiting();
  }

  private void sendWaiting() {
    for (Exchange exchange : release(any -> isUsable(link))) {
      try {
        send(exchange);
      } catch (RuntimeException | Error e) { // the others must not be forgotten
        exchange.response().completeExceptionally(e);
      }
    }
  }

  private synchronized Runnable adopt(NodeLink opened) {
    NodeLink former = link;
    if (!dials.finish()) {
      return opened::retire;
    }
    dials.cancelAll();
    failure = null;
    usesHttp = false;
    longPause = FIRST_LONG_PAUSE;
    pause(PAUSE);
    if (isUsable(former) && !needsSuccessor(former)) {
      return opened::retire; // the silence has ended, and the calls need not move
    }
    link = opened;
    return former == null ? () -> {} : former::replaced;
  }

  /** Returns the exchanges that have waited in vain. */
  private synchronized List<Exchange> failed(IOException why) {
    boolean isRefused = why instanceof NoLinkException;
    if (!dials.finish()) {
      return List.of();
    }
    failure = isRefused || !isUsable(link) ? why : null;
    usesHttp = isRefused;
    if (isRefused) {
      dials.cancelAll();
      pause(longPause);
      longPause = longPause.multipliedBy(2);
      longPause = longPause.compareTo(LONGEST_PAUSE) < 0 ? longPause : LONGEST_PAUSE;
    } else {
      pause(isUsable(link) ? FIRST_LONG_PAUSE : PAUSE);
    }
    if (isRefused && link != null && needsSuccessor(link)) {
      link.retire(); // its name may lead elsewhere by now
    }
    return release(exchange -> !isUsable(link));
  }

  private void divert(Exchange exchange, IOException why) {
    if (why instanceof NoLinkException && exchange.notes() == null) {
      http.send(exchange);
    } else {
      exchange.response().completeExceptionally(why);
    }
  }

  private void pause(Duration atMost) {
    long nanos = atMost.toNanos();
    pausedUntil = System.nanoTime() + ThreadLocalRandom.current().nextLong(nanos / 2, nanos);
  }

  private synchronized List<Exchange> release(Predicate<Exchange> which) {
    List<Exchange> released = line.stream().filter(which).toList();
    released.forEach(line::remove);
    return released;
  }

  /** Does what has become due with time. */
  public void sweep(long now) {
    http.sweep(now);
    opener.sweep(now);
    sendWaiting();
    if (link == null && opener.isUpgradingSince(now - UPGRADE_PATIENCE.toNanos())) {
      release(exchange -> !exchange.mayTakeLong()).forEach(http::send);
    }
    dialIfAwaited(now);
  }

  private synchronized void dialIfAwaited(long now) {
    boolean hasStuckCalls = link != null && link.isSilent() && link.hasCalls();
    if (!line.isEmpty() || hasStuckCalls) {
      if (dials.areOverdue(now, link == null ? FIRST_DIAL_INTERVAL : DIAL_INTERVAL)) {
        dials.start(this::dial, now);
      }
      openIfDue(now);
      peer.watch().sweepSoon();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      dials.cancelAll();
    }
    http.close();
    release(exchange -> true).forEach(http::send); // which fails them
    opener.close();
  }
}
