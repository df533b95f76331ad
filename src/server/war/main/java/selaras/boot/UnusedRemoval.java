package selaras.boot;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import selaras.queue.Partition;
import selaras.queue.redis.RedisUnusedQueues;
import selaras.queue.unused.ImplicitNames;
import selaras.queue.unused.UnusedNames;
import selaras.topic.CopyRule;
import selaras.topic.TopicStats;
import selaras.topic.redis.RedisUnusedTopics;
import selaras.web.sns.SnsCopyRule;

/** Connects and starts the removal of the queues and topics that nobody has defined or uses. */
final class UnusedRemoval {
  /** Its owner does the periodic work for the whole cluster. */
  private static final Partition TASK = new Partition("unused", 0);

  private UnusedRemoval() {}

  static void start(Parts parts) {
    BooleanSupplier isOwnTask = () -> parts.partitionOwners.isOwnedHere(TASK);
    var queues =
        new RedisUnusedQueues(
            parts.store, parts.queueCatalog, parts.partitions, () -> neededQueues(parts));
    var topics = new RedisUnusedTopics(parts.store, parts.topicQueues);
    queues.start(parts.settings.sweepInterval, isOwnTask, parts.background);
    parts.queueCatalog.whenFull(started(queues, parts, isOwnTask)::makeRoom);
    parts.topics.whenFull(started(topics, parts, isOwnTask)::makeRoom);
  }

  private static UnusedNames started(ImplicitNames names, Parts parts, BooleanSupplier isOwnTask) {
    var unused = new UnusedNames(names, parts.settings.keepUnused, System::nanoTime);
    unused.start(isOwnTask, parts.background);
    return unused;
  }

  /** Returns the queues for which a subscription or an open transaction may have messages. */
  private static Set<String> neededQueues(Parts parts) {
    Set<String> needed = new HashSet<>();
    CopyRule.Factory rules = SnsCopyRule.factory();
    for (TopicStats topic : parts.topics.list("", Integer.MAX_VALUE)) {
      Stream.concat(topic.subscriptions().stream(), topic.leaving().stream())
          .map(TopicStats.Subscribed::definition)
          .forEach(subscription -> {
            needed.add(subscription.queue());
            rules.ruleOf(topic.topic(), subscription).fallbackQueue().ifPresent(needed::add);
          });
    }
    parts.transactions.list(Optional.empty()).forEach(open -> needed.addAll(open.queues()));
    return needed;
  }
}
