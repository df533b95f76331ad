package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import selaras.testing.Eventually;
import selaras.testing.cluster.Scrape;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * Tests that no acknowledged change is lost when the leader is killed while clients work. There is
 * one kill by default; {@code -Dselaras.kill.rounds=20} makes it 20, each of the leader at that
 * time.
 *
 * <p>Also tests that the others see the leader's process end, and elect the next one at the first
 * attempt. A stall of the machine can spoil that, so only half of the kills must show it, and
 * further ones make up for those that do not.
 */
@Isolated
@Tag("smoke")
class LeaderKillIT {
  private static final int ROUNDS = Integer.getInteger("selaras.kill.rounds", 1);
  private static final int SPARE_ROUNDS = 4;
  private static final String DEAD_LEADERS = "selaras_raft_leader_losses_total{reason=\"dead\"}";

  /**
   * The upper limit for an outage, which is only a sanity check. The test prints the actual
   * outages.
   */
  private static final Duration WORST_OUTAGE = Duration.ofSeconds(15);

  private final TestCluster cluster = TestCluster.shared();
  private final Api api = cluster.api();
  private final Traffic traffic = new Traffic(api, new Retries());
  private final KeptLocks kept = new KeptLocks(api);
  private final List<Change> changes = new ArrayList<>();

  /**
   * What a kill has led to.
   *
   * @param witnesses how many of the other nodes name the end of its process as the reason
   * @param terms how many terms it took
   */
  private record Change(long witnesses, long terms) {
    /** A candidate with a shorter log is refused, and then the other node needs a second term. */
    boolean isDirect() {
      return witnesses > 0 && terms <= 2;
    }
  }

  @Test
  void leaderKilledRepeatedlyUnderLoad_noLockIsLostOrHeldTwice() {
    List<Duration> outages = new ArrayList<>();
    try (Load load = new Load()) {
      traffic.start(load);
      for (int round = 1; round <= ROUNDS + (areHalfDirect() ? 0 : SPARE_ROUNDS); round++) {
        load.awaitSteps(10);
        outages.add(killAndBringBack(load));
      }
    } finally {
      report(outages);
    }
    traffic.verify();
    kept.release();
    assertThat(areHalfDirect()).as("enough direct changes among %s", changes).isTrue();
    assertThat(outages).allMatch(outage -> outage.compareTo(WORST_OUTAGE) < 0);
  }

  private boolean areHalfDirect() {
    return 2 * changes.stream().filter(Change::isDirect).count() >= ROUNDS;
  }

  /** Kills the leader and starts it again. Returns how long no lock was granted. */
  private Duration killAndBringBack(Load load) {
    int old = cluster.leader();
    int follower = TestCluster.othersThan(old).get(0);
    kept.acquire(old);
    kept.acquire(follower);

    long term = status(follower).number("term");
    long witnessed = deadLeadersSeenByOthersThan(old);
    Duration outage;
    try (GrantProbe probe = new GrantProbe(api, follower)) {
      cluster.kill(old);
      outage = probe.longestGapUntilNextGrant();
    }
    TestCluster.othersThan(old).forEach(kept::assertHeld);
    long terms = status(follower).number("term") - term;
    changes.add(new Change(deadLeadersSeenByOthersThan(old) - witnessed, terms));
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

  private long deadLeadersSeenByOthersThan(int node) {
    return TestCluster.othersThan(node).stream()
        .mapToLong(other -> (long) Scrape.of(api, other).value(DEAD_LEADERS))
        .sum();
  }

  private Answer status(int node) {
    return api.get(node, "/status").ok();
  }

  private void report(List<Duration> outages) {
    List<Long> millis = new ArrayList<>(outages.stream().map(Duration::toMillis).toList());
    Collections.sort(millis);
    if (!millis.isEmpty()) {
      System.out.printf(
          "leader killed %d times: no lock granted for %d ms (median), %d ms (most); %s%n",
          millis.size(), millis.get(millis.size() / 2), millis.get(millis.size() - 1), changes);
    }
  }
}
