package selaras.web.grizzly.hangup;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import selaras.web.grizzly.ServerListener;
import selaras.web.http.Hangups;

/** Detects hang-ups on Payara. On another server a client always counts as connected. */
@Singleton
public class GrizzlyHangups implements Hangups {
  private final HangupWatch watch = new HangupWatch();

  @Inject private ServerListener listener;

  @PostConstruct
  void start() {
    watch.start();
  }

  @Override
  public boolean hasHungUp(HttpServletRequest request) {
    return ClientConnection.of(request).map(this::isClosed).orElse(false);
  }

  private boolean isClosed(ClientConnection client) {
    listener.received(client.connection().getTransport());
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

  @PreDestroy
  void stop() {
    watch.close();
  }
}
