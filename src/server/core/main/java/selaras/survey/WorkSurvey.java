package selaras.survey;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import selaras.queue.discard.Discards;
import selaras.queue.discard.notice.MissingTopics;
import selaras.schedule.Schedules;
import selaras.store.outage.Gaps;
import selaras.topic.TopicStats;
import selaras.topic.Topics;

/**
 * All queues, topics and schedules at one time.
 *
 * @param ofMissingTopics what was published to topics that did not exist
 * @param lateness by how much each schedule is late; empty if their part of Redis is unavailable
 * @param gaps the queues and topics that could not be read
 */
public record WorkSurvey(
    QueueSurvey queues,
    List<TopicStats> topics,
    Map<String, Discards> ofMissingTopics,
    Optional<Map<String, Duration>> lateness,
    Gaps gaps) {
  /** So many schedules cost about as much to read as one partition. */
  private static final int SCHEDULES_PER_PARTITION = 10;

  public static WorkSurvey read(
      QueueSurveyor queues,
      Topics topics,
      List<String> topicNames,
      MissingTopics missing,
      Schedules schedules) {
    Gaps gaps = Gaps.allowed();
    return new WorkSurvey(
        queues.read(gaps),
        topics.stats(topicNames.stream().sorted().toList(), gaps),
        missing.discards(),
        Gaps.allowed().read("schedules", schedules::lateness),
        gaps);
  }

  /** Returns the discards of all topics, whether they exist or not, sorted by name. */
  public Map<String, Discards> topicDiscards() {
    Map<String, Discards> all = new TreeMap<>(ofMissingTopics);
    topics.forEach(it -> all.merge(it.topic(), it.discards(), Discards::plus));
    return all;
  }

  /** Returns what it took to read this, in partitions. */
  int cost() {
    return queues.partitions()
        + topics.size()
        + lateness.map(Map::size).orElse(0) / SCHEDULES_PER_PARTITION;
  }
}
