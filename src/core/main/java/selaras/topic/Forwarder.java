package selaras.topic;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import selaras.queue.MessageId;
import selaras.queue.TopicCopy;
import selaras.topic.TopicLog.Pending;
import selaras.topic.TopicLog.Progress;

/**
 * Forwards the messages of one topic, round by round. A subscription whose queue is full or away
 * pauses, and the others go on. Nothing that this object knows is needed for correctness, so it can
 * be dropped at any moment. Not thread-safe.
 */
public final class Forwarder {
  private static final System.Logger LOG = System.getLogger(Forwarder.class.getName());

  private static final Duration FIRST_PAUSE = Duration.ofMillis(25);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  /** The maximum number of known rules. One more clears them, and with them the outdated ones. */
  private static final int RULES_MAX = 2_000;

  private record Target(String queue, CopyRule rule) {}

  private record Pause(SubscriptionState reason, long nanos, long until) {}

  private final String topic;
  private final TopicLog log;
  private final CopyRule.Factory rules;
  private final LongSupplier clock;
  private final Map<String, Target> targets = new HashMap<>();
  private final Map<String, Pause> pauses = new HashMap<>();
  private final Map<String, Progress> unreported = new HashMap<>();

  public Forwarder(String topic, TopicLog log, CopyRule.Factory rules, LongSupplier nanos) {
    this.topic = topic;
    this.log = log;
    this.rules = rules;
    this.clock = nanos;
  }

  /** Forwards some messages to each subscription. Returns whether another round has to follow. */
  public boolean round() {
    long now = clock.getAsLong();
    pauses.forEach(
        (id, pause) -> {
          if (pause.until - now > 0) {
            unreported.putIfAbsent(id, new Progress(id, Optional.empty(), pause.reason));
          }
        });
    List<Pending> pending = log.advance(topic, unreported.values());
    if (pending.isEmpty()) {
      pauses.keySet().retainAll(unreported.keySet());
    }
    unreported.clear();
    for (Pending each : pending) {
      Progress progress = forwardOrFail(each);
      unreported.put(each.subscriptionId(), progress);
      updatePause(progress);
    }
    return !pending.isEmpty();
  }

  /** Returns the time until a subscription that pauses wants its next round, if there is one. */
  Optional<Duration> nextRetry() {
    long now = clock.getAsLong();
    return pauses.values().stream()
        .map(pause -> Duration.ofNanos(Math.max(0, pause.until - now)))
        .min(Duration::compareTo);
  }

  private void updatePause(Progress progress) {
    Pause before = pauses.remove(progress.subscriptionId());
    if (progress.state() != SubscriptionState.OK) {
      long nanos =
          before == null || progress.passed().isPresent()
              ? FIRST_PAUSE.toNanos()
              : Math.min(2 * before.nanos, LONGEST_PAUSE.toNanos());
      pauses.put(
          progress.subscriptionId(), new Pause(progress.state(), nanos, clock.getAsLong() + nanos));
    }
  }

  private Progress forwardOrFail(Pending pending) {
    String id = pending.subscriptionId();
    try {
      return target(id)
          .map(target -> forward(pending, target))
          .orElseGet(() -> new Progress(id, Optional.empty(), SubscriptionState.OK));
    } catch (RuntimeException e) {
      LOG.log(
          pauses.containsKey(id) ? Level.DEBUG : Level.WARNING,
          "copies of the topic " + topic + " were not stored, and will be retried: " + e);
      return new Progress(id, Optional.empty(), SubscriptionState.FAILING);
    }
  }

  private Optional<Target> target(String id) {
    if (!targets.containsKey(id)) {
      if (targets.size() >= RULES_MAX) {
        targets.clear();
      }
      log.subscriptionById(topic, id)
          .ifPresent(it -> targets.put(id, new Target(it.queue(), rules.ruleOf(topic, it))));
    }
    return Optional.ofNullable(targets.get(id));
  }

  private Progress forward(Pending pending, Target target) {
    List<PublishedMessage> messages = pending.messages();
    List<TopicCopy> copies = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      Optional<TopicCopy> copy = copyOf(messages.get(i), target.rule);
      if (copy.isPresent()) {
        copies.add(copy.get());
        places.add(i);
      }
    }
    int stored = copies.isEmpty() ? 0 : store(target, copies, pending.overflow());
    int passed = stored == copies.size() ? messages.size() : places.get(stored);
    return new Progress(
        pending.subscriptionId(),
        passed == 0 ? Optional.empty() : Optional.of(messages.get(passed - 1)),
        passed == messages.size() ? SubscriptionState.OK : SubscriptionState.FULL);
  }

  private static Optional<TopicCopy> copyOf(PublishedMessage published, CopyRule rule) {
    MessageId id = MessageId.parse(published.message().id()).orElseThrow();
    var ofCopy = new MessageId(id.partition(), id.sequence(), rule.randomOfCopy(id.random()));
    return rule.copyOf(published)
        .map(copy -> new TopicCopy(ofCopy, published.publishedMillis(), copy));
  }

  /** Returns how many copies are done with. Those for a queue that does not exist are dropped. */
  private int store(Target target, List<TopicCopy> copies, int overflow) {
    OptionalInt stored = log.store(topic, target.queue, target.queue, copies, overflow);
    Optional<String> fallback = target.rule.fallbackQueue();
    if (stored.isEmpty() && fallback.isPresent()) {
      stored = log.store(topic, target.queue, fallback.get(), copies, overflow);
    }
    return stored.orElse(copies.size());
  }
}
