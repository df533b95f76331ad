package selaras.web.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import selaras.content.Content;
import selaras.link.Frame;
import selaras.link.FrameParts;
import selaras.link.PushedMessage;
import selaras.link.WebSocketReader;

/** The order in which a client reads the results of one subscription. */
class InterleavedNotesTest {
  private static final int CALL = 7;
  private static final int LARGE = 500_000;

  /** Each note, with the ids of the messages that were pushed since the previous one. */
  private final List<String> read = new ArrayList<>();

  private final List<String> pushed = new ArrayList<>();
  private final List<String> unsent = new ArrayList<>();
  private final List<Runnable> writers = new ArrayList<>();
  private final FrameParts parts = new FrameParts();
  private final WebSocketReader reader =
      new WebSocketReader(Frame.MAX_PART_BYTES, false, (opcode, payload) -> take(payload));
  private Runnable afterWrite = () -> {};

  private final OutgoingFrames outbox =
      new OutgoingFrames(
          new LinkSocket() {
            @Override
            public void read(ByteBuffer into) {
              throw new UnsupportedOperationException();
            }

            @Override
            public void write(ByteBuffer bytes) throws IOException {
              reader.read(bytes);
              afterWrite.run();
            }

            @Override
            public void release() {}
          },
          writers::add,
          new AtomicLong(),
          () -> {});

  private void take(ByteBuffer payload) throws IOException {
    assertThat(parts.callOf(payload)).isEqualTo(CALL);
    Frame frame = parts.join(payload);
    if (frame instanceof Frame.Push it) {
      pushed.add(it.message().id());
    } else if (frame instanceof Frame.Note it) {
      read.add(it.json() + pushed);
      pushed.clear();
    } else if (frame instanceof Frame.Reply) {
      read.add("reply");
    }
  }

  private void send(String note, int lane, boolean interleaves, int... sizes) {
    List<PushedMessage> messages = new ArrayList<>();
    for (int size : sizes) {
      Content body = Content.ofJson("1".repeat(size));
      String id = note + messages.size();
      messages.add(new PushedMessage(id, "", 1, "", 4, 0, "", "", List.of(), body, "", ""));
    }
    outbox.addNote(
        messages,
        new Frame.Note(CALL, note),
        outbox.route(CALL, lane, interleaves),
        mayHaveArrived -> unsent.addAll(mayHaveArrived ? List.of() : List.of(note)));
  }

  private void sendAll(boolean interleaves) {
    send("large", 1, interleaves, LARGE);
    send("behind", 1, interleaves, 1);
    send("medium", 2, interleaves, 100_000, 100_000);
    send("small", 3, interleaves, 1);
    Frame reply = new Frame.Reply(CALL, 200, "", false, "{}");
    outbox.add(List.of(), reply, outbox.route(CALL, 0, interleaves), () -> {});
    writers.getFirst().run();
  }

  @Test
  void otherPools_overtakeALargeMessage_andEachNoteKeepsItsMessages() {
    sendAll(true);

    assertThat(read)
        .containsExactly(
            "small[small0]",
            "medium[medium0, medium1]",
            "large[large0]",
            "behind[behind0]",
            "reply");
  }

  @Test
  void clientOf010_getsAllInOrder() {
    sendAll(false);

    assertThat(read)
        .containsExactly(
            "large[large0]",
            "behind[behind0]",
            "medium[medium0, medium1]",
            "small[small0]",
            "reply");
  }

  @Test
  void linkThatEnds_reportsTheNotesThatCannotHaveArrived() {
    afterWrite =
        () -> {
          if (!read.isEmpty()) {
            outbox.close();
          }
        };

    sendAll(true);

    assertThat(read).containsExactly("small[small0]");
    assertThat(unsent).containsExactlyInAnyOrder("large", "behind", "medium");
  }
}
