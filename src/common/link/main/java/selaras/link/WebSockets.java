package selaras.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;

/** The handshake of WebSocket, and the writing of its messages (RFC 6455). */
public final class WebSockets {
  public static final String VERSION = "13";

  /** The most bytes before a payload. */
  public static final int MAX_HEAD_BYTES = 14;

  public static final int BINARY = 2;
  public static final int CLOSE = 8;
  public static final int PING = 9;
  public static final int PONG = 10;

  public static final int NORMAL_CLOSURE = 1000;
  public static final int PROTOCOL_ERROR = 1002;

  static final int FINAL = 0x80;
  static final int MASKED = 0x80;
  static final int SHORT_LENGTH = 126;
  static final int LONG_LENGTH = 127;

  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Whoever can foresee a mask can choose the bytes that a proxy sees. */
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Masks are drawn in bulk, since all users of a SecureRandom in a process share one lock. */
  private static final ByteBuffer MASKS = ByteBuffer.allocate(4096).position(4096);

  private WebSockets() {}

  /** Returns a value for the header {@code Sec-WebSocket-Key}. */
  public static String newKey() {
    byte[] key = new byte[16];
    RANDOM.nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  /** Returns the value of {@code Sec-WebSocket-Accept} for a key. */
  public static String accept(String key) {
    try {
      return Base64.getEncoder()
          .encodeToString(
              MessageDigest.getInstance("SHA-1").digest((key + GUID).getBytes(US_ASCII)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }

  /** Returns the payload of a Close. */
  public static ByteBuffer closing(int status) {
    return ByteBuffer.allocate(Character.BYTES).putChar((char) status).flip();
  }

  /** Returns a message of a client, whose payload is masked. */
  public static ByteBuffer ofClient(int opcode, ByteBuffer payload) {
    ByteBuffer out = ByteBuffer.allocate(MAX_HEAD_BYTES + payload.remaining());
    int mask = nextMask();
    putHead(out, opcode, payload.remaining(), MASKED);
    int from = out.putInt(mask).position();
    applyMask(out.put(payload).flip(), from, out.limit(), mask);
    return out;
  }

  /** Adds a message of a node to a buffer. */
  public static void putOfNode(ByteBuffer out, int opcode, ByteBuffer payload) {
    putHead(out, opcode, payload.remaining(), 0);
    out.put(payload);
  }

  private static void putHead(ByteBuffer out, int opcode, int length, int masked) {
    out.put((byte) (FINAL | opcode));
    if (length < SHORT_LENGTH) {
      out.put((byte) (masked | length));
    } else if (length <= Character.MAX_VALUE) {
      out.put((byte) (masked | SHORT_LENGTH)).putChar((char) length);
    } else {
      out.put((byte) (masked | LONG_LENGTH)).putLong(length);
    }
  }

  static void applyMask(ByteBuffer bytes, int from, int to, int mask) {
    long twice = ((long) mask << Integer.SIZE) | Integer.toUnsignedLong(mask);
    long swapped = Long.reverseBytes(twice);
    byte[] array = bytes.array();
    int start = bytes.arrayOffset();
    int at = from;
    for (int last = to - Long.BYTES; at <= last; at += Long.BYTES) {
      LONGS.set(array, start + at, (long) LONGS.get(array, start + at) ^ swapped);
    }
    for (; at < to; at++) {
      twice = Long.rotateLeft(twice, Byte.SIZE);
      bytes.put(at, (byte) (bytes.get(at) ^ twice));
    }
  }

  private static synchronized int nextMask() {
    if (!MASKS.hasRemaining()) {
      RANDOM.nextBytes(MASKS.clear().array());
    }
    return MASKS.getInt();
  }
}
