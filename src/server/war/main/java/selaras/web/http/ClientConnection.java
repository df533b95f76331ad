package selaras.web.http;

import jakarta.servlet.http.HttpServletRequest;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import selaras.link.PushedMessage;
import selaras.queue.dispatch.ByteWindow;

/**
 * The connection between this node and the client of one request. It shows whether the client has
 * hung up, so that its request does not wait any longer.
 *
 * <p>A client hangs up by closing the connection or its sending half, or over HTTP/2 by resetting
 * the stream. A client that closes only the sending half counts as gone, although it may still
 * read; it then receives the response to a cancelled request.
 *
 * <p>A hang-up is detected within a second or not at all. It is not detected if the network lost
 * the message, if a proxy keeps its own connection open, if the client has sent its next request
 * before it hung up, or on a server other than Payara. Therefore every wait needs a timeout too.
 * The response to a client that is still connected is never cancelled.
 *
 * <p>Thread-safe. The methods of this interface are those of a server that shows no hang-ups.
 */
public interface ClientConnection {
  ClientConnection UNKNOWN = new ClientConnection() {};

  /**
   * Returns whether the connection is open as far as the server has detected. The server closes a
   * connection after some responses, as those with status 400. It then still passes on the requests
   * that the client had already sent behind that one.
   */
  default boolean isOpen() {
    return true;
  }

  /**
   * Returns whether the client is still connected. This misses the cases described above, but it
   * has no delay. Must only be called while the client waits for a response.
   */
  default boolean isConnected() {
    return true;
  }

  /**
   * Cancels the future if the client hangs up before it is complete. The body of the request must
   * have been read.
   *
   * @param answer a future that is completed before the response is written
   */
  default void cancelOnHangup(CompletableFuture<?> answer) {}

  /** Sets how long a read may wait for the client, if the server lets that be changed. */
  default void allowSilence(Duration time) {}

  /** Returns the non-blocking socket of an HTTP/1 connection, for use after an upgrade. */
  default Optional<SocketChannel> socket() {
    return Optional.empty();
  }

  /** Returns what encrypts the bytes of that socket, if it has TLS. */
  default Optional<SSLEngine> tls() {
    return Optional.empty();
  }

  /** Returns the window for the messages of this call. The calls of a link share one. */
  default ByteWindow window() {
    return new ByteWindow();
  }

  /**
   * Runs an action once the response has left this node's heap. To be called when it has been
   * passed to the server, which over HTTP means that it is written.
   */
  default void afterResponse(Runnable action) {
    action.run();
  }

  /** Returns the way to exchange notes within the call, which only a link has. */
  default Optional<Notes> notes() {
    return Optional.empty();
  }

  /** The JSON that both sides send while a call stays open. */
  interface Notes {
    /** Passes the client's notes to a listener, one at a time and in order. */
    void listen(Consumer<String> listener);

    /**
     * Sends messages and the note that describes them. Does not block.
     *
     * @param lane notes keep their order only within a lane
     * @param atEnd learns whether the note may have arrived, once it is written or the link has
     *     ended
     */
    void send(int lane, List<PushedMessage> messages, String json, Consumer<Boolean> atEnd);
  }

  /** The part of the server that has the connections. */
  interface Source {
    ClientConnection connectionOf(HttpServletRequest request);
  }

  /**
   * Is completed if the client asks for its response before its time to wait is over. HTTP cannot.
   */
  default CompletionStage<Void> endOfWait() {
    return new CompletableFuture<>();
  }
}
