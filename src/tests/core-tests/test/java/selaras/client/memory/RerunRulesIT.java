package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.memory.MemoryPolicy;
import selaras.queue.redis.JobNode;
import selaras.testing.Seeds;
import selaras.testing.neighbour.RealRedis;

/** Runs {@link RandomReruns} with a virtual clock. */
@Tag("faults")
final class RerunRulesIT {

  @Test
  void randomUse_breaksNoRule() throws Exception {
    var loader = new RewrittenLua(Map.of(RedisClock.REAL, RedisClock.VIRTUAL));
    ((Runnable) loader.loadClass(Runs.class.getName()).getConstructor().newInstance()).run();
  }

  /** Public, since another class loader defines it. */
  public static final class Runs implements Runnable {
    @Override
    public void run() {
      var memory = new MemoryPolicy(List::of, 25, 10, () -> OptionalLong.of(Long.MAX_VALUE));
      try (RealRedis server = RealRedis.inMemory();
          Jedis redis = new Jedis(server.uri(), 60_000);
          JobNode node = JobNode.on(server, memory, JobNode.HOUR)) {
        var clock = new RedisClock(redis);
        Seeds.fixedAndFresh(7, 1)
            .forEach(seed -> {
              assertThat(new RandomReruns(node, clock, seed).run()).isEmpty();
              redis.keys("selaras:q:{*/0}:*").forEach(redis::del);
            });
      }
    }
  }
}
