package selaras.queue.redis;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import selaras.async.Background;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;

/**
 * Moves dead letters to their dead-letter queue during the call that has made them. If that fails,
 * the periodic move of {@link RedisMessageMoves} does it later. Thread-safe.
 */
final class DeadLetterTrigger {
  /** How long a call waits for the move, since the leases of its other messages are running. */
  private static final long PATIENCE_MILLIS = 500;

  /** The moves that have not begun. Calls share them, so there is at most one for a partition. */
  private final Map<Partition, CompletableFuture<Void>> planned = new ConcurrentHashMap<>();

  private final Background threads = Background.limitedTo(8);
  private volatile Consumer<Partition> mover;

  /** Sets the function that moves the dead letters of a partition. Until then, nothing is moved. */
  void start(Consumer<Partition> move) {
    mover = move;
  }

  /** Returns a future that completes, never with a failure, when the caller should go on. */
  CompletableFuture<?> move(Partition from, QueueDefinition definition) {
    if (mover == null || definition.deadLetterQueue().isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }

    return planned
        .computeIfAbsent(from, this::plan)
        .copy()
        .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
        // on a thread of its own, since the caller may block
        .handleAsync((moved, failure) -> null, Thread::startVirtualThread);
  }

  private CompletableFuture<Void> plan(Partition from) {
    return CompletableFuture.runAsync(
        () -> {
          planned.remove(from);
          mover.accept(from);
        },
        threads);
  }
}
