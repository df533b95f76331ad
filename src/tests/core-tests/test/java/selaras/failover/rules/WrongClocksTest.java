package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WrongClocksTest {
  private static final long HOUR = 3_600_000;

  private static Situation withClock(String server, long ahead, Map<String, ServerState> states) {
    Situation plain = Situations.of(Situations.SERVING, states, 1);
    var sightings = new HashMap<>(plain.sightings());
    sightings.put(server, plain.answerOf(server).orElseThrow().withClockAhead(ahead));
    return new Situation(plain.record(), plain.members(), sightings, plain.now());
  }

  private static Optional<String> review(long masterAhead, ServerState other) {
    return new MasterReview(new Progress(1), 2)
        .reasonToHandOver(
            withClock("a", masterAhead, Map.of("a", master(120, 1, "b"), "b", other)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "c"})
  void outvotedServer_losesAgainstAnEqualCopy(String sick) {
    Situation now = withClock(sick, HOUR, Map.of("b", sealed(7, 100), "c", sealed(7, 100)));

    assertThat(now.likelyWinner().orElseThrow()).isNotEqualTo(sick);
  }

  @Test
  void outvotedServer_thatAloneHasTheLatestData_wins() {
    Situation now = withClock("b", HOUR, Map.of("b", sealed(7, 101), "c", sealed(7, 100)));

    assertThat(now.likelyWinner()).contains("b");
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR, 5_001})
  void outvotedMaster_handsOver_onceAReplicaWorks(long ahead) {
    assertThat(review(ahead, sealed(7, 100))).isEmpty();
    assertThat(review(ahead, replica(7, 110)).orElseThrow()).endsWith("has a wrong clock");
  }

  @Test
  void master_withSomeSkew_stays() {
    assertThat(review(4_000, replica(7, 120))).isEmpty();
  }

  private static boolean isOwnClockWrong(String own, long serverAhead, long nodeAhead) {
    var outlook = new RedisOutlook(own, Duration.ofSeconds(2));
    outlook.update(withClock("a", serverAhead, Map.of("a", master(120, 1, "b"))), nodeAhead);
    return outlook.view(1).isOwnClockWrong();
  }

  @Test
  void node_ofAnOutvotedMachine_knowsIt_evenIfItNoLongerReachesItsServer() {
    assertThat(isOwnClockWrong("a", -HOUR, -HOUR)).isTrue();
    assertThat(isOwnClockWrong("c", 0, HOUR)).isTrue();
  }

  @Test
  void node_whoseServerHasAnotherClock_isNotWrong() {
    assertThat(isOwnClockWrong("a", 0, HOUR)).isFalse();
    assertThat(isOwnClockWrong("a", HOUR, 0)).isFalse();
  }
}
