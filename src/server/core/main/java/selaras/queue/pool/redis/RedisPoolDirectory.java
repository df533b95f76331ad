package selaras.queue.pool.redis;

import com.google.gson.Gson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.pool.LivePool;
import selaras.queue.pool.PoolDescription;
import selaras.queue.pool.PoolDirectory;
import selaras.queue.redis.PartitionKeys;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;

/** Keeps one entry for each pool. A node rewrites an unchanged one at most once in ten seconds. */
public final class RedisPoolDirectory implements PoolDirectory {
  private static final LuaScript POOLS = LuaScript.load("queue/pools").alsoWhenFull().repeatable();
  private static final LuaScript HOLDERS =
      LuaScript.load("queue/holders").alsoWhenFull().repeatable();
  private static final Gson GSON = new Gson();

  /** A pool does not subscribe while long jobs take all of its slots. */
  private static final Duration REMEMBER_FOR = Duration.ofDays(1);

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int MAX_POOLS = 1_000;
  private static final int MAX_BYTES = 2 << 20;
  private static final int MAX_WRITES_AT_ONCE = 100;

  private final RedisScripts scripts;
  private final LongSupplier nanos;

  /** The hash code of the latest description in this interval, by pool. */
  private final Map<String, Integer> noted = new ConcurrentHashMap<>();

  /** The latest description of each pool that is being written. It changes often at startup. */
  private final Map<String, PoolDescription> writing = new ConcurrentHashMap<>();

  private volatile long notedSince;

  private record Holder(String queue, String mark) {}

  private record Stored(PoolDescription pool, Duration age) {
    List<Holder> holders() {
      return pool.queues().stream().map(it -> new Holder(it.queue(), it.mark())).toList();
    }

    LivePool holding(Map<Holder, Long> leases) {
      Map<String, Long> own = new HashMap<>();
      holders().stream()
          .filter(leases::containsKey)
          .forEach(it -> own.put(it.queue, leases.get(it)));
      return new LivePool(pool, age, own);
    }
  }

  public RedisPoolDirectory(RedisScripts scripts, LongSupplier nanos) {
    this.scripts = scripts;
    this.nanos = nanos;
    this.notedSince = nanos.getAsLong();
  }

  @Override
  public void note(PoolDescription pool) {
    long now = nanos.getAsLong();
    if (now - notedSince > INTERVAL.toNanos()) {
      notedSince = now;
      noted.clear();
    }
    if (noted.size() >= MAX_POOLS || writing.size() >= MAX_WRITES_AT_ONCE) {
      return;
    }
    Integer hash = pool.hashCode();
    if (!hash.equals(noted.put(pool.id(), hash)) && writing.put(pool.id(), pool) == null) {
      write(pool);
    }
  }

  private void write(PoolDescription pool) {
    ScriptCall call = call().data("id", pool.id()).data("pool", GSON.toJson(pool));
    Futures.begun(() -> scripts.runWithRetries(call))
        .whenComplete((reply, failure) -> {
          if (!writing.remove(pool.id(), pool)) {
            write(writing.get(pool.id()));
          }
        });
  }

  @Override
  public List<LivePool> live(List<Partition> busy, Gaps gaps) {
    List<Stored> all = stored();
    Set<String> pooled =
        all.stream()
            .flatMap(it -> it.holders().stream())
            .map(Holder::queue)
            .collect(Collectors.toSet());
    Map<Holder, Long> leases =
        leases(busy.stream().filter(it -> pooled.contains(it.queue())).toList(), gaps);
    return all.stream()
        .map(it -> it.holding(leases))
        .filter(it -> !it.inFlight().isEmpty() || it.subscribedAgo().compareTo(MAX_SILENCE) < 0)
        .toList();
  }

  /** Leaves out the entry that a pool had before its id changed. */
  private List<Stored> stored() {
    List<?> fields = (List<?>) scripts.retryAndWait(call());
    List<Stored> all = new ArrayList<>();
    Set<Holder> ofNewer = new HashSet<>();
    for (int i = 0; i < fields.size(); i += 2) {
      var pool = GSON.fromJson((String) fields.get(i), PoolDescription.class);
      var entry = new Stored(pool, Duration.ofMillis((Long) fields.get(i + 1)));
      if (Collections.disjoint(ofNewer, entry.holders())) {
        all.add(entry);
      }
      ofNewer.addAll(entry.holders());
    }
    return all;
  }

  private Map<Holder, Long> leases(List<Partition> partitions, Gaps gaps) {
    Map<Holder, Long> counts = new HashMap<>();
    gaps.readAll(
            partitions,
            Partition::queue,
            it ->
                scripts
                    .runWithRetries(PartitionKeys.add(it, HOLDERS.call()))
                    .thenApply(reply -> Map.entry(it.queue(), reply)))
        .forEach(it -> add(counts, it.getKey(), (List<?>) it.getValue()));
    return counts;
  }

  private static void add(Map<Holder, Long> counts, String queue, List<?> fields) {
    for (int i = 0; i < fields.size(); i += 2) {
      counts.merge(new Holder(queue, (String) fields.get(i)), (Long) fields.get(i + 1), Long::sum);
    }
  }

  private static ScriptCall call() {
    return POOLS
        .call()
        .key("POOLS", "selaras:q:{pools}:descriptions")
        .key("SEEN", "selaras:q:{pools}:seen")
        .with("remember_ms", REMEMBER_FOR)
        .with("max", MAX_POOLS)
        .with("max_bytes", MAX_BYTES);
  }
}
