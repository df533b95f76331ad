package selaras.web.grizzly.hangup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;

/**
 * A periodic check, twenty times a second, whether the clients that wait for responses are still
 * connected. A response that is complete before the next check only costs an entry in a list. A
 * later one also costs a selector key.
 *
 * <p>Thread-safe.
 */
public final class HangupWatch implements AutoCloseable {
  /*
   * Grizzly does not read from an HTTP/1 connection until the response to its request is complete.
   * So it does not detect that the client closes the connection, and neither Servlet nor JAX-RS has
   * a callback for that. (With Grizzly's Comet support it would continue to read, but lose the
   * bytes of a pipelined request.) Therefore this class has a second selector for the same sockets.
   * If a socket is readable, but has no unread bytes, the client has closed the connection. This
   * class never reads from a socket.
   *
   * Once the response is complete, Grizzly reads again, and the two conditions prove nothing any more.
   * So the code first counts the bytes, and only then checks that the response is not complete.
   */
  private static final System.Logger LOG = System.getLogger(HangupWatch.class.getName());
  private final Background threads = Background.limitedTo(2);
  private final Selector selector;
  private final Queue<WaitingClient> added = new ConcurrentLinkedQueue<>();
  private final List<WaitingClient> callers = new ArrayList<>();
  private final Rounds checks = threads.standby(Task.HANGUPS, this::check);

  public HangupWatch() {
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void add(GrizzlyConnection client, CompletableFuture<?> answer) {
    added.add(new WaitingClient(client, answer, threads));
    checks.wake();
  }

  /** Returns whether clients still wait. */
  private boolean check() {
    // New clients are taken from the queue first and registered last. If a client has sent an
    // earlier request on the same connection, that request is answered by now. So its selector key
    // is cancelled by the second step and removed from the selector by the third.
    List<WaitingClient> newcomers = takeAdded();
    callers.removeIf(WaitingClient::isOver);
    selectReadable();
    newcomers.removeIf(WaitingClient::isOver);
    newcomers.forEach(newcomer -> newcomer.listen(selector));
    callers.addAll(newcomers);
    return !callers.isEmpty();
  }

  private void selectReadable() {
    try {
      selector.selectNow(HangupWatch::onReadable);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<WaitingClient> takeAdded() {
    List<WaitingClient> taken = new ArrayList<>();
    for (WaitingClient next = added.poll(); next != null; next = added.poll()) {
      taken.add(next);
    }
    return taken;
  }

  private static void onReadable(SelectionKey readable) {
    ((WaitingClient) readable.attachment()).onReadable(readable);
  }

  @Override
  public void close() {
    threads.close();
    try {
      selector.close();
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "selector", e);
    }
  }
}
