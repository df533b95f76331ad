package selaras.job.listing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.job.Job;

/**
 * A position in a listing, which is sorted by time, newest first, and then by queue and id. It does
 * not depend on where a job is stored, so it stays valid on any node while jobs move or expire.
 *
 * @param time when a job ended, or when an open one was created, in milliseconds since 1970
 */
public record JobCursor(long time, String queue, String id) {
  public static final JobCursor START = before(9_999_999_999_999L);

  public static final Comparator<JobCursor> ORDER =
      Comparator.comparingLong(JobCursor::time)
          .reversed()
          .thenComparing(JobCursor::queue)
          .thenComparing(JobCursor::id);

  private static final Pattern TEXT = Pattern.compile("(\\d{1,13})\\.([\\w-]*)\\.([\\w-]*)");

  public static JobCursor of(Job job) {
    long time = job.state().hasEnded() ? job.times().ended() : job.times().created();
    return new JobCursor(time, job.name().queue(), job.name().id());
  }

  /** Returns the position ahead of all jobs with this time. */
  static JobCursor before(long time) {
    return new JobCursor(time, "", "");
  }

  public static Optional<JobCursor> parse(String text) {
    try {
      return Optional.of(TEXT.matcher(text))
          .filter(Matcher::matches)
          .map(it ->
              new JobCursor(Long.parseLong(it.group(1)), decode(it.group(2)), decode(it.group(3))));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  public String text() {
    return time + "." + encode(queue) + "." + encode(id);
  }

  private static String encode(String name) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(UTF_8));
  }

  private static String decode(String text) {
    return new String(Base64.getUrlDecoder().decode(text), UTF_8);
  }
}
