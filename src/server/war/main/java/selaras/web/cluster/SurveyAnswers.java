package selaras.web.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import selaras.access.rules.NameKind;
import selaras.queue.QueueStats;
import selaras.survey.QueueTrouble;
import selaras.survey.WorkSurvey;
import selaras.topic.SubscriptionState;
import selaras.topic.TopicStats;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.queue.DiscardAnswers;
import selaras.web.queue.LimitAnswers;
import selaras.web.queue.PartialLists;

/**
 * The totals and warnings in the part of a survey that a caller sees.
 *
 * @param maxNamed how many queues, topics and schedules are named, each; the rest are counted
 */
record SurveyAnswers(WorkSurvey survey, NameChecks rights, int maxNamed) {
  private static final Duration LATE = Duration.ofSeconds(30);

  JsonAnswer summary() {
    List<QueueStats> each =
        survey.queues().stats().entrySet().stream()
            .filter(it -> rights.seesQueue(it.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    QueueStats sum = each.stream().reduce(QueueStats.NONE, QueueStats::plus);
    return withWarnings(
        new JsonAnswer()
            .with("queues", each.size())
            .with("all", survey.gaps().reasons().keySet().stream().noneMatch(rights::seesQueue))
            .with("depth", sum.depth())
            .with("in_flight", sum.inFlight())
            .with("delayed", sum.delayed())
            .with("waiting", sum.waiting())
            .with("dead", sum.dead())
            .with("oldest_age_ms", sum.oldestAgeMs()));
  }

  private JsonAnswer withWarnings(JsonAnswer answer) {
    JsonAnswer limits = LimitAnswers.survey(survey.queues().limits().of(rights::seesQueue));
    JsonAnswer omitted = new JsonAnswer();
    Map.of(
            "troubled",
            troubledQueues(),
            "discards",
            DiscardAnswers.recent(survey, rights),
            "blocked_topics",
            blockedTopics(),
            "late_schedules",
            lateSchedules())
        .forEach((field, all) -> {
          answer.with(field, all.stream().limit(maxNamed).toList());
          omitted.withPositive(field, (long) all.size() - maxNamed);
        });
    return answer
        .with("omitted", omitted)
        .withFlag("schedules_unavailable", survey.lateness().isEmpty())
        .with("limits", PartialLists.withGaps(limits, rights, survey.gaps()));
  }

  private List<JsonAnswer> troubledQueues() {
    return survey.queues().troubled().filter(rights::seesQueue).map(this::troubled).toList();
  }

  private JsonAnswer troubled(String queue) {
    QueueStats stats = survey.queues().stats().get(queue);
    Set<QueueTrouble> troubles = survey.queues().troublesOf(queue);
    return new JsonAnswer()
        .with("queue", queue)
        .with("depth", stats.depth())
        .with("dead", stats.dead())
        .withFlag("no_consumer", troubles.contains(QueueTrouble.NO_CONSUMER))
        .withPositive(
            "waited_ms", troubles.contains(QueueTrouble.LONG_WAIT) ? stats.oldestAgeMs() : 0)
        .withPositive(
            "running_ms", troubles.contains(QueueTrouble.LONG_RUN) ? stats.running().oldestMs() : 0)
        .withPositive("ignored_cancellations", stats.running().ignoredCancellations())
        .withFlag("paused", stats.pacing().isPaused());
  }

  private List<JsonAnswer> blockedTopics() {
    return survey.topics().stream()
        .filter(it -> rights.sees(NameKind.TOPIC, it.topic()))
        .map(rights::visiblePartOf)
        .flatMap(SurveyAnswers::firstObstacle)
        .toList();
  }

  private static Stream<JsonAnswer> firstObstacle(TopicStats topic) {
    return Stream.concat(topic.subscriptions().stream(), topic.leaving().stream())
        .filter(it -> it.state() != SubscriptionState.OK && it.backlog() > 0)
        .limit(1)
        .map(it ->
            new JsonAnswer()
                .with("topic", topic.topic())
                .with("queue", it.definition().queue())
                .with("backlog", it.backlog()));
  }

  private List<JsonAnswer> lateSchedules() {
    return survey.lateness().orElse(Map.of()).entrySet().stream()
        .filter(it -> it.getValue().compareTo(LATE) > 0)
        .filter(it -> rights.sees(NameKind.SCHEDULE, it.getKey()))
        .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
        .map(it ->
            new JsonAnswer()
                .with("schedule", it.getKey())
                .with("late_ms", it.getValue().toMillis()))
        .toList();
  }
}
