package selaras.job.listing;

import java.util.regex.Matcher;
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

  /** An HTTP status tells causes apart, unlike other numbers. */
  private static final Pattern STATUS =
      Pattern.compile("(?i)\\b(?:http|status)(?: code| error)?[ :=]+([1-5]\\d\\d)\\b");

  /** Returns the error of a job, or its reason if it has none. */
  public static String errorOf(Job job) {
    return job.status().error().isEmpty() ? job.status().reason() : job.status().error();
  }

  /** Returns a key that is the same for errors that differ only in the values that they name. */
  public static String keyOf(String error) {
    String shape =
        WORD.matcher(QUOTED.matcher(error).replaceAll("#"))
            .replaceAll(word -> VARYING.matcher(word.group()).find() ? "#" : "$0");
    Matcher status = STATUS.matcher(error);
    String compared = shape.substring(0, Math.min(shape.length(), MAX_COMPARED_CHARS));
    return Sha256.of(status.find() ? status.group(1) + compared : compared)
        .substring(0, KEY_DIGITS);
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
