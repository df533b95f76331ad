package selaras.web.grizzly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.glassfish.grizzly.filterchain.FilterChainBuilder;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.strategies.LeaderFollowerNIOStrategy;
import org.glassfish.grizzly.utils.EchoFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Certificate;

/** Connects to the server's Grizzly, with a single thread for handshakes. */
final class QueuedTlsFilterIT {
  private static final String HOST = "127.0.0.1";
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int TLS_HANDSHAKE_RECORD = 22;

  @TempDir private static Path directory;
  private static Certificate certificate;

  private final HandshakeQueue queue =
      new HandshakeQueue(
          new HandshakeQueue.Limits(1, LONG, 100, LONG), GrizzlyThreads.named("handshakes"));
  private final TCPNIOTransport server =
      TCPNIOTransportBuilder.newInstance()
          .setIOStrategy(LeaderFollowerNIOStrategy.getInstance())
          .build();
  private final SSLContext client = certificate.trusting();
  private final AtomicInteger engines = new AtomicInteger();
  private final CompletableFuture<Void> freed = new CompletableFuture<>();
  private int port;

  @BeforeAll
  static void createCertificate() {
    certificate = Certificate.in(directory);
  }

  @BeforeEach
  void start() throws IOException {
    var counting =
        new SSLEngineConfigurator(certificate.serving(), false, false, false) {
          @Override
          public SSLEngine createSSLEngine() {
            engines.incrementAndGet();
            return super.createSSLEngine();
          }
        };
    var chain = FilterChainBuilder.stateless().add(new TransportFilter());
    server.setProcessor(
        chain.add(new QueuedTlsFilter(counting, queue)).add(new EchoFilter()).build());
    port = ((InetSocketAddress) server.bind(HOST, 0).getLocalAddress()).getPort();
    server.start();
  }

  @AfterEach
  void stop() throws IOException {
    freed.complete(null);
    queue.close();
    server.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void openConnection_needsNoCapacity_andItsSessionCanBeResumed(String version) throws IOException {
    try (SSLSocket first = connect(version);
        SSLSocket second = connect(version)) {
      assertThat(second.getSession().getCreationTime())
          .isEqualTo(first.getSession().getCreationTime());
      occupyTheThread();
      assertEchoes(first);
      assertEchoes(second);
    }
  }

  @Test
  void silentAndSlowClients_holdNoCapacity() throws IOException {
    byte[] hello = hello();
    try (Socket silent = send(new byte[0]);
        Socket slow = send(Arrays.copyOf(hello, 20));
        Socket stuck = send(hello)) {
      assertThat(stuck.getInputStream().read()).isEqualTo(TLS_HANDSHAKE_RECORD);
      connect("TLSv1.3").close();

      slow.getOutputStream().write(hello, 20, hello.length - 20);
      silent.getOutputStream().write(hello);
      assertThat(slow.getInputStream().read()).isEqualTo(TLS_HANDSHAKE_RECORD);
      assertThat(silent.getInputStream().read()).isEqualTo(TLS_HANDSHAKE_RECORD);
    }
  }

  @Test
  void clientThatHungUpWhileWaiting_costsNoHandshake() throws IOException {
    occupyTheThread();
    try (Socket gone = send(hello())) {
      gone.shutdownOutput();
      freed.complete(null);
      assertThat(gone.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(engines).hasValue(0);
  }

  @Test
  void refusal_closesTheConnection_andCostsNoHandshake() {
    queue.close();

    assertThatThrownBy(() -> connect("TLSv1.3"))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
    assertThat(engines).hasValue(0);
  }

  private void occupyTheThread() {
    var begun = new CompletableFuture<Void>();
    queue.add(
        "other",
        new HandshakeQueue.Handshake() {
          @Override
          public void run() {
            begun.complete(null);
            freed.join();
          }

          @Override
          public void refuse() {
            begun.cancel(false);
          }
        });
    begun.join();
  }

  private SSLSocket connect(String version) throws IOException {
    var socket = (SSLSocket) client.getSocketFactory().createSocket(HOST, port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setEnabledProtocols(new String[] {version});
    assertEchoes(socket);
    return socket;
  }

  private static void assertEchoes(Socket socket) throws IOException {
    socket.getOutputStream().write(7);
    assertThat(socket.getInputStream().read()).isEqualTo(7);
  }

  private Socket send(byte[] bytes) throws IOException {
    var socket = new Socket(HOST, port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.getOutputStream().write(bytes);
    return socket;
  }

  private byte[] hello() throws IOException {
    SSLEngine engine = client.createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    return Arrays.copyOf(hello.array(), hello.position());
  }
}
