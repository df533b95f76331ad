package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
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
      LuaScript.load("queue/consumers").alsoWhenFull().expendable();
  private static final List<String> KEY = List.of("selaras:q:consumers");
  private static final Duration REMEMBER_FOR = Duration.ofMinutes(5);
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
      String text =
          consumer.protocol()
              + " "
              + consumer.address()
              + " "
              + consumer.principal().replace('\n', ' ');
      List<Object> args = List.of(queue, REMEMBER_FOR.toMillis(), text, MAX_CONSUMERS);
      store.scripts().run(new ScriptCall(SCRIPT, KEY, args));
    }
  }

  @Override
  public List<Sighting> of(String queue) {
    List<?> fields =
        (List<?>)
            store.scripts().runAndWait(SCRIPT, KEY, List.of(queue, "" + REMEMBER_FOR.toMillis()));
    List<Sighting> all = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      String[] words = ((String) fields.get(i)).split(" ", 3);
      Duration ago = Duration.ofMillis(Long.parseLong((String) fields.get(i + 1)));
      all.add(new Sighting(new Identity(words[2], words[1], words[0]), ago));
    }
    return all;
  }
}
