package selaras.topic.redis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.topic.Forwarder;
import selaras.topic.PublishedMessage;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicLog;

/**
 * The log as a forwarder sees it that dies after some steps. The step at which it dies is kept, and
 * can be run at any later time, as if its process had only been paused.
 */
final class InterruptedLog implements TopicLog {
  private static final class Death extends Error {}

  final List<Runnable> lateSteps = new ArrayList<>();
  private final TopicLog log;
  private int stepsLeft;

  InterruptedLog(TopicLog log) {
    this.log = log;
  }

  /** Runs a forwarder of this log for at most this many steps. Returns whether it has died. */
  boolean run(Forwarder forwarder, int steps) {
    stepsLeft = steps;
    try {
      boolean isMore = true;
      while (isMore) {
        isMore = forwarder.round();
      }
      return false;
    } catch (Death e) {
      return true;
    }
  }

  private <T> T step(Supplier<T> step) {
    if (stepsLeft-- == 0) {
      lateSteps.add(() -> {
        T _ = step.get();
      });
      throw new Death();
    }
    return step.get();
  }

  @Override
  public Set<String> names() {
    return log.names();
  }

  @Override
  public List<Pending> advance(String topic, Collection<Progress> progress) {
    List<Progress> copy = List.copyOf(progress);
    return step(() -> log.advance(topic, copy));
  }

  @Override
  public Optional<SubscriptionDefinition> subscriptionById(String topic, String id) {
    return log.subscriptionById(topic, id);
  }

  @Override
  public List<CompletableFuture<OptionalInt>> store(String topic, List<Shipment> shipments) {
    return shipments.stream()
        .map(one -> step(() -> Futures.await(log.store(topic, List.of(one)).getFirst())))
        .map(CompletableFuture::completedFuture)
        .toList();
  }

  @Override
  public Excerpt sift(String topic, List<PublishedMessage> unwanted, Optional<String> after) {
    return log.sift(topic, unwanted, after);
  }
}
