package selaras.client.http.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * A thread that waits for all sockets of a client at once, and reads their responses through one
 * buffer.
 */
public final class SocketWatch implements AutoCloseable {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final long SWEEP_MILLIS = 1_000;
  private static final long QUICK_SWEEP_MILLIS = 50;

  private final Selector selector;
  private final AtomicBoolean isHurried = new AtomicBoolean();

  /** The owner of a socket. */
  public interface Listener {
    /** Continues on the thread of the watch when the socket is ready. */
    void ready(SelectionKey key, ByteBuffer buffer);
  }

  public SocketWatch() {
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Starts the thread.
   *
   * @param sweep called about once a second, with the value of {@link System#nanoTime}
   */
  public void start(ThreadFactory threads, LongConsumer sweep) {
    threads.newThread(() -> run(sweep)).start();
  }

  public SelectionKey add(SocketChannel channel, Listener listener) throws IOException {
    SelectionKey key = channel.register(selector, SelectionKey.OP_READ, listener);
    selector.wakeup();
    return key;
  }

  public void wakeUp() {
    selector.wakeup();
  }

  /** Brings the next sweep forward, for a caller that is waiting for a moment to come. */
  public void sweepSoon() {
    if (!isHurried.getAndSet(true)) {
      selector.wakeup();
    }
  }

  private long interval() {
    return isHurried.get() ? QUICK_SWEEP_MILLIS : SWEEP_MILLIS;
  }

  private void run(LongConsumer sweep) {
    ByteBuffer buffer = ByteBuffer.allocate(Conduit.READ_BYTES);
    long swept = System.nanoTime();
    try {
      while (selector.isOpen()) {
        Thread.interrupted(); // each select would return at once
        selector.select(key -> ((Listener) key.attachment()).ready(key, buffer), interval());
        long now = System.nanoTime();
        if (now - swept >= TimeUnit.MILLISECONDS.toNanos(interval())) {
          isHurried.set(false);
          swept = now;
          runSweep(sweep, now);
        }
      }
    } catch (ClosedSelectorException e) {
      LOG.log(Level.TRACE, "the client is closed", e);
    } catch (IOException e) {
      LOG.log(Level.ERROR, "cannot read from the nodes any more", e);
    }
  }

  private static void runSweep(LongConsumer sweep, long now) {
    try {
      sweep.accept(now);
    } catch (RuntimeException | Error e) { // the thread has to live on for the sockets
      LOG.log(Level.ERROR, "cannot check the idle connections", e);
    }
  }

  @Override
  public void close() {
    try {
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
