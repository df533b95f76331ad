package selaras.client.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

final class DialerTest {
  private final Semaphore tlsIsLoaded = new Semaphore(0);
  private final Network slowToStart =
      new Network(Optional.empty()) {
        @Override
        SSLContext tls() throws SSLException {
          tlsIsLoaded.acquireUninterruptibly();
          return super.tls();
        }
      };

  @Test
  void silence_countsOnlyTheWaitForTheNode() throws Exception {
    try (var node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      URI uri = URI.create("https://127.0.0.1:" + node.getLocalPort());
      Dialer dialer = new Dialer(Address.of(uri), slowToStart);
      var dial = new FutureTask<>(() -> dialer.open(true));
      Thread.ofPlatform().daemon().start(dial);

      try (Socket silent = node.accept()) {
        Eventually.holds("the client is busy", tlsIsLoaded::hasQueuedThreads);
        assertThat(dialer.silenceNanos()).isZero();

        long released = System.nanoTime();
        tlsIsLoaded.release();
        assertThat(silent.getInputStream().read()).isPositive();
        Eventually.holds("the client waits", () -> dialer.silenceNanos() > 0);
        assertThat(dialer.silenceNanos()).isLessThan(System.nanoTime() - released);
      }

      assertThatExceptionOfType(ExecutionException.class).isThrownBy(dial::get);
      assertThat(dialer.silenceNanos()).isEqualTo(Long.MAX_VALUE);
    }
  }
}
