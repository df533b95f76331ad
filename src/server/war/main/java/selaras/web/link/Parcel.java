package selaras.web.link;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import selaras.link.Frame;
import selaras.link.FrameCodec;
import selaras.link.FrameParts;
import selaras.link.PushedMessage;

/**
 * A reply or a note with the messages that come before it. They are encoded when their turn has
 * come. Only the thread that writes changes a parcel.
 */
final class Parcel {
  final Frame last;

  /** The parcels of a call are written in order within each lane. */
  final int lane;

  /** What it adds to the link's backlog. */
  final long chars;

  final Ending ending;
  private final int partId;
  private final Iterator<PushedMessage> messages;
  private ByteBuffer current = ByteBuffer.allocate(0);
  private int begunFrames;
  private boolean isAtLast;

  /** Learns that a parcel has left the link. */
  interface Ending {
    /**
     * @param mayHaveArrived false if the link has ended before its last frame was sent
     */
    void run(boolean mayHaveArrived);
  }

  /**
   * Where a parcel goes.
   *
   * @param partId the id in the parts of its large frames
   */
  record Route(int lane, int partId) {}

  Parcel(List<PushedMessage> messages, Frame last, Route route, long chars, Ending ending) {
    this.last = last;
    this.messages = messages.iterator();
    this.lane = route.lane();
    this.partId = route.partId();
    this.chars = chars;
    this.ending = ending;
  }

  boolean hasBegun() {
    return begunFrames > 0;
  }

  boolean isDone() {
    return isAtLast && !current.hasRemaining();
  }

  /** Returns whether the client has a message, which it would assign to the call's next note. */
  boolean hasPushed() {
    return begunFrames > 1 || (begunFrames == 1 && !isAtLast && !current.hasRemaining());
  }

  /** Returns its next frame, or the next part of a large one. */
  ByteBuffer next() {
    if (!current.hasRemaining()) {
      begunFrames++;
      isAtLast = !messages.hasNext();
      current = FrameCodec.encode(isAtLast ? last : new Frame.Push(last.id(), messages.next()));
    }
    return FrameParts.next(partId, current);
  }
}
