package selaras.testing.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.SocketFactory;
import selaras.testing.Credentials;

/**
 * An HTTP/1.1 connection to a node for tests of things that no HTTP client does: closing the
 * connection in the middle of a request, closing only the sending half, or sending the next request
 * before the response to the last one. For use by one thread.
 */
public final class RawClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final Socket socket;
  private final String authorization;

  public RawClient(int port) {
    this(port, SocketFactory.getDefault());
  }

  /** Connects through the given socket factory, for example over TLS. */
  public RawClient(int port, SocketFactory sockets) {
    this("127.0.0.1", port, sockets);
  }

  public RawClient(String host, int port, SocketFactory sockets) {
    authorization = Credentials.headerLineAt(port);
    try {
      socket = sockets.createSocket(host, port);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a request and does not wait for its response. */
  public void get(String path) {
    String request = "GET %s HTTP/1.1\r\nHost: localhost\r\n%s\r\n".formatted(path, authorization);
    act(() -> socket.getOutputStream().write(bytes(request)));
  }

  /** Sends a request and does not wait for its response. */
  public void post(String path, String json) {
    post(path, json, json.length());
  }

  /**
   * Sends the beginning of a request and does not wait for a response. The announced length may be
   * greater than that of the given body.
   */
  public void post(String path, String json, int length) {
    send(
        "POST %s HTTP/1.1\r\nHost: localhost\r\n%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(path, authorization, length, json));
  }

  /** Sends more of the request that has been started. */
  public void send(String more) {
    act(() -> socket.getOutputStream().write(bytes(more)));
  }

  /**
   * Reads the next response: its headers, and as much of the body as {@code Content-Length} says.
   */
  public String answer() {
    StringBuilder text = new StringBuilder();
    act(() -> {
      while (text.indexOf("\r\n\r\n") < 0) {
        text.append((char) next());
      }
      for (int left = contentLength(text); left > 0; left--) {
        text.append((char) next());
      }
    });
    return text.toString();
  }

  private int next() throws IOException {
    int read = socket.getInputStream().read();
    if (read < 0) {
      throw new IOException("the server hung up");
    }
    return read;
  }

  private static int contentLength(CharSequence headers) {
    String[] parts = headers.toString().split("Content-Length: ", 2);
    return parts.length == 1 ? 0 : Integer.parseInt(parts[1].split("\r", 2)[0]);
  }

  /** Closes only the sending half of the connection (FIN). */
  public void endSending() {
    act(socket::shutdownOutput);
  }

  /** Aborts the connection (RST). */
  public void reset() {
    act(() -> socket.setSoLinger(true, 0));
    close();
  }

  /** Closes the connection (FIN). */
  @Override
  public void close() {
    act(socket::close);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private interface Action {
    void run() throws IOException;
  }

  private static void act(Action action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
