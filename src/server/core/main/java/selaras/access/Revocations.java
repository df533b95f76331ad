package selaras.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.damage.CheckedFile;
import selaras.damage.Damages;

/**
 * The revoked tokens that this node knows, each with the time at which it would expire anyway. They
 * are kept in a file, so that a restarted node enforces them before it reaches anybody else.
 *
 * <p>A revocation cannot be undone. Nodes therefore agree by merging their lists, in any order.
 * Thread-safe.
 */
public final class Revocations {
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{64}) (\\d{1,19})");

  /** Stands for a list that was lost. It is compared by identity. */
  private static final Map<String, Long> UNKNOWN = Collections.unmodifiableMap(new HashMap<>());

  private final CheckedFile file;
  private final LongSupplier wallMillis;
  private volatile Map<String, Long> expiries = Map.of();
  private volatile boolean isComplete;

  /**
   * If the file is damaged, no token is accepted until the list has been fetched again, since
   * leaked tokens would be valid otherwise.
   */
  public Revocations(Path directory, LongSupplier wallMillis, Damages damages) {
    this.file = new CheckedFile(directory.resolve("revoked-tokens"), damages);
    this.wallMillis = wallMillis;
    try {
      expiries = file.read(Revocations::parse);
      isComplete = true;
    } catch (IOException e) {
      System.getLogger(Revocations.class.getName())
          .log(Level.WARNING, "{0} is damaged; no token is accepted until Redis is reached", file);
    }
  }

  /** Returns the expiry in milliseconds since 1970, by {@linkplain Tokens.Proof#id id}. */
  public Map<String, Long> all() {
    return isComplete ? expiries : UNKNOWN;
  }

  /** Throws if this result of {@link #all} stands for a list that has yet to be repaired. */
  static void requireKnown(Map<String, Long> revoked) {
    if (revoked == UNKNOWN) {
      throw new TokensUnavailableException(
          "this node's list of revoked tokens is damaged, and it has not reached Redis yet", null);
    }
  }

  /** Adds the list that all nodes share, which makes up for a damaged file. */
  synchronized void mergeShared(Map<String, Long> shared) {
    merge(shared);
    isComplete = true;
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

  /** Writes the file if the revocations have changed, or the file has. */
  synchronized void save() {
    if (!isComplete) {
      return;
    }
    try {
      file.write(
          expiries.entrySet().stream()
              .map(it -> it.getKey() + " " + it.getValue())
              .sorted()
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be written", e);
    }
  }

  private static Map<String, Long> parse(List<String> lines) throws IOException {
    Map<String, Long> found = new HashMap<>();
    for (String line : lines) {
      Matcher fields = LINE.matcher(line);
      long expiry = fields.matches() ? Long.parseUnsignedLong(fields.group(2)) : -1;
      if (expiry < 0) {
        throw new CheckedFile.MalformedLineException(
            "entry " + (found.size() + 1) + " is malformed");
      }
      found.put(fields.group(1), expiry);
    }
    return Map.copyOf(found);
  }
}
