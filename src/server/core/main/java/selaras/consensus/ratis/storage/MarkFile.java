package selaras.consensus.ratis.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import selaras.damage.DurableFiles;
import selaras.damage.UnknownFormatException;

/**
 * The file that holds the {@link SyncMark}. It has two slots in separate blocks, each with a
 * format, a sequence number and a checksum. Writes go to one slot until it has been synced, so a
 * torn write leaves the other intact. Thread-safe.
 */
public final class MarkFile implements AutoCloseable {
  private static final byte FORMAT = 1;
  private static final int SLOTS = 2;
  private static final int BLOCK = 4096;
  private static final int SLOT_BYTES = 512;
  private static final int CHECKED_BYTES = SLOT_BYTES - Integer.BYTES;

  private final Layout layout;
  private FileChannel channel;
  private volatile SyncMark current;
  private long sequence;
  private int slot;

  MarkFile(Layout layout, SyncMark first) throws IOException {
    this.layout = layout;
    this.current = first;
    create(layout, first);
    this.channel = FileChannel.open(layout.mark(), WRITE);
  }

  static void create(Layout layout, SyncMark mark) throws IOException {
    ByteBuffer file = ByteBuffer.allocate(SLOTS * BLOCK);
    for (int i = 0; i < SLOTS; i++) {
      file.position(i * BLOCK).put(encode(mark, 0));
    }
    DurableFiles.replace(layout.mark(), file.array());
    if (Files.notExists(layout.markExpected())) {
      DurableFiles.replace(layout.markExpected(), "This log has a sync mark.\n".getBytes(UTF_8));
    }
  }

  /** Returns the newest intact mark. */
  static Optional<SyncMark> read(Layout layout) throws IOException {
    List<ByteBuffer> slots = intactSlots(layout);
    if (slots.stream().anyMatch(bytes -> bytes.get(0) != FORMAT)) {
      throw new UnknownFormatException(layout.mark());
    }
    return slots.stream()
        .max(Comparator.comparingLong(bytes -> bytes.getLong(1)))
        .map(bytes -> SyncMark.readFrom(bytes.position(1 + Long.BYTES)));
  }

  private static List<ByteBuffer> intactSlots(Layout layout) throws IOException {
    byte[] file = new byte[SLOTS * BLOCK];
    try (InputStream in = Files.newInputStream(layout.mark())) {
      return IntStream.range(0, in.readNBytes(file, 0, file.length) / BLOCK)
          .mapToObj(i -> ByteBuffer.wrap(file).slice(i * BLOCK, SLOT_BYTES))
          .filter(bytes -> bytes.getInt(CHECKED_BYTES) == checksum(bytes))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private static ByteBuffer encode(SyncMark mark, long sequence) {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES).put(FORMAT).putLong(sequence);
    mark.writeTo(bytes);
    return bytes.putInt(CHECKED_BYTES, checksum(bytes)).rewind();
  }

  private static int checksum(ByteBuffer slot) {
    return RaftChecksums.of(slot.slice(0, CHECKED_BYTES));
  }

  /** Returns the mark that was written last; never blocks. */
  public SyncMark current() {
    return current;
  }

  /**
   * Writes a mark, which survives the end of the process but not yet a power cut.
   *
   * @param followsRename whether it vouches for a file that Ratis has renamed since the last write
   */
  public synchronized void write(SyncMark next, boolean followsRename) throws IOException {
    if (followsRename) {
      layout.sync();
    }
    DurableFiles.write(channel, encode(next, ++sequence), (long) slot * BLOCK);
    current = next;
  }

  public synchronized void sync() throws IOException {
    channel.force(false);
    slot = (slot + 1) % SLOTS;
  }

  /** Replaces the file if it no longer holds what was written, and returns whether it did. */
  public synchronized boolean mend() throws IOException {
    if (!channel.isOpen()
        || (intactSlots(layout).size() == SLOTS && read(layout).equals(Optional.of(current)))) {
      return false;
    }
    create(layout, current);
    channel.close();
    channel = FileChannel.open(layout.mark(), WRITE);
    return true;
  }

  @Override
  public synchronized void close() throws IOException {
    channel.close();
  }
}
