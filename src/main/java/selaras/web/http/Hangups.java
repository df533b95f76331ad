package selaras.web.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Detection of clients that hang up while their request is suspended, so that the request does not
 * wait any longer.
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
 * <p>Thread-safe.
 */
public interface Hangups {
  /**
   * Cancels the future if the client hangs up before it is complete.
   *
   * @param request a request whose body has been read
   * @param answer a future that is completed before the response is written
   */
  void cancelOnHangup(HttpServletRequest request, CompletableFuture<?> answer);

  /**
   * Returns whether the connection of a request that has just arrived is closed already. The server
   * closes a connection after some responses, as those with status 400. It then still passes on the
   * requests that the client had already sent behind that one.
   */
  boolean hasHungUp(HttpServletRequest request);

  /**
   * Returns a check whether the client is still connected. It is meant to be called just before
   * data is sent to the client, while the future is not complete. It misses the same cases as
   * described above, but it has no delay.
   */
  BooleanSupplier isConnected(HttpServletRequest request);
}
