package selaras.aof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import selaras.damage.UnknownFormatException;

/** Compares the files of a stopped Redis with their checksums, and changes nothing. */
final class AofInspection {
  /** With outdated checksums, more than this after a malformed byte is not taken for one write. */
  private static final long MAX_TORN_BYTES = 1 << 20;

  /**
   * @param checksums of the files as they will be once the torn ends are cut
   */
  record Result(AofChecksums checksums, List<UncheckedEnd> ends) {}

  private final AofDirectory directory;
  private final AofChecksums recorded;
  private final List<CheckedPrefix> prefixes = new ArrayList<>();
  private final List<UncheckedEnd> ends = new ArrayList<>();
  private AofVerdict verdict;

  private AofInspection(AofDirectory directory, AofChecksums recorded) {
    this.directory = directory;
    this.recorded = recorded;
    this.verdict = recorded.trust().atMost(isOpen() ? AofVerdict.UNCHECKED : AofVerdict.VERIFIED);
  }

  /** Throws {@link DamagedAofException} if Redis must not load the files. */
  static Result of(AofDirectory directory, AofChecksums recorded) throws IOException {
    if (recorded.prefixes().isEmpty()
        && Files.notExists(directory.manifest())
        && isUnused(directory)) {
      boolean isOfRedis6 = Files.exists(directory.root().resolve(directory.prefix()));
      return new Result(isOfRedis6 ? AofChecksums.UNKNOWN : AofChecksums.EMPTY, List.of());
    }
    return new AofInspection(directory, recorded).inspect(AofManifest.read(directory));
  }

  /** On its first start, Redis writes a base without keys before it writes the manifest. */
  private static boolean isUnused(AofDirectory directory) throws IOException {
    Path firstBase = directory.folder().resolve(directory.prefix() + ".1.base.rdb");
    return directory.files().stream()
        .allMatch(it -> it.toFile().length() <= (it.equals(firstBase) ? 256 : 0));
  }

  private Result inspect(AofManifest manifest) throws IOException {
    recorded.requireContinuedBy(manifest, directory.manifest());
    long rewrites = manifest.base().number() - recorded.baseNumber();
    if (rewrites == 0 && recorded.phase() == AofChecksums.Phase.DAMAGED) {
      throw new DamagedAofException(directory.folder(), "was damaged while Redis ran");
    }
    boolean isOutdated = rewrites > (recorded.phase() == AofChecksums.Phase.CLOSED ? 0 : 1);
    AofChecksums usable = isOutdated ? AofChecksums.UNKNOWN : recorded;
    for (AofManifest.Part part : manifest.parts()) {
      try (var file = AofFile.open(part.file())) {
        CheckedPrefix prefix = usable.of(part);
        requireMatch(file, prefix);
        long end = part.isBase() ? endOfBase(part, file, prefix) : endOfCommands(file, prefix);
        prefixes.add(prefix.extendedTo(end, file));
      }
    }
    if (rewrites > 0 && manifest.parts().size() == 1) {
      requireNoUnlistedCommands(manifest.text());
    }
    if (isOutdated || (!isOpen() && !prefixes.equals(recorded.prefixes()))) {
      verdict = AofVerdict.UNCERTAIN;
    }
    return new Result(new AofChecksums(AofChecksums.Phase.OPEN, verdict, prefixes), ends);
  }

  private static void requireMatch(AofFile file, CheckedPrefix prefix) throws IOException {
    var crc = new CRC32();
    file.read(0, prefix.length(), crc::update);
    if ((int) crc.getValue() != prefix.crc()) {
      throw new DamagedAofException(file.path(), "does not match its checksum");
    }
  }

  private long endOfBase(AofManifest.Part base, AofFile file, CheckedPrefix prefix)
      throws IOException {
    long size = file.size();
    if (base.isSnapshot() && RdbChecksum.appliesTo(file)) {
      RdbChecksum.verify(file);
    } else if (size > prefix.length() || base.number() != recorded.baseNumber()) {
      verdict = AofVerdict.UNCERTAIN;
      if (!file.isCompressed()) {
        requireWellFormed(base, file);
      }
    }
    return size;
  }

  /** For a base that no checksum vouches for. */
  private static void requireWellFormed(AofManifest.Part base, AofFile file) throws IOException {
    if (base.isSnapshot()) {
      throw new UnknownFormatException(file.path());
    }
    if (file.path().toString().endsWith(".base.aof")
        && CommandScan.of(file, 0, file.size()).end() < file.size()) {
      throw new DamagedAofException(file.path(), "is malformed");
    }
  }

  private long endOfCommands(AofFile file, CheckedPrefix prefix) throws IOException {
    UncheckedEnd rest = UncheckedEnd.of(file, prefix.length());
    Optional<UncheckedEnd> earlierTear = ends.stream().filter(UncheckedEnd::isTorn).findFirst();
    if (earlierTear.isPresent() && rest.end() > 0) {
      throw new DamagedAofException(earlierTear.get().path(), "breaks off before later commands");
    }
    if (rest.malformedBytes() > maxMalformedBytes()) {
      throw new DamagedAofException(file.path(), "is malformed after byte " + rest.end());
    }
    if (rest.isTorn() || (verdict != AofVerdict.UNCERTAIN && rest.hasZeroSector(file))) {
      verdict = AofVerdict.UNCERTAIN;
    }
    if (rest.size() > rest.start()) {
      ends.add(rest);
    }
    return rest.end();
  }

  /** Only the checksums can show that a hole is recent enough to be part of the last write. */
  private long maxMalformedBytes() {
    if (recorded.equals(AofChecksums.UNKNOWN)) {
      return 0;
    }
    return isOpen() ? Long.MAX_VALUE : MAX_TORN_BYTES;
  }

  /** Redis would append to such a file without loading it, and load it on the next start. */
  private void requireNoUnlistedCommands(String manifest) throws IOException {
    for (Path file : directory.files()) {
      String name = file.getFileName().toString();
      if (name.endsWith(".incr.aof") && Files.size(file) > 0 && !manifest.contains(name)) {
        throw new DamagedAofException(directory.manifest(), "does not list " + name);
      }
    }
  }

  private boolean isOpen() {
    return recorded.phase() == AofChecksums.Phase.OPEN;
  }
}
