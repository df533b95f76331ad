package selaras.web.grizzly;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import selaras.lifecycle.NodeState;

/**
 * The listener of Grizzly that has the connections of clients. The first request shows which it is.
 *
 * <p>All connections are closed when the node stops: after the last request is answered, and before
 * the server removes the application. Otherwise the server would answer requests that arrive after
 * the removal with a 404 in HTML. When its connection is closed, a client turns to another node.
 *
 * <p>Thread-safe. On a server other than Payara the listener never becomes known.
 */
@Singleton
public class ServerListener {
  private final CompletableFuture<TCPNIOTransport> known = new CompletableFuture<>();

  @Inject
  ServerListener(NodeState state) {
    state.closeConnectionsBy(this::close);
  }

  /** Returns the listener. The future is complete from the first request on. */
  CompletableFuture<TCPNIOTransport> known() {
    return known;
  }

  /** To be called with the transport of each request. */
  public void received(Transport transport) {
    if (!known.isDone() && transport instanceof TCPNIOTransport its) {
      known.complete(its);
    }
  }

  private void close() {
    try {
      if (known.isDone()) {
        known.join().shutdownNow();
      }
    } catch (IOException e) {
      System.getLogger(ServerListener.class.getName())
          .log(Level.WARNING, "the connections of clients were not closed", e);
    }
  }
}
