package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.store.UpgradeLevel.RELEASE_0_11;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.cluster.NodeId;
import selaras.queue.members.redis.RedisLiveNodes;
import selaras.queue.members.redis.RedisUpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.store.UpgradePendingException;
import selaras.testing.neighbour.RealRedis;

final class UpgradeGateIT {
  private static final List<NodeId> MEMBERS = List.of(new NodeId("one"), new NodeId("two"));
  private static final String HEARTBEATS = "selaras:q:members";

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisQueues queues = new RedisQueues(redis.uri());

  @AfterEach
  void close() {
    queues.close();
    redis.close();
  }

  private RedisUpgradeGate started(String name) {
    var nodes = new RedisLiveNodes(new NodeId(name), queues.store, Duration.ofMinutes(1));
    var gate = new RedisUpgradeGate(nodes, queues.store, () -> MEMBERS);
    gate.announce();
    return gate;
  }

  private void heartbeatOfLastRelease(String name) {
    heartbeat(name, 0.9921875);
  }

  private void heartbeat(String name, double fraction) {
    double score = System.currentTimeMillis() - 10 + fraction;
    queues.store.call(client -> client.zadd(HEARTBEATS, score, name));
  }

  @Test
  void neighbourOfARelease_beforeTheLast_isNoticed() {
    var nodes = new RedisLiveNodes(new NodeId("one"), queues.store, Duration.ofMinutes(1));
    heartbeatOfLastRelease("two");
    nodes.announce();
    assertThat(nodes.hasUnsupportedNeighbour()).isFalse();

    heartbeat("two", 0.984375);
    nodes.announce();
    assertThat(nodes.hasUnsupportedNeighbour()).isTrue();
  }

  @Test
  void gate_whenRedisIsFull_opensAndKeepsTheHeartbeats() {
    heartbeatOfLastRelease("two");
    RedisUpgradeGate one = started("one");
    redis.fill();

    assertThat(started("two").isOpen(RELEASE_0_11)).isTrue();
    one.announce();
    assertThat(one.isOpen(RELEASE_0_11)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void gate_duringARollingUpgrade_opensWithTheLastNode(UpgradeLevel level) {
    heartbeatOfLastRelease("two");
    RedisUpgradeGate one = started("one");
    assertThatThrownBy(() -> one.require(level, "topics"))
        .isInstanceOf(UpgradePendingException.class)
        .hasMessageContaining("release " + level.release());

    queues.store.call(client -> client.zrem(HEARTBEATS, "two"));
    one.announce();
    assertThat(one.isOpen(level)).as("the member that is down may come back as it was").isFalse();

    assertThat(started("two").isOpen(level)).isTrue();
    one.announce();
    assertThat(one.isOpen(level)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void gate_onceOpen_outlastsMembersThatAreDownAndAnEmptyRedis(UpgradeLevel level) {
    RedisUpgradeGate one = started("one");
    started("two").leave();
    one.announce();
    assertThat(one.isOpen(level)).isTrue();

    queues.store.call(client -> client.flushAll());
    one.announce();
    assertThat(started("one").isOpen(level)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void gate_whenANodeGoesBack_closes(UpgradeLevel level) {
    started("two");
    RedisUpgradeGate one = started("one");
    heartbeatOfLastRelease("two");
    one.announce();
    assertThat(one.isOpen(level)).isFalse();

    queues.store.call(client -> client.zrem(HEARTBEATS, "two"));
    assertThat(started("one").isOpen(level)).isFalse();
  }
}
