package selaras.client.http.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import selaras.link.Frame;
import selaras.link.WebSockets;

/** Turns a new connection into a WebSocket. */
final class LinkHandshake {
  private static final Duration MAX_TIME = Duration.ofSeconds(10);
  private static final int MAX_HEAD_CHARS = 16 << 10;
  private static final String END_OF_HEAD = "\r\n\r\n";

  private LinkHandshake() {}

  /**
   * Blocks until the node has agreed, and returns the bytes that have come after its response.
   *
   * @param credentials the header fields that identify the caller
   */
  static ByteBuffer run(Conduit conduit, Address node, Map<String, String> credentials)
      throws IOException {
    String key = WebSockets.newKey();
    Map<String, String> fields = new HashMap<>(credentials);
    fields.put("Connection", "Upgrade");
    fields.put("Upgrade", "websocket");
    fields.put("Sec-WebSocket-Version", WebSockets.VERSION);
    fields.put("Sec-WebSocket-Key", key);
    fields.put("Sec-WebSocket-Protocol", Frame.PROTOCOL);
    ByteBuffer request = new Request("GET", Frame.PATH, fields, "").encode(node, false);
    try (SocketWait wait = new SocketWait()) {
      wait.limit("link", MAX_TIME);
      while (!conduit.write(request)) {
        wait.until(conduit.channel(), SelectionKey.OP_WRITE);
      }
      String response = readHead(conduit, wait);
      String head = response.substring(0, response.indexOf(END_OF_HEAD) + END_OF_HEAD.length());
      if (!head.startsWith("HTTP/1.1 101") || !head.contains(WebSockets.accept(key))) {
        throw new ProtocolException(head.lines().findFirst().orElse(""));
      }
      return ByteBuffer.wrap(response.substring(head.length()).getBytes(ISO_8859_1));
    }
  }

  private static String readHead(Conduit conduit, SocketWait wait) throws IOException {
    StringBuilder response = new StringBuilder();
    ByteBuffer bytes = ByteBuffer.allocate(Conduit.READ_BYTES);
    while (response.indexOf(END_OF_HEAD) < 0) {
      wait.until(conduit.channel(), SelectionKey.OP_READ);
      if (!conduit.read(bytes.clear()) || response.length() > MAX_HEAD_CHARS) {
        throw new EOFException("the response to the handshake has no end");
      }
      response.append(new String(bytes.array(), 0, bytes.position(), ISO_8859_1));
    }
    return response.toString();
  }
}
