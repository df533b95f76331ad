package selaras.cache.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.store.redis.RememberedAnswers;

/**
 * The names of the Redis keys that belong to one key of the cache. All of them have the hash tag of
 * the key's partition, so they are in one slot. Two different keys of the cache never have an entry
 * of the same name, and share a remembered response only within a series of requests.
 */
record EntryKeys(int partition, String key) {
  /** The Redis key of the set of nodes that may be serving copies. */
  static final String NODES = "selaras:{cache}:nodes";

  /** Returns the Redis key of a partition. */
  static String partition(int partition) {
    return "selaras:{c" + partition + "}";
  }

  String entry() {
    return partition(partition) + ":entry:" + key;
  }

  /** Returns the Redis keys for a read: the entry and its partition. */
  List<String> forReading() {
    return List.of(entry(), partition(partition));
  }

  /**
   * Returns the Redis keys for a write or deletion: the entry, its partition, and the remembered
   * response if the request has an id.
   */
  List<String> forWriting(String verb, Optional<String> requestId) {
    List<String> all = new ArrayList<>(3);
    all.add(entry());
    all.add(partition(partition));
    String prefix = partition(partition) + ":request:";
    requestId.ifPresent(id -> all.add(RememberedAnswers.reference(prefix, verb, key, id)));
    return all;
  }
}
