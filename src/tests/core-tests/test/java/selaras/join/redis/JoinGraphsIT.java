package selaras.join.redis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.memory.MemoryPolicy;
import selaras.queue.redis.JobNode;
import selaras.store.redis.ClusterSettings;
import selaras.testing.Seeds;
import selaras.testing.neighbour.RealRedis;
import selaras.testing.neighbour.RedisCluster;

/** Runs {@link RandomGraph}s, several at a time, since each waits for deadlines. */
class JoinGraphsIT {

  private static final int AT_ONCE = 6;

  @Test
  @Tag("smoke")
  void eachJoin_endsOnce_afterItsParts_andSendsOneMessage() {
    checkOnOneRedis(Seeds.fixedAndFresh(2, 1), false);
  }

  @Test
  void theSame_holdsWhileHistoryMovesToPages() {
    checkOnOneRedis(Seeds.fixedAndFresh(2, 1), true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("release")
  void theSame_holdsForManySeeds(boolean isPaged) {
    checkOnOneRedis(Seeds.fixedAndFresh(12, 6), isPaged);
  }

  @Test
  @Tag("release")
  void theSame_holdsAcrossTheSlotsOfARedisCluster() {
    try (RedisCluster cluster = new RedisCluster();
        JobNode node =
            new JobNode(ClusterSettings.of(cluster), MemoryPolicy.unlimited(), RandomGraph.QUIET)) {
      check(node, Seeds.fixedAndFresh(10, 2), true);
    }
  }

  private static void checkOnOneRedis(Seeds seeds, boolean isPaged) {
    MemoryPolicy memory =
        isPaged
            ? new MemoryPolicy(List::of, 25, 10, () -> OptionalLong.of(Long.MAX_VALUE))
            : MemoryPolicy.unlimited();
    try (RealRedis redis = RealRedis.inMemory();
        JobNode node = JobNode.on(redis, memory, RandomGraph.QUIET)) {
      check(node, seeds, isPaged);
    }
  }

  private static void check(JobNode node, Seeds seeds, boolean isPaged) {
    try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
      Map<Long, Future<?>> runs = new HashMap<>();
      seeds.forEach(
          seed -> runs.put(seed, threads.submit(new RandomGraph(node, seed, isPaged)::run)));
      seeds.forEach(seed -> runs.get(seed).get());
    }
  }
}
