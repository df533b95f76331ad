package selaras.web.http;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.NotSupportedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import selaras.input.Utf8;
import selaras.web.http.UnderOverload.Priority;

/**
 * Reads the text of request bodies: it receives their bytes up to the limit, decompresses them and
 * decodes them as UTF-8.
 *
 * <p>A parsed body takes up to fifty times its length in memory, if each of its values is only one
 * byte long. Therefore all large bodies together may only take a limited part of the heap: one part
 * for the bodies that are arriving, and another for the bodies that are being parsed. Small bodies
 * are not counted, since each thread of the server has at most one. Calls that finish work have a
 * small reserve beside each part.
 *
 * <p>Thread-safe.
 */
@Singleton
public class BodyReader {
  /**
   * The time within which a client has to send a body. The server also has a timeout for each
   * single read, which is set in preboot.asadmin.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String IDENTITY = "identity";

  /** The size in bytes above which a body is large, so that it needs a share of the heap. */
  private static final int LARGE_BYTES = 16_384;

  /**
   * The size of the heap divided by this number is how many bytes the large bodies that are being
   * parsed may have together.
   */
  private static final int PARSING_DIVISOR = 128;

  /** The same divisor for the large bodies that are still arriving. */
  private static final int ARRIVING_DIVISOR = 16;

  private static final int RESERVE_DIVISOR = 64;
  private static final long TIMEOUT_SECONDS = 5;
  private static final int MAX_WAITING = 32;
  private static final int MAX_OVERSIZED_WAITING = 4;

  final RequestLimits limits;
  private final LargeMessages largeMessages;
  private final Semaphore arriving;
  private final Semaphore parsing;
  private final Semaphore arrivingReserve;
  private final Semaphore parsingReserve;
  private final SendAdmission sends = new SendAdmission(System::nanoTime);

  /** Admits one body at a time that is over the usual limit. {@link Body} limits its values. */
  private final Semaphore oversized = new Semaphore(1, true);

  @Inject
  BodyReader(RequestLimits limits, LargeMessages largeMessages) {
    this.largeMessages = largeMessages;
    this.limits = limits;
    this.arriving =
        bytesOfHeap(
            ARRIVING_DIVISOR,
            Math.max(
                limits.bodyBytes(RequestLimits.TRANSACTIONS),
                limits.bodyBytes() + LargeMessages.inBase64(LargeMessages.MAX_BYTES)));
    this.parsing = bytesOfHeap(PARSING_DIVISOR, limits.bodyBytes());
    this.arrivingReserve = bytesOfHeap(RESERVE_DIVISOR, limits.bodyBytes());
    this.parsingReserve = new Semaphore(limits.bodyBytes());
  }

  /**
   * Returns a semaphore with a permit for each byte, and with enough permits for at least one body.
   */
  private static Semaphore bytesOfHeap(int divisor, int body) {
    long bytes = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / divisor);
    return new Semaphore((int) Math.max(bytes, body + 1));
  }

  /**
   * Reads a body that has to be JSON. Its content type, if it has one, was checked by the routing.
   */
  String readJson(Call call) {
    byte[] sent = receive(call);
    if (sent.length == 0) {
      throw Problem.badMember("body", "is required");
    }
    if (call.request().getContentType() == null) {
      throw new NotSupportedException();
    }
    if (call.priority() == Priority.SEND) {
      // only after the body has arrived, since an earlier refusal would break the connection
      call.endSend = sends.admit(call.path(), sent.length);
    }
    return text(sent, call);
  }

  /** Reads a body in any format, which may be empty. */
  String read(Call call) {
    return text(receive(call), call);
  }

  /**
   * Reads a body as it was sent. A body that is too long is cut off one byte after the limit. Fails
   * after the timeout, so that a client that sends very slowly does not block a thread.
   */
  private byte[] receive(Call call) {
    HttpServletRequest request = call.request();
    long start = System.nanoTime();
    long length = request.getContentLengthLong();
    try {
      long cutOff = limitOf(call) + 1L;
      int maxBytes = (int) (length < 0 ? cutOff : Math.min(length, cutOff));
      byte[] body = readAll(call, request.getInputStream(), maxBytes, start);
      return length < 0 && body.length == cutOff ? resume(call, body, start) : body;
    } catch (IOException e) {
      checkTimeout(start);
      throw Problem.clientGone();
    }
  }

  /** Reads more of a chunked body that was cut off, if its limit has just been raised. */
  private byte[] resume(Call call, byte[] begun, long start) throws IOException {
    largeMessages.refreshRoom(call);
    if (begun.length > limitOf(call)) {
      return begun;
    }
    var whole =
        new SequenceInputStream(new ByteArrayInputStream(begun), call.request().getInputStream());
    return readAll(call, whole, limitOf(call) + 1, start);
  }

  private int limitOf(Call call) {
    return limits.bodyBytes(call.path()) + call.extraBodyBytes;
  }

  private static void checkSize(byte[] bytes, int limit) {
    if (bytes.length > limit) {
      throw Problem.tooLarge("body", bytes.length, limit);
    }
  }

  /**
   * Returns the text of a body that will be parsed, and reserves heap for that until {@link
   * Call#releaseBody}. The limit applies to the compressed and to the uncompressed bytes.
   */
  private String text(byte[] sent, Call call) {
    byte[] bytes = uncompressed(sent, call);
    reserveHeap(bytes.length, call);
    try {
      return Utf8.decode(bytes);
    } catch (Utf8.NotUtf8Exception e) {
      throw Problem.badMember("body", e.getMessage());
    }
  }

  private byte[] uncompressed(byte[] sent, Call call) {
    String contentEncoding = call.request().getHeader("Content-Encoding");
    int limit = limitOf(call);
    checkSize(sent, limit);
    String encoding = contentEncoding == null ? IDENTITY : contentEncoding.strip();
    if (encoding.isEmpty() || encoding.equalsIgnoreCase(IDENTITY)) {
      return sent;
    }
    if (!encoding.equalsIgnoreCase("gzip") && !encoding.equalsIgnoreCase("x-gzip")) {
      throw Problem.of(
              415,
              "unsupported media type",
              "the Content-Encoding " + encoding + " is not supported; send gzip or none")
          .header("Accept-Encoding", "gzip");
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(sent))) {
      byte[] bytes = readAll(call, in, limit + 1, System.nanoTime());
      checkSize(bytes, limit);
      return bytes;
    } catch (IOException e) {
      throw Problem.badMember("body", "is not gzip, although its Content-Encoding says so");
    }
  }

  private byte[] readAll(Call call, InputStream in, int maxBytes, long start) throws IOException {
    byte[] body = new byte[Math.min(maxBytes, LARGE_BYTES)];
    int size = fill(in, body, 0, start);
    int reserved = 0;
    Semaphore share = arriving;
    try {
      while (size == body.length && size < maxBytes) {
        int larger = Math.min(2 * size, maxBytes);
        if (!share.tryAcquire(larger - reserved)) {
          if (!call.priority().finishesWork() || !arrivingReserve.tryAcquire(larger)) {
            throw tooMany();
          }
          share.release(reserved);
          share = arrivingReserve;
        }
        reserved = larger;
        body = Arrays.copyOf(body, larger);
        size = fill(in, body, size, start);
      }
    } finally {
      share.release(reserved);
    }
    return size == body.length ? body : Arrays.copyOf(body, size);
  }

  /**
   * Reads until the array is full or the body ends, and returns how many bytes of the array are
   * used.
   */
  private static int fill(InputStream in, byte[] body, int from, long start) throws IOException {
    int size = from;
    for (int count;
        size < body.length && (count = in.read(body, size, body.length - size)) >= 0; ) {
      size += count;
      checkTimeout(start);
    }
    return size;
  }

  private static void checkTimeout(long start) {
    if (System.nanoTime() - start > TIMEOUT.toNanos()) {
      throw Problem.of(
          408, "too slow", "body: did not arrive within " + TIMEOUT.toSeconds() + " s");
    }
  }

  /** Reserves a share of the heap for a large body, and blocks until there is enough. */
  private void reserveHeap(int bytes, Call call) {
    if (bytes <= LARGE_BYTES) {
      return;
    }
    call.isOversized = bytes > limits.bodyBytes();
    if (call.isOversized) {
      awaitHeap(call, oversized, 1, MAX_OVERSIZED_WAITING);
    } else if (parsing.tryAcquire(bytes)) {
      call.releaseHeap = () -> parsing.release(bytes);
    } else {
      awaitHeap(
          call, call.priority().finishesWork() ? parsingReserve : parsing, bytes, MAX_WAITING);
    }
  }

  /** Also fails for a send whose caller has given up during the wait. */
  private static void awaitHeap(Call call, Semaphore share, int permits, int maxWaiting) {
    try {
      if (share.getQueueLength() >= maxWaiting
          || !share.tryAcquire(permits, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw tooMany();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.clientGone();
    }
    call.releaseHeap = () -> share.release(permits);
    if (call.priority() == Priority.SEND && !call.connection().isConnected()) {
      throw Problem.clientGone();
    }
  }

  private static Problem tooMany() {
    return Problem.overloaded("large bodies", "this node receives or parses as many as it can");
  }
}
