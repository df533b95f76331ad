package selaras.web.queue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.access.rules.NameKind;
import selaras.queue.discard.Discards;
import selaras.survey.WorkSurvey;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;

/** Describes the messages that queues and topics have discarded. */
public final class DiscardAnswers {
  private DiscardAnswers() {}

  /** Adds the discards of one queue or topic, if it has any. */
  public static JsonAnswer withDiscards(JsonAnswer answer, String name, Discards discards) {
    return answer.with("discards", discards.isEmpty() ? null : each(name, discards).toList());
  }

  /** Returns the recent discards of all queues and topics that a caller sees. */
  public static List<JsonAnswer> recent(WorkSurvey survey, NameChecks rights) {
    Map<String, Discards> queues = new TreeMap<>();
    survey.queues().stats().forEach((queue, stats) -> queues.put(queue, stats.discards()));
    return Stream.concat(
            recent("queue", queues, rights::seesQueue),
            recent("topic", survey.topicDiscards(), it -> rights.sees(NameKind.TOPIC, it)))
        .toList();
  }

  private static Stream<JsonAnswer> recent(
      String field, Map<String, Discards> byName, Predicate<String> isSeen) {
    return byName.keySet().stream()
        .filter(isSeen)
        .flatMap(name -> each(name, byName.get(name).recent()).map(it -> it.with(field, name)));
  }

  private static Stream<JsonAnswer> each(String name, Discards discards) {
    return discards.byCause().entrySet().stream()
        .map(it ->
            new JsonAnswer()
                .with("cause", it.getKey().word())
                .with("count", it.getValue().count())
                .with("latest_ago_ms", it.getValue().agoMs())
                .with("detail", it.getKey().explain(name, it.getValue().count())));
  }
}
