package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.testing.Answer;
import selaras.testing.Api;
import selaras.testing.Eventually;
import selaras.testing.TestCluster;

/**
 * Tests that no acknowledged change is lost when the leader is killed while clients work. There is
 * one kill by default; {@code -Dselaras.kill.rounds=20} makes it 20, each of the leader at that
 * time.
 */
class LeaderKillIT {
  private static final int ROUNDS = Integer.getInteger("selaras.kill.rounds", 1);

  /**
   * The upper limit for an outage, which is only a sanity check. The test prints the actual
   * outages.
   */
  private static final Duration WORST_OUTAGE = Duration.ofSeconds(15);

  private final TestCluster cluster = TestCluster.shared();
  private final Api api = cluster.api();
  private final Traffic traffic = new Traffic(api, new Retries());
  private final KeptLocks kept = new KeptLocks(api);

  @Test
  void leaderKilledRepeatedlyUnderLoad_noLockIsLostOrHeldTwice() {
    List<Duration> outages = new ArrayList<>();
    try (Load load = new Load()) {
      traffic.start(load);
      for (int round = 1; round <= ROUNDS; round++) {
        load.awaitSteps(10);
        outages.add(killAndBringBack(load));
      }
    } finally {
      report(outages);
    }
    traffic.verify();
    kept.release();
    assertThat(outages).hasSize(ROUNDS).allMatch(outage -> outage.compareTo(WORST_OUTAGE) < 0);
  }

  /** Kills the leader and starts it again. Returns how long no lock was granted. */
  private Duration killAndBringBack(Load load) {
    int old = cluster.leader();
    int follower = TestCluster.othersThan(old).get(0);
    kept.acquire(old);
    kept.acquire(follower);

    Duration outage;
    try (GrantProbe probe = new GrantProbe(api, follower)) {
      cluster.kill(old);
      outage = probe.longestGapUntilNextGrant();
    }
    TestCluster.othersThan(old).forEach(kept::assertHeld);
    load.awaitSteps(10);

    load.withLightLoad(() -> cluster.start(old));
    catchesUpUnderLoad(old);
    load.awaitSteps(10);
    kept.assertHeld(old);
    return outage;
  }

  /**
   * Waits until the node has applied all log entries that are committed at the time of this call,
   * while clients add more.
   */
  private void catchesUpUnderLoad(int node) {
    long committed = status(cluster.leader()).number("commit_index");
    Eventually.holds(
        () -> "node " + node + " has applied " + committed + cluster.describe(),
        Duration.ofSeconds(60),
        () -> status(node).number("applied_index") >= committed);
  }

  private Answer status(int node) {
    return api.get(node, "/status").ok();
  }

  private static void report(List<Duration> outages) {
    List<Long> millis = new ArrayList<>(outages.stream().map(Duration::toMillis).toList());
    Collections.sort(millis);
    if (!millis.isEmpty()) {
      System.out.printf(
          "leader killed %d times: no lock granted for %d ms (median), %d ms (most)%n",
          millis.size(), millis.get(millis.size() / 2), millis.get(millis.size() - 1));
    }
  }
}
