package selaras.web.prometheus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.access.TokenSync;
import selaras.access.Tokens;
import selaras.async.Rounds;
import selaras.cache.CacheStats;
import selaras.cache.CoherentCache;
import selaras.cache.EvictedValues;
import selaras.lock.LockCounters;
import selaras.lock.LockCounters.Count;
import selaras.lock.LockSettings;
import selaras.lock.ReplicatedLocks;
import selaras.lock.table.LockSizes;
import selaras.lock.table.LockViews;
import selaras.pem.CertificateState;
import selaras.queue.transaction.PreparedTransaction;
import selaras.queue.transaction.Transactions;
import selaras.store.PoolStats;
import selaras.store.Store;
import selaras.store.StoreWarning.Setting;
import selaras.web.access.RefusedRequests;
import selaras.webhook.WebhookDispatcher;

/**
 * The metrics of the parts of this node, except requests, queues and the replicated log. Those of
 * locks count the events while this node was the leader, and the sizes of this node's copy of the
 * lock table.
 */
@ApplicationScoped
class NodeMetrics {
  private static final double MILLIS = 1e3;

  @Inject private RefusedRequests refusals;
  @Inject private Tokens tokens;
  @Inject private TokenSync tokenSync;
  @Inject private WatchedFiles files;
  @Inject private ReplicatedLocks locks;
  @Inject private LockCounters lockCounters;
  @Inject private LockSettings lockSettings;
  @Inject private CoherentCache cache;
  @Inject private EvictedValues evictedValues;
  @Inject private Store store;
  @Inject private Transactions transactions;
  @Inject private WebhookDispatcher webhooks;

  /** Registers the metrics. This is called once; the values are read at each scrape. */
  void describe(MetricSet<?> metrics) {
    describeAccess(metrics);
    describeFiles(metrics);
    describeLocks(metrics);
    describeCache(metrics.of("cache_", () -> cache.stats()));
    describeRedis(metrics);
    metrics.gauge(
        "background_last_success_age_seconds",
        "Time since a background task last succeeded or woke up; 0 while it has no work.",
        "task",
        any -> Rounds.secondsSinceSuccess());
    describeTransactions(metrics.of("transactions_", () -> transactions.list(Optional.empty())));
    metrics
        .of("webhook_", () -> webhooks.counts())
        .counter(
            "calls",
            "Webhook calls made by this node: accepted with 2xx, or failed.",
            "result",
            its -> its);
  }

  /** Requests that were refused because the caller lacks a role count as answered requests. */
  private void describeAccess(MetricSet<?> metrics) {
    var requests = metrics.of("access_", () -> refusals);
    requests.counter("refused", "Refused requests, by status.", "status", RefusedRequests::counts);
    requests.gauge(
        "tokens_outdated",
        "1 while a changed security.tokens.file cannot be used, and the previous tokens stay"
            + " valid.",
        its -> tokens.areOutdated() ? 1 : 0);
    requests.gauge(
        "tokens_differ",
        "Members whose tokens or permissions differ from this node's.",
        its -> tokenSync.differingMembers().size());
    requests.counter(
        "without_token",
        "Requests without a token that security.mode=optional has served.",
        RefusedRequests::withoutToken);
  }

  private void describeFiles(MetricSet<?> metrics) {
    var disk = metrics.of("disk_", () -> files.state().toFile());
    disk.gauge(
        "free_bytes",
        "Space on the disk of raft.dir that this node can still use.",
        File::getUsableSpace);
    disk.gauge("size_bytes", "Size of the disk of raft.dir.", File::getTotalSpace);
    var certificates = metrics.of("certificate_", () -> files.certificates().get());
    certificates.gauge(
        "remaining_seconds",
        "Time until a certificate in use or its CA expires, by its configuration key.",
        "key",
        all -> bySetting(all, it -> it.validity().remaining().toSeconds()));
    certificates.gauge(
        "lifetime_seconds",
        "Total validity period of a certificate in use or its CA, by its configuration key.",
        "key",
        all -> bySetting(all, it -> it.validity().lifetime().toSeconds()));
    certificates.gauge(
        "reload_failed",
        "1 while changed TLS files are refused and the previous ones stay in use.",
        "key",
        all -> bySetting(all, it -> it.problem().isPresent() ? 1 : 0));
  }

  private static Map<String, Long> bySetting(
      List<CertificateState> certificates, ToLongFunction<CertificateState> value) {
    Map<String, Long> values = new TreeMap<>();
    certificates.forEach(it -> values.put(it.setting(), value.applyAsLong(it)));
    return values;
  }

  private void describeLocks(MetricSet<?> metrics) {
    var sizes = metrics.of("lock_", () -> locks.look(LockViews::sizes));
    sizes.gauge("held", "Locks held in the cluster, as this node knows it.", LockSizes::locks);
    sizes.gauge("waiting", "Calls that wait for a lock.", LockSizes::waiters);
    sizes.gauge("sessions", "Open sessions.", LockSizes::sessions);
    sizes.gauge("resources", "Resources with a holder, a waiter or a delay.", LockSizes::resources);
    sizes.gauge(
        "table_bytes",
        "Approximate heap size of the lock table, including remembered responses.",
        its -> locks.footprint());
    sizes.gauge(
        "table_limit_bytes",
        "Above this size new locks, waits and sessions are refused.",
        its -> lockSettings.mostBytes());
    metrics
        .of("lock_", () -> lockCounters)
        .counter(
            "events",
            "Lock events, counted by the leader.",
            "event",
            its -> Stream.of(Count.values()).collect(Collectors.toMap(Count::label, its::get)));
  }

  private void describeCache(MetricSet<CacheStats> copies) {
    copies.gauge(
        "capacity", "Maximum number of entries in this node's cache.", CacheStats::capacity);
    copies.gauge("entries", "Keys by the state of their copy.", "state", CacheStats::states);
    copies.counter(
        "reads",
        "Cache reads, by hit or miss.",
        "result",
        its -> Map.of("hit", its.hits(), "miss", its.misses()));
    copies.counter("evictions", "Evicted copies.", CacheStats::evictions);
    copies.counter(
        "evicted_values",
        "Recomputable values that this node has evicted from Redis.",
        its -> evictedValues.count());
    copies.counter(
        "transitions",
        "Changes of the MESI state of copies.",
        "transition",
        its -> {
          Map<String, Long> all = new TreeMap<>(); // with keys like M-S
          its.transitions()
              .forEach((from, row) -> row.forEach((to, count) -> all.put(from + "-" + to, count)));
          return all;
        });
    copies.gauge(
        "strict_writes_waiting",
        "Strict writes that wait for other nodes.",
        CacheStats::strictWaiting);
    copies.counter(
        "invalidations",
        "Messages between caches, sent by this node or received.",
        "direction",
        its -> Map.of("sent", its.invalidationsSent(), "received", its.invalidationsReceived()));
    copies.counter(
        "not_kept",
        "Loaded values that raced with a write and were not cached.",
        CacheStats::notKept);
    copies.counter("repairs", "Repairs of a partition after a lost message.", CacheStats::repairs);
    copies.counter(
        "repair_drops",
        "Copies dropped because a message of their partition was lost.",
        CacheStats::repairDrops);
    copies.gauge(
        "connected",
        "1 while the cache receives invalidations; otherwise every read goes to Redis.",
        its -> its.connected() ? 1 : 0);
    copies.gauge(
        "silence_seconds",
        "Time since the last proof that no message is missing; no copy is staler. -1: no proof.",
        its -> its.connected() ? its.proofAgeMs() / MILLIS : -1);
    copies.gauge(
        "watches",
        "Clients that keep a near cache through this node.",
        its -> cache.watches().count());
    copies.gauge(
        "watched_keys",
        "Keys that near caches may hold, across all watches.",
        its -> cache.watches().keyCount());
  }

  private void describeRedis(MetricSet<?> metrics) {
    var redis = metrics.of("redis_", () -> store);
    redis.gauge(
        "up",
        "1 while Redis answers this node, asked at each scrape.",
        its -> its.isReachable() ? 1 : 0);
    redis.gauge(
        "warnings",
        "Redis masters on which this setting breaks a guarantee; /status has the details.",
        "setting",
        NodeMetrics::warningsBySetting);
    redis.gauge(
        "lacks_replicas",
        "1 while calls of queues and the cache fail because replicas of Redis are missing.",
        its -> its.lacksReplicas() ? 1 : 0);
    redis.counter(
        "lost_round_trips",
        "Round trips that Redis had acknowledged to this node, and has lost.",
        Store::lostTrips);
    redis.counter(
        "lost_messages",
        "Messages that this node has reported because Redis has lost their bodies.",
        Store::lostMessages);
    var pool = metrics.of("redis_", () -> store.pool());
    pool.counter("failures", "Round trips to Redis that failed.", PoolStats::failures);
    pool.gauge(
        "pool_connections",
        "Connections to Redis.",
        "state",
        its -> Map.of("active", its.active(), "idle", its.idle()));
    pool.gauge("pool_waiting", "Calls that wait for a connection.", PoolStats::waiting);
    pool.gauge("pool_limit", "Connections that may be open.", PoolStats::limit);
  }

  private static Map<Setting, Integer> warningsBySetting(Store store) {
    Map<Setting, Integer> masters = new TreeMap<>();
    Stream.of(Setting.values()).forEach(setting -> masters.put(setting, 0));
    store.warnings().forEach(warning -> masters.merge(warning.setting(), 1, Integer::sum));
    return masters;
  }

  /**
   * @param prepared the transactions, oldest first
   */
  private static void describeTransactions(MetricSet<List<PreparedTransaction>> prepared) {
    prepared.gauge(
        "prepared",
        "Transactions of the cluster that are neither committed nor rolled back.",
        List::size);
    prepared.gauge(
        "oldest_age_seconds",
        "Age of the oldest of these transactions.",
        its -> its.isEmpty() ? 0 : its.getFirst().age().toMillis() / MILLIS);
  }
}
