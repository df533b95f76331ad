package selaras.history.redis;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import redis.clients.jedis.params.ZRangeParams;
import selaras.history.ClusterEvent;
import selaras.history.HistoryStore;
import selaras.history.QueueSample;
import selaras.memory.MemoryPolicy;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/** Keeps the history in Redis, also while that is full: an operator will want to see that time. */
public final class RedisHistoryStore implements HistoryStore {
  private static final LuaScript SAMPLE =
      LuaScript.load("history/sample").alsoWhenFull().expendable();
  private static final LuaScript EVENT =
      LuaScript.load("history/event").alsoWhenFull().expendable();
  private static final String PREFIX = "selaras:history:";
  private static final long EVENT_MILLIS = Duration.ofDays(7).toMillis();

  private final RedisStore store;
  private final MemoryPolicy memory;

  public RedisHistoryStore(RedisStore store, MemoryPolicy memory) {
    this.memory = memory;
    this.store = store;
  }

  @Override
  public CompletableFuture<String> add(String queue, QueueSample it, Duration interval) {
    String numbers =
        LongStream.of(
                it.depth(),
                it.inFlight(),
                it.heldBack(),
                it.dead(),
                it.oldestAgeSeconds(),
                it.produced(),
                it.acknowledged())
            .mapToObj(Long::toString)
            .collect(Collectors.joining(" "));
    return store
        .scripts()
        .run(
            sampleCall(queue)
                .data("numbers", numbers)
                .with("is_empty", it.isEmpty())
                .with("is_full", !memory.admitsSamples(store.masterOf(samplesOf(queue))))
                .with("interval_ms", interval.toMillis())
                .with("max", MAX_SAMPLES))
        .thenApply(any -> queue);
  }

  @Override
  public Samples samples(String queue) {
    List<?> reply = (List<?>) store.scripts().retryAndWait(sampleCall(queue));
    List<?> texts = (List<?>) reply.get(1);
    return new Samples(
        texts.stream().map(text -> sample((String) text)).toList(), (Long) reply.get(0));
  }

  private static ScriptCall sampleCall(String queue) {
    return SAMPLE.call().key("SAMPLES", samplesOf(queue));
  }

  private static String samplesOf(String queue) {
    return PREFIX + "queue:" + queue;
  }

  private static QueueSample sample(String text) {
    long[] n = Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    return new QueueSample(n[0], n[1], n[2], n[3], n[4], n[5], n[6], n[7]);
  }

  @Override
  public void add(ClusterEvent event) {
    String text = event.atMillis() + " " + event.node() + " " + event.text();
    var call =
        EVENT
            .call()
            .key("EVENTS", key(event.kind()))
            .with("max", MAX_EVENTS)
            .with("keep_ms", EVENT_MILLIS);
    store.scripts().runAndWait(call.data("at", event.atMillis()).data("event", text));
  }

  @Override
  public List<ClusterEvent> events(ClusterEvent.Kind kind) {
    long since = store.clock().millis() - EVENT_MILLIS;
    return store.call(redis -> redis.zrange(key(kind), new ZRangeParams(0, -1).rev())).stream()
        .map(text -> text.split(" ", 3))
        .map(words -> new ClusterEvent(Long.parseLong(words[0]), kind, words[1], words[2]))
        .filter(event -> event.atMillis() >= since)
        .toList();
  }

  private static String key(ClusterEvent.Kind kind) {
    return PREFIX + "events:" + kind.name().toLowerCase(Locale.ROOT);
  }
}
