package selaras.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import selaras.damage.UnknownFormatException;

/** Finds the end of the last complete command or transaction in a part of an incremental file. */
final class CommandScan {
  private static final int MAX_DIGITS = 12;
  private static final int MAX_ANNOTATION_BYTES = 1_000;
  private static final long MULTI = 0x6d756c7469L; // "multi"
  private static final long EXEC = 0x65786563L; // "exec"
  private static final int LOWER_CASE = 0x20;

  /**
   * @param end where the complete commands end
   * @param malformedBytes the rest of the range from the first byte that Redis cannot have written
   */
  record Result(long end, long malformedBytes) {}

  private final AofFile file;
  private final long limit;
  private final byte[] block;
  private long blockStart;
  private long blockEnd;
  private long position;
  private boolean isInTransaction;

  private CommandScan(AofFile file, long from, long to) {
    this.file = file;
    this.limit = to;
    this.position = from;
    this.block = new byte[(int) Math.min(AofFile.BLOCK_BYTES, to - from)];
  }

  static Result of(AofFile file, long from, long to) throws IOException {
    if (from == 0 && file.isCompressed()) {
      throw new UnknownFormatException(file.path());
    }
    var scan = new CommandScan(file, from, to);
    long end = from;
    while (scan.entry()) {
      if (!scan.isInTransaction) {
        end = scan.position;
      }
    }
    return new Result(end, Math.max(0, to - (scan.position - 1)));
  }

  private boolean entry() throws IOException {
    int first = next();
    return first == '#' ? annotation() : first == '*' && command();
  }

  private boolean annotation() throws IOException {
    int last = next();
    for (int i = 0; last >= ' ' && i < MAX_ANNOTATION_BYTES; i++) {
      last = next();
    }
    return last == '\r' && next() == '\n';
  }

  private boolean command() throws IOException {
    long words = number();
    for (long word = 0; word < words; word++) {
      long length = next() == '$' ? number() : -1;
      if (length < 0) {
        return false;
      }
      if (words == 1 && length < Long.BYTES) {
        noteTransaction(length);
      } else {
        position += length;
      }
      if (next() != '\r' || next() != '\n') {
        return false;
      }
    }
    return words > 0;
  }

  private void noteTransaction(long nameLength) throws IOException {
    long name = 0;
    for (long i = 0; i < nameLength; i++) {
      name = (name << Byte.SIZE) | next() | LOWER_CASE;
    }
    isInTransaction = name == MULTI || (isInTransaction && name != EXEC);
  }

  /** Reads the rest of a line, and returns -1 if it is not a number. */
  private long number() throws IOException {
    long value = 0;
    int digits = 0;
    int last = next();
    while (last >= '0' && last <= '9' && digits++ < MAX_DIGITS) {
      value = 10 * value + last - '0';
      last = next();
    }
    return digits > 0 && last == '\r' && next() == '\n' ? value : -1;
  }

  /** Returns -1 beyond the range. */
  private int next() throws IOException {
    long at = position++;
    return at < blockEnd || load(at) ? block[(int) (at - blockStart)] & 0xFF : -1;
  }

  private boolean load(long from) throws IOException {
    if (from >= limit) {
      return false;
    }
    blockStart = from;
    blockEnd = Math.min(limit, from + block.length);
    file.fill(ByteBuffer.wrap(block, 0, (int) (blockEnd - from)), from);
    return true;
  }
}
