package selaras.queue.definition.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.store.StoreUnavailableException;
import selaras.store.UpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/**
 * Makes every node act on a change that has been written to the catalog. A 0.7 node checks no
 * versions, so during an upgrade this waits for cached definitions to expire. Thread-safe; blocks.
 */
public final class DefinitionVersions {
  private static final LuaScript RAISE = LuaScript.load("queue/raise-version").alsoWhenFull();

  /** Far longer than a definition is cached. */
  private static final ScriptCall CHANGED =
      RAISE.call().with("keep_ms", Duration.ofMinutes(10).toMillis());

  /** Long enough for a node that is suspended in the middle of a send. */
  private static final ScriptCall DELETED =
      RAISE.call().with("keep_ms", Duration.ofDays(1).toMillis()).with("is_deletion", true);

  private final BiFunction<Partition, ScriptCall, CompletableFuture<Object>> redis;
  private final DefinitionCache cache;
  private final UpgradeGate gate;
  private final Duration cachedFor;

  /**
   * @param redis runs a script in a partition, even if its queue is busy
   */
  public DefinitionVersions(
      BiFunction<Partition, ScriptCall, CompletableFuture<Object>> redis,
      DefinitionCache cache,
      UpgradeGate gate,
      Duration cachedFor) {
    this.redis = redis;
    this.cache = cache;
    this.gate = gate;
    this.cachedFor = cachedFor;
  }

  /** Returns once no new call can use the former definition. */
  public void publishChange(List<Partition> partitions) {
    if (!raise(partitions, CHANGED)) {
      awaitExpiry();
    }
  }

  /** Returns once no call can store a message, including calls that are already under way. */
  public void publishDeletion(List<Partition> partitions) {
    if (!raise(partitions, DELETED)) {
      awaitExpiry();
    }
  }

  /**
   * Copies the deletion of a former queue of this name to all partitions of one that is about to be
   * created. Otherwise a call could store messages in an added partition, be rejected by an old
   * one, and store them again.
   */
  public void prepareCreation(List<Partition> partitions) {
    if (partitions.size() > 1) {
      raise(partitions, DELETED.with("repeats", true));
    }
  }

  /** Publishes a change for which no user waits, and so never waits for older nodes. */
  public void invalidate(List<Partition> partitions) {
    raise(partitions, CHANGED);
  }

  /** The first partition chooses the number, so that concurrent changes have one order. */
  private boolean raise(List<Partition> partitions, ScriptCall call) {
    try {
      if (!gate.isOpen(UpgradeLevel.RELEASE_0_8)) {
        return false;
      }
      long version = (Long) Futures.await(redis.apply(partitions.getFirst(), call));
      if (version == 0) {
        return true;
      }
      cache.sawVersion(partitions.getFirst().queue(), version);
      ScriptCall follow = call.with("raise_to", version);
      Futures.inGroups(partitions.subList(1, partitions.size()), it -> redis.apply(it, follow))
          .forEach(done -> {});
      return true;
    } catch (StoreUnavailableException e) {
      throw new StoreUnavailableException(e.getMessage(), true, e); // the catalog has the change
    }
  }

  private void awaitExpiry() {
    try {
      Thread.sleep(cachedFor);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new QueueBusyException("the node is stopping; repeat the call");
    }
  }
}
