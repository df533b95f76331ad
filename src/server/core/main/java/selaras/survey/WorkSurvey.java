package selaras.survey;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.schedule.Schedules;
import selaras.store.outage.Gaps;
import selaras.topic.TopicStats;
import selaras.topic.Topics;

/**
 * All queues, topics and schedules at one time.
 *
 * @param lateness by how much each schedule is late; empty if their part of Redis is unavailable
 * @param gaps the queues and topics that could not be read
 */
public record WorkSurvey(
    QueueSurvey queues,
    List<TopicStats> topics,
    Optional<Map<String, Duration>> lateness,
    Gaps gaps) {
  /** So many schedules cost about as much to read as one partition. */
  private static final int SCHEDULES_PER_PARTITION = 10;

  public static WorkSurvey read(
      QueueSurveyor queues, Topics topics, List<String> topicNames, Schedules schedules) {
    Gaps gaps = Gaps.allowed();
    return new WorkSurvey(
        queues.read(gaps),
        topics.stats(topicNames.stream().sorted().toList(), gaps),
        Gaps.allowed().read("schedules", schedules::lateness),
        gaps);
  }

  /** Returns what it took to read this, in partitions. */
  int cost() {
    return queues.partitions()
        + topics.size()
        + lateness.map(Map::size).orElse(0) / SCHEDULES_PER_PARTITION;
  }
}
