package selaras.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A small text file that is replaced atomically and reports its own damage. Not thread-safe.
 *
 * <p>The first line holds the CRC-32C of the rest as 64 hex digits, followed by {@code " 0"}.
 * Release 0.8 reads that line as an expired token revocation and drops it. A file without the line
 * was written before 0.9, and only its syntax is checked. An empty marker file says that the file
 * has content, which reveals one that was deleted or emptied.
 */
public final class CheckedFile {
  private static final Pattern HEADER = Pattern.compile("[0-9a-f]{64} 0\\b");
  private static final int MAX_BYTES = 4 << 20;

  /** Converts the lines of a file, or throws if they are malformed. */
  public interface Parser<T> {
    T parse(List<String> lines) throws IOException;
  }

  /** Under a correct checksum, such a line comes from a later release. */
  public static final class MalformedLineException extends IOException {
    private static final long serialVersionUID = 1;

    public MalformedLineException(String message) {
      super(message);
    }
  }

  private final Path file;
  private final Path marker;
  private final DamageRecorder recorder;

  /** What the file should contain; null if that is unknown, or the damage is already reported. */
  private String expected;

  public CheckedFile(Path file, Damages damages) {
    this.file = file.toAbsolutePath();
    this.marker = this.file.resolveSibling(file.getFileName() + ".present");
    this.recorder = new DamageRecorder(Damage.Kind.FILE, this.file.getParent(), damages);
  }

  /**
   * Parses the file, which has no lines if it was never written.
   *
   * @throws IOException if it is damaged; it stays in place, so a restart finds the damage again
   * @throws UncheckedIOException if it is intact, but has an unknown format
   */
  public <T> T read(Parser<T> parser) throws IOException {
    try {
      String text = text();
      T content = parse(text, parser);
      expected = text;
      return content;
    } catch (IOException e) {
      report(e.getMessage());
      throw e;
    }
  }

  private <T> T parse(String text, Parser<T> parser) throws IOException {
    List<String> lines = verified(text);
    try {
      return parser.parse(lines);
    } catch (MalformedLineException e) {
      if (!HEADER.matcher(text).lookingAt()) {
        throw e;
      }
      var unknown = new UnknownFormatException(file);
      unknown.addSuppressed(e);
      throw new UncheckedIOException(unknown.getMessage(), unknown);
    }
  }

  /** Makes the file hold these lines. If it was changed behind this node's back, says so first. */
  public void write(List<String> lines) throws IOException {
    checkUnchanged();
    String text = withHeader(lines);
    if (text.equals(expected)) {
      return;
    }
    expected = null;
    if (lines.isEmpty() && Files.deleteIfExists(marker)) {
      DurableFiles.sync(file.getParent());
    }
    Path next = file.resolveSibling(file.getFileName() + ".new");
    DurableFiles.sync(Files.writeString(next, text));
    Files.move(next, file, ATOMIC_MOVE);
    DurableFiles.sync(file.getParent());
    if (!lines.isEmpty() && Files.notExists(marker)) {
      Files.createFile(marker);
      DurableFiles.sync(file.getParent());
    }
    expected = text;
  }

  private void checkUnchanged() {
    try {
      if (expected != null && !expected.equals(text())) {
        report("it was changed or deleted while the node was running");
      }
    } catch (IOException e) {
      report("it cannot be read: " + e.getMessage());
    }
  }

  private List<String> verified(String text) throws IOException {
    if (text.isEmpty() && Files.exists(marker)) {
      throw new IOException("it is missing or empty");
    }
    if (!HEADER.matcher(text).lookingAt()) {
      return text.lines().toList();
    }
    List<String> lines = text.lines().skip(1).toList();
    if (!text.equals(withHeader(lines))) {
      throw new IOException("its checksum is wrong");
    }
    return lines;
  }

  private static String withHeader(List<String> lines) {
    if (lines.isEmpty()) {
      return "";
    }
    String body = lines.stream().collect(Collectors.joining("\n", "", "\n"));
    var checksum = new CRC32C();
    checksum.update(body.getBytes(UTF_8));
    return "%064x".formatted(checksum.getValue()) + " 0\n" + body;
  }

  private String text() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_BYTES), UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  private void report(String reason) {
    expected = null;
    recorder.record("the file " + file.getFileName() + " is damaged: " + reason, file);
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
