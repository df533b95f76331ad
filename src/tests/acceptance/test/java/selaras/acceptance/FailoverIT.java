package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;

@Tag("faults")
class FailoverIT {
  private final TestCluster cluster = TestCluster.shared();
  private final Calls calls = new Calls(cluster.api());
  private final String name = fresh("failover");

  @Test
  void leaderKilled_anotherElectedNothingLostKilledNodeCatchesUp() {
    int old = cluster.leader();
    storeState(old);
    waitForever(old);

    cluster.kill(old);

    everythingIsThere(old);
    // a request that arrives early is held while the node starts
    FirstAnswers answers = new FirstAnswers(cluster.api(Duration.ofMinutes(2)), old);
    try (answers) {
      cluster.start(old);
      catchesUp(old);
    }
    assertThat(answers.wrong()).isEmpty();
    Eventually.holds(
        "its callers have left the line", Duration.ofSeconds(15), () -> waiting() == 0);
  }

  /** Starts a client that waits for the lock at this node. */
  private void waitForever(int node) {
    String wanted = "{\"resource_id\":\"%s\",\"holder_id\":\"waiter\",\"wait_ms\":600000}";
    CompletableFuture.runAsync(() -> cluster.api().post(node, "/lock", wanted.formatted(name)));
    Eventually.holds("somebody waits", () -> waiting() == 1);
  }

  private long waiting() {
    return cluster.api().get(1, "/lock/" + name).ok().number("waiting");
  }

  @Test
  void leaderStopped_anotherElectedNothingLost() {
    int old = cluster.leader();
    storeState(old);

    cluster.stop(old);

    everythingIsThere(old);
  }

  @Test
  void nodeWithBothRolesStopped_whileTheOthersAreFrozen_servesUntilTheyTakeOver() {
    int old = cluster.master();
    makeLeader(old);
    storeState(old);
    List<Integer> others = TestCluster.othersThan(old);

    CompletableFuture<Void> stop;
    others.forEach(cluster::pause);
    try {
      stop = CompletableFuture.runAsync(() -> cluster.stop(old), Thread.ofPlatform()::start);
      Eventually.holds("it stops", () -> cluster.api().get(old, "/health/ready").status() == 503);
      Pause.millis(5_000);
      calls.produce(old, name, "while it waits").ok();
    } finally {
      others.forEach(cluster::resume);
    }
    stop.join();

    assertThat(cluster.master()).isNotEqualTo(old);
    everythingIsThere(old);
    assertThat(calls.consume(others.getFirst(), name).ok().string("message"))
        .isEqualTo("while it waits");
  }

  private void makeLeader(int node) {
    String successor = "{\"node_id\":\"node-%d\"}".formatted(node);
    Eventually.holds(
        "node " + node + " leads",
        () -> {
          int leader = cluster.leader();
          if (leader != node) {
            cluster.api().post(leader, "/cluster/leader", successor);
          }
          return leader == node;
        });
  }

  @Test
  void leaderFrozen_anotherElectedAndTheOldOneFollowsWhenItGoesOn() {
    int old = cluster.leader();
    storeState(old);

    cluster.pause(old);
    everythingIsThere(old);
    cluster.resume(old);

    catchesUp(old);
    calls.lock(old, name, "other").problem(409);
  }

  private void storeState(int node) {
    calls.lock(node, name, "keeper").ok();
    calls.produce(node, name, "kept").ok();
    calls.put(node, name, "kept").ok();
  }

  /**
   * Checks that there is a new leader, that no acknowledged change is lost, and that all operations
   * work.
   */
  private void everythingIsThere(int lost) {
    int survivor = TestCluster.othersThan(lost).get(0);
    int other = TestCluster.othersThan(lost).get(1);
    int leader = cluster.leader(survivor, other);
    assertThat(leader).isNotEqualTo(lost);

    calls.lock(survivor, name, "other").problem(409);
    assertThat(calls.consume(other, name).ok().string("message")).isEqualTo("kept");
    assertThat(calls.read(survivor, name).ok().string("value")).isEqualTo("kept");
    String id = calls.lock(other, fresh("after"), "client").ok().string("lock_id");
    calls.unlock(survivor, id).ok();
    calls.produce(survivor, name, "new").ok();
    calls.put(other, fresh("after"), "new").ok();
  }

  private void catchesUp(int node) {
    long committed = status(cluster.leader(), "commit_index");
    Eventually.holds(
        "node " + node + " at " + committed,
        Duration.ofSeconds(60),
        () -> status(node, "applied_index") >= committed);
  }

  private long status(int node, String member) {
    return cluster.api().get(node, "/status").ok().number(member);
  }
}
