package selaras.topic;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import selaras.topic.Subscribers.Target;
import selaras.topic.TopicLog.Excerpt;
import selaras.topic.TopicLog.Position;

/**
 * Removes the messages from a topic that no subscription wants any more. Without it, a subscription
 * that is stuck would keep all later messages in the topic, also those that its filter refuses.
 *
 * <p>It goes through the messages that the other subscriptions have passed. A decision stays right
 * however late it takes effect, since subscriptions only move forward, and new ones begin at the
 * end. Not thread-safe.
 */
final class Sifter {
  private static final long INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

  /** How long it waits before it judges messages again, if a stuck subscription has moved on. */
  private static final long AGAIN_NANOS = Duration.ofSeconds(10).toNanos();

  private static final String START = "0";

  private final String topic;
  private final TopicLog log;
  private final Subscribers subscribers;
  private final LongSupplier clock;
  private String judgedSequence = START;
  private long judgedNumber;
  private List<Position> stuckAtStart = List.of();
  private long startedAt;
  private long nextAt;

  Sifter(String topic, TopicLog log, Subscribers subscribers, LongSupplier nanos) {
    this.topic = topic;
    this.log = log;
    this.subscribers = subscribers;
    this.clock = nanos;
    this.nextAt = nanos.getAsLong();
    this.startedAt = nextAt - AGAIN_NANOS;
  }

  /**
   * Judges some messages, and returns whether there are more to judge.
   *
   * @param paused the ids of the subscriptions whose queues take no copies now
   */
  boolean round(Set<String> paused) {
    long now = clock.getAsLong();
    if (paused.isEmpty() || now - nextAt < 0) {
      return false;
    }
    nextAt = now + INTERVAL_NANOS;
    Map<Position, Target> all = new HashMap<>();
    for (Position position : log.sift(topic, List.of(), Optional.empty()).positions()) {
      subscribers.byId(position.subscriptionId()).ifPresent(it -> all.put(position, it));
    }
    List<Position> stuck = stuck(all, paused);
    long limit =
        all.keySet().stream()
            .filter(it -> !stuck.contains(it))
            .mapToLong(Position::passed)
            .min()
            .orElse(Long.MAX_VALUE);
    if (judgeNext(limit)) {
      nextAt = now;
      return true;
    }
    if (!stuck.equals(stuckAtStart) && now - startedAt >= AGAIN_NANOS) {
      stuckAtStart = stuck;
      startedAt = now;
      judgedSequence = START;
      judgedNumber = 0;
    }
    return false;
  }

  /**
   * Returns the subscriptions with a filter that pause, or wait for an earlier one of their queue.
   */
  private static List<Position> stuck(Map<Position, Target> all, Set<String> paused) {
    Set<String> queues = new HashSet<>();
    all.forEach((position, target) -> {
      if (paused.contains(position.subscriptionId())) {
        queues.add(target.queue());
      }
    });
    return all.keySet().stream()
        .filter(it -> queues.contains(all.get(it).queue()) && !all.get(it).definition().wantsAll())
        .sorted(Comparator.comparing(Position::subscriptionId))
        .toList();
  }

  /** Judges the next messages up to a number, and returns whether there were any. */
  private boolean judgeNext(long limit) {
    if (judgedNumber >= limit) {
      return false;
    }
    Excerpt excerpt = log.sift(topic, List.of(), Optional.of(judgedSequence));
    List<PublishedMessage> page =
        excerpt.messages().stream().filter(it -> it.number() <= limit).toList();
    List<PublishedMessage> unwanted =
        page.stream().filter(it -> !isWanted(it, excerpt.positions())).toList();
    if (!unwanted.isEmpty()) {
      log.sift(topic, unwanted, Optional.empty());
    }
    if (!page.isEmpty()) {
      judgedSequence = page.getLast().sequence();
      judgedNumber = page.getLast().number();
    }
    return !page.isEmpty();
  }

  private boolean isWanted(PublishedMessage message, List<Position> positions) {
    return positions.stream()
        .filter(position -> position.hasAhead(message.number()))
        .flatMap(position -> subscribers.byId(position.subscriptionId()).stream())
        .anyMatch(target -> target.copyOf(message).isPresent());
  }
}
