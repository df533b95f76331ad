package selaras.web.link;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.WebConnection;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import selaras.access.PrincipalShare;
import selaras.async.CallBatch;
import selaras.lifecycle.NodeState;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSockets;
import selaras.testing.Eventually;
import selaras.web.http.Call;
import selaras.web.http.UnderOverload.Priority;

/** A link between a scripted client and a store that never answers. */
@Timeout(60)
final class ServedLinkTest {
  private static final String ACK = "/queue/ack/orders";
  private static final String POLL = "/queue/consume/orders";
  private static final String SEND = "/queue/produce/orders";
  private static final String CLOSE = "a close frame";
  private static final String WRITE_FAILS = "the pending write fails";
  private static final String BLOCKS = "/blocks";

  private OpenLinks links = linksBlockedAfter(Duration.ofMinutes(1));
  private final List<String> served = new CopyOnWriteArrayList<>();
  private final List<Call> begun = new CopyOnWriteArrayList<>();
  private final List<List<String>> trips = new CopyOnWriteArrayList<>();
  private final CallBatch.Store<String> store = (calls, runner) -> trips.add(calls);
  private final CompletableFuture<Void> broken = new CompletableFuture<>();

  /** Yields one list of calls per read, and then ends if it may. It takes no replies. */
  private final class Client implements LinkSocket {
    private final List<List<String>> reads;
    private final boolean staysOpen;
    private int next;
    private int ids;

    Client(List<List<String>> reads, boolean staysOpen) {
      this.reads = reads;
      this.staysOpen = staysOpen;
    }

    @Override
    public void read(ByteBuffer into) throws IOException {
      if (next == reads.size()) {
        if (staysOpen) {
          broken.join();
        }
        throw new EOFException();
      }
      for (String target : reads.get(next++)) {
        if (target.equals(CLOSE)) {
          into.put(
              WebSockets.ofClient(WebSockets.CLOSE, WebSockets.closing(WebSockets.NORMAL_CLOSURE)));
        } else if (target.equals(WRITE_FAILS)) {
          broken.complete(null);
          Eventually.holds("the link knows", () -> !begun.getFirst().connection().isOpen());
        } else {
          Frame ask = new Frame.Ask(++ids, "POST", target, "", "", List.of(), 0, true);
          into.put(WebSockets.ofClient(WebSockets.BINARY, FrameCodec.encode(ask)));
        }
      }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
      broken.join();
      throw new IOException("broken pipe");
    }

    @Override
    public void release() {}
  }

  private final class Server implements CallServer {
    @Override
    public void serve(int id, Call call, Replies replies) {
      if (call.path().equals(BLOCKS)) {
        broken.join();
      }
      begun.add(call);
      served.add(call.path());
      CallBatch.current()
          .ifPresent(it -> it.collect(store, call.path(), new CompletableFuture<>()));
    }

    @Override
    public Priority priorityOf(Frame.Ask ask) {
      return ask.target().equals(ACK) ? Priority.ALWAYS_EXECUTE : Priority.ORDINARY;
    }
  }

  @AfterEach
  void close() {
    broken.complete(null);
    links.close();
  }

  private static OpenLinks linksBlockedAfter(Duration time) {
    return new OpenLinks(new LinkLimits(1), PrincipalShare.WHOLE, null, new NodeState(), time);
  }

  private void beImpatient() {
    links.close();
    links = linksBlockedAfter(Duration.ofMillis(100));
  }

  private static <T> T unused(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null));
  }

  private CompletableFuture<Void> serve(LinkSocket socket) {
    var handshake =
        new LinkRequest.Handshake(
            unused(HttpServletRequest.class), "", "127.0.0.1", false, "localhost", null);
    return new ServedLink(unused(WebConnection.class), socket, handshake, new Server(), links)
        .start(new Frame.Welcome(List.of(), true));
  }

  @Test
  void sendJustBeforeACloseFrame_stillRuns() throws Exception {
    serve(new Client(List.of(List.of(SEND, CLOSE)), true)).get();
    assertThat(served).containsExactly(SEND);
  }

  @Test
  void endOfInput_runsTheAcknowledgementAndCancelsThePoll() throws Exception {
    serve(new Client(List.of(List.of(ACK, POLL)), false)).get();
    assertThat(served).containsExactly(ACK, POLL);
    assertThat(begun.getLast().connection().isOpen()).isFalse();
  }

  @Test
  void callsOfOneRead_shareATrip_whichTheNextDoesNotWaitFor() throws Exception {
    var reads = List.of(List.of(ACK, POLL, SEND), List.of(SEND));
    serve(new Client(reads, false)).get();
    assertThat(trips).isEqualTo(reads);
  }

  @Test
  void silentStore_getsABoundedNumberOfBatches_andTheLinkIsStillRead() {
    beImpatient();
    serve(new Client(List.of(Collections.nCopies(200, SEND), List.of(ACK)), true));
    Eventually.holds("all are served", () -> served.size() == 201);
    assertThat(trips.stream().flatMap(List::stream))
        .hasSizeLessThanOrEqualTo(ServedLink.MAX_EXECUTING);
  }

  @Test
  void blockedCall_holdsUpNoLaterOne() {
    beImpatient();
    serve(new Client(List.of(List.of(BLOCKS, SEND), List.of(ACK)), true));
    Eventually.holds("both go on", () -> served.containsAll(List.of(SEND, ACK)));
  }

  @Test
  void failedWrite_unreadAcknowledgementStillRuns() throws Exception {
    serve(new Client(List.of(List.of(SEND), List.of(WRITE_FAILS, ACK, POLL)), false)).get();
    assertThat(served).containsExactly(SEND, ACK);
  }

  @Test
  void fullOutboxes_declineAllButTheAcknowledgement() throws Exception {
    links.unwrittenChars.set(OutgoingFrames.MAX_CHARS_OF_ALL);
    serve(new Client(List.of(List.of(ACK, POLL)), false)).get();
    assertThat(served).containsExactly(ACK);
  }
}
