package selaras.access;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The revoked tokens that this node knows, each with the time at which it would expire anyway. They
 * are kept in a file, so that a restarted node enforces them before it reaches anybody else.
 *
 * <p>A revocation cannot be undone. Nodes therefore agree by merging their lists, in any order.
 * Thread-safe.
 */
public final class Revocations {
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{64}) (\\d{1,19})");

  private final Path file;
  private final LongSupplier wallMillis;
  private volatile Map<String, Long> expiries;
  private Map<String, Long> saved;

  /** Throws if the file is damaged, since ignoring it would make leaked tokens valid again. */
  public Revocations(Path directory, LongSupplier wallMillis) {
    this.file = directory.resolve("revoked-tokens");
    this.wallMillis = wallMillis;
    this.saved = Files.exists(file) ? read() : Map.of();
    this.expiries = saved;
  }

  /** Returns the expiry in milliseconds since 1970, by {@linkplain Tokens.Proof#id id}. */
  public Map<String, Long> all() {
    return expiries;
  }

  /** Adds revocations and forgets expired ones. They take effect at once. */
  synchronized void merge(Map<String, Long> more) {
    Map<String, Long> next = new HashMap<>(expiries);
    more.forEach((id, expiry) -> next.merge(id, expiry, Math::max));
    next.values().removeIf(expiry -> expiry < wallMillis.getAsLong());
    if (!next.equals(expiries)) {
      expiries = Map.copyOf(next);
    }
  }

  /** Writes the file if the revocations have changed. */
  synchronized void save() {
    if (expiries != saved) {
      write();
      saved = expiries;
    }
  }

  private Map<String, Long> read() {
    Map<String, Long> found = new HashMap<>();
    try {
      for (String line : Files.readAllLines(file)) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
          throw new IOException("line " + (found.size() + 1) + " is damaged");
        }
        found.put(fields.group(1), Long.valueOf(fields.group(2)));
      }
    } catch (IOException | NumberFormatException e) {
      throw new IllegalArgumentException(
          file + " cannot be read; copy it from another node: " + e.getMessage());
    }
    return Map.copyOf(found);
  }

  private void write() {
    List<String> lines =
        expiries.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).sorted().toList();
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.write(next, lines, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
      Files.move(next, file, ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be written", e);
    }
  }
}
