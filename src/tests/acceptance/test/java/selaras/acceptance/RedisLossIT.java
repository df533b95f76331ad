package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;

@Tag("faults")
class RedisLossIT {
  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(1);

  private final TestCluster cluster = TestCluster.shared();
  private final Calls calls = new Calls(cluster.api());
  private final String name = fresh("redis-loss");

  @Test
  void redisKilled_locksGoOnTheRestAnswers503AndComesBackByItself() {
    calls.produce(1, name, "kept").ok();
    calls.put(1, name, "kept").ok();
    cluster.killRedis();

    for (int node : TestCluster.NODES) {
      String id = calls.lock(node, name, "client").ok().string("lock_id");
      calls.unlock(node, id).ok();
      refused(() -> calls.produce(node, name, "lost"));
      refused(() -> calls.consume(node, name));
      refused(() -> calls.put(node, name, "lost"));
      refused(() -> calls.read(node, fresh("absent")));
      String stream = "/queue/subscribe/" + fresh("none");
      refused(() -> cluster.api().get(node, stream));
      refused(() -> cluster.api().get(node, stream + "?visibility_ms=1000"));
      assertThat(cluster.api().get(node, "/health/ready").status()).isEqualTo(503);
      assertThat(cluster.api().get(node, "/health/locks").status()).isEqualTo(200);
    }

    cluster.startRedis();
    for (int node : TestCluster.NODES) {
      Eventually.holds(
          "node " + node + " is ready again",
          Duration.ofSeconds(15),
          () -> cluster.api().get(node, "/health/ready").status() == 200);
    }
    assertThat(calls.consume(2, name).ok().string("message")).isEqualTo("kept");
    assertThat(calls.read(3, name).ok().string("value")).isEqualTo("kept");
    calls.put(1, name, "new").ok();
  }

  /** Calls wait briefly when the master fails, and again if an election begins after that. */
  private static void refused(Supplier<Answer> call) {
    Eventually.holds(
        "the call is refused without a wait for another master",
        () -> {
          Answer answer = call.get().problem(503);
          assertThat(answer.retryAfter()).isPresent();
          return answer.took().compareTo(MAX_RESPONSE_TIME) < 0;
        });
  }
}
