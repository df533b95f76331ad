package selaras.web.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import selaras.async.CallBatch;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.FrameParts;
import selaras.link.PushedMessage;
import selaras.link.WebSockets;

/**
 * What a link has yet to write. The replies take turns, so that a long one delays no short one, and
 * those that wait share a write. One thread at a time writes. Thread-safe.
 */
final class OutgoingFrames {
  /** The characters that may wait for one link, before its further calls are declined. */
  private static final long MAX_CHARS = 8 << 20;

  /** The same for all links together. */
  static final long MAX_CHARS_OF_ALL = Runtime.getRuntime().maxMemory() / 8;

  private static final int TURN_BYTES = Frame.MAX_PART_BYTES + WebSockets.MAX_HEAD_BYTES;

  private final LinkSocket socket;
  private final Executor writers;
  private final AtomicLong charsOfAllLinks;
  private final Runnable endLink;
  private final Runnable flush = this::writeSoon;

  /** The bytes to write next, and the parcels that end with them. Only for the writing thread. */
  private final ByteBuffer buffer = ByteBuffer.allocate(2 * TURN_BYTES);

  private final List<Parcel> ending = new ArrayList<>();

  private final Deque<Parcel> waiting = new ArrayDeque<>();
  private long chars;
  private ByteBuffer pong;
  private boolean isWriting;
  private boolean isClosed;

  /** The status of the Close that is written before the link ends, or 0. */
  private int closeStatus;

  /** The frames of one call, which are encoded when their turn has come. */
  private static final class Parcel {
    final Frame last;
    final Iterator<PushedMessage> messages;
    final long chars;
    final Runnable atEnd;
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean isAtLast;

    Parcel(List<PushedMessage> messages, Frame last, Runnable atEnd) {
      this.last = last;
      this.messages = messages.iterator();
      this.atEnd = atEnd;
      long all =
          switch (last) {
            case Frame.Reply reply -> reply.json().length();
            case Frame.Note note -> note.json().length();
            default -> 0;
          };
      for (PushedMessage message : messages) {
        all += message.content().length();
        for (PushedMessage.Property property : message.properties()) {
          all += property.text().length();
        }
      }
      this.chars = all;
    }

    boolean isDone() {
      return isAtLast && !current.hasRemaining();
    }

    ByteBuffer next() {
      if (!current.hasRemaining()) {
        isAtLast = !messages.hasNext();
        current = FrameCodec.encode(isAtLast ? last : new Frame.Push(last.id(), messages.next()));
      }
      return FrameParts.next(last.id(), current);
    }
  }

  /**
   * @param writers has a thread for each link that writes
   */
  OutgoingFrames(
      LinkSocket socket, Executor writers, AtomicLong charsOfAllLinks, Runnable endLink) {
    this.socket = socket;
    this.writers = writers;
    this.charsOfAllLinks = charsOfAllLinks;
    this.endLink = endLink;
  }

  /**
   * Adds the frames of a call. The replies of one {@link CallBatch} share a write. Does not block.
   *
   * @param atEnd runs when they are written or the link has ended
   */
  void add(List<PushedMessage> messages, Frame last, Runnable atEnd) {
    Parcel parcel = new Parcel(messages, last, atEnd);
    if (isFull()
        && parcel.chars > TURN_BYTES
        && charsOfAllLinks.get() + parcel.chars >= MAX_CHARS_OF_ALL) {
      endLink.run(); // calls that were taken earlier would otherwise use up the room of all links
    }
    boolean isLate;
    synchronized (this) {
      count(parcel.chars);
      isLate = isClosed;
      if (!isLate) {
        waiting.add(parcel);
      }
    }
    if (isLate) {
      end(parcel);
    } else {
      CallBatch.current().ifPresentOrElse(batch -> batch.flushAtEnd(flush), flush);
    }
  }

  /** Answers a ping. Only the latest one needs an answer. */
  void pong(ByteBuffer ping) {
    synchronized (this) {
      pong = ByteBuffer.allocate(ping.remaining()).put(ping).flip();
    }
    writeSoon();
  }

  /** Writes a Close instead of what waits, and then ends the link. */
  void writeClose(int status) {
    synchronized (this) {
      closeStatus = status;
    }
    writeSoon();
  }

  synchronized int closeStatus() {
    return closeStatus;
  }

  synchronized boolean isFull() {
    return chars >= MAX_CHARS;
  }

  boolean areAllFull() {
    return charsOfAllLinks.get() >= MAX_CHARS_OF_ALL;
  }

  private void writeSoon() {
    try {
      if (beginWriting()) {
        writers.execute(this::write);
      }
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      endLink.run(); // throwing would hurt the other links of the batch
    }
  }

  private synchronized boolean beginWriting() {
    boolean begins = !isWriting && hasMore();
    isWriting |= begins;
    return begins;
  }

  private boolean hasMore() {
    return !isClosed && (pong != null || closeStatus != 0 || !waiting.isEmpty());
  }

  private synchronized boolean goesOn() {
    isWriting = hasMore();
    return isWriting;
  }

  private void write() {
    do {
      try {
        writeTurn();
      } catch (IOException | RuntimeException | Error e) {
        endLink.run();
      } finally {
        ending.forEach(this::end);
        ending.clear();
      }
    } while (goesOn());
  }

  private void writeTurn() throws IOException {
    int status = closeStatus();
    if (status == 0) {
      fill();
      socket.write(buffer);
    } else {
      WebSockets.putOfNode(buffer.clear(), WebSockets.CLOSE, WebSockets.closing(status));
      socket.write(buffer.flip());
      endLink.run();
    }
  }

  private void fill() {
    buffer.clear();
    synchronized (this) {
      if (pong != null) {
        WebSockets.putOfNode(buffer, WebSockets.PONG, pong);
        pong = null;
      }
    }
    for (Parcel next; buffer.remaining() >= TURN_BYTES && (next = poll()) != null; ) {
      ending.add(next);
      do {
        WebSockets.putOfNode(buffer, WebSockets.BINARY, next.next());
      } while (buffer.remaining() >= TURN_BYTES && !next.isDone());
      if (!next.isDone() && putBack(next)) {
        ending.removeLast();
      }
    }
    buffer.flip();
  }

  private synchronized Parcel poll() {
    return waiting.poll();
  }

  /** The later parcels of a subscription stay behind this one, since they have the same id. */
  private synchronized boolean putBack(Parcel parcel) {
    if (isClosed) {
      return false;
    }
    List<Parcel> ofSameCall = new ArrayList<>(List.of(parcel));
    if (parcel.last instanceof Frame.Note) {
      waiting.removeIf(it -> it.last.id() == parcel.last.id() && ofSameCall.add(it));
    }
    return waiting.addAll(ofSameCall);
  }

  private void end(Parcel parcel) {
    count(-parcel.chars);
    parcel.atEnd.run();
  }

  private synchronized void count(long more) {
    chars += more;
    charsOfAllLinks.addAndGet(more);
  }

  /** Drops what is not written. */
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    for (Parcel next = poll(); next != null; next = poll()) {
      end(next);
    }
  }
}
