package selaras.web.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Certificate;
import selaras.testing.Eventually;

/** Uses a real TLS client on the loopback interface. */
@Timeout(120)
final class TlsSocketTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  @Test
  void bytesOfADeadClient_areReadAfterAWriteHasFailed(@TempDir Path directory) throws Exception {
    Certificate certificate = Certificate.in(directory);
    var loopback = InetAddress.getLoopbackAddress();
    try (var port = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0));
        var tcp = new Socket(loopback, port.socket().getLocalPort());
        var channel = port.accept()) {
      channel.configureBlocking(false);
      tcp.setTcpNoDelay(true);
      SSLEngine engine = certificate.serving().createSSLEngine();
      engine.setUseClientMode(false);
      var socket = new TlsSocket(new ChannelSocket(channel, WAIT, WAIT), engine);
      var client =
          (SSLSocket)
              certificate.trusting().getSocketFactory().createSocket(tcp, "localhost", 0, false);
      byte[] large = new byte[40_000];
      new Random(1).nextBytes(large);
      var echoed =
          new FutureTask<>(() -> {
            client.startHandshake();
            client.startHandshake(); // updates the keys
            client.getOutputStream().write(large);
            return client.getInputStream().readNBytes(large.length);
          });
      Thread.ofPlatform().daemon().start(echoed);
      ByteBuffer bytes = ByteBuffer.allocate(large.length);
      while (bytes.hasRemaining()) {
        socket.read(bytes);
      }
      socket.write(bytes.flip());
      assertThat(echoed.get()).isEqualTo(large);

      client.getOutputStream().write(7);
      reset(tcp);
      Eventually.holds(
          "a write fails",
          () -> catchThrowable(() -> socket.write(ByteBuffer.allocate(1))) != null);

      socket.read(bytes.clear());
      assertThat(bytes.flip().get()).isEqualTo((byte) 7);
      assertThat(catchThrowable(() -> socket.read(bytes.clear()))).isInstanceOf(IOException.class);
      socket.release();
    }
  }

  private static void reset(Socket tcp) throws IOException {
    tcp.setSoLinger(true, 0);
    tcp.close();
  }
}
