package selaras.queue.definition.redis;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.async.Lull;
import selaras.queue.HiddenQueue;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.store.StaleVersionException;
import selaras.temporary.TemporaryName;

/** The queue definitions that this node has read, and the versions it has seen. Thread-safe. */
public final class DefinitionCache {
  /** Every attempt after the second takes another deletion of the queue. */
  public static final int MAX_ATTEMPTS = 5;

  private final QueueLimits limits;
  private final Lull lull;
  private final Map<String, Cached> entries = new ConcurrentHashMap<>();
  private final Map<String, Long> versions = new ConcurrentHashMap<>();

  /** What was known when a read of the catalog began. Its reply may take long. */
  public record ReadStart(String queue, long version, long nanos) {}

  private record Cached(String text, CatalogEntry entry, ReadStart start) {}

  /**
   * @param lull keeps definitions from expiring while nothing changes
   */
  public DefinitionCache(QueueLimits limits, Lull lull) {
    this.lull = lull;
    this.limits = limits;
  }

  /** Returns the definition, unless it has expired or is known to be outdated. */
  public Optional<QueueDefinition> get(String queue) {
    return get(queue, limits.definitionAge());
  }

  /**
   * Does the same while the catalog is unavailable. A definition then lasts for as long as the
   * partitions are sure to reject an outdated one.
   */
  public Optional<QueueDefinition> getInOutage(String queue) {
    return isVersioned(queue)
        ? get(queue, DefinitionVersions.CHANGE_KEPT.dividedBy(2))
        : Optional.empty();
  }

  private Optional<QueueDefinition> get(String queue, Duration maxAge) {
    return Optional.ofNullable(entries.get(queue))
        .filter(it -> isUsable(it, maxAge))
        .map(it -> it.entry.definition());
  }

  private boolean isUsable(Cached it, Duration maxAge) {
    return !it.entry.deleting()
        && it.start.version == versionOf(it.start.queue)
        && System.nanoTime() - lull.currentUntil(it.start.nanos) < maxAge.toNanos();
  }

  /** Returns the definition that was read last, however long ago. */
  public Optional<QueueDefinition> lastKnown(String queue) {
    return Optional.ofNullable(entries.get(queue)).map(it -> it.entry.definition());
  }

  public List<String> beingDeleted() {
    return entries.values().stream()
        .filter(it -> it.entry.deleting())
        .map(it -> it.start.queue)
        .toList();
  }

  public ReadStart beginRead(String queue) {
    return new ReadStart(queue, versionOf(queue), System.nanoTime());
  }

  /**
   * Caches and returns what a read has found.
   *
   * @param text the catalog entry; empty if the queue does not exist, which is never cached
   */
  public Optional<CatalogEntry> put(ReadStart start, String text) {
    if (text.isEmpty()) {
      evict(start.queue);
      return Optional.empty();
    }
    if (entries.size() > limits.queuesMax()) {
      entries.clear();
    }
    Cached old = entries.get(start.queue);
    CatalogEntry entry =
        old != null && old.text.equals(text)
            ? old.entry
            : CatalogEntry.parse(text, limits.defaults());
    entries.put(start.queue, new Cached(text, entry, start));
    return Optional.of(entry);
  }

  /** Replaces the cache with a reading of the whole catalog, and returns its entries by queue. */
  public Map<String, CatalogEntry> reload(Supplier<Map<String, String>> catalog) {
    long nanos = System.nanoTime();
    Map<String, Long> before = new HashMap<>(versions);

    Map<String, String> texts = catalog.get();
    entries.keySet().retainAll(texts.keySet());
    Map<String, CatalogEntry> all = new LinkedHashMap<>();
    texts.forEach((queue, text) ->
        put(new ReadStart(queue, before.getOrDefault(queue, 0L), nanos), text)
            .ifPresent(entry -> all.put(queue, entry)));
    return all;
  }

  public void evict(String queue) {
    entries.remove(queue);
  }

  /** Records the version of a partition, which outdates a definition with a lower one. */
  void sawVersion(String queue, long version) {
    if (versions.size() > 2L * limits.queuesMax()) { // most belong to deleted queues
      entries.clear();
      versions.clear();
    }
    versions.merge(queue, version, Math::max);
  }

  private long versionOf(String queue) {
    return versions.getOrDefault(queue, 0L);
  }

  /**
   * Makes a call, and restarts it if a partition rejects its version.
   *
   * @param call must look up the definition anew each time
   */
  public <T> CompletableFuture<T> checked(
      String queue, Function<VersionCheck, CompletableFuture<T>> call) {
    return attempt(queue, call, 1);
  }

  private <T> CompletableFuture<T> attempt(
      String queue, Function<VersionCheck, CompletableFuture<T>> call, int attempt) {
    return call.apply(checkFor(queue, attempt))
        .exceptionallyCompose(failure -> {
          if (Futures.causeOf(failure) instanceof StaleVersionException stale) {
            sawVersion(queue, stale.current());
            return attempt(queue, call, attempt + 1);
          }
          return CompletableFuture.failedFuture(failure);
        });
  }

  private VersionCheck checkFor(String queue, int attempt) {
    if (attempt > MAX_ATTEMPTS) {
      throw new QueueBusyException("the queue keeps being deleted and recreated");
    }
    return isVersioned(queue) ? new VersionCheck(versionOf(queue), attempt > 1) : VersionCheck.NONE;
  }

  private static boolean isVersioned(String queue) {
    return !HiddenQueue.isOne(queue) && !TemporaryName.QUEUE.matches(queue);
  }
}
