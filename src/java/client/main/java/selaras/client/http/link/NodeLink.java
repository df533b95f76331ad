package selaras.client.http.link;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Carrier;
import selaras.client.http.wire.ConnectionPool;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Response;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.FrameParts;
import selaras.link.PushedMessage;
import selaras.link.WebSocketReader;
import selaras.link.WebSockets;

/**
 * A link to a node, for many exchanges at a time. The threads of the callers write their calls, and
 * the thread of {@link SocketWatch} reads all replies.
 *
 * <p>A link that is replaced is retired: it gets no new calls, and is closed after its last one,
 * since the node would end their waits. Only a link that does not answer a ping fails its calls.
 * Safe for use by many threads.
 */
final class NodeLink implements Carrier {
  /** Half as many as a node takes, which also counts cancelled calls for a while. */
  private static final int MAX_CALLS = 1_000;

  private static final int MAX_PUSHED = 10_000;
  private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long MAX_UNUSED_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final long MIN_PING_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long FIRST_PONG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long MAX_PONG_NANOS = TimeUnit.SECONDS.toNanos(4);
  private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(6);

  final long opened = System.nanoTime();

  private final Dialer.Route route;
  private final ConnectionPool pool;
  private final Counterpart peer;
  private final SocketWatch watch;
  private final Consumer<NodeLink> onClosed;
  private final AtomicInteger ids = new AtomicInteger();
  private final Map<Integer, Pending> calls = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> welcomed = new CompletableFuture<>();
  private final FrameParts parts = new FrameParts();
  private final WebSocketReader reader =
      new WebSocketReader(Frame.MAX_PART_BYTES, false, this::received);

  /** Guards the frames that the socket has not taken yet. */
  private final ReentrantLock writing = new ReentrantLock();

  private final Deque<ByteBuffer> unwritten = new ArrayDeque<>();
  private volatile boolean isBackedUp;
  private volatile SelectionKey key;
  private volatile Frame.Welcome welcome = new Frame.Welcome(List.of(), false);
  private volatile long lastHeard = opened;
  private volatile long lastUsed = opened;
  private volatile long lastWritten = opened;

  /** Whether nothing has arrived since the latest ping, and when that was sent. */
  private volatile boolean isInDoubt;

  private volatile long doubtedSince = opened - MIN_PING_GAP_NANOS;

  /** How long a pong may take. It doubles after each false alarm, which has cost a handshake. */
  private volatile long pongNanos = FIRST_PONG_NANOS;

  private volatile boolean isSilent;
  private volatile boolean hasFailed;
  private volatile boolean isOld;
  private volatile boolean isRetired;
  private volatile boolean isClosed;
  private volatile Exception writeFailure;

  private record Pending(Exchange exchange, List<PushedMessage> pushed) {}

  NodeLink(Dialer.Route route, ConnectionPool pool, Counterpart peer, Consumer<NodeLink> onClosed) {
    this.route = route;
    this.pool = pool;
    this.peer = peer;
    this.watch = peer.watch();
    this.onClosed = onClosed;
  }

  /** Starts to watch the socket, after the bytes that have come with the handshake. */
  void open(ByteBuffer early) throws IOException {
    reader.read(early);
    key = watch.add(route.conduit().channel(), this);
  }

  boolean isRetired() {
    return isRetired;
  }

  /** Returns whether it is due for replacement. It takes calls until it is retired. */
  boolean isOld() {
    return isOld;
  }

  void retire() {
    isRetired = true;
  }

  /** Returns whether the node is late with a pong. */
  boolean isSilent() {
    return isSilent;
  }

  /** Returns whether the node has reported an error, so that another node may do better. */
  boolean hasFailed() {
    return hasFailed;
  }

  boolean hasCalls() {
    return !calls.isEmpty();
  }

  /**
   * Retires it for a successor. If it is silent, its calls fail so that they can move. The socket
   * stays open for a while, since a wait keeps its place only if the node sees it repeated first. A
   * dialogue stays, since its owner can still end it cleanly if the node was only slow.
   */
  void replaced() {
    isRetired = true;
    if (isSilent) {
      failCalls(silence(), it -> it.notes() == null);
    }
  }

  private static IOException silence() {
    return new SocketTimeoutException("the link is silent");
  }

  /** Returns false if the link is retired or full, or does not offer the operation. */
  boolean send(Exchange exchange) {
    boolean isFull = exchange.notes() == null && (isBackedUp || calls.size() >= MAX_CALLS);
    if (isRetired || isFull || !welcome.operations().contains(exchange.request().operation())) {
      return false;
    }
    int id = ids.incrementAndGet();
    Frame.Ask ask = exchange.request().asFrame(id, welcome.knowsBytes());
    ByteBuffer frame = FrameCodec.encode(exchange.notes() == null ? ask : ask.interleaving());
    if (!exchange.begin(this, true)) {
      return true;
    }
    lastUsed = System.nanoTime();
    calls.put(id, new Pending(exchange, new ArrayList<>()));
    if (isRetired && calls.remove(id) != null) {
      exchange.takeBack();
      return false;
    }
    write(WebSockets.BINARY, frame);
    exchange.written(next -> write(WebSockets.BINARY, FrameCodec.encode(next.apply(id))));
    exchange
        .response()
        .whenComplete((response, failure) -> {
          if (failure != null && calls.remove(id) != null) {
            write(WebSockets.BINARY, FrameCodec.encode(new Frame.Cancel(id)));
          }
        });
    return true;
  }

  /** Completes when the node has named its operations, and fails if the link ends before that. */
  CompletableFuture<Void> welcomed() {
    return welcomed;
  }

  @Override
  public long lastHeard() {
    return lastHeard;
  }

  @Override
  public boolean isSuperseded() {
    return isRetired;
  }

  private void write(int opcode, ByteBuffer payload) {
    ByteBuffer message = WebSockets.ofClient(opcode, payload);
    lastWritten = System.nanoTime();
    try {
      writing.lock();
      try {
        unwritten.add(message);
        if (!isBackedUp) {
          flush();
        }
      } finally {
        writing.unlock();
      }
    } catch (IOException | RuntimeException e) {
      failSoon(e);
    }
  }

  /**
   * Leaves the failure to the thread that reads. A thread that writes holds the lock of its call,
   * so two that failed each other's calls would wait forever.
   */
  private void failSoon(Exception why) {
    isRetired = true;
    writeFailure = why;
    if (key == null) {
      return; // it has no calls yet, and the next sweep ends it
    }
    try {
      key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
      watch.wakeUp();
    } catch (CancelledKeyException e) {
      // the link has failed already
    }
  }

  private void flush() throws IOException {
    while (!unwritten.isEmpty() && route.conduit().write(unwritten.peek())) {
      unwritten.poll();
    }
    if (isBackedUp == unwritten.isEmpty()) {
      isBackedUp = !unwritten.isEmpty();
      key.interestOps(SelectionKey.OP_READ | (isBackedUp ? SelectionKey.OP_WRITE : 0));
      watch.wakeUp();
    }
  }

  @Override
  public void ready(SelectionKey its, ByteBuffer buffer) {
    if (writeFailure != null) {
      fail(writeFailure);
      return;
    }
    try {
      if (its.isWritable()) {
        writing.lock();
        try {
          flush();
        } finally {
          writing.unlock();
        }
      }
      if (its.isReadable()) {
        boolean isOpen = route.conduit().read(buffer.clear());
        reader.read(buffer.flip());
        if (!isOpen) {
          throw new EOFException("the link was closed by the node");
        }
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(e); // the thread has to live on for the other sockets
    }
  }

  private void received(int opcode, ByteBuffer payload) throws IOException {
    lastHeard = System.nanoTime();
    isInDoubt = false;
    if (isSilent) {
      isSilent = false;
      pongNanos = Math.min(2 * pongNanos, MAX_PONG_NANOS);
    }
    switch (opcode) {
      case WebSockets.BINARY -> receivedPart(payload);
      case WebSockets.PING -> {
        if (!isBackedUp) {
          write(WebSockets.PONG, payload);
        }
      }
      case WebSockets.CLOSE -> {
        writeClose();
        throw new EOFException("the link was closed by the node");
      }
      default -> {} // a pong is only a sign of life
    }
  }

  private void receivedPart(ByteBuffer payload) throws ProtocolException {
    Pending call = calls.get(parts.callOf(payload));
    if (call != null) {
      call.exchange().received();
    }
    Frame frame = parts.join(payload);
    if (frame instanceof Frame.Welcome first) {
      welcome = first;
      welcomed.complete(null);
    } else if (frame instanceof Frame.Note note
        && call != null
        && call.exchange().notes() != null) {
      List<PushedMessage> pushed = List.copyOf(call.pushed());
      call.pushed().clear();
      call.exchange().notes().heard(note.json(), pushed);
    } else if (frame instanceof Frame.Push push && call != null) {
      if (call.pushed().size() == MAX_PUSHED) {
        throw new ProtocolException("the node pushes more than " + MAX_PUSHED + " messages");
      }
      call.pushed().add(push.message());
    } else if (frame instanceof Frame.Reply reply && calls.remove(reply.id()) != null) {
      replied(call, reply);
    }
  }

  private void replied(Pending call, Frame.Reply reply) {
    if (reply.isLeaving()) {
      isRetired = true;
    }
    if (reply.status() >= Response.SERVER_ERROR) {
      avoidPeer();
    }
    if (reply.status() == Frame.Reply.DECLINED && call.exchange().notes() != null) {
      call.exchange().response().completeExceptionally(new ConnectException("declined"));
    } else if (reply.status() == Frame.Reply.DECLINED) {
      call.exchange().takeBack();
      pool.send(call.exchange());
    } else {
      Optional<String> retryAfter = Optional.of(reply.retryAfter()).filter(it -> !it.isEmpty());
      call.exchange()
          .response()
          .complete(new Response(reply.status(), retryAfter, reply.json(), call.pushed()));
    }
  }

  @Override
  public void distrust(long since) {
    doubt(System.nanoTime());
  }

  private void doubt(long now) {
    if (!isInDoubt && !isClosed && now - doubtedSince >= MIN_PING_GAP_NANOS) {
      doubtedSince = now;
      isInDoubt = true;
      write(WebSockets.PING, ByteBuffer.allocate(0));
      watch.sweepSoon();
    }
  }

  @Override
  public void avoidPeer() {
    peer.dialer().avoid(route.peer());
    if (System.nanoTime() - opened >= MIN_AGE_NANOS) {
      hasFailed = true;
    }
  }

  /** Pings a quiet link, which keeps it open in proxies, and ends one that is no longer of use. */
  void sweep(long now) {
    if (key == null) {
      return;
    }
    isOld = now - opened >= MAX_AGE_NANOS;
    if (calls.isEmpty() && now - lastUsed >= MAX_UNUSED_NANOS) {
      isRetired = true;
    }
    if (isRetired && calls.isEmpty() && !isSilent) {
      writeClose();
      fail(new ClosedChannelException());
    } else if (isInDoubt) {
      judge(now);
    } else if (now - lastHeard >= PING_NANOS) {
      doubt(now);
    } else if (now - lastWritten >= PING_NANOS) {
      write(WebSockets.PING, ByteBuffer.allocate(0)); // a node ends a link that says nothing
    }
  }

  /** Decides what a missing pong means. The ping may be behind a large request on a slow line. */
  private void judge(long now) {
    long upload =
        calls.values().stream()
            .mapToLong(it -> it.exchange().request().uploadNanos())
            .max()
            .orElse(0);
    long silence = now - doubtedSince - upload;
    if (silence >= MAX_SILENCE_NANOS) {
      fail(silence());
    } else if (silence >= pongNanos && !isSilent) {
      isSilent = true;
      pool.distrust(route.peer(), doubtedSince);
    }
    watch.sweepSoon();
  }

  /** Says that the link ends, since a gateway counts an end without that as an error. */
  void writeClose() {
    if (key != null) {
      write(WebSockets.CLOSE, WebSockets.closing(WebSockets.NORMAL_CLOSURE));
    }
  }

  /** Closes the link and fails its exchanges. */
  void fail(Throwable why) {
    isRetired = true;
    isClosed = true;
    route.conduit().close();
    watch.wakeUp(); // which releases the socket
    onClosed.accept(this);
    welcomed.completeExceptionally(why);
    failCalls(why, any -> true);
  }

  private void failCalls(Throwable why, Predicate<Exchange> which) {
    for (Integer id : List.copyOf(calls.keySet())) {
      Pending call = calls.get(id);
      if (call != null && which.test(call.exchange()) && calls.remove(id) != null) {
        call.exchange().response().completeExceptionally(why);
      }
    }
  }
}
