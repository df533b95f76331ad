package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.cluster.NodeId;
import selaras.queue.members.redis.RedisLiveNodes;
import selaras.store.redis.ServerInfo;
import selaras.testing.neighbour.RealRedis;

class RedisLiveNodesIT {
  private static final NodeId ONE = new NodeId("node-1");
  private static final NodeId TWO = new NodeId("node-2");

  @Test
  void heartbeatsInMemory_changeNoFile_andTheirLossDropsNoLiveNode() {
    try (RealRedis redis = RealRedis.durable();
        RedisQueues queues = new RedisQueues(redis.uri())) {
      var one = new RedisLiveNodes(ONE, queues.store, Duration.ofMinutes(1), () -> true);
      var two = new RedisLiveNodes(TWO, queues.store, Duration.ofMinutes(1), () -> true);
      two.announce();
      long before = fileSize(redis);
      one.announce();
      assertThat(one.get()).containsExactlyInAnyOrder(ONE, TWO);
      assertThat(fileSize(redis)).isEqualTo(before);

      queues.store.call(client -> client.del("selaras:q:members"));
      one.announce();
      assertThat(one.get()).containsExactlyInAnyOrder(ONE, TWO);
      one.announce();
      assertThat(one.get()).as("the other one has had its time").containsExactly(ONE);
    }
  }

  private static long fileSize(RealRedis redis) {
    try (var direct = new Jedis(redis.uri())) {
      return ServerInfo.parse(direct.info("persistence")).number("aof_current_size");
    }
  }

  @Test
  void leave_othersKnowAtTheirNextAnnouncementAndItComesBackNoMore() {
    try (RealRedis redis = RealRedis.inMemory();
        RedisQueues queues = new RedisQueues(redis.uri())) {
      RedisLiveNodes one = new RedisLiveNodes(ONE, queues.store, Duration.ofMinutes(1));
      RedisLiveNodes two = new RedisLiveNodes(TWO, queues.store, Duration.ofMinutes(1));
      two.announce();
      one.announce();
      assertThat(one.get()).containsExactlyInAnyOrder(ONE, TWO);

      two.leave();
      two.announce();
      one.announce();

      assertThat(one.get()).containsExactly(ONE);
    }
  }
}
