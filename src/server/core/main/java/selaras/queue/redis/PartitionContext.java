package selaras.queue.redis;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.memory.Allowances;
import selaras.memory.PartitionQuota;
import selaras.queue.HiddenQueue;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.definition.redis.VersionCheck;
import selaras.queue.limit.QueueMemory;
import selaras.queue.policy.ByteLimits;
import selaras.store.redis.ScriptCall;

/**
 * What the scripts of one call need to know about their queue: its definition, the version of that,
 * and its memory limits. A script that runs through this context is rejected if the definition is
 * outdated, and {@link RedisQueueCatalog#withQueue} then restarts the call. Thread-safe.
 */
public final class PartitionContext {
  private final String queue;
  private final QueueDefinition definition;
  private final boolean exists;
  private final VersionCheck version;
  private final RedisQueueCatalog catalog;
  private final PartitionScripts scripts;
  private final QueueMemory memory;

  PartitionContext(
      String queue,
      Optional<QueueDefinition> known,
      VersionCheck version,
      RedisQueueCatalog catalog) {
    this.queue = queue;
    this.definition = known.orElse(catalog.defaults());
    this.exists = known.isPresent();
    this.version = version;
    this.catalog = catalog;
    this.memory = catalog.memoryOf(queue, definition);
    this.scripts = new PartitionScripts(catalog.partitionScripts(), version);
  }

  public String queue() {
    return queue;
  }

  public boolean exists() {
    return exists;
  }

  /** Returns the definition, or the defaults if the queue does not exist. */
  public QueueDefinition definition() {
    return definition;
  }

  /** Returns the partitions, or none if the queue does not exist. */
  public List<Partition> partitions() {
    return exists ? definition.partitionsOf(queue) : List.of();
  }

  /** Returns the context of the same call with another definition. */
  public PartitionContext using(QueueDefinition other) {
    return new PartitionContext(queue, Optional.of(other), version, catalog);
  }

  PartitionScripts scripts() {
    return scripts;
  }

  /** Runs an idempotent script in a partition of this queue, and blocks. */
  public Object run(Partition partition, ScriptCall call) {
    return scripts.runAndWait(partition, call);
  }

  /** Does the same without blocking. */
  public CompletableFuture<Object> begin(Partition partition, ScriptCall call) {
    return scripts.run(partition, call);
  }

  /** Runs a script that remembers its response under its name, and blocks. */
  public Object runOnce(Partition partition, Optional<String> requestId, ScriptCall call) {
    return scripts.commandOnce(partition, call.script().name(), catalog.requestId(requestId), call);
  }

  /** Adds the version to a script that is sent as part of a batch or a transaction. */
  ScriptCall versioned(ScriptCall call) {
    return version.addTo(call);
  }

  PartitionQuota quotaOf(Partition partition) {
    return memory.quotaOf(partition);
  }

  ByteLimits byteLimits(Partition partition) {
    return byteLimits(quotaOf(partition));
  }

  private ByteLimits byteLimits(PartitionQuota quota) {
    return RedisQueueCatalog.byteLimits(queue, definition, quota);
  }

  /** Adds the limits for storing messages, and records of jobs and joins. */
  public ScriptCall forStoring(Partition partition, ScriptCall call) {
    return forStoring(quotaOf(partition), call);
  }

  private ScriptCall forStoring(PartitionQuota quota, ScriptCall call) {
    return forMessages(call, definition.depthMax(), byteLimits(quota))
        .with("least_share", quota.bytes())
        .with("disks_full", areDisksFull(quota));
  }

  /** Adds the limits of {@code queue/append.lua}, which some senders may exceed. */
  ScriptCall forMessages(ScriptCall call, int depthMax, ByteLimits bytes) {
    return QueueScripts.limited(call, queue, bytes)
        .with("is_topic", HiddenQueue.isOne(queue))
        .with("by_key", definition.ordering() == Ordering.KEY)
        .with("depth_max", depthMax);
  }

  /** Adds the limits for deliveries to a consumer. */
  ScriptCall forDelivery(PartitionQuota quota, ScriptCall call) {
    int maxDeliveries = definition.maxDeliveries();
    return call.with("in_flight_max", definition.inFlightMax())
        .with("keeps_expired", definition.policy().keepsExpired())
        .with("pages_history", byteLimits(quota).pagesHistory())
        .with("disks_full", areDisksFull(quota))
        .with("result_max", definition.policy().jobs().resultBytes())
        .with("waits_for_pager", quota.waitsForPager())
        .with("nominal_share", quota.nominalBytes())
        .with("drain_share", quota.drainBytes())
        .with("least_share", quota.bytes())
        .withIf(
            maxDeliveries != definition.maxDeliveriesOnReturn(), "max_deliveries", maxDeliveries)
        .with(
            "rate",
            definition.policy().pace().rateText(dividesRate() ? definition.partitions() : 1))
        .with("divides_rate", dividesRate())
        .with("key_limits", definition.policy().pace().keyLimitsText());
  }

  /**
   * Partitions in different hash slots cannot share a rate. Only a restore brings such a queue into
   * a Redis Cluster.
   */
  boolean dividesRate() {
    return definition.policy().pace().rate().isPresent() && catalog.store().isPartitioned();
  }

  /** Adds the settings that housekeeping enforces. */
  ScriptCall forSweep(Partition partition, ScriptCall call) {
    PartitionQuota quota = quotaOf(partition);
    long retention = definition.retention().toMillis();
    return forStoring(quota, QueueScripts.timed(call, definition))
        .with("max_deliveries", definition.maxDeliveriesOnReturn())
        .withIf(retention > 0, "retention_ms", retention)
        .with("keeps_expired", definition.policy().keepsExpired())
        .with("key_limits", definition.policy().pace().keyLimitsText())
        .with("job_retention_ms", definition.policy().jobs().retention().toMillis())
        .data("shed_pause_ms", catalog.memory().pageDeletionDelay().toMillis())
        .with("keeps_history", definition.policy().jobs().isPromised())
        .with("nominal_share", quota.nominalBytes())
        .with("shrinks_history", quota.shrinksHistory());
  }

  private static boolean areDisksFull(PartitionQuota quota) {
    Allowances now = quota.allowances();
    return now.hasPages() && !now.canPageOut();
  }
}
