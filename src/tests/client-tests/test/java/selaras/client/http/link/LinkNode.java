package selaras.client.http.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSocketReader;
import selaras.link.WebSockets;

/** A stand-in for a node with links. Its responses name their connection, and how they came. */
final class LinkNode implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

  /** How a connection treats a request for a link. */
  enum Upgrade {
    ACCEPT,
    REFUSE,
    HANG_UP,
    IGNORE
  }

  final List<Connection> connections = new CopyOnWriteArrayList<>();
  volatile List<String> operations = List.of("POST /queue/produce/", "GET /role", Frame.RECEIVE);

  /** Takes the number of a connection, from 1. It may block. */
  volatile IntFunction<Upgrade> upgrades = number -> Upgrade.ACCEPT;

  volatile BiConsumer<Connection, Frame> script = Connection::succeed;
  private final ServerSocket server;
  private final CompletableFuture<Void> accepting;

  LinkNode() throws IOException {
    server = new ServerSocket(0, 200, InetAddress.getByName("127.0.0.1"));
    accepting = CompletableFuture.runAsync(this::accept, Thread::startVirtualThread);
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  private void accept() {
    try {
      while (true) {
        Connection connection = new Connection(server.accept(), connections.size() + 1);
        connections.add(connection);
        Thread.ofVirtual().start(connection::serve);
      }
    } catch (IOException closed) {
      // the test is over
    }
  }

  static ByteBuffer message(int opcode, ByteBuffer payload) {
    ByteBuffer message = ByteBuffer.allocate(WebSockets.MAX_HEAD_BYTES + payload.remaining());
    WebSockets.putOfNode(message, opcode, payload);
    return message.flip();
  }

  final class Connection {
    final Socket socket;
    final int number;
    final List<Frame> frames = new CopyOnWriteArrayList<>();
    volatile boolean isSilent;
    final AtomicInteger pings = new AtomicInteger();

    private Connection(Socket socket, int number) {
      this.socket = socket;
      this.number = number;
    }

    private String success(boolean isLink) {
      String json = "{'success':true,'queue':1,'role':1,'results':[],'connection':%d,'link':%s}";
      return json.formatted(number, isLink).replace('\'', '"');
    }

    void succeed(Frame call) {
      if (call instanceof Frame.Ask) {
        send(new Frame.Reply(call.id(), 200, "", false, success(true)));
      }
    }

    void send(Frame frame) {
      write(message(WebSockets.BINARY, FrameCodec.encode(frame)));
    }

    private synchronized void write(ByteBuffer bytes) {
      try {
        socket.getOutputStream().write(bytes.array(), bytes.arrayOffset(), bytes.limit());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void respond(String head, String body) {
      String text = "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s";
      write(ByteBuffer.wrap(text.formatted(head, body.length(), body).getBytes(US_ASCII)));
    }

    private void serve() {
      try (socket) {
        String head;
        while (!(head = readHead()).startsWith("GET " + Frame.PATH)) {
          Matcher length = LENGTH.matcher(head);
          socket.getInputStream().readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
          respond("200 OK\r\nSelaras-Link: " + Frame.PROTOCOL, success(false));
        }
        switch (upgrades.apply(number)) {
          case ACCEPT -> serveLink(head.replaceAll("(?s).*Sec-WebSocket-Key: (\\S+).*", "$1"));
          case REFUSE -> respond("403 Forbidden", "");
          case IGNORE -> socket.getInputStream().readAllBytes();
          case HANG_UP -> {}
        }
      } catch (IOException | UncheckedIOException closed) {
        // the client has left, or the test is over
      }
    }

    private String readHead() throws IOException {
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

    private void serveLink(String key) throws IOException {
      respond("101 Switching\r\nSec-WebSocket-Accept: " + WebSockets.accept(key), "");
      send(new Frame.Welcome(operations, true));
      var reader = new WebSocketReader(Frame.MAX_CALL_BYTES, true, this::received);
      byte[] bytes = new byte[1024];
      for (int count; (count = socket.getInputStream().read(bytes)) >= 0; ) {
        reader.read(ByteBuffer.wrap(bytes, 0, count));
      }
    }

    private void received(int opcode, ByteBuffer payload) throws IOException {
      if (!isSilent && opcode == WebSockets.PING) {
        write(message(WebSockets.PONG, payload));
        pings.incrementAndGet();
      } else if (!isSilent && opcode == WebSockets.BINARY) {
        Frame frame = FrameCodec.decode(payload);
        frames.add(frame);
        script.accept(this, frame);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    accepting.join(); // the port stays open while a thread is still in accept()
    for (Connection connection : connections) {
      connection.socket.close();
    }
  }
}
