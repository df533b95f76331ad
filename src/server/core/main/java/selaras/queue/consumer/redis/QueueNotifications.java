package selaras.queue.consumer.redis;

import java.time.Duration;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.consumer.Settlements;
import selaras.queue.discard.DiscardCause;
import selaras.queue.discard.notice.DiscardNotice;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.ReadyNotifications;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionKeys;
import selaras.store.redis.RedisStore;
import selaras.store.redis.pubsub.RedisSubscription;
import selaras.store.redis.pubsub.SubscriptionListener;
import selaras.store.redis.pubsub.SubscriptionSettings;

/**
 * Receives the notifications that the Lua scripts of the queue publish. Each queue has a channel
 * for ready messages, on which a number says in how many milliseconds the queue may deliver again,
 * and # comes before the id of a new message. Each node has a channel for the receipts of messages
 * that it has pushed to subscribers, and one for the jobs that only it awaits. All topics share a
 * channel, on which one is named when it gets work, and all partitions one for their growth, one
 * for the ends of awaited jobs, and one for the notices of joins. One connection receives all. A
 * node subscribes only to queues that its own consumers wait for, so publishing for other queues
 * has no receiver and costs little.
 *
 * <p>Thread-safe.
 */
public final class QueueNotifications
    implements ReadyNotifications, SubscriptionListener, AutoCloseable {
  private static final String READY = "selaras:q:ready:";
  private static final String PUBLISHED = "selaras:q:published";
  private static final String GROWN = "selaras:q:grown";
  private static final String JOB_ENDED = "selaras:q:job-ended";
  private static final String NOTICES = "selaras:q:notices";
  private static final String DISCARDED = "selaras:q:discarded";
  private static final String SETTLED = "selaras:q:settled:";

  private final RedisSubscription subscription;
  private final Settlements settlements;
  private volatile Dispatcher dispatcher;
  private volatile Consumer<String> topicListener = topic -> {};
  private volatile Consumer<Partition> growthListener = partition -> {};
  private volatile Consumer<Partition> noticeListener = partition -> {};
  private volatile Consumer<DiscardNotice> discardListener = notice -> {};
  private volatile BiConsumer<String, String> jobListener = (queue, id) -> {};

  public QueueNotifications(
      RedisStore store, SubscriptionSettings settings, Settlements settlements) {
    this.settlements = settlements;
    this.subscription =
        new RedisSubscription(
            "queue",
            store,
            settings,
            Set.of(
                SETTLED + settlements.watcher(),
                PUBLISHED,
                GROWN,
                DISCARDED,
                JOB_ENDED,
                JOB_ENDED + ":" + address(),
                NOTICES),
            this);
  }

  /** Returns the name in the channels that only this node subscribes to. */
  public String address() {
    return settlements.watcher();
  }

  /** Starts the subscription for the dispatcher of this node. Must be called only once. */
  public void start(Dispatcher listener) {
    dispatcher = listener;
    subscription.start();
  }

  /** Sets who receives the name of a topic that has new messages. It must return quickly. */
  public void onPublished(Consumer<String> listener) {
    topicListener = listener;
  }

  /** Sets who learns that a partition has grown by some megabytes. It must return quickly. */
  public void onGrown(Consumer<Partition> listener) {
    growthListener = listener;
  }

  /** Sets who learns of discarded messages. It must return quickly. */
  public void onDiscarded(Consumer<DiscardNotice> listener) {
    discardListener = listener;
  }

  /** Sets who learns that a partition has work for joins. It must return quickly. */
  public void onNotices(Consumer<Partition> listener) {
    noticeListener = listener;
  }

  /**
   * Sets who gets the queue and the id of an awaited job that has ended. It must return quickly.
   */
  public void onJobEnded(BiConsumer<String, String> listener) {
    jobListener = listener;
  }

  @Override
  public void listen(String queue) {
    subscription.add(READY + PartitionKeys.escaped(queue));
  }

  @Override
  public void ignore(String queue) {
    subscription.remove(READY + PartitionKeys.escaped(queue));
  }

  @Override
  public void listening(String channel) {
    if (channel.startsWith(READY)) {
      heard(channel, "");
    }
  }

  @Override
  public void heard(String channel, String message) {
    if (channel.startsWith(SETTLED)) {
      String[] words = message.split(" ");
      settlements.receiptUsed(words[1], words[2], Long.parseLong(words[0]));
    } else if (channel.equals(PUBLISHED)) {
      HiddenQueue.topicOf(PartitionKeys.unescaped(message)).ifPresent(topicListener);
    } else if (channel.equals(GROWN)) {
      growthListener.accept(partitionOf(message));
    } else if (channel.equals(DISCARDED)) {
      String[] words = message.split(" ", 3);
      discardListener.accept(
          new DiscardNotice(
              partitionOf(words[2]), DiscardCause.named(words[0]), Long.parseLong(words[1])));
    } else if (channel.equals(NOTICES)) {
      noticeListener.accept(partitionOf(message));
    } else if (channel.startsWith(JOB_ENDED)) {
      String[] idAndTag = message.split(":", 2);
      jobListener.accept(partitionOf(idAndTag[1]).queue(), PartitionCalls.nameOf(idAndTag[0]));
    } else if (message.isEmpty() || message.startsWith("#")) {
      dispatcher.messagesReady(queueOf(channel), message.isEmpty() ? "" : message.substring(1));
    } else {
      dispatcher.messagesReadyIn(queueOf(channel), Duration.ofMillis(Long.parseLong(message)));
    }
  }

  private static Partition partitionOf(String hashTag) {
    int slash = hashTag.lastIndexOf('/');
    String queue = PartitionKeys.unescaped(hashTag.substring(0, slash));
    return new Partition(queue, Integer.parseInt(hashTag.substring(slash + 1)));
  }

  private static String queueOf(String channel) {
    return PartitionKeys.unescaped(channel.substring(READY.length()));
  }

  @Override
  public void close() {
    subscription.close();
  }
}
