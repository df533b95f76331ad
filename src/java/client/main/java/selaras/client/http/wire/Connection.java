package selaras.client.http.wire;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import selaras.client.http.socket.Dialer.Route;
import selaras.client.http.socket.SocketWatch;

/**
 * A connection to a node, for one exchange at a time. The thread of a caller writes the request, or
 * as much of it as the socket takes; the thread of {@link SocketWatch} does the rest. Neither waits
 * for the other.
 */
final class Connection implements Carrier {
  private static final int REQUEST_TIMEOUT = 408;

  private final Route route;
  private final ConnectionPool pool;
  private final SocketWatch watch;
  private final long opened = System.nanoTime();
  private final AtomicReference<Use> current = new AtomicReference<>();
  private volatile SelectionKey key;
  private volatile boolean isUsed;

  /** When the last response arrived, by {@link System#nanoTime}. */
  private volatile long idleSince;

  /** The state of one exchange on this connection. */
  private static final class Use {
    final Exchange exchange;
    final ByteBuffer unwritten;
    final ResponseReader reader = new ResponseReader();

    /** The caller and the watch. The response can arrive before the caller's write has returned. */
    final AtomicInteger users = new AtomicInteger(2);

    volatile boolean isWritten;
    volatile boolean isReusable;

    Use(Exchange exchange, ByteBuffer unwritten) {
      this.exchange = exchange;
      this.unwritten = unwritten;
    }
  }

  Connection(Route route, ConnectionPool pool) {
    this.route = route;
    this.pool = pool;
    this.watch = pool.peer.watch();
  }

  /** Starts to watch the socket. */
  void open() throws IOException {
    idleSince = System.nanoTime();
    key = watch.add(route.conduit().channel(), this);
  }

  long idleSince() {
    return idleSince;
  }

  boolean isOpen() {
    return route.conduit().channel().isOpen();
  }

  @Override
  public void distrust(long since) {
    pool.distrust(route.peer(), since);
  }

  @Override
  public void avoidPeer() {
    pool.peer.dialer().avoid(route.peer());
    if (idleSince - opened >= MIN_AGE_NANOS) {
      pool.closeIfIdle(this);
    }
  }

  /**
   * Sends a request. If its response is cancelled, the connection is closed, which the node sees.
   *
   * @param onEnd runs once, when the exchange no longer needs the connection
   */
  void begin(Exchange exchange, Runnable onEnd) {
    if (!exchange.begin(this, isUsed)) {
      pool.release(this);
      onEnd.run();
      return;
    }
    isUsed = true;
    try {
      send(exchange);
    } catch (RuntimeException | Error e) {
      exchange.response().completeExceptionally(e);
      close();
    }
    exchange.response().whenComplete((response, failure) -> onEnd.run());
  }

  private void send(Exchange exchange) {
    Use use =
        new Use(exchange, exchange.request().encode(pool.peer.address(), route.endsAtProxy()));
    current.set(use);
    exchange
        .response()
        .whenComplete((response, failure) -> {
          if (failure != null && current.compareAndSet(use, null)) {
            close();
          }
        });
    try {
      if (!write(use)) {
        watchFor(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
      }
      leave(use);
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
  }

  /** Returns false if the rest of the request has to wait for the socket. */
  private boolean write(Use use) throws IOException {
    try {
      use.isWritten = route.conduit().write(use.unwritten);
      return use.isWritten;
    } catch (ClosedChannelException | SSLException e) {
      throw e;
    } catch (IOException e) {
      // The peer may have refused the request before its end. The watch reads either that response
      // or the failure.
      return true;
    }
  }

  private void watchFor(int operations) {
    key.interestOps(operations);
    watch.wakeUp();
  }

  @Override
  public void ready(SelectionKey its, ByteBuffer buffer) {
    try {
      Use use = current.get();
      if (use != null && its.isWritable() && write(use)) {
        its.interestOps(SelectionKey.OP_READ);
      }
      if (its.isReadable()) {
        boolean isOpen = route.conduit().read(buffer.clear());
        received(buffer.flip(), isOpen);
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(e); // the thread has to live on for the other connections
    }
  }

  private void received(ByteBuffer bytes, boolean isOpen) throws IOException {
    Use use = current.get();
    if (use == null) {
      if (!isOpen || bytes.hasRemaining()) { // TLS can have messages without data
        throw new EOFException("closed by the node");
      }
      return;
    }
    if (bytes.hasRemaining()) {
      use.exchange.received();
    }
    Optional<Response> response =
        use.reader.received(bytes).or(() -> isOpen ? Optional.empty() : use.reader.closed());
    Optional<byte[]> events =
        use.exchange.events == null ? Optional.empty() : use.reader.takeEvents();
    if (events.isEmpty()) {
      proceed(use, response, isOpen);
      return;
    }
    key.interestOps(0); // a slow listener slows the node down, instead of filling the memory
    use.exchange
        .events
        .apply(events.get())
        .thenRun(() -> resume(use, response, isOpen))
        .exceptionally(failure -> {
          fail(failure);
          return null;
        });
  }

  private void resume(Use use, Optional<Response> response, boolean isOpen) {
    if (response.isEmpty() && isOpen) {
      watchFor(SelectionKey.OP_READ);
    } else {
      proceed(use, response, false);
    }
  }

  private void proceed(Use use, Optional<Response> response, boolean isOpen) {
    if (response.isPresent() && current.compareAndSet(use, null)) {
      idleSince = System.nanoTime();
      use.isReusable = isOpen && use.reader.isReusable() && isWorthKeeping(response.get());
      leave(use);
      if (use.reader.offersLink()) {
        pool.onLinkOffer.accept(use.exchange.request());
      }
      use.exchange.response().complete(response.get());
    } else if (!isOpen) {
      fail(new EOFException("the connection ended before the response"));
    }
  }

  private boolean isWorthKeeping(Response response) {
    long age = idleSince - opened;
    if (response.status() < Response.SERVER_ERROR) {
      return age < MAX_AGE_NANOS && response.status() != REQUEST_TIMEOUT;
    }
    pool.peer.dialer().avoid(route.peer());
    return age < MIN_AGE_NANOS;
  }

  private void leave(Use use) {
    if (use.users.decrementAndGet() > 0) {
      return;
    }
    if (use.isWritten && use.isReusable) {
      pool.release(this);
    } else {
      close();
    }
  }

  /** Closes the connection and fails its exchange. */
  void fail(Throwable why) {
    route.conduit().close();
    watch.wakeUp(); // which releases the socket
    pool.closed(this);
    Use use = current.getAndSet(null);
    if (use != null) {
      use.exchange.response().completeExceptionally(why);
    }
  }

  void close() {
    fail(new ClosedChannelException());
  }
}
