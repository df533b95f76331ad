package selaras.job.listing;

import java.util.Optional;
import java.util.regex.Pattern;
import selaras.access.Sha256;
import selaras.job.Job;

/**
 * The jobs of a queue whose errors have the same cause.
 *
 * @param rerunCount how many of them have been rerun
 * @param firstAt the time of the oldest
 */
public record ErrorGroup(String key, Job newest, long count, long rerunCount, long firstAt) {
  private static final int KEY_DIGITS = 16;
  private static final int MAX_COMPARED_CHARS = 300;

  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"|(?<!\\w)'[^']*+'");
  private static final Pattern WORD = Pattern.compile("\\w++://\\S*+|[\\p{L}\\w@/.~%+-]++");

  /** Matches within numbers, ids, addresses and paths. */
  private static final Pattern VARYING = Pattern.compile("[\\d@/]|^\\p{XDigit}{8,}$");

  /** Returns the error of a job, or its reason if it has none. */
  public static String errorOf(Job job) {
    return job.status().error().isEmpty() ? job.status().reason() : job.status().error();
  }

  /** Returns a key that is the same for errors that differ only in the values that they name. */
  public static String keyOf(String error) {
    return keyOf(error, shapeOf(error));
  }

  private static String keyOf(String error, String shape) {
    Optional<String> plain = HttpStatuses.findPlain(error);
    if (plain.isPresent()) {
      return digest(plain.get() + shape);
    }
    String status = HttpStatuses.find(error).orElse("");
    return digest(status.isEmpty() && !isSplit(shape) ? shape : "0" + status + shape);
  }

  /** Returns whether an error is in a group, which may also be named by its key from 0.8. */
  static boolean contains(String key, String error) {
    String shape = shapeOf(error);
    return key.equals(keyOf(error, shape))
        || (key.equals(digest(shape)) && isSplit(shape) && HttpStatuses.findPlain(error).isEmpty());
  }

  /**
   * Returns whether a group of 0.8 is divided by status. Even its errors without one then get a new
   * key, so that the old key can stand for the whole group.
   */
  private static boolean isSplit(String shape) {
    return shape.contains("#") && HttpStatuses.areSuggestedBy(shape);
  }

  /** Replaces the values in an error, and so all its digits, with {@code #}. */
  private static String shapeOf(String error) {
    String shape =
        WORD.matcher(QUOTED.matcher(error).replaceAll("#"))
            .replaceAll(word -> VARYING.matcher(word.group()).find() ? "#" : "$0");
    return shape.substring(0, Math.min(shape.length(), MAX_COMPARED_CHARS));
  }

  private static String digest(String text) {
    return Sha256.of(text).substring(0, KEY_DIGITS);
  }

  public static boolean isKey(String text) {
    return text.length() == KEY_DIGITS && text.matches("[0-9a-f]+");
  }

  static ErrorGroup of(Job job) {
    return new ErrorGroup(
        keyOf(errorOf(job)),
        job,
        1,
        job.links().next().isEmpty() ? 0 : 1,
        JobCursor.of(job).time());
  }

  ErrorGroup plus(ErrorGroup older) {
    return new ErrorGroup(
        key, newest, count + older.count, rerunCount + older.rerunCount, older.firstAt);
  }
}
