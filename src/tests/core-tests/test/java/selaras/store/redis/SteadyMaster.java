package selaras.store.redis;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import redis.clients.jedis.Jedis;
import selaras.store.ClusterClock;
import selaras.store.ElectedMaster;
import selaras.store.StoreWarning;
import selaras.testing.neighbour.RealRedis;

/** A master that is never replaced, in a cluster whose time the test sets. */
public final class SteadyMaster implements ElectedMaster<SteadyMaster.Epoch>, ClusterClock {
  public record Epoch(long epoch, String master, boolean isServing, int majority)
      implements ElectedMaster.EpochRecord {}

  volatile LongSupplier aheadMillis = () -> 0;
  volatile boolean isVoted = true;
  private final Epoch epoch;
  private final URI uri;

  public SteadyMaster(RealRedis redis) {
    this(redis, 1);
  }

  SteadyMaster(RealRedis redis, int majority) {
    uri = redis.uri();
    epoch = new Epoch(1, "127.0.0.1:" + redis.port(), true, majority);
    try (Jedis direct = new Jedis(redis.uri())) {
      direct.hset(RedisStore.POSITION_KEY, "epoch", "1");
      direct.set(RedisStore.POSITION_KEY + ":marker", "");
    }
  }

  public RedisStore connect(Executor callbacks) {
    return new RedisStore(settingsOfNodeBeside(epoch.master()), callbacks, Optional.of(this));
  }

  RedisSettings settingsOfNodeBeside(String server) {
    var plain = new RedisSettings(uri, Duration.ofSeconds(10), 3);
    var form = new RedisMode.Raft(server, plain.timeout());
    return new RedisSettings(
        form, plain.login(), plain.tls(), plain.timeout(), 3, plain.refresh(), 0, 0);
  }

  @Override
  public boolean isVoted() {
    return isVoted;
  }

  @Override
  public OptionalLong agreedMillis() {
    return OptionalLong.of(System.currentTimeMillis() + aheadMillis.getAsLong());
  }

  @Override
  public ClusterClock clock() {
    return this;
  }

  @Override
  public Epoch record() {
    return epoch;
  }

  @Override
  public Epoch awaitServing() {
    return epoch;
  }

  @Override
  public Optional<Epoch> awaitSuccessor(long after, Duration maxWait) {
    return Optional.empty();
  }

  @Override
  public OptionalLong trustedLinks(long of) {
    return OptionalLong.empty();
  }

  @Override
  public boolean awaitStored(Epoch serving, long counter, Duration maxWait) {
    return true;
  }

  @Override
  public boolean hasMajority(Epoch serving) {
    return true;
  }

  @Override
  public void suspect() {}

  @Override
  public List<StoreWarning> warnings() {
    return List.of();
  }
}
