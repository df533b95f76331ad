package selaras.client.local;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Sets that forget their oldest element when they are full. */
public final class Newest {
  private Newest() {}

  /** Returns an empty set that is safe for use by many threads. */
  public static <T> Set<T> set(int capacity) {
    Map<T, Boolean> newest =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<T, Boolean> eldest) {
            return size() > capacity;
          }
        };
    return Collections.synchronizedSet(Collections.newSetFromMap(newest));
  }
}
