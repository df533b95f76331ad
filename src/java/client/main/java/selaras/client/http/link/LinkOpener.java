package selaras.client.http.link;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import selaras.client.http.socket.Conduit;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.Handshake;
import selaras.client.http.wire.ConnectionPool;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.link.Frame;
import selaras.link.WebSockets;

/**
 * Opens links to one node, tells a refusal from a node that is down, and owns the links until they
 * are closed. Safe for use by many threads.
 */
final class LinkOpener implements AutoCloseable {
  private static final int ANSWER_SECONDS = 5;

  private final Counterpart peer;
  private final ConnectionPool http;
  private final Set<NodeLink> all = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  LinkOpener(Counterpart peer, ConnectionPool http) {
    this.peer = peer;
    this.http = http;
  }

  /**
   * Blocks until the node has welcomed a new link, or the thread is interrupted.
   *
   * @param credentials the header fields that identify the caller
   * @param hasWorked whether there has been a link before, so that no gateway is to blame for
   *     silence
   * @throws NoLinkException if the node can be reached, but only by HTTP
   */
  NodeLink open(Map<String, String> credentials, boolean hasWorked)
      throws NoLinkException, ConnectException {
    NodeLink link = null;
    try {
      Dialer.Route route = peer.dialer().open(true);
      link = new NodeLink(route, http, peer, all::remove);
      all.add(link);
      if (isClosed) {
        throw new ConnectException("the client is closed");
      }
      link.open(upgrade(route.conduit(), credentials));
      await(link.welcomed());
      return link;
    } catch (IOException | RuntimeException | Error e) {
      if (link != null) {
        link.fail(e);
      }
      if (e instanceof NoLinkException refusal) {
        throw refusal;
      }
      // a gateway may drop an upgrade without a word, and a proxy may refuse to tunnel it
      boolean isSilence = e instanceof InterruptedIOException;
      boolean mayBeBlocked = link == null ? peer.dialer().usesProxy() : !(isSilence && hasWorked);
      if (mayBeBlocked && respondsByHttp(credentials)) {
        throw new NoLinkException(e.toString());
      }
      String why = e instanceof ConnectException ? e.getMessage() : e.toString();
      throw (ConnectException) new ConnectException(why).initCause(e);
    }
  }

  /** Turns a connection into a WebSocket, and returns the bytes that came after the response. */
  private ByteBuffer upgrade(Conduit conduit, Map<String, String> credentials) throws IOException {
    String key = WebSockets.newKey();
    Map<String, String> fields = new HashMap<>(credentials);
    fields.put("Connection", "Upgrade");
    fields.put("Upgrade", "websocket");
    fields.put("Sec-WebSocket-Version", WebSockets.VERSION);
    fields.put("Sec-WebSocket-Key", key);
    fields.put("Sec-WebSocket-Protocol", Frame.PROTOCOL);
    Request request = new Request("GET", Frame.PATH, fields, Payload.NONE);
    Handshake response = Handshake.run(conduit, request.encode(peer.address(), false), "link");
    if (response.status() != Handshake.SWITCHING_PROTOCOLS
        || !response.head().contains(WebSockets.accept(key))) {
      throw new NoLinkException(response.head().lines().findFirst().orElse(""));
    }
    return response.rest();
  }

  private boolean respondsByHttp(Map<String, String> credentials) {
    if (Thread.currentThread().isInterrupted()) {
      return false;
    }
    Exchange probe = Exchange.of(new Request("GET", "/role", credentials, Payload.NONE), this);
    http.send(probe);
    try {
      await(probe.response());
      return true;
    } catch (IOException e) {
      probe.response().cancel(true);
      return false;
    }
  }

  private static void await(CompletableFuture<?> response) throws IOException {
    try {
      response.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new SocketTimeoutException("no response within " + ANSWER_SECONDS + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the link is no longer needed");
    }
  }

  /** Returns whether a link has been connected since then, and is still not welcomed. */
  boolean isUpgradingSince(long time) {
    return all.stream().anyMatch(link -> !link.welcomed().isDone() && link.opened - time <= 0);
  }

  void sweep(long now) {
    all.forEach(link -> link.sweep(now));
  }

  @Override
  public void close() {
    isClosed = true;
    all.forEach(NodeLink::writeClose);
    all.forEach(link -> link.fail(new IOException("the client is closed")));
  }
}
