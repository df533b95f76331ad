package selaras.web.definitions;

import com.google.gson.JsonObject;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import selaras.queue.QueueCatalog;
import selaras.schedule.Schedule;
import selaras.schedule.Schedules;
import selaras.temporary.NamedSubscriptions;
import selaras.temporary.TemporaryName;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicStats;
import selaras.topic.Topics;
import selaras.web.http.JsonAnswer;
import selaras.web.queue.QueueAdminResource;
import selaras.web.queue.WebhooksResource;
import selaras.web.schedule.ScheduleResource;
import selaras.web.topic.TopicResource;

/**
 * Reads the definitions that the cluster has. It leaves out what programs manage: temporaries, the
 * queues of named subscriptions, and the queues in which commands keep their progress. Thread-safe.
 */
@Singleton
class StoredDefinitions {
  private static final String PROGRESS_QUEUES = "selaras-progress.";
  private static final int SCHEDULES_AT_ONCE = 100;
  private static final int ALL = Integer.MAX_VALUE;

  @Inject private QueueCatalog catalog;
  @Inject private Topics topics;
  @Inject private NamedSubscriptions namedSubscriptions;
  @Inject private QueueAdminResource queueResource;
  @Inject private WebhooksResource webhookResource;
  @Inject private TopicResource topicResource;
  @Inject private Schedules schedules;
  @Inject private ScheduleResource scheduleResource;
  @Inject private DefinitionCalls calls;

  /**
   * A definition of the cluster.
   *
   * @param hasAwsAttributes whether SQS or SNS has given it settings that are not among the members
   */
  record Stored(JsonObject members, boolean hasAwsAttributes) {}

  /** Returns the definitions that are wanted, by kind, and then by name. */
  Map<DefinitionName, Stored> read(Predicate<DefinitionName> isWanted) {
    Map<DefinitionName, Stored> all =
        new TreeMap<>(
            Comparator.comparing(DefinitionName::kind)
                .thenComparing(it -> String.join("\0", it.names())));
    catalog
        .latestOfAll()
        .forEach((queue, it) ->
            add(all, DefinitionKind.QUEUE, queueResource.describe(queue, it), it.properties()));
    webhookResource.describeAll().forEach(it -> add(all, DefinitionKind.WEBHOOK, it, Map.of()));
    topics.list("", ALL).forEach(topic -> addTopic(all, topic));
    addSchedules(all);
    Set<String> managed =
        namedSubscriptions.durable("", ALL).stream()
            .map(NamedSubscriptions.Listed::queue)
            .collect(Collectors.toSet());
    all.keySet().removeIf(name -> isManaged(name, managed) || !isWanted.test(name));
    return all;
  }

  private void addSchedules(Map<DefinitionName, Stored> all) {
    List<Schedule> page = schedules.list("", SCHEDULES_AT_ONCE);
    while (!page.isEmpty()) {
      page.forEach(
          it -> add(all, DefinitionKind.SCHEDULE, scheduleResource.describe(it), Map.of()));
      page = schedules.list(page.getLast().name(), SCHEDULES_AT_ONCE);
    }
  }

  private void addTopic(Map<DefinitionName, Stored> all, TopicStats topic) {
    add(
        all,
        DefinitionKind.TOPIC,
        topicResource.describe(topic.topic(), topic.definition()),
        topic.definition().attributes());
    for (TopicStats.Subscribed subscribed : topic.subscriptions()) {
      SubscriptionDefinition it = subscribed.definition();
      add(
          all,
          DefinitionKind.SUBSCRIPTION,
          topicResource.describe(topic.topic(), it),
          it.droppingOldest(false).attributes());
    }
  }

  private void add(
      Map<DefinitionName, Stored> all,
      DefinitionKind kind,
      JsonAnswer description,
      Map<String, String> attributes) {
    List<String> names =
        kind.nameMembers().stream()
            .map(member -> (String) description.members().get(member))
            .toList();
    all.put(
        new DefinitionName(kind, names),
        new Stored(calls.membersOf(kind, description), !attributes.isEmpty()));
  }

  private static boolean isManaged(DefinitionName name, Set<String> queuesOfSubscriptions) {
    int queueAt = name.kind().nameMembers().indexOf("queue");
    String queue = queueAt < 0 ? "" : name.names().get(queueAt);
    return name.names().stream().anyMatch(TemporaryName::isAny)
        || queue.startsWith(PROGRESS_QUEUES)
        || queuesOfSubscriptions.contains(queue);
  }
}
