package selaras.client.http.socket;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lets the thread that opens a connection wait for its sockets, until a deadline. */
final class SocketWait implements AutoCloseable {
  private final Selector selector = Selector.open();
  private String step = "";
  private Duration limit = Duration.ZERO;
  private long begun;

  /** When the present wait began, or null while the thread works. */
  private volatile Long waitingSince;

  SocketWait() throws IOException {}

  /**
   * Sets the deadline of the following waits.
   *
   * @param step what is waited for, for the message of a timeout
   */
  void limit(String step, Duration limit) {
    this.step = step;
    this.limit = limit;
    this.begun = System.nanoTime();
  }

  /** Adds a socket to those that {@link #select} waits for, until the socket is closed. */
  SelectionKey add(SocketChannel channel, int operation) throws IOException {
    return channel.register(selector, operation);
  }

  /** Blocks until the only socket is ready for an operation. */
  void until(SocketChannel channel, int operation) throws IOException {
    add(channel, operation);
    waitingSince = System.nanoTime();
    while (select(limit).isEmpty()) {
      // the next select fails at the deadline
    }
    waitingSince = null;
  }

  /** Returns how long {@link #until} has been blocked, or zero. Any thread may call this. */
  long waitedNanos() {
    Long since = waitingSince;
    return since == null ? 0 : System.nanoTime() - since;
  }

  /** Blocks until sockets are ready or the time is over, and returns their keys. */
  List<SelectionKey> select(Duration atMost) throws IOException {
    long left = limit.minusNanos(System.nanoTime() - begun).toMillis();
    List<SelectionKey> ready = new ArrayList<>();
    selector.select(ready::add, Math.max(1, Math.min(left, atMost.toMillis())));
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the client is closed");
    }
    if (ready.isEmpty() && left <= 0) {
      throw new SocketTimeoutException("no " + step + " within " + limit.toMillis() + " ms");
    }
    return ready;
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }
}
