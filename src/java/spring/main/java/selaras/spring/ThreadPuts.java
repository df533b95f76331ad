package selaras.spring;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import selaras.client.cache.CachePart.Look;

/**
 * The puts of code that uses a cache by hand. A put stores its value if the same thread has missed
 * the key before. That miss may be left from an earlier request, and the value may be a change
 * rather than a loaded one. So the key is evicted whenever the value cannot be stored. Thread-safe.
 */
final class ThreadPuts implements Puts {
  private static final int MAX_MISSES = 1_000;

  private final Duration timeToLive;

  /** The oldest misses are forgotten. */
  private final Map<Miss, Look> misses =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Miss, Look> eldest) {
              return size() > MAX_MISSES;
            }
          });

  private record Miss(long thread, String keyId) {
    static Miss of(String keyId) {
      return new Miss(Thread.currentThread().threadId(), keyId);
    }
  }

  ThreadPuts(Duration timeToLive) {
    this.timeToLive = timeToLive;
  }

  @Override
  public void looked(String keyId, Look look) {
    if (look.value().isEmpty()) {
      misses.put(Miss.of(keyId), look);
    } else {
      misses.remove(Miss.of(keyId));
    }
  }

  @Override
  public boolean put(Supplier<String> keyId, Object value) {
    Look miss = misses.remove(Miss.of(keyId.get()));
    if (miss != null) {
      miss.storeOrEvict(value, timeToLive);
    }
    return miss != null;
  }
}
