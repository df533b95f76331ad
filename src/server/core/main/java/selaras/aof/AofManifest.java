package selaras.aof;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.damage.UnknownFormatException;

/**
 * The files that Redis would load, in order: one base, then the incremental files.
 *
 * <p>Manifests are compared by meaning, because Redis also rewrites one to drop history entries or
 * to note replication offsets.
 */
record AofManifest(String text, List<Part> parts) {
  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern LINE =
      Pattern.compile("file ([ -~]+) seq ([1-9]\\d{0,17}) type ([bih])(?: [\\w-]+ [\\w-]+){0,16}");
  private static final Pattern SUFFIX =
      Pattern.compile("\\.(\\d+)\\.(base\\.rdb|base\\.aof|incr\\.aof)(?=\"?$)");

  /** Bases and incremental files are numbered separately. */
  record Part(Path file, boolean isBase, long number) {
    boolean isSnapshot() {
      return file.toString().endsWith(".base.rdb");
    }
  }

  Part base() {
    return parts.getFirst();
  }

  static AofManifest read(AofDirectory directory) throws IOException {
    Path file = directory.manifest();
    List<Part> parts = new ArrayList<>();
    String text = textOf(file);
    for (String line : text.split("\n")) {
      if (!line.startsWith("#")) {
        parse(directory, line).ifPresent(parts::add);
      }
    }
    if (parts.isEmpty() || !parts.getFirst().isBase()) {
      throw new DamagedAofException(file, "names no base file");
    }
    long previous = 0;
    for (Part part : parts.subList(1, parts.size())) {
      if (part.isBase() || part.number() <= previous) {
        throw new DamagedAofException(file, "is out of order");
      }
      previous = part.number();
    }
    return new AofManifest(text, List.copyOf(parts));
  }

  /** Parses the file again only if it has changed. */
  AofManifest reread(AofDirectory directory) throws IOException {
    return textOf(directory.manifest()).equals(text) ? this : read(directory);
  }

  private static String textOf(Path file) throws IOException {
    try (var in = AofFile.open(file)) {
      String text = new String(in.bytes(0, Math.min(in.size(), MAX_BYTES)), ISO_8859_1);
      if (!text.endsWith("\n") || text.endsWith("\n\n") || in.size() > MAX_BYTES) {
        throw new DamagedAofException(file, "has no proper end");
      }
      return text;
    }
  }

  /** Damage cannot make a line name an existing file of a new kind. */
  private static IOException rejection(AofDirectory directory, String line, String problem)
      throws IOException {
    for (Path file : directory.files()) {
      String name = file.getFileName().toString();
      boolean isKnown = name.equals(directory.prefix()) || SUFFIX.matcher(name).find();
      if (!isKnown && line.contains("file " + name + " ")) {
        return new UnknownFormatException(file);
      }
    }
    return new DamagedAofException(directory.manifest(), problem);
  }

  /** Returns nothing for a history entry, which Redis only deletes. */
  private static Optional<Part> parse(AofDirectory directory, String line) throws IOException {
    Matcher fields = LINE.matcher(line);
    if (!fields.matches()) {
      throw rejection(directory, line, "has a malformed line");
    }
    String name = fields.group(1);
    boolean isBase = fields.group(3).equals("b");
    boolean isHistory = fields.group(3).equals("h");
    Matcher suffix = SUFFIX.matcher(name);
    boolean isNumbered = suffix.find(); // all but a base that Redis 6 wrote
    String expected = directory.prefix() + (isNumbered ? suffix.group() : "");
    boolean isQuoted = name.startsWith("\"") && name.endsWith("\"");
    if (!(isQuoted || name.equals(expected))
        || !fields.group(2).equals(isNumbered ? suffix.group(1) : "1")
        || (!isHistory && isBase == expected.endsWith(".incr.aof"))) {
      throw rejection(directory, line, "has a contradictory line");
    }
    Path file = directory.folder().resolve(expected);
    return isHistory
        ? Optional.empty()
        : Optional.of(new Part(file, isBase, Long.parseLong(fields.group(2))));
  }
}
