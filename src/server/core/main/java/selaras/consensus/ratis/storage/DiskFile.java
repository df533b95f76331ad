package selaras.consensus.ratis.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import selaras.consensus.DiskRecord;
import selaras.damage.DurableFiles;
import selaras.damage.UnknownFormatException;

/**
 * The file with the record of this node's disk. It is in the same directory as the Raft state, so
 * that nobody loses one without the other. Thread-safe.
 */
public final class DiskFile {
  private static final String NAME = "disk";

  private final Path dir;
  private volatile DiskRecord current;

  private DiskFile(Path dir, DiskRecord current) {
    this.dir = dir;
    this.current = current;
  }

  /**
   * Reads the record, or writes the first one. A directory with Raft state but without a record was
   * used by an earlier release.
   *
   * @param dir the directory of the Raft state
   */
  static DiskFile open(Path dir) throws IOException {
    Optional<DiskRecord> stored = read(dir);
    if (stored.isPresent()) {
      return new DiskFile(dir, stored.get());
    }
    DiskFile made = new DiskFile(dir, null);
    boolean hasState = Files.exists(new Layout(dir).vote());
    made.write(hasState ? DiskRecord.ofOlderRelease() : DiskRecord.ofNewDisk());
    return made;
  }

  static Optional<DiskRecord> read(Path dir) throws IOException {
    Path file = dir.resolve(NAME);
    try {
      String text = new String(Files.readAllBytes(file), UTF_8);
      UnknownFormatException.rejectLaterVersion(file, text, "selaras-disk ");
      return Optional.of(DiskRecord.parse(text));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new DamagedException(file + " is corrupt");
    }
  }

  public DiskRecord current() {
    return current;
  }

  /** Replaces the record. It survives a crash of the machine from then on. */
  public void write(DiskRecord next) throws IOException {
    Files.createDirectories(dir);
    DurableFiles.replace(dir.resolve(NAME), (next.text() + "\n").getBytes(UTF_8));
    DurableFiles.syncIfPresent(dir.getParent());
    current = next;
  }
}
