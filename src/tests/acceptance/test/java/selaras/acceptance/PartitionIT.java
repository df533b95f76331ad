package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.Links;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;

@Tag("faults")
class PartitionIT {
  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(6);
  private static final Duration ELECTION = Duration.ofSeconds(30);

  private final TestCluster cluster = TestCluster.shared();
  private final Links links = cluster.links();
  private final Calls calls = new Calls(cluster.api());
  private final String held = fresh("partition");
  private final int old = cluster.leader();
  private final List<Integer> others = TestCluster.othersThan(old);

  @AfterEach
  void heal() {
    links.heal();
  }

  @Test
  void leaderIsolated_refusesInTimeOthersGoOnAndItFollowsAfterwards() {
    calls.lock(old, held, "keeper").ok();
    CompletableFuture<Answer> waiting = CompletableFuture.supplyAsync(this::waitAtOldLeader);
    Eventually.holds("somebody waits", () -> waitingFor(held) == 1);
    links.isolate(old);
    long heard = heardBy(old);
    long between = links.bytes(others.get(0), others.get(1));

    assertThat(cluster.leader(others.toArray(Integer[]::new))).isNotEqualTo(old);
    String lockedMeanwhile = fresh("partition");
    othersGrant(lockedMeanwhile);
    Answer refused = calls.lock(old, lockedMeanwhile, "minority").problem(503);
    assertThat(refused.json()).containsKey("may_have_been_applied");
    assertThat(refused.took()).isLessThan(MAX_RESPONSE_TIME);
    assertThat(cluster.api().get(old, "/lock/" + held).status()).isEqualTo(503);
    assertThat(heardBy(old)).isEqualTo(heard);
    assertThat(links.bytes(others.get(0), others.get(1))).isGreaterThan(between);
    assertThat(waiting.join().problem(503).json()).containsKey("may_have_been_applied");

    links.heal();
    followsAgain();
    calls.lock(old, held, "other").problem(409);
    calls.lock(old, lockedMeanwhile, "other").problem(409);
  }

  /**
   * The leader does not know yet that it is isolated. Confirmations from before the partition do
   * not allow it to answer a later read.
   */
  @Test
  void leaderJustIsolated_answersNoLook() {
    cluster.api().get(old, "/lock/" + held).ok();
    links.isolate(old);

    cluster.api().get(old, "/lock/" + held).problem(503);

    links.heal();
    followsAgain();
  }

  @Test
  void leaderNotHeard_othersGoOn() {
    others.forEach(other -> links.cut(old, other));

    othersGrant(fresh("partition"));

    links.heal();
    followsAgain();
  }

  @Test
  void leaderHearsNobody_othersGoOn() {
    others.forEach(other -> links.cut(other, old));

    othersGrant(fresh("partition"));

    links.heal();
    followsAgain();
  }

  private Answer waitAtOldLeader() {
    String body =
        """
        {"resource_id":"%s","holder_id":"waiter","wait_ms":60000}\
        """;
    return cluster.api(Duration.ofSeconds(30)).post(old, "/lock", body.formatted(held));
  }

  private int waitingFor(String resource) {
    return cluster.api().get(old, "/lock/" + resource).ok().json().getInt("waiting");
  }

  private long heardBy(int node) {
    return others.stream().mapToLong(other -> links.bytes(other, node)).sum();
  }

  private void othersGrant(String resource) {
    Eventually.holds(
        "a lock is granted by the majority",
        ELECTION,
        () -> calls.lock(others.get(0), resource, "majority").status() == 200);
    calls.lock(others.get(1), resource, "other").problem(409);
  }

  private void followsAgain() {
    long committed = status(cluster.leader(others.toArray(Integer[]::new)), "commit_index");
    Eventually.holds(
        "node " + old + " at " + committed,
        Duration.ofSeconds(60),
        () -> status(old, "applied_index") >= committed);
  }

  private long status(int node, String member) {
    return cluster.api().get(node, "/status").ok().number(member);
  }
}
