package selaras.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import selaras.damage.DurableFiles;
import selaras.damage.UnknownFormatException;

/**
 * Stores the checksums in two preallocated slots, which are overwritten in turn. A torn write thus
 * leaves the previous state, and a full disk doesn't matter.
 *
 * <p>A slot holds the format, a generation, phase, trust, a count, that many prefixes and a CRC-32.
 */
final class ChecksumFile {
  static final String NAME = "checksums";

  private static final int FORMAT = 0x53414331; // "SAC1"
  private static final int SLOT_BYTES = 64 << 10;
  private static final int HEADER_BYTES = 18;
  private static final int PREFIX_BYTES = 20;
  private static final int MAX_PREFIXES =
      (SLOT_BYTES - HEADER_BYTES - Integer.BYTES) / PREFIX_BYTES;

  private record Slot(long generation, AofChecksums checksums) {}

  private final Path path;
  private long generation;

  ChecksumFile(Path directory) {
    this.path = directory.resolve(NAME);
  }

  Path path() {
    return path;
  }

  /** Returns the newest intact state. Call this before the first write. */
  Optional<AofChecksums> read() throws IOException {
    Optional<Slot> newest =
        Stream.concat(slotAt(0).stream(), slotAt(SLOT_BYTES).stream())
            .max(Comparator.comparingLong(Slot::generation));
    generation = newest.map(Slot::generation).orElse(0L);
    return newest.map(Slot::checksums);
  }

  void write(AofChecksums checksums) throws IOException {
    long next = generation + 1;
    ByteBuffer slot = encode(next, checksums);
    long start = (next % 2) * SLOT_BYTES;
    if (path.toFile().length() == 2L * SLOT_BYTES) {
      try (FileChannel out = FileChannel.open(path, StandardOpenOption.WRITE)) {
        while (slot.hasRemaining()) {
          out.write(slot, start + slot.position());
        }
        out.force(false);
      }
    } else {
      create(slot);
    }
    generation = next;
  }

  /** For a change that must survive the loss of either slot. */
  void writeBoth(AofChecksums checksums) throws IOException {
    write(checksums);
    write(checksums);
  }

  private void create(ByteBuffer slot) throws IOException {
    Path draft = path.resolveSibling(NAME + ".new");
    byte[] both = new byte[2 * SLOT_BYTES];
    slot.get(0, both, 0, slot.limit()).get(0, both, SLOT_BYTES, slot.limit());
    Files.write(draft, both);
    DurableFiles.sync(draft);
    Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.sync(path.getParent());
  }

  /** Files beyond the limit, which takes thousands of failed rewrites, stay without a checksum. */
  private static ByteBuffer encode(long generation, AofChecksums checksums) {
    int count = Math.min(MAX_PREFIXES, checksums.prefixes().size());
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + count * PREFIX_BYTES + Integer.BYTES);
    out.putInt(FORMAT).putLong(generation);
    out.put((byte) checksums.phase().ordinal()).put((byte) checksums.trust().ordinal());
    out.putInt(count);
    for (CheckedPrefix prefix : checksums.prefixes().subList(0, count)) {
      out.putLong(prefix.number()).putLong(prefix.length()).putInt(prefix.crc());
    }
    return out.putInt(crc(out, out.position())).flip();
  }

  private Optional<Slot> slotAt(long start) throws IOException {
    try (var file = AofFile.open(path)) {
      UnknownFormatException.rejectLaterVersion(path, file.magic(), "SAC");
      return decode(ByteBuffer.wrap(file.bytes(start, start + SLOT_BYTES)));
    } catch (DamagedAofException e) {
      return Optional.empty();
    }
  }

  private Optional<Slot> decode(ByteBuffer in) throws UnknownFormatException {
    int format = in.getInt();
    long generation = in.getLong();
    int phase = Byte.toUnsignedInt(in.get());
    int trust = Byte.toUnsignedInt(in.get());
    int count = in.getInt();
    int end = HEADER_BYTES + count * PREFIX_BYTES;
    if (count < 0 || count > MAX_PREFIXES || in.getInt(end) != crc(in, end)) {
      return Optional.empty();
    }
    if (format != FORMAT
        || phase >= AofChecksums.Phase.values().length
        || trust >= AofVerdict.values().length) {
      throw new UnknownFormatException(path);
    }
    List<CheckedPrefix> prefixes = new ArrayList<>();
    while (in.position() < end) {
      prefixes.add(new CheckedPrefix(in.getLong(), in.getLong(), in.getInt()));
    }
    var checksums =
        new AofChecksums(AofChecksums.Phase.values()[phase], AofVerdict.values()[trust], prefixes);
    return Optional.of(new Slot(generation, checksums));
  }

  private static int crc(ByteBuffer slot, int length) {
    var crc = new CRC32();
    crc.update(slot.slice(0, length));
    return (int) crc.getValue();
  }
}
