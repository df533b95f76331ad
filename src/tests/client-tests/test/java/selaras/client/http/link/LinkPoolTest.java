package selaras.client.http.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Network;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Lane;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.Response;
import selaras.client.http.wire.Urgency;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSocketReader;
import selaras.link.WebSockets;
import selaras.testing.Eventually;

/** How an old link is replaced. The node's status codes tell which way a call took. */
final class LinkPoolTest {
  private static final int HTTP = 200;
  private static final int FIRST_LINK = 201;
  private static final int SECOND_LINK = 202;
  private static final String UNTIL_PINGED = "/lock?until=pinged";

  private final ServerSocket server;
  private final SocketWatch watch = new SocketWatch();
  private final LinkPool pool;
  private final AtomicInteger newestLink = new AtomicInteger(HTTP);
  private final CompletableFuture<Boolean> allowsSecondLink = new CompletableFuture<>();
  private volatile int closedLink;
  private volatile boolean dropsSecondLink;

  LinkPoolTest() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    var address = new Address(false, "127.0.0.1", server.getLocalPort(), "");
    pool = new LinkPool(address, new Network(Optional.empty()), watch, Thread::new);
  }

  @BeforeEach
  void ageALinkThatIsInUse() {
    watch.start(Thread::new, now -> {});
    new Thread(this::serve).start();
    Eventually.holds("a link is used", () -> call() == FIRST_LINK);
    var open = send(UNTIL_PINGED);
    pool.sweep(System.nanoTime() + MINUTES.toNanos(6));
    open.join();
  }

  @AfterEach
  void close() throws IOException {
    allowsSecondLink.complete(false);
    pool.close();
    watch.close();
    server.close();
  }

  @Test
  void oldLink_servesUntilItsSuccessorDoes() {
    Eventually.holds(
        "a successor is requested",
        () -> callOverALink() == FIRST_LINK && newestLink.get() == SECOND_LINK);
    assertThat(call()).isEqualTo(FIRST_LINK);

    allowsSecondLink.complete(true);

    Eventually.holds("the successor is used", () -> callOverALink() == SECOND_LINK);
    pool.sweep(System.nanoTime());
    Eventually.holds("the old link is closed", () -> closedLink == FIRST_LINK);
  }

  @Test
  void oldLink_isLeftIfItsSuccessorIsRefused() {
    allowsSecondLink.complete(false);

    Eventually.holds("HTTP is used", () -> call() == HTTP);
  }

  @Test
  void successorDiesBeforeItsFirstCall_anotherOneIsOpened() {
    dropsSecondLink = true;
    allowsSecondLink.complete(true);

    Eventually.holds("a third link is used", () -> callOverALink() > SECOND_LINK);
  }

  private int callOverALink() {
    return assertThat(call()).isNotEqualTo(HTTP).actual();
  }

  private int call() {
    return send("/lock").join().status();
  }

  private CompletableFuture<Response> send(String path) {
    var request = new Request("POST", path, Map.of(), Payload.NONE, "/lock", Lane.LOCKS, 0);
    var exchange = new Exchange(request, null);
    pool.send(exchange, Urgency.NORMAL, true);
    return exchange.response().orTimeout(30, SECONDS);
  }

  private void serve() {
    try (Socket socket = server.accept()) {
      new Thread(this::serve).start();
      String head;
      while ((head = readHead(socket)).startsWith("POST")) {
        respond(socket, "200 OK\r\nContent-Length: 0\r\nSelaras-Link: " + Frame.PROTOCOL);
      }
      int link = newestLink.incrementAndGet();
      if (link == FIRST_LINK || allowsSecondLink.join()) {
        String key = head.replaceAll("(?s).*Sec-WebSocket-Key: (\\S+).*", "$1");
        respond(socket, "101 Switching\r\nSec-WebSocket-Accept: " + WebSockets.accept(key));
        if (link != SECOND_LINK || !dropsSecondLink) {
          serveLink(socket, link);
        }
        closedLink = link;
      }
    } catch (IOException closed) {
      // the client has left, or the test is over
    }
  }

  private static void serveLink(Socket socket, int status) throws IOException {
    write(socket, new Frame.Welcome(List.of("POST /lock"), true));
    List<Integer> unanswered = new ArrayList<>();
    WebSocketReader.Receiver receiver =
        (opcode, payload) -> {
          if (opcode == WebSockets.BINARY && FrameCodec.decode(payload) instanceof Frame.Ask ask) {
            unanswered.add(ask.id());
            if (ask.target().equals(UNTIL_PINGED)) {
              return;
            }
          }
          for (int id : unanswered) {
            write(socket, new Frame.Reply(id, status, "", false, "{}"));
          }
          unanswered.clear();
        };
    var reader = new WebSocketReader(Frame.MAX_CALL_BYTES, true, receiver);
    byte[] bytes = new byte[1024];
    for (int count; (count = socket.getInputStream().read(bytes)) >= 0; ) {
      reader.read(ByteBuffer.wrap(bytes, 0, count));
    }
  }

  private static String readHead(Socket socket) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void respond(Socket socket, String head) throws IOException {
    socket.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(US_ASCII));
  }

  private static void write(Socket socket, Frame frame) throws IOException {
    ByteBuffer message = NodeLinkTest.ofNode(WebSockets.BINARY, FrameCodec.encode(frame));
    socket.getOutputStream().write(message.array(), message.arrayOffset(), message.limit());
  }
}
