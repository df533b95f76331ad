package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import selaras.failover.Position;
import selaras.failover.node.ElectedMaster;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.MasterRecord.Phase;
import selaras.failover.rules.MasterRecord.Reign;
import selaras.store.StoreWarning;
import selaras.testing.neighbour.RealRedis;

/** Holds an election still in the moments that a real one passes too fast for a test. */
final class ElectedServersIT {
  @Test
  void formerMaster_thatIsPromotedAgain_isReachableOnlyOnceItServes() {
    var election = new Election();
    try (RealRedis redis = RealRedis.inMemory();
        var store = new RedisStore(settingsOf(redis), Runnable::run, Optional.of(election))) {
      election.enter(Phase.SERVING, 1, redis);
      assertThat(store.isReachable()).isTrue();

      election.enter(Phase.CHOSEN, 2, redis);
      assertThat(store.isReachable()).as("while calls are refused").isFalse();

      election.enter(Phase.SERVING, 2, redis);
      assertThat(store.isReachable()).isTrue();
    }
  }

  private static RedisSettings settingsOf(RealRedis redis) {
    var plain = new RedisSettings(redis.uri(), Duration.ofSeconds(10), 1);
    var form = new RedisMode.Raft("127.0.0.1:" + redis.port(), plain.timeout());
    return new RedisSettings(
        form, plain.login(), plain.tls(), plain.timeout(), 1, plain.refresh(), 0);
  }

  private static final class Election implements ElectedMaster {
    private volatile MasterRecord record = MasterRecord.EMPTY;

    void enter(Phase phase, long epoch, RealRedis master) {
      var reign = new Reign(epoch, "127.0.0.1:" + master.port(), "run", "lineage");
      record =
          new MasterRecord(1, new TreeMap<>(), new TreeMap<>(), phase, reign, Position.NONE, "");
    }

    @Override
    public MasterRecord record() {
      return record;
    }

    @Override
    public MasterRecord awaitServing() {
      throw new UnsupportedOperationException("the test makes no calls");
    }

    @Override
    public Optional<MasterRecord> awaitSuccessor(long epoch, Duration maxWait) {
      return Optional.empty();
    }

    @Override
    public OptionalLong trustedLinks(long epoch) {
      return OptionalLong.empty();
    }

    @Override
    public boolean awaitStored(MasterRecord serving, Position position, Duration maxWait) {
      return false;
    }

    @Override
    public void suspect() {}

    @Override
    public List<StoreWarning> warnings() {
      return List.of();
    }
  }
}
