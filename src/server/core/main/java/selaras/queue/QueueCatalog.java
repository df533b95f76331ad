package selaras.queue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.store.Polling;

/**
 * The existing queues and their definitions. A queue is created by its first message, with the
 * settings of the configuration, or by {@link #define}.
 *
 * <p>Thread-safe. A call of {@link WorkQueue} on any node sees every change and deletion that was
 * confirmed before it began; the partitions and the ordering of a queue never change. Calls throw
 * {@link selaras.store.StoreUnavailableException} in the cases in which calls of {@link WorkQueue}
 * fail with it.
 */
public interface QueueCatalog {
  /**
   * Creates the queue, or changes all its settings except the partitions and the ordering.
   *
   * @param creator the owner of the queue if it is new
   * @param requestId the same id within {@link QueueLimits#rememberFor} changes the queue only once
   */
  default DefineOutcome define(
      Owner creator, String queue, QueueDefinition definition, Optional<String> requestId) {
    return update(creator, queue, before -> definition, requestId);
  }

  /**
   * Defines the queue from its current definition, if any, without losing a concurrent change.
   *
   * @param change may be called several times
   */
  DefineOutcome update(
      Owner creator,
      String queue,
      Function<Optional<QueueDefinition>, QueueDefinition> change,
      Optional<String> requestId);

  /**
   * Creates the queue like {@link #define}, but leaves an existing one as it is and returns its
   * definition.
   */
  DefineOutcome create(Owner creator, String queue, QueueDefinition definition);

  /**
   * Changes the definition without losing a change that another call makes at the same time.
   *
   * @param change may be called several times; must keep the partitions and the ordering
   * @return false if there is no such queue
   */
  boolean change(String queue, UnaryOperator<QueueDefinition> change);

  /**
   * Returns the cached definition, which may be {@link QueueLimits#definitionAge} old, or empty if
   * the queue does not exist.
   */
  Optional<QueueDefinition> definition(String queue);

  /** Does the same as {@link #lookUp(String, Predicate)}, and blocks. */
  default Optional<QueueDefinition> definition(String queue, Predicate<QueueDefinition> accepts) {
    return Futures.await(lookUp(queue, accepts));
  }

  /** Returns the definition like {@link #definition}, but as it is now. */
  Optional<QueueDefinition> latest(String queue);

  /**
   * Returns the definition like {@link #definition}, but without blocking. The future is already
   * complete if the definition is cached.
   */
  default CompletableFuture<Optional<QueueDefinition>> lookUp(String queue) {
    return lookUp(queue, any -> true);
  }

  /**
   * Returns the cached definition if it accepts a request, and otherwise the current one. So no
   * request is refused because of an outdated setting.
   */
  CompletableFuture<Optional<QueueDefinition>> lookUp(
      String queue, Predicate<QueueDefinition> accepts);

  /**
   * Removes the queue with all its messages. If another call is already deleting the queue, this
   * call blocks until that one ends. After an interrupted deletion the queue exists but accepts no
   * messages. The next call finishes the deletion; without one, the owner of the first partition
   * finishes it after about ten seconds.
   *
   * @param requestId the same id within {@link QueueLimits#rememberFor} does not delete a later
   *     queue with this name
   * @return false if there is no such queue
   */
  boolean delete(String queue, Optional<String> requestId);

  /**
   * Returns the partitions of a queue, or none if there is no such queue. Only a {@linkplain
   * Polling polling} task gets them from the cache.
   */
  default List<Partition> partitionsOf(String queue) {
    return (Polling.isActive() ? definition(queue) : latest(queue))
        .map(it -> it.partitionsOf(queue))
        .orElse(List.of());
  }

  /** Rereads all definitions in one round trip, caches them, and returns them by name. */
  SortedMap<String, QueueDefinition> latestOfAll();

  /** Returns the current partitions of many queues in one round trip. */
  default List<Partition> partitionsOfAll(List<String> queues) {
    Map<String, QueueDefinition> all = queues.isEmpty() ? Map.of() : latestOfAll();
    return queues.stream()
        .filter(all::containsKey)
        .flatMap(queue -> all.get(queue).partitionsOf(queue).stream())
        .toList();
  }

  /** Returns the names of queues that follow the given name, in order, at most {@code max}. */
  List<String> names(String after, int max);

  /** Returns the definition that this node has read last, however long ago. Never blocks. */
  Optional<QueueDefinition> lastKnown(String queue);
}
