package selaras.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import selaras.content.Content;

/** Converts between a frame and its bytes. */
public final class FrameCodec {
  /** The bytes of the type and the id, with which each frame begins. */
  static final int HEAD_BYTES = 5;

  /** The type of a frame that has the next bytes of a large one. */
  static final byte PART = 6;

  /** The type of the frame with the last of them. */
  static final byte LAST_PART = 7;

  private static final byte WELCOME = 1;
  private static final byte ASK = 2;
  private static final byte CANCEL = 3;
  private static final byte PUSH = 4;
  private static final byte REPLY = 5;
  private static final byte END_WAIT = 8;
  private static final byte NOTE = 9;

  /** The bits among the features of a welcome or an ask. */
  private static final int KNOWS_BYTES = 1;

  private static final int INTERLEAVES = 2;

  /** Begins a content that is bytes. No UTF-8 has this byte. */
  private static final byte BYTES_FOLLOW = (byte) 0xFF;

  /** The maximum number of entries of a list, each of which takes more memory than bytes. */
  private static final int MAX_ENTRIES = 10_000;

  private FrameCodec() {}

  /** Returns a buffer on the heap with the bytes of a frame. */
  public static ByteBuffer encode(Frame frame) {
    Out out =
        switch (frame) {
          case Frame.Push it ->
              message(new Out(PUSH, it, expectedBytes(it.message().content())), it.message());
          case Frame.Reply it ->
              new Out(REPLY, it, it.json().length())
                  .number(it.status())
                  .text(it.retryAfter())
                  .number(it.isLeaving() ? 1 : 0)
                  .text(it.json());
          case Frame.Ask it -> ask(it);
          case Frame.Note it -> new Out(NOTE, it, it.json().length()).text(it.json());
          case Frame.Welcome it ->
              new Out(WELCOME, it, 0)
                  .texts(it.operations())
                  .number(it.knowsBytes() ? KNOWS_BYTES : 0);
          case Frame.Cancel it -> new Out(CANCEL, it, 0);
          case Frame.EndWait it -> new Out(END_WAIT, it, 0);
        };
    return out.bytes.flip();
  }

  private static Out ask(Frame.Ask it) {
    int chars = it.json().length();
    for (Content content : it.contents()) {
      chars += Integer.BYTES + expectedBytes(content);
    }
    Out out = new Out(ASK, it, chars).text(it.method()).text(it.target());
    out.text(it.authorization()).text(it.json()).number(it.contents().size());
    it.contents().forEach(out::content);
    out.number(it.credit());
    return out.number((it.knowsBytes() ? KNOWS_BYTES : 0) | (it.interleaves() ? INTERLEAVES : 0));
  }

  private static int expectedBytes(Content content) {
    return content.bytes().map(bytes -> bytes.length + 1).orElse(content.length());
  }

  private static Out message(Out out, PushedMessage it) {
    out.text(it.id())
        .text(it.receipt())
        .number(it.deliveries())
        .text(it.key())
        .number(it.priority());
    out.room(Long.BYTES).putLong(it.expiresAt());
    out.text(it.traceparent()).text(it.tracestate()).number(it.properties().size());
    for (PushedMessage.Property property : it.properties()) {
      out.text(property.name()).text(property.type()).text(property.text());
    }
    out.content(it.content()).text(it.name());
    return it.jobId().isEmpty() ? out : out.text(it.jobId());
  }

  /**
   * Reads a frame from a buffer on the heap. Bytes after its last field are left to later versions.
   */
  public static Frame decode(ByteBuffer in) throws ProtocolException {
    try {
      byte type = in.get();
      int id = in.getInt();
      return switch (type) {
        case WELCOME -> new Frame.Welcome(texts(in), has(in, KNOWS_BYTES));
        case ASK ->
            new Frame.Ask(
                id,
                text(in),
                text(in),
                text(in),
                text(in),
                contents(in),
                in.getInt(),
                has(in, KNOWS_BYTES),
                has(in, INTERLEAVES));
        case CANCEL -> new Frame.Cancel(id);
        case END_WAIT -> new Frame.EndWait(id);
        case NOTE -> new Frame.Note(id, text(in));
        case PUSH -> new Frame.Push(id, message(in));
        case REPLY -> new Frame.Reply(id, in.getInt(), text(in), in.getInt() != 0, text(in));
        default -> throw new ProtocolException("a frame has the unknown type " + type);
      };
    } catch (BufferUnderflowException e) {
      throw new ProtocolException("a frame is shorter than its fields");
    }
  }

  /** Returns the id in the bytes of a frame or a part, or 0 if they are too few. */
  public static int idOf(ByteBuffer in) {
    return in.remaining() < HEAD_BYTES ? 0 : in.getInt(in.position() + 1);
  }

  private static PushedMessage message(ByteBuffer in) throws ProtocolException {
    return new PushedMessage(
        text(in),
        text(in),
        in.getInt(),
        text(in),
        in.getInt(),
        in.getLong(),
        text(in),
        text(in),
        properties(in),
        content(in),
        in.hasRemaining() ? text(in) : "",
        in.hasRemaining() ? text(in) : "");
  }

  private static List<PushedMessage.Property> properties(ByteBuffer in) throws ProtocolException {
    List<PushedMessage.Property> all = new ArrayList<>();
    for (int left = length(in, MAX_ENTRIES); left > 0; left--) {
      all.add(new PushedMessage.Property(text(in), text(in), text(in)));
    }
    return all;
  }

  /** Reads a bit of the last field, before which the frames of release 0.5 end. */
  private static boolean has(ByteBuffer in, int feature) {
    return in.remaining() >= Integer.BYTES && (in.getInt(in.position()) & feature) != 0;
  }

  private static List<Content> contents(ByteBuffer in) throws ProtocolException {
    List<Content> all = new ArrayList<>();
    for (int left = length(in, MAX_ENTRIES); left > 0; left--) {
      all.add(content(in));
    }
    return all;
  }

  private static Content content(ByteBuffer in) throws ProtocolException {
    int start = in.position();
    int length = length(in, in.remaining() - Integer.BYTES);
    if (length == 0 || in.get() != BYTES_FOLLOW) {
      return Content.ofJson(text(in.position(start)));
    }
    byte[] bytes = new byte[length - 1];
    in.get(bytes);
    return Content.ofBytes(bytes);
  }

  private static List<String> texts(ByteBuffer in) throws ProtocolException {
    List<String> all = new ArrayList<>();
    for (int left = length(in, MAX_ENTRIES); left > 0; left--) {
      all.add(text(in));
    }
    return all;
  }

  private static String text(ByteBuffer in) throws ProtocolException {
    int length = length(in, in.remaining() - Integer.BYTES);
    if (length == 0) {
      return "";
    }
    int from = in.arrayOffset() + in.position();
    String text = new String(in.array(), from, length, UTF_8);
    boolean mayHaveWrongByte = text.indexOf('\uFFFD') >= 0;
    if (mayHaveWrongByte
        && !Arrays.equals(
            text.getBytes(UTF_8), Arrays.copyOfRange(in.array(), from, from + length))) {
      throw new ProtocolException("a frame has a text that is not UTF-8");
    }
    in.position(in.position() + length);
    return text;
  }

  private static int length(ByteBuffer in, int max) throws ProtocolException {
    int length = in.getInt();
    if (length < 0 || length > max) {
      throw new ProtocolException("a frame has a field of the length " + length);
    }
    return length;
  }

  /** The bytes of a frame that is being written. */
  private static final class Out {
    private static final int OTHER_FIELDS_BYTES = 320;

    ByteBuffer bytes;

    Out(byte type, Frame frame, int expectedChars) {
      bytes = ByteBuffer.allocate(OTHER_FIELDS_BYTES + expectedChars).put(type).putInt(frame.id());
    }

    ByteBuffer room(int count) {
      if (bytes.remaining() < count) {
        bytes =
            ByteBuffer.allocate(bytes.position() + count + bytes.capacity() / 2).put(bytes.flip());
      }
      return bytes;
    }

    Out number(int number) {
      room(Integer.BYTES).putInt(number);
      return this;
    }

    Out text(String text) {
      byte[] encoded = text.getBytes(UTF_8);
      room(Integer.BYTES + encoded.length).putInt(encoded.length).put(encoded);
      return this;
    }

    Out content(Content content) {
      byte[] raw = content.bytes().orElse(null);
      if (raw == null) {
        return text(content.json());
      }
      room(Integer.BYTES + 1 + raw.length).putInt(1 + raw.length).put(BYTES_FOLLOW).put(raw);
      return this;
    }

    Out texts(List<String> texts) {
      number(texts.size());
      texts.forEach(this::text);
      return this;
    }
  }
}
