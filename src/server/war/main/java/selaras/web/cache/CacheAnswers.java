package selaras.web.cache;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import selaras.cache.LocalCopy;
import selaras.cache.ReadOutcome;
import selaras.cache.WriteOutcome;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** Turns the outcomes of cache operations into responses, and refusals into problems. */
final class CacheAnswers {
  private CacheAnswers() {}

  /**
   * Returns the response to {@code POST /cache/get}. It has the version of each absent key, for a
   * write with {@code if_version}, and names the keys that were left out because the response would
   * be too long.
   */
  static JsonAnswer batch(CacheRequests.Keys keys, Map<String, ReadOutcome> outcomes) {
    List<JsonAnswer> entries = new ArrayList<>();
    Map<String, Long> absentVersions = new LinkedHashMap<>();
    outcomes.forEach((key, outcome) -> {
      switch (outcome) {
        case ReadOutcome.Found found -> entries.add(found(new JsonAnswer(), key, found));
        case ReadOutcome.Absent nothing -> absentVersions.put(key, nothing.version());
        case ReadOutcome.StaleFence stale ->
            throw Problem.staleFence(stale.fence(), stale.newestToken());
      }
    });
    List<String> leftOut =
        keys.possible().stream().filter(key -> !outcomes.containsKey(key)).distinct().toList();
    List<String> absent =
        Stream.concat(absentVersions.keySet().stream(), keys.impossible().stream()).toList();
    return JsonAnswer.success()
        .with("entries", entries)
        .with("absent", absent)
        .with("absent_versions", absentVersions.isEmpty() ? null : absentVersions)
        .with("left_out", leftOut.isEmpty() ? null : leftOut);
  }

  /** Describes a copy of this node, which can also say that the key is absent. */
  static JsonAnswer copy(LocalCopy copy) {
    return new JsonAnswer()
        .with("key", copy.key())
        .with("state", copy.state())
        .withPositive("version", copy.version())
        .withFlag("absent", copy.isAbsence())
        .with("served_for_ms", copy.servedForMillis());
  }

  /**
   * @param value the JSON text that was written; null for a deletion
   */
  static JsonAnswer written(String key, String value, WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Written written ->
          JsonAnswer.success()
              .with("key", key)
              .withJson("value", value)
              .with("state", written.state())
              .with("version", written.version());
      case WriteOutcome.Deleted deleted ->
          JsonAnswer.success().with("key", key).with("version", deleted.version());
      case WriteOutcome.Absent absent -> throw Problem.notFound("no such key");
      case WriteOutcome.VersionConflict conflict ->
          throw Problem.of(409, "version conflict", "the entry has another version")
              .with("current_version", conflict.currentVersion());
      case WriteOutcome.Full full ->
          throw Problem.of(429, "cache full", full.refusal().detail())
              .with("limit", full.refusal().limit());
      case WriteOutcome.StaleFence stale ->
          throw Problem.staleFence(stale.fence(), stale.newestToken());
    };
  }

  static JsonAnswer read(String key, ReadOutcome outcome) {
    return switch (outcome) {
      case ReadOutcome.Found found -> found(JsonAnswer.success(), key, found);
      case ReadOutcome.Absent absent ->
          throw Problem.notFound("no such key").with("version", absent.version());
      case ReadOutcome.StaleFence stale ->
          throw Problem.staleFence(stale.fence(), stale.newestToken());
    };
  }

  private static JsonAnswer found(JsonAnswer answer, String key, ReadOutcome.Found found) {
    return answer
        .with("key", key)
        .withJson("value", found.value())
        .with("source", found.source().name().toLowerCase(Locale.ROOT))
        .with("state", found.state())
        .with("version", found.version())
        .withPositive("keep_ms", found.keepMillis());
  }
}
