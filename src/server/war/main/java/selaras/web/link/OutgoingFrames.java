package selaras.web.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import selaras.async.CallBatch;
import selaras.link.Frame;
import selaras.link.PushedMessage;
import selaras.link.WebSockets;

/**
 * What a link has yet to write. The parcels {@linkplain ParcelTurns take turns}, and those that
 * wait share a write. One thread at a time writes. Thread-safe.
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

  private final ParcelTurns waiting = new ParcelTurns();
  private final AtomicInteger partIds = new AtomicInteger();

  /** The parcel that the writing thread is encoding, or null. */
  private Parcel current;

  private long chars;
  private ByteBuffer pong;
  private boolean isWriting;
  private boolean isClosed;

  /** The status of the Close that is written before the link ends, or 0. */
  private int closeStatus;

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
   * Returns the route of a call's parcels.
   *
   * @param interleaves whether the client lets the notes of different lanes overtake each other
   */
  Parcel.Route route(int callId, int lane, boolean interleaves) {
    return interleaves
        ? new Parcel.Route(lane, partIds.decrementAndGet() | Integer.MIN_VALUE)
        : new Parcel.Route(0, callId);
  }

  /**
   * Adds the last frames of a call. The replies of one {@link CallBatch} share a write. Does not
   * block.
   *
   * @param atEnd runs when they are written or the link has ended
   */
  void add(List<PushedMessage> messages, Frame last, Parcel.Route route, Runnable atEnd) {
    long size = last instanceof Frame.Reply reply ? reply.json().length() : 0;
    for (PushedMessage message : messages) {
      size += message.content().length();
      for (PushedMessage.Property property : message.properties()) {
        size += property.text().length();
      }
    }
    if (isFull() && size > TURN_BYTES && charsOfAllLinks.get() + size >= MAX_CHARS_OF_ALL) {
      endLink.run(); // calls that were taken earlier would otherwise use up the room of all links
    }
    add(new Parcel(messages, last, route, size, any -> atEnd.run()));
  }

  /** Adds a note. Its messages are not counted here, since the dispatcher has reserved them. */
  void addNote(
      List<PushedMessage> messages, Frame.Note note, Parcel.Route route, Parcel.Ending ending) {
    add(new Parcel(messages, note, route, 0, ending));
  }

  private void add(Parcel parcel) {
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
    for (Parcel next; buffer.remaining() >= TURN_BYTES && (next = beginTurn()) != null; ) {
      try {
        do {
          WebSockets.putOfNode(buffer, WebSockets.BINARY, next.next());
        } while (buffer.remaining() >= TURN_BYTES && !next.isDone());
      } finally {
        endTurn(next);
      }
    }
    buffer.flip();
  }

  private synchronized Parcel beginTurn() {
    current = waiting.isEmpty() ? null : waiting.first();
    return current;
  }

  private synchronized void endTurn(Parcel parcel) {
    current = null;
    if (!isClosed) {
      waiting.endTurn(parcel);
    }
    if (isClosed || parcel.isDone()) {
      ending.add(parcel);
    }
  }

  private void end(Parcel parcel) {
    count(-parcel.chars);
    parcel.ending.run(parcel.isDone());
  }

  private synchronized void count(long more) {
    chars += more;
    charsOfAllLinks.addAndGet(more);
  }

  /** Drops what is not written. */
  void close() {
    List<Parcel> dropped;
    synchronized (this) {
      isClosed = true;
      dropped = waiting.removeAll();
      dropped.remove(current); // its writer ends it
    }
    dropped.forEach(this::end);
  }
}
