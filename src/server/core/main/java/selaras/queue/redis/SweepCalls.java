package selaras.queue.redis;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.loss.redis.PartitionLosses;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.ScriptCall;

/** Finds the partitions that have work, and sweeps them. */
record SweepCalls(RedisQueueCatalog catalog, Consumer<Partition> noticeListener) {
  private static final System.Logger LOG = System.getLogger(SweepCalls.class.getName());

  private static final ScriptCall SWEEP =
      QueueScripts.SWEEP.call().with("max", QueueScripts.DUE_AT_ONCE);
  private static final ScriptCall SKIM = SWEEP.with("skims", true);

  /** The partitions of one round trip. The script declines those that may take long. */
  private static final int GROUP = 16;

  /** The partitions of one probe, which then occupies Redis for about a millisecond. */
  private static final int PROBED = 128;

  List<Partition> active(List<Partition> all) {
    return Futures.await(
        probe(
            all,
            group -> QueueScripts.FIND_ACTIVE.call().key("PARTITIONS", keys(group, "counts"))));
  }

  CompletableFuture<Set<String>> emptyAmong(Collection<String> queues) {
    List<Partition> partitions = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (String queue : queues) {
      catalog
          .lastKnown(queue)
          .ifPresentOrElse(
              it -> partitions.addAll(it.partitionsOf(queue)), () -> unknown.add(queue));
    }
    return CallBatch.inOneRoundTrip(() ->
        probe(partitions, SweepCalls::findOccupied)
            .thenCombine(
                catalog.existingAmong(unknown),
                (occupied, created) -> {
                  Set<String> empty = new HashSet<>(queues);
                  occupied.forEach(it -> empty.remove(it.queue()));
                  created.forEach(empty::remove);
                  return empty;
                }));
  }

  private static ScriptCall findOccupied(List<Partition> group) {
    return QueueScripts.FIND_OCCUPIED
        .call()
        .key("BODIES", keys(group, "body"))
        .key("CATALOGS", keys(group, "pages"));
  }

  /**
   * Returns the partitions that a script selects. It returns all if that fails, and in a Redis
   * Cluster, where a script has only one hash slot.
   */
  private CompletableFuture<List<Partition>> probe(
      List<Partition> all, Function<List<Partition>, ScriptCall> script) {
    if (all.isEmpty() || catalog.store().isPartitioned()) {
      return CompletableFuture.completedFuture(all);
    }
    List<ScriptCall> calls = new ArrayList<>();
    for (int from = 0; from < all.size(); from += PROBED) {
      calls.add(script.apply(all.subList(from, Math.min(from + PROBED, all.size()))));
    }
    return Futures.all(catalog.store().scripts().runAll(calls))
        .handle((replies, failure) -> failure == null ? selected(all, replies) : all);
  }

  private static List<Partition> selected(List<Partition> all, List<Object> replies) {
    List<Partition> found = new ArrayList<>();
    for (int group = 0; group < replies.size(); group++) {
      for (Object place : (List<?>) replies.get(group)) {
        found.add(all.get(group * PROBED + ((Long) place).intValue()));
      }
    }
    return found;
  }

  private static List<String> keys(List<Partition> partitions, String name) {
    return partitions.stream().map(it -> PartitionKeys.part(it, name)).toList();
  }

  int sweep(Partition partition) {
    return workIn(
        partition,
        catalog.withQueueBlocking(
            partition.queue(), it -> it.run(partition, it.forSweep(partition, SWEEP))));
  }

  /** Stops at an outage, since each further group would wait for its timeout. */
  List<Partition> skim(List<Partition> all) {
    List<Partition> left = new ArrayList<>();
    boolean isAvailable = true;
    for (int from = 0; from < all.size(); from += GROUP) {
      List<Partition> group = all.subList(from, Math.min(from + GROUP, all.size()));
      if (isAvailable) {
        isAvailable = skimGroup(group, left);
      } else {
        left.addAll(group);
      }
    }
    return left;
  }

  private boolean skimGroup(List<Partition> group, List<Partition> left) {
    var replies = CallBatch.inOneRoundTrip(() -> group.stream().map(this::begin).toList());
    for (int i = 0; i < group.size(); i++) {
      Partition partition = group.get(i);
      try {
        List<?> reply = (List<?>) Futures.await(replies.get(i));
        if (reply.isEmpty() || workIn(partition, reply) > 0) {
          left.add(partition);
        }
      } catch (StoreUnavailableException e) {
        left.addAll(group.subList(i, group.size()));
        return false;
      } catch (RuntimeException e) { // the full sweep repairs or reports it
        LOG.log(Level.DEBUG, partition + " was not skimmed", e);
        left.add(partition);
      }
    }
    return true;
  }

  private CompletableFuture<Object> begin(Partition partition) {
    return Futures.begun(() ->
        catalog.withQueue(
            partition.queue(), it -> it.begin(partition, it.forSweep(partition, SKIM))));
  }

  /** Acts on a reply, and returns the work that it counts. */
  private int workIn(Partition partition, Object reply) {
    List<?> parts = (List<?>) reply;
    if (parts.get(2).equals(1L)) {
      noticeListener.accept(partition);
    }
    if (parts.get(3).equals(1L)) {
      PartitionLosses.report(
          catalog.store(),
          "the queue " + partition.queue(),
          it -> catalog.partitionScripts().runAndWait(partition, it));
    }
    catalog.usages().swept(partition, (String) parts.get(1));
    return ((Long) parts.get(0)).intValue();
  }
}
