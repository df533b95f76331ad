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
import selaras.async.Futures;
import selaras.async.ReportedFailure;
import selaras.queue.MessageId;
import selaras.queue.TopicCopy;
import selaras.temporary.TemporaryName;
import selaras.topic.Subscribers.Target;
import selaras.topic.TopicLog.Pending;
import selaras.topic.TopicLog.Progress;
import selaras.topic.TopicLog.Shipment;

/**
 * Forwards the messages of one topic, round by round. A subscription whose queue is full or away
 * pauses, and the others go on. Nothing that this object knows is needed for correctness, so it can
 * be dropped at any moment. Not thread-safe.
 */
public final class Forwarder {
  private static final System.Logger LOG = System.getLogger(Forwarder.class.getName());

  private static final Duration FIRST_PAUSE = Duration.ofMillis(25);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  /**
   * The characters of copies after which they are sent, which bounds their memory. A copy counts
   * for at least {@code MIN_COPY_CHARS}, since it may need a script of its own.
   */
  private static final int CHARS_AT_ONCE = 256 << 10;

  private static final int MIN_COPY_CHARS = 1 << 10;

  private static final int FEW_MESSAGES = 32;

  /** How many times as long as a round the forwarder gathers messages for the next, and at most. */
  private static final int GATHERING_FACTOR = 8;

  private static final Duration LONGEST_GATHERING = Duration.ofMillis(10);

  /**
   * The copies of the next messages of a subscription.
   *
   * @param places the place of each copy's message among them
   */
  private record Copies(Pending pending, Target target, List<TopicCopy> all, List<Integer> places) {
    Shipment to(String queue) {
      return new Shipment(
          target.queue(), queue, all, pending.overflow(), target.definition().dropsOldest());
    }

    long chars() {
      return all.stream().mapToLong(it -> Math.max(it.message().bytes(), MIN_COPY_CHARS)).sum();
    }

    Progress after(int stored) {
      List<PublishedMessage> messages = pending.messages();
      int passed = stored == all.size() ? messages.size() : places.get(stored);
      return new Progress(
          pending.subscriptionId(),
          passed == 0 ? Optional.empty() : Optional.of(messages.get(passed - 1)),
          passed == messages.size() ? SubscriptionState.OK : SubscriptionState.FULL);
    }

    /** A temporary queue is expected to end before its subscription. */
    Progress withoutQueue() {
      Progress passed = after(all.size());
      int discarded = TemporaryName.QUEUE.matches(target.queue()) ? 0 : all.size();
      return new Progress(passed.subscriptionId(), passed.passed(), passed.state(), discarded);
    }
  }

  private record Pause(SubscriptionState reason, long nanos, long until) {}

  private final String topic;
  private final TopicLog log;
  private final Subscribers subscribers;
  private final Sifter sifter;
  private final LongSupplier clock;

  private final Map<String, Pause> pauses = new HashMap<>();
  private final Map<String, Progress> unreported = new HashMap<>();
  private Duration gathering = Duration.ZERO;

  /** Whether the next round follows one with messages without a wait. */
  private boolean followsAtOnce;

  /** Whether the latest round had so much to copy that no step should wait. */
  private boolean isBehind;

  public Forwarder(String topic, TopicLog log, CopyRule.Factory rules, LongSupplier nanos) {
    this.topic = topic;
    this.log = log;
    this.subscribers = new Subscribers(topic, log, rules);
    this.sifter = new Sifter(topic, log, subscribers, nanos);
    this.clock = nanos;
  }

  /** Forwards some messages to each subscription. Returns whether another round has to follow. */
  public boolean round() {
    long now = clock.getAsLong();
    pauses.forEach((id, pause) -> {
      if (pause.until - now > 0) {
        unreported.putIfAbsent(id, new Progress(id, Optional.empty(), pause.reason));
      }
    });
    List<Pending> pending = nextStep().advance(topic, unreported.values());
    isBehind = pending.stream().anyMatch(it -> !it.isLast() || it.messages().size() > FEW_MESSAGES);
    if (pending.isEmpty()) {
      pauses.keySet().retainAll(unreported.keySet());
    }
    unreported.clear();
    forward(pending);
    long nanos =
        Math.min(GATHERING_FACTOR * (clock.getAsLong() - now), LONGEST_GATHERING.toNanos());
    gathering = Duration.ofNanos(isSteady(pending) ? nanos : 0);
    followsAtOnce = !pending.isEmpty() && gathering.isZero();
    boolean hasMoreToSift = sifter.round(pauses.keySet());
    return !pending.isEmpty() || hasMoreToSift;
  }

  /**
   * Returns how long to wait before the round that has to follow. While messages come faster than
   * rounds, many small rounds would take Redis from their publishers, and each would cost every
   * subscriber a call. A single message and a backlog do not wait.
   */
  public Duration gathering() {
    return gathering;
  }

  /**
   * Returns whether these are all messages, and either several or ones that came during a round.
   */
  private boolean isSteady(List<Pending> pending) {
    return pending.stream().allMatch(Pending::isLast)
        && pending.stream().anyMatch(it -> followsAtOnce || it.messages().size() > 1);
  }

  /** Returns the time until a subscription that pauses wants its next round, if there is one. */
  Optional<Duration> nextRetry() {
    long now = clock.getAsLong();
    return pauses.values().stream()
        .map(pause -> Duration.ofNanos(Math.max(0, pause.until - now)))
        .min(Duration::compareTo);
  }

  private TopicLog nextStep() {
    return isBehind ? log : log.unhurried();
  }

  private void note(Progress progress) {
    unreported.put(progress.subscriptionId(), progress);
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

  private void forward(List<Pending> pending) {
    List<Copies> unsent = new ArrayList<>();
    long chars = 0;
    for (Pending each : pending) {
      Optional<Copies> copies = copiesToStore(each);
      copies.ifPresent(unsent::add);
      chars += copies.map(Copies::chars).orElse(0L);
      if (chars >= CHARS_AT_ONCE) {
        isBehind = true;
        store(unsent);
        unsent.clear();
        chars = 0;
      }
    }
    store(unsent);
  }

  /** Returns the copies for a subscription. If there are none, notes its progress. */
  private Optional<Copies> copiesToStore(Pending pending) {
    String id = pending.subscriptionId();
    try {
      Optional<Copies> copies = subscribers.byId(id).map(target -> copies(pending, target));
      if (copies.isEmpty()) {
        note(new Progress(id, Optional.empty(), SubscriptionState.OK));
      } else if (copies.get().all.isEmpty()) {
        note(copies.get().after(0));
      }
      return copies.filter(it -> !it.all.isEmpty());
    } catch (RuntimeException e) {
      failed(id, e);
      return Optional.empty();
    }
  }

  private void failed(String id, RuntimeException why) {
    LOG.log(
        pauses.containsKey(id) || !ReportedFailure.needsWarning(why) ? Level.DEBUG : Level.WARNING,
        "copies of the topic " + topic + " were not stored, and will be retried: " + why);
    note(new Progress(id, Optional.empty(), SubscriptionState.FAILING));
  }

  private static Copies copies(Pending pending, Target target) {
    List<PublishedMessage> messages = pending.messages();
    List<TopicCopy> copies = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      Optional<TopicCopy> copy = copyOf(messages.get(i), target);
      if (copy.isPresent()) {
        copies.add(copy.get());
        places.add(i);
      }
    }
    return new Copies(pending, target, copies, places);
  }

  private static Optional<TopicCopy> copyOf(PublishedMessage published, Target target) {
    MessageId id = MessageId.parse(published.message().id()).orElseThrow();
    var ofCopy =
        new MessageId(id.partition(), id.sequence(), target.rule().randomOfCopy(id.random()));
    return target
        .copyOf(published)
        .map(copy ->
            new TopicCopy(ofCopy, published.publishedMillis(), copy, target.rule()::defaultDelay));
  }

  private void store(List<Copies> all) {
    var results =
        nextStep().store(topic, all.stream().map(it -> it.to(it.target.queue())).toList());
    for (int i = 0; i < all.size(); i++) {
      Copies copies = all.get(i);
      try {
        note(progressOf(copies, Futures.await(results.get(i))));
      } catch (RuntimeException e) {
        failed(copies.pending.subscriptionId(), e);
      }
    }
  }

  /** The copies for a queue that does not exist go to its fallback, or are discarded. */
  private Progress progressOf(Copies copies, OptionalInt stored) {
    Optional<String> fallback = copies.target.rule().fallbackQueue();
    if (stored.isEmpty() && fallback.isPresent()) {
      stored = Futures.await(log.store(topic, List.of(copies.to(fallback.get()))).getFirst());
    }
    return stored.isPresent() ? copies.after(stored.getAsInt()) : copies.withoutQueue();
  }
}
