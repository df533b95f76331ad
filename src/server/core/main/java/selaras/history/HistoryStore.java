package selaras.history;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps samples and events, and drops the oldest. Thread-safe; calls block unless they return a
 * future.
 */
public interface HistoryStore {
  /** The most samples of a queue. At one a minute, they cover a day. */
  int MAX_SAMPLES = 1_440;

  /** The most events of each kind. */
  int MAX_EVENTS = 1_000;

  /**
   * The samples of a queue, the oldest first.
   *
   * @param nowMillis the time by the clock of the store
   */
  record Samples(List<QueueSample> all, long nowMillis) {}

  /**
   * Adds a sample with the present time. It is left out if another node has just added one, or if
   * the queue is empty and unchanged. The future returns the queue.
   */
  CompletableFuture<String> add(String queue, QueueSample sample, Duration interval);

  Samples samples(String queue);

  /** Adds an event, unless it is there already. */
  void add(ClusterEvent event);

  /** Returns the events of the last week, the latest first. */
  List<ClusterEvent> events(ClusterEvent.Kind kind);
}
