package selaras.consensus.ratis.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import selaras.damage.DurableFiles;
import selaras.damage.UnknownFormatException;

/**
 * One file of the log, as far as it is intact. It has a header, entries, and zeros that Ratis has
 * allocated ahead. An entry is its length as a varint, its bytes, and the CRC-32C of both.
 *
 * @param next the index after the last intact entry
 * @param intactBytes the offset after that entry
 */
record Segment(Path file, long next, long intactBytes, Rest rest) {
  static final Pattern NAME = Pattern.compile("log_(inprogress_|\\d{1,18}-)\\d{1,18}");

  private static final byte[] HEADER = "RaftLog1".getBytes(UTF_8);
  private static final int SECTOR = 512;
  private static final int BUFFER = 1 << 16;
  private static final int SEARCHED_BYTES = 4 << 20;

  /** The first byte of every entry. */
  private static final byte TERM_TAG = 8;

  /** Ratis accepts no entry whose length would need more bytes. */
  private static final int LENGTH_BYTES = 4;

  /** What follows the intact entries. */
  enum Rest {
    NOTHING,
    /** An entry that is cut short or lacks a whole sector, as an interrupted write leaves it. */
    TORN,
    GARBLED
  }

  static long firstIndex(Path file) {
    return Layout.number(file, 1);
  }

  boolean isOpen() {
    return file.getFileName().toString().startsWith("log_inprogress_");
  }

  /** Returns whether this is a closed segment with exactly the entries that its name promises. */
  boolean isComplete() {
    return !isOpen() && rest == Rest.NOTHING && next == Layout.number(file, 2) + 1;
  }

  /** Returns whether this is a closed segment that ends cleanly, but before its name says. */
  boolean isShortened() {
    return !isOpen()
        && rest == Rest.NOTHING
        && next > firstIndex(file)
        && next <= Layout.number(file, 2);
  }

  void renameToItsEntries() throws IOException {
    Files.move(file, file.resolveSibling("log_" + firstIndex(file) + "-" + (next - 1)));
  }

  static Segment read(Path file, Consumer<LogEntryProto> entries) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
      long next = firstIndex(file);
      byte[] header = in.readNBytes(HEADER.length);
      if (!Arrays.equals(header, HEADER)) {
        UnknownFormatException.rejectLaterVersion(file, new String(header, UTF_8), "RaftLog");
        return new Segment(file, next, 0, rest(header, 0, in));
      }
      for (long offset = HEADER.length; ; next++) {
        byte[] frame = in.readNBytes(peekFrameLength(in));
        Optional<LogEntryProto> entry = decode(frame);
        if (entry.isEmpty() || entry.get().getIndex() != next) {
          return new Segment(file, next, offset, rest(frame, offset, in));
        }
        entries.accept(entry.get());
        offset += frame.length;
      }
    }
  }

  private static int peekFrameLength(InputStream in) throws IOException {
    in.mark(LENGTH_BYTES);
    byte[] start = in.readNBytes(LENGTH_BYTES);
    in.reset();
    return frameLength(start);
  }

  /** Returns the size that an entry claims to have, with its length field and its checksum. */
  private static int frameLength(byte[] start) {
    int field = lengthField(start);
    int length = 0;
    for (int i = 0; i < Math.min(field, start.length); i++) {
      length |= (start[i] & 0x7f) << (7 * i);
    }
    return field + length + Integer.BYTES;
  }

  private static int lengthField(byte[] start) {
    int bytes = 1;
    while (bytes < Math.min(LENGTH_BYTES, start.length) && start[bytes - 1] < 0) {
      bytes++;
    }
    return bytes;
  }

  /** Returns whether an intact entry of ordinary size follows soon after the broken one. */
  boolean hasLaterEntry() throws IOException {
    byte[] tail;
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(intactBytes);
      tail = in.readNBytes(SEARCHED_BYTES);
    }
    ByteBuffer bytes = ByteBuffer.wrap(tail);
    for (int at = 0; at + LENGTH_BYTES < tail.length; at++) {
      byte[] start = Arrays.copyOfRange(tail, at, at + LENGTH_BYTES);
      int checked = frameLength(start) - Integer.BYTES;
      if (tail[at + lengthField(start)] == TERM_TAG
          && checked + Integer.BYTES <= Math.min(BUFFER, tail.length - at)
          && bytes.getInt(at + checked) == RaftChecksums.of(bytes.slice(at, checked))) {
        return true;
      }
    }
    return false;
  }

  private static Optional<LogEntryProto> decode(byte[] frame) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(frame);
    int end = frame.length - Integer.BYTES;
    if (frame.length < frameLength(frame)
        || bytes.getInt(end) != RaftChecksums.of(bytes.slice(0, end))) {
      return Optional.empty();
    }
    return Optional.of(LogEntryProto.parseFrom(bytes.position(lengthField(frame)).limit(end)));
  }

  private static Rest rest(byte[] frame, long offset, InputStream after) throws IOException {
    if (isZero(frame, 0, frame.length) && isZero(after)) {
      return Rest.NOTHING;
    }
    boolean isTorn = frame.length < (offset == 0 ? HEADER.length : frameLength(frame));
    int to;
    for (int from = 0; from < frame.length && !isTorn; from = to) {
      to = Math.min(frame.length, from + SECTOR - (int) ((offset + from) % SECTOR));
      isTorn = isZero(frame, from, to);
    }
    return isTorn ? Rest.TORN : Rest.GARBLED;
  }

  private static boolean isZero(InputStream in) throws IOException {
    byte[] zeros = new byte[BUFFER];
    byte[] part = new byte[BUFFER];
    for (int length = in.read(part); length > 0; length = in.read(part)) {
      if (!Arrays.equals(part, 0, length, zeros, 0, length)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isZero(byte[] bytes, int from, int to) {
    return IntStream.range(from, to).allMatch(at -> bytes[at] == 0);
  }

  /**
   * Replaces the file with a synced copy of its intact entries. Another fsync would not be enough:
   * after a failed one, the kernel keeps showing data that it will never write.
   */
  void rewrite() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      DurableFiles.replace(
          file,
          out -> {
            // not transferTo, which may share the old blocks instead of writing new ones
            for (long offset = 0; offset < intactBytes; offset += BUFFER) {
              byte[] part = in.readNBytes((int) Math.min(BUFFER, intactBytes - offset));
              DurableFiles.write(out, ByteBuffer.wrap(part), offset);
            }
          });
    }
    if (read(file, entry -> {}).next != next) {
      throw new DamagedException(file, "changed while it was read");
    }
  }
}
