package selaras.web.topic;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.limit.Backlogs;
import selaras.store.Polling;
import selaras.temporary.TemporaryName;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicChange;
import selaras.topic.TopicDefinition;
import selaras.topic.TopicStats;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.queue.DiscardAnswers;
import selaras.web.queue.LimitAnswers;

/** Creates the responses about topics. Thread-safe. */
@Singleton
class TopicAnswers {
  @Inject private QueueLimits limits;
  @Inject private QueueCatalog queues;
  @Inject private Backlogs backlogs;

  static JsonAnswer success(String topic) {
    return JsonAnswer.success().with("topic", topic);
  }

  /** Returns a change that was made, or throws the problem if it was refused. */
  static <T> TopicChange.Done<T> done(TopicChange<T> change) {
    return switch (change) {
      case TopicChange.Done<T> it -> it;
      case TopicChange.OverLimit<T> it -> throw Problem.tooMany(it.limit());
    };
  }

  int depthMax(TopicDefinition topic) {
    return topic.depthMax() == 0 ? limits.defaults().depthMax() : topic.depthMax();
  }

  /** Says if a topic has a limit that the memory cannot honour. Blocks. */
  JsonAnswer withWarning(JsonAnswer answer, String topic) {
    return answer.with("limit_warning", backlogs.ofTopic(topic).warning().orElse(null));
  }

  /** Makes the following responses show which subscribed queues have just been deleted. */
  void refreshQueues() {
    Polling.run(queues::latestOfAll);
  }

  JsonAnswer stats(JsonAnswer answer, TopicStats stats) {
    answer.with("topic", stats.topic()).with("depth", stats.depth());
    DiscardAnswers.withDiscards(answer, stats.topic(), stats.discards());
    return LimitAnswers.withBacklog(answer, backlogs.ofTopic(stats.topic()))
        .with("depth_max", depthMax(stats.definition()))
        .withPositive("depth_max_bytes", stats.definition().bytesMax())
        .with("published", stats.published())
        .with("subscriptions", stats.subscriptions().stream().map(this::subscribed).toList())
        .with(
            "leaving",
            stats.leaving().isEmpty()
                ? null
                : stats.leaving().stream().map(this::subscribed).toList());
  }

  private JsonAnswer subscribed(TopicStats.Subscribed it) {
    String queue = it.definition().queue();
    boolean hasQueue = TemporaryName.isAlias(queue) || queues.definition(queue).isPresent();
    return subscription(new JsonAnswer(), it.definition())
        .with("state", hasQueue ? it.state().word() : "no queue")
        .with("backlog", it.backlog())
        .with("oldest_age_ms", it.oldestAgeMs());
  }

  static JsonAnswer subscription(JsonAnswer answer, SubscriptionDefinition subscription) {
    return answer
        .with("queue", subscription.queue())
        .with("filter", subscription.filter().isEmpty() ? null : subscription.filter())
        .with("when_full", subscription.dropsOldest() ? "drop_oldest" : null);
  }
}
