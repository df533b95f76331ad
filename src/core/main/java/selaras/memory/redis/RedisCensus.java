package selaras.memory.redis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import selaras.access.PrincipalShare;
import selaras.memory.MemoryCensus;
import selaras.store.redis.RedisStore;

/** Measures the accounts on all masters. It only reads. Not thread-safe. */
public final class RedisCensus {
  private final RedisStore store;
  private final String mirrorKey;
  private final boolean readsWriters;
  private final Map<String, MasterCensus> masters = new HashMap<>();

  /**
   * @param mirrorKey the key of the lock mirror
   */
  public RedisCensus(RedisStore store, String mirrorKey, PrincipalShare share) {
    this.store = store;
    this.mirrorKey = mirrorKey;
    this.readsWriters = !share.equals(PrincipalShare.WHOLE);
  }

  /** Blocks, and throws if a master does not respond. */
  public MemoryCensus take() {
    List<String> addresses = store.setup().servers();
    masters.keySet().retainAll(addresses);
    return addresses.stream().map(this::take).reduce(MemoryCensus.NONE, MemoryCensus::plus);
  }

  private MemoryCensus take(String address) {
    var meter = new KeyMeter(commands -> store.inspect(address, commands), mirrorKey, readsWriters);
    return masters.computeIfAbsent(address, any -> new MasterCensus()).take(meter);
  }
}
