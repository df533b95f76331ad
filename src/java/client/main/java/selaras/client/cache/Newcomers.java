package selaras.client.cache;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import selaras.client.local.Newest;

/**
 * The keys of copies that have not proved useful yet. They make room first, so that a scan of many
 * keys leaves the other copies alone. A key that returns soon after it has made room is no newcomer
 * (Yang and others, "FIFO queues are all you need for cache eviction", 2023). Not thread-safe.
 */
final class Newcomers {
  private final int share;
  private final Set<String> keys = new LinkedHashSet<>();

  /** The hash codes of the keys that made room last, oldest first. */
  private final Set<Integer> gone;

  /**
   * @param capacity the number of all copies, of which newcomers may keep a tenth
   */
  Newcomers(int capacity) {
    this.share = Math.max(1, capacity / 10);
    this.gone = Newest.set(capacity);
  }

  void add(String key) {
    if (!gone.remove(key.hashCode())) {
      keys.add(key);
    }
  }

  void remove(String key) {
    keys.remove(key);
  }

  void clear() {
    keys.clear();
  }

  boolean haveTheirShare() {
    return keys.size() >= share;
  }

  String removeOldest() {
    Iterator<String> inOrder = keys.iterator();
    String oldest = inOrder.next();
    inOrder.remove();
    return oldest;
  }

  void noteEviction(String key) {
    gone.add(key.hashCode());
  }
}
