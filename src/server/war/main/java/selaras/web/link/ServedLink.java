package selaras.web.link;

import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import selaras.async.CallBatch;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.WebSocketReader;
import selaras.link.WebSockets;
import selaras.queue.dispatch.ByteWindow;
import selaras.web.http.Attachments;
import selaras.web.http.Call;
import selaras.web.http.UnderOverload.Priority;

/** One link: reads its frames, and has its calls served. Thread-safe. */
final class ServedLink {
  private static final System.Logger LOG = System.getLogger(ServedLink.class.getName());

  /** The calls of a link whose replies are not written. A client sends further ones by HTTP. */
  private static final int MAX_CALLS = 2_000;

  /** The calls that have not begun, after which a link is not read for a while. */
  private static final int MAX_PASSED_ON = 32;

  /** The calls in batches that wait for Redis. This many fill two round trips. */
  static final int MAX_EXECUTING = 128;

  private static final int MAX_BATCH = 32;
  private static final int READ_BYTES = 32 << 10;

  /** After a thread was blocked, the calls are left to other threads for this long. */
  private static final Duration CAUTION = Duration.ofSeconds(3);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
  private static final Duration MAX_CLOSING = Duration.ofSeconds(1);

  private final WebConnection connection;
  private final LinkSocket socket;
  private final OutgoingFrames outbox;
  private final LinkRequest.Handshake handshake;
  private final CallServer server;
  private final OpenLinks links;
  private final Map<Integer, OpenCall> calls = new ConcurrentHashMap<>();
  private final ByteWindow window = new ByteWindow();
  private final Semaphore unwritten = new Semaphore(MAX_CALLS);
  private final Semaphore passedOn = new Semaphore(MAX_PASSED_ON);
  private final Semaphore executing = new Semaphore(MAX_EXECUTING);
  private final Queue<Arrived> arrived = new ConcurrentLinkedQueue<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
  private final WebSocketReader reader =
      new WebSocketReader(Frame.MAX_CALL_BYTES, true, this::received);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private volatile long cautiousUntil = System.nanoTime();

  /** The calls before a Close are still begun, and nothing after it counts. */
  private volatile boolean isClosedByClient;

  /** Whether no reply can reach the client any more. Its acknowledgements still count. */
  private volatile boolean isHungUp;

  /** A call or a note that has not been served yet. */
  private record Arrived(Runnable serve, BooleanSupplier isFinishing) {}

  ServedLink(
      WebConnection connection,
      LinkSocket socket,
      LinkRequest.Handshake handshake,
      CallServer server,
      OpenLinks links) {
    this.connection = connection;
    this.socket = socket;
    this.outbox = new OutgoingFrames(socket, links.threads, links.unwrittenChars, this::endWriting);
    this.handshake = handshake;
    this.server = server;
    this.links = links;
  }

  /** Starts the link, and returns its end. */
  CompletableFuture<Void> start(Frame.Welcome welcome) {
    outbox.add(List.of(), welcome, outbox.route(welcome.id(), 0, false), () -> {});
    links.threads.execute(this::read);
    return ended;
  }

  /** Reads and serves until the link ends, or another thread has taken over. */
  private void read() {
    try {
      while (!ended.isDone()) {
        if (arrived.isEmpty() && isClosedByClient) {
          closeWith(WebSockets.NORMAL_CLOSURE);
          return;
        } else if (arrived.isEmpty()) {
          readFrames();
        } else if (System.nanoTime() - cautiousUntil < 0) {
          passOn();
        } else if (!serveBatch()) {
          return;
        }
      }
    } catch (ProtocolException e) {
      if (links.mayLogRefusal()) {
        LOG.log(
            Level.WARNING, "the link of {0} is closed: {1}", handshake.address(), e.getMessage());
      }
      closeWith(WebSockets.PROTOCOL_ERROR);
      return;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      LOG.log(Level.DEBUG, "a link has ended", e);
    }
    serveRestAndClose();
  }

  private void serveRestAndClose() {
    try {
      hangUp();
      CallBatch.include(() -> serveNext(arrived.size(), () -> true));
    } finally {
      close();
    }
  }

  /** After a failed write, gives the reader time for the frames that are still in the socket. */
  private void endWriting() {
    if (outbox.closeStatus() != 0) {
      close();
    } else {
      hangUp();
      closeSoon();
    }
  }

  private void hangUp() {
    isHungUp = true;
    calls.values().forEach(OpenCall::hangUp);
    outbox.close();
  }

  private void readFrames() throws IOException {
    socket.read(buffer.clear());
    reader.read(buffer.flip());
  }

  /** Cancels the calls at once, and ends the link when it has said why, or has failed to. */
  private void closeWith(int status) {
    outbox.writeClose(status);
    calls.values().forEach(OpenCall::hangUp);
    closeSoon();
  }

  private void closeSoon() {
    CompletableFuture.delayedExecutor(MAX_CLOSING.toSeconds(), TimeUnit.SECONDS, links.threads)
        .execute(this::close);
  }

  private void received(int opcode, ByteBuffer payload) throws IOException {
    if (isClosedByClient) {
      return;
    }
    switch (opcode) {
      case WebSockets.BINARY -> received(FrameCodec.decode(payload));
      case WebSockets.PING -> outbox.pong(payload);
      case WebSockets.CLOSE -> isClosedByClient = true;
      default -> {} // a pong needs no answer
    }
  }

  private void received(Frame frame) throws ProtocolException {
    OpenCall call = calls.get(frame.id());
    switch (frame) {
      case Frame.Cancel it -> Optional.ofNullable(call).ifPresent(OpenCall::hangUp);
      case Frame.EndWait it -> Optional.ofNullable(call).ifPresent(OpenCall::endWait);
      case Frame.Note note -> {
        if (call != null) {
          call.incoming().add(note.json());
          arrived.add(new Arrived(call.incoming()::deliver, () -> true));
        }
      }
      case Frame.Ask ask -> received(ask);
      default -> throw new ProtocolException("it has sent a frame of a node");
    }
  }

  private void received(Frame.Ask ask) throws ProtocolException {
    OpenCall call = new OpenCall(new CallNotes(ask, outbox), window);
    if (!unwritten.tryAcquire() || calls.putIfAbsent(ask.id(), call) != null) {
      throw new ProtocolException("it has over " + MAX_CALLS + " open calls, or two with one id");
    }
    if (isHungUp) {
      call.hangUp();
    }
    arrived.add(new Arrived(() -> serve(ask, call), () -> server.priorityOf(ask).finishesWork()));
  }

  /** Returns false if this thread was blocked for so long that another one reads now. */
  private boolean serveBatch() throws InterruptedException {
    int count = Math.min(arrived.size(), MAX_BATCH);
    if (!executing.tryAcquire(count, links.blockedAfter.toNanos(), TimeUnit.NANOSECONDS)) {
      beCautious();
      return true;
    }
    AtomicBoolean isReader = new AtomicBoolean(true);
    links
        .batches
        .collect(() -> serveNext(count, isReader::get), () -> replaceReader(isReader))
        .whenComplete((executed, failure) -> executing.release(count));
    return isReader.getAndSet(false);
  }

  private void serveNext(int count, BooleanSupplier mayGoOn) {
    Arrived next;
    for (int i = 0; i < count && mayGoOn.getAsBoolean() && (next = arrived.poll()) != null; i++) {
      next.serve().run();
    }
  }

  private void replaceReader(AtomicBoolean isReader) {
    if (isReader.getAndSet(false)) {
      beCautious();
      links.threads.execute(this::read);
    }
  }

  private void beCautious() {
    cautiousUntil = System.nanoTime() + CAUTION.toNanos();
  }

  private void passOn() throws InterruptedException, IOException {
    if (!passedOn.tryAcquire(MAX_PAUSE.toSeconds(), TimeUnit.SECONDS)) {
      throw new IOException("no thread has served a call");
    }
    Arrived next = arrived.poll();
    if (next == null) {
      passedOn.release();
      return;
    }
    (next.isFinishing().getAsBoolean() ? links.finishers : links.servers)
        .execute(() -> {
          passedOn.release();
          next.serve().run();
        });
  }

  private void serve(Frame.Ask ask, OpenCall open) {
    Attachments attachments = new Attachments(ask);
    Call call = new Call(new LinkRequest(handshake, ask), open, links.bodies);
    call.attach(attachments);
    call.prioritize(server.priorityOf(ask));
    CallServer.Replies replies =
        (reply, atEnd) -> {
          calls.remove(reply.id());
          outbox.add(
              attachments.pushed(),
              reply.json().length() > Frame.MAX_PART_BYTES
                      && outbox.isFull()
                      && call.priority() == Priority.READ_ONLY
                  ? Frame.Reply.declined(ask.id())
                  : reply,
              outbox.route(ask.id(), 0, ask.interleaves()),
              () -> {
                open.answered();
                unwritten.release();
                atEnd.run();
              });
        };
    if ((!open.isOpen() || outbox.isFull() || outbox.areAllFull())
        && call.priority() != Priority.ALWAYS_EXECUTE) {
      replies.send(Frame.Reply.declined(ask.id()), () -> {});
      return;
    }
    server.serve(ask.id(), call, replies);
  }

  /** Ends the link, and cancels the calls that wait. */
  void close() {
    if (ended.complete(null)) {
      hangUp();
      try (connection) {
        socket.release();
      } catch (Exception e) {
        LOG.log(Level.DEBUG, "a link was not closed", e);
      }
    }
  }
}
