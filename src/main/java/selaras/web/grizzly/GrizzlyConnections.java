package selaras.web.grizzly;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import selaras.lifecycle.NodeState;
import selaras.web.http.Hangups;

/**
 * The connections of clients. The first request shows which listener of Grizzly has them.
 *
 * <p>All of them are closed when the node stops: after the last request is answered, and before the
 * server removes the application. Otherwise the server would answer requests that arrive after the
 * removal with a 404 in HTML. When its connection is closed, a client turns to another node.
 *
 * <p>Thread-safe. On a server other than Payara they are not closed, and always count as open.
 */
@Singleton
public class GrizzlyConnections implements Hangups {
  private final CompletableFuture<TCPNIOTransport> listener = new CompletableFuture<>();
  private final HangupWatch watch = new HangupWatch();

  @Inject
  GrizzlyConnections(NodeState state) {
    state.closeConnectionsBy(this::close);
  }

  @PostConstruct
  void start() {
    watch.start();
  }

  /** Returns the listener of the server. The future is complete from the first request on. */
  CompletableFuture<TCPNIOTransport> listener() {
    return listener;
  }

  @Override
  public boolean hasHungUp(HttpServletRequest request) {
    return ClientConnection.of(request).map(this::isClosed).orElse(false);
  }

  private boolean isClosed(ClientConnection client) {
    if (!listener.isDone() && client.connection().getTransport() instanceof TCPNIOTransport its) {
      listener.complete(its);
    }
    return !client.isOpen();
  }

  @Override
  public void cancelOnHangup(HttpServletRequest request, CompletableFuture<?> answer) {
    if (!answer.isDone()) {
      ClientConnection.of(request).ifPresent(client -> watch.add(client, answer));
    }
  }

  @Override
  public BooleanSupplier isConnected(HttpServletRequest request) {
    return ClientConnection.of(request)
        .map(client -> (BooleanSupplier) client::isConnected)
        .orElse(() -> true);
  }

  /** Closes all connections earlier than the server would. */
  private void close() {
    TCPNIOTransport known = listener.getNow(null);
    if (known != null) {
      try {
        known.shutdownNow();
      } catch (IOException e) {
        System.getLogger(GrizzlyConnections.class.getName())
            .log(Level.WARNING, "the connections of clients were not closed", e);
      }
    }
  }

  @PreDestroy
  void stop() {
    watch.close();
  }
}
