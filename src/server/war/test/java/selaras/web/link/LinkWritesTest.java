package selaras.web.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import selaras.async.CallBatch;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSocketReader;

/** An outbox on a real socket, with a writer that runs only when the test starts it. */
@Timeout(60)
final class LinkWritesTest {
  private final List<Runnable> writers = new ArrayList<>();
  private final List<Frame> sent = new ArrayList<>();
  private final AtomicLong unwritten = new AtomicLong();
  private final AtomicBoolean isEnded = new AtomicBoolean();
  private final SocketChannel client;
  private final SocketChannel node;
  private final ChannelSocket socket;
  private final OutgoingFrames outbox;

  LinkWritesTest() throws IOException {
    try (ServerSocketChannel port = ServerSocketChannel.open()) {
      port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      client = SocketChannel.open(port.getLocalAddress());
      node = port.accept();
    }
    node.setOption(StandardSocketOptions.SO_SNDBUF, 16 << 10).configureBlocking(false);
    socket = new ChannelSocket(node, Duration.ofMinutes(1), Duration.ofMinutes(1));
    outbox = new OutgoingFrames(socket, writers::add, unwritten, () -> isEnded.set(true));
  }

  @AfterEach
  void close() throws IOException {
    socket.release();
    node.close();
    client.close();
  }

  private void reply() {
    sent.add(new Frame.Reply(sent.size(), 200, "", false, "x".repeat(7_001)));
    outbox.add(List.of(), sent.getLast(), outbox.route(sent.getLast().id(), 0, false), () -> {});
  }

  private List<Frame> received() throws IOException {
    List<Frame> frames = new ArrayList<>();
    WebSocketReader reader =
        new WebSocketReader(
            Frame.MAX_PART_BYTES,
            false,
            (opcode, payload) -> frames.add(FrameCodec.decode(payload)));
    ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    while (frames.size() < sent.size() && client.read(buffer.clear()) >= 0) {
      reader.read(buffer.flip());
    }
    return frames;
  }

  @Test
  void repliesOfABatch_wakeOneWriterAtItsEnd() throws Exception {
    CallBatch.include(() -> {
      reply();
      reply();
      assertThat(writers).isEmpty();
    });
    assertOneWriterSendsAll();
  }

  @Test
  void moreThanTheSocketHolds_blocksNoCaller() throws Exception {
    for (int i = 0; i < 500; i++) {
      reply();
    }
    assertOneWriterSendsAll();
  }

  private void assertOneWriterSendsAll() throws Exception {
    assertThat(writers).hasSize(1);
    Thread writer = Thread.ofPlatform().start(writers.getFirst());
    assertThat(received()).isEqualTo(sent);
    writer.join();
    assertThat(unwritten).hasValue(0);
  }

  @Test
  void failedWrite_endsTheLinkOnAnotherThread() throws IOException {
    node.close();
    reply();
    assertThat(isEnded).isFalse();
    writers.forEach(Runnable::run);
    assertThat(isEnded).isTrue();
    assertThat(unwritten).hasValue(0);
  }

  @Test
  void stuckClient_timesOut() throws IOException {
    ChannelSocket impatient = new ChannelSocket(node, Duration.ofMillis(20), Duration.ofMillis(20));
    ByteBuffer bytes = ByteBuffer.allocate(8 << 20);
    assertThatThrownBy(() -> impatient.read(bytes)).isInstanceOf(SocketTimeoutException.class);
    assertThatThrownBy(() -> impatient.write(bytes)).isInstanceOf(SocketTimeoutException.class);
    impatient.release();
  }
}
