package selaras.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;

/**
 * Names the jobs of schedules, as in {@code nightly@2026-07-01T02:30:00Z-3fa85f64-5717}. Every
 * retry of a run gets the same id, and therefore the same partition. The suffix cannot be guessed,
 * so no other sender can take the id first.
 */
public final class ScheduledJobIds {
  private static final int SUFFIX_CHARS = 13;

  private ScheduledJobIds() {}

  /** Returns the length of a schedule's longest job id. */
  public static int maxLength(String schedule, Optional<String> key) {
    return id(schedule, key, label(0), "").length();
  }

  static String ofOccurrence(Schedule schedule, long time) {
    return id(schedule, label(time), Long.toString(time));
  }

  static String ofManualRun(Schedule schedule, String requestId) {
    return id(schedule, "manual", requestId);
  }

  private static String label(long time) {
    return Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String id(Schedule schedule, String label, String run) {
    return id(
        schedule.name(), schedule.definition().place(), label, schedule.state().series() + run);
  }

  /** The key or unique name selects the partition, and ends at the id's last closing brace. */
  private static String prefix(String schedule, Optional<String> key) {
    return key.map(it -> "{" + it + "}" + schedule.replace('}', '_')).orElse(schedule);
  }

  private static String id(String schedule, Optional<String> key, String label, String seed) {
    String hash = UUID.nameUUIDFromBytes(seed.getBytes(UTF_8)).toString();
    return prefix(schedule, key) + "@" + label + "-" + hash.substring(0, SUFFIX_CHARS);
  }
}
