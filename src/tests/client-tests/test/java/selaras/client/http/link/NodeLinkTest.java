package selaras.client.http.link;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.PlainConduit;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSocketReader;
import selaras.link.WebSockets;

/** How a link ends. The test has the socket of the node. */
final class NodeLinkTest {
  private final SocketWatch watch = new SocketWatch();
  private final SocketChannel channel;
  private final Socket node;
  private final NodeLink link;

  NodeLinkTest() throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, here)) {
      channel = SocketChannel.open(server.getLocalSocketAddress());
      node = server.accept();
    }
    node.setSoTimeout(30_000);
    channel.configureBlocking(false);
    watch.start(Thread::new, now -> {});
    link =
        new NodeLink(
            new Dialer.Route(new PlainConduit(channel), here, false),
            null,
            new Counterpart(null, true, null, watch, null),
            closed -> {});
    link.open(
        LinkNode.message(
            WebSockets.BINARY, FrameCodec.encode(new Frame.Welcome(List.of("POST /lock"), true))));
  }

  @AfterEach
  void close() throws IOException {
    watch.close();
    channel.close();
    node.close();
  }

  @Test
  void failedWrite_failsOtherCalls_butNotUnderTheLocksOfTheWriter() throws Exception {
    Exchange own = sent();
    var failedBy = sent().response().handle((response, failure) -> Thread.currentThread());
    channel.shutdownOutput();

    own.endWait();

    assertThat(failedBy.get(30, SECONDS)).isNotSameAs(Thread.currentThread());
  }

  @Test
  void interruptedCaller_leavesTheLinkOpen() {
    Thread.currentThread().interrupt();
    try {
      sent();
    } finally {
      Thread.interrupted();
    }
    assertThat(link.isRetired()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "4, false", "6, true"})
  void unusedLink_staysForFiveMinutes(int minutes, boolean isRetired) {
    link.sweep(System.nanoTime() + MINUTES.toNanos(minutes));

    assertThat(link.isRetired()).isEqualTo(isRetired);
  }

  @Test
  void closeOfTheNode_isAnswered() throws IOException {
    ByteBuffer close = LinkNode.message(WebSockets.CLOSE, ByteBuffer.allocate(0));
    node.getOutputStream().write(close.array(), 0, close.limit());

    List<Integer> opcodes = new ArrayList<>();
    new WebSocketReader(Frame.MAX_CALL_BYTES, true, (opcode, payload) -> opcodes.add(opcode))
        .read(ByteBuffer.wrap(node.getInputStream().readAllBytes()));
    assertThat(opcodes).containsExactly(WebSockets.CLOSE);
  }

  private Exchange sent() {
    Exchange exchange =
        Exchange.of(new Request("POST", "/lock", Map.of(), Payload.NONE, "/lock"), "locks");
    assertThat(link.send(exchange)).isTrue();
    return exchange;
  }
}
