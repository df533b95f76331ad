package selaras.queue.consumer.redis;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import selaras.queue.consumer.RecentConsumers;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;

/**
 * The recent consumers of all queues in one key. A node writes each at most once in ten seconds.
 */
public final class RedisRecentConsumers implements RecentConsumers {
  private static final LuaScript SCRIPT =
      LuaScript.load("queue/consumers").alsoWhenFull().repeatable();

  private static final Duration RECENT = Duration.ofMinutes(5);

  /** Longer than any lease, since a consumer that hangs makes no calls. */
  private static final Duration REMEMBER_FOR = Duration.ofDays(1);

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int MAX_CONSUMERS = 10_000;

  private final RedisStore store;
  private final LongSupplier nanos;
  private final Set<Noted> noted = ConcurrentHashMap.newKeySet();
  private volatile long notedSince;

  private record Noted(String queue, Identity consumer) {}

  public RedisRecentConsumers(RedisStore store, LongSupplier nanos) {
    this.store = store;
    this.nanos = nanos;
    this.notedSince = nanos.getAsLong();
  }

  @Override
  public void note(String queue, Identity consumer) {
    if (TemporaryName.QUEUE.matches(queue)) {
      return; // they would push out the consumers of all other queues
    }
    long now = nanos.getAsLong();
    if (now - notedSince > INTERVAL.toNanos()) {
      notedSince = now;
      noted.clear();
    }
    Noted entry = new Noted(queue, consumer);
    if (!noted.contains(entry) && noted.size() < MAX_CONSUMERS && noted.add(entry)) {
      var call = call(queue, REMEMBER_FOR).with("max", MAX_CONSUMERS);
      store.scripts().run(call.data("consumer", text(consumer)));
    }
  }

  @Override
  public List<Sighting> of(String queue, Set<String> holders) {
    List<Sighting> recent = seenWithin(queue, RECENT);
    Set<String> silent = new HashSet<>(holders);
    silent.removeAll(Set.of("", Identity.WEBHOOK_MARK));
    recent.forEach(it -> silent.remove(it.consumer().mark()));
    return silent.isEmpty()
        ? recent
        : seenWithin(queue, REMEMBER_FOR).stream()
            .filter(it -> it.ago().compareTo(RECENT) <= 0 || silent.contains(it.consumer().mark()))
            .toList();
  }

  @Override
  public Set<String> queuesAskedWithin(Duration time) {
    List<?> queues = (List<?>) store.scripts().runAndWait(call(time));
    return queues.stream().map(String.class::cast).collect(Collectors.toSet());
  }

  private List<Sighting> seenWithin(String queue, Duration time) {
    List<?> fields = (List<?>) store.scripts().runAndWait(call(queue, time));
    List<Sighting> all = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      Duration ago = Duration.ofMillis((Long) fields.get(i + 1));
      all.add(new Sighting(parse((String) fields.get(i)), ago));
    }
    return all;
  }

  private static ScriptCall call(String queue, Duration memory) {
    return call(memory).data("queue", queue);
  }

  private static ScriptCall call(Duration memory) {
    return SCRIPT.call().key("CONSUMERS", "selaras:q:consumers").with("remember_ms", memory);
  }

  /** Only a consumer with a name has commas in its first word, and only after an upgrade. */
  private static String text(Identity consumer) {
    String name = URLEncoder.encode(consumer.name(), StandardCharsets.UTF_8);
    String mark = consumer.programMark();
    return String.join(
        " ",
        consumer.protocol() + (mark.isEmpty() && name.isEmpty() ? "" : "," + mark + "," + name),
        consumer.address(),
        consumer.principal().replace('\n', ' '));
  }

  private static Identity parse(String text) {
    String[] words = text.split(" ", 3);
    String[] first = (words[0] + ",,").split(",", -1);
    String name = URLDecoder.decode(first[2], StandardCharsets.UTF_8);
    return new Identity(words[2], words[1], first[0], name, first[1]);
  }
}
