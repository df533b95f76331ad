package selaras.link;

import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Splits large frames of a node into parts and joins them again, so that the frames of other calls
 * can be sent between them. For one thread at a time.
 */
public final class FrameParts {
  /** The limit of all frames that are incomplete. */
  private static final int MAX_BYTES = 256 << 20;

  private final Map<Integer, ByteArrayOutputStream> begun = new HashMap<>();

  /** The call of each begun frame whose parts have an id of their own. */
  private final Map<Integer, Integer> calls = new HashMap<>();

  private long bytes;

  /** Takes what is to be sent next of an encoded frame: all of it, or its next part. */
  public static ByteBuffer next(int id, ByteBuffer frame) {
    int room = Frame.MAX_PART_BYTES - FrameCodec.HEAD_BYTES;
    int count = Math.min(frame.remaining(), room);
    ByteBuffer next = frame.slice(frame.position(), count);
    frame.position(frame.position() + count);
    if (frame.limit() <= room) {
      return next;
    }
    byte type = frame.hasRemaining() ? FrameCodec.PART : FrameCodec.LAST_PART;
    return ByteBuffer.allocate(FrameCodec.HEAD_BYTES + count).put(type).putInt(id).put(next).flip();
  }

  /** Returns the id of the call that these bytes are for. To be asked before {@link #join}. */
  public int callOf(ByteBuffer in) throws ProtocolException {
    int id = FrameCodec.idOf(in);
    if (id >= 0 || !isPart(in)) {
      return id;
    }
    if (!begun.containsKey(id)) {
      int head = FrameCodec.HEAD_BYTES;
      calls.put(id, FrameCodec.idOf(in.slice(in.position() + head, in.remaining() - head)));
    }
    return calls.getOrDefault(id, id);
  }

  private static boolean isPart(ByteBuffer in) {
    byte type = in.remaining() < FrameCodec.HEAD_BYTES ? 0 : in.get(in.position());
    return type == FrameCodec.PART || type == FrameCodec.LAST_PART;
  }

  /** Returns the frame that these bytes are or complete, or null if more parts follow. */
  public Frame join(ByteBuffer in) throws ProtocolException {
    if (!isPart(in)) {
      return FrameCodec.decode(in);
    }
    int id = FrameCodec.idOf(in);
    int count = in.remaining() - FrameCodec.HEAD_BYTES;
    bytes += count;
    if (count == 0 || bytes > MAX_BYTES) {
      throw new ProtocolException("the parts of frames are empty or too large");
    }
    begun
        .computeIfAbsent(id, any -> new ByteArrayOutputStream())
        .write(in.array(), in.arrayOffset() + in.limit() - count, count);
    if (in.get(in.position()) == FrameCodec.PART) {
      return null;
    }
    byte[] whole = begun.remove(id).toByteArray();
    calls.remove(id);
    bytes -= whole.length;
    return FrameCodec.decode(ByteBuffer.wrap(whole));
  }
}
