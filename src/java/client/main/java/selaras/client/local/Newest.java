package selaras.client.local;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Sets and maps that forget their oldest element when they are full. */
public final class Newest {
  private Newest() {}

  /** Returns an empty set that is safe for use by many threads. */
  public static <T> Set<T> set(int capacity) {
    return Collections.synchronizedSet(Collections.newSetFromMap(map(capacity)));
  }

  /** Returns an empty map for one thread at a time. */
  public static <K, V> Map<K, V> map(int capacity) {
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
      }
    };
  }
}
