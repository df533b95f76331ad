package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.content.Content;

/** Sends seeded frames through the writer and the reader, whole and damaged. */
class FramesTest {
  private static final int SEEDS = Integer.getInteger("selaras.link.seeds", 300);

  private final List<Frame> read = new ArrayList<>();

  @Test
  void framesOfBothSides_inAnyPieces_arriveAsTheyWere() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      boolean isClient = random.nextBoolean();
      List<Frame> sent = frames(random);
      read.clear();

      feed(reader(isClient), bytes(sent, isClient), random);

      assertThat(read).as("seed %d", seed).isEqualTo(sent);
    }
  }

  @Test
  void damagedBytes_failOnlyAsAWrongProtocol() throws IOException {
    int refused = 0;
    for (int seed = 0; seed < 10 * SEEDS; seed++) {
      Random random = new Random(seed);
      boolean isClient = random.nextBoolean();
      byte[] bytes = bytes(frames(random), isClient);
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        bytes[random.nextInt(Math.min(bytes.length, 1 << random.nextInt(12)))] =
            (byte) random.nextInt();
      }
      read.clear();
      try {
        feed(reader(isClient), bytes, random);
      } catch (ProtocolException expected) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(SEEDS);
  }

  @Test
  void hugeFrame_isRefusedBeforeItsBytesArrive() {
    assertThatThrownBy(() -> reader(true).read(hex("82ff0000000100000000")))
        .hasMessageContaining("more than 1048576 bytes");
  }

  @Test
  void fragmentsOfAProxy_withAPingBetweenThem_areJoined() throws IOException {
    reader(false).read(hex("02020300" + "8900" + "8003000007"));

    assertThat(read).containsExactly(new Frame.Cancel(7));
  }

  /** The examples are those of RFC 6455, sections 1.3 and 5.7. */
  @Test
  void examplesOfTheStandard_hold() throws IOException {
    List<Byte> payload = new ArrayList<>();
    new WebSocketReader(5, true, (opcode, bytes) -> payload.add(bytes.get(4)))
        .read(hex("8a8537fa213d7f9f4d5158"));

    assertThat(payload).containsExactly((byte) 'o');
    assertThat(WebSockets.accept("dGhlIHNhbXBsZSBub25jZQ=="))
        .isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
  }

  private static ByteBuffer hex(String digits) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(digits));
  }

  private WebSocketReader reader(boolean ofClient) {
    FrameParts parts = new FrameParts();
    return new WebSocketReader(
        ofClient ? Frame.MAX_CALL_BYTES : Frame.MAX_PART_BYTES,
        ofClient,
        (opcode, payload) -> {
          Frame frame = opcode == WebSockets.BINARY ? parts.join(payload) : null;
          if (frame != null) {
            read.add(frame);
          }
        });
  }

  private static void feed(WebSocketReader reader, byte[] bytes, Random random) throws IOException {
    for (int from = 0, to; from < bytes.length; from = to) {
      to = Math.min(bytes.length, from + 1 + random.nextInt(1 << random.nextInt(16)));
      reader.read(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, to)));
    }
  }

  private static byte[] bytes(List<Frame> frames, boolean ofClient) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Frame frame : frames) {
      ByteBuffer encoded = FrameCodec.encode(frame);
      while (encoded.hasRemaining()) {
        ByteBuffer message =
            ofClient
                ? WebSockets.ofClient(WebSockets.BINARY, encoded)
                : ofNode(FrameParts.next(frame.id(), encoded));
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        all.writeBytes(bytes);
      }
    }
    return all.toByteArray();
  }

  private static ByteBuffer ofNode(ByteBuffer payload) {
    ByteBuffer message = ByteBuffer.allocate(WebSockets.MAX_HEAD_BYTES + payload.remaining());
    WebSockets.putOfNode(message, WebSockets.BINARY, payload);
    return message.flip();
  }

  private static List<Frame> frames(Random random) {
    return Stream.generate(() -> frame(random)).limit(1 + random.nextInt(4)).toList();
  }

  private static Frame frame(Random random) {
    int id = random.nextInt();
    return switch (random.nextInt(5)) {
      case 0 -> new Frame.Welcome(List.of(text(random), text(random)), random.nextBoolean());
      case 1 ->
          new Frame.Ask(
              id,
              "POST",
              text(random),
              "",
              text(random),
              List.of(content(random)),
              500,
              random.nextBoolean(),
              random.nextBoolean());
      case 2 ->
          List.of(new Frame.Cancel(id), new Frame.EndWait(id), new Frame.Note(id, text(random)))
              .get(Math.floorMod(id, 3));
      case 3 -> new Frame.Reply(id, 429, "1", random.nextBoolean(), text(random));
      default ->
          new Frame.Push(
              id,
              new PushedMessage(
                  "0-1-a",
                  "r",
                  2,
                  text(random),
                  9,
                  random.nextLong(),
                  "",
                  "",
                  List.of(new PushedMessage.Property("n", "string", text(random))),
                  content(random),
                  text(random),
                  random.nextBoolean() ? "" : text(random)));
    };
  }

  private static Content content(Random random) {
    byte[] bytes = new byte[random.nextInt(100)];
    random.nextBytes(bytes);
    return random.nextBoolean() ? Content.ofBytes(bytes) : Content.ofJson(text(random));
  }

  private static String text(Random random) {
    String letter = List.of("a", "é", "\uFFFD", "😀").get(random.nextInt(4));
    return letter.repeat(random.nextInt(1 << random.nextInt(16)));
  }
}
