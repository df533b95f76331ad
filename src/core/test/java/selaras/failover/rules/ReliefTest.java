package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReliefTest {
  private static final Map<String, ServerState> HEALTHY =
      Map.of("a", master(100, 1, "b", "c"), "b", replica(7, 100), "c", replica(7, 100));
  private static final Map<String, ServerState> WITHOUT_MASTER =
      Map.of("b", replica(7, 100), "c", replica(7, 100));

  private final Relief relief = new Relief(Duration.ofSeconds(2));
  private long now;

  /** Returns after how many milliseconds of three seconds with these states offers are due. */
  private List<Integer> offers(MasterRecord record, Map<String, ServerState> states) {
    List<Integer> times = new ArrayList<>();
    for (int millis = 50; millis <= 3_000; millis += 50) {
      now += Duration.ofMillis(50).toNanos();
      if (relief.isOfferDue(Situations.of(record, states, now))) {
        times.add(millis);
      }
    }
    return times;
  }

  @Test
  void isOfferDue_masterIsGoneAndStays_beginsAfterHalfTheSilenceAndRepeats() {
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
    assertThat(offers(SERVING, WITHOUT_MASTER)).startsWith(1_000, 1_250, 1_500);
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
  }

  @Test
  void isOfferDue_serversAreDownAndReturn_leavesTheLeaderTimeToSeeThem() {
    assertThat(offers(SERVING, Map.of("b", replica(7, 100)))).isEmpty();
    assertThat(offers(SERVING, WITHOUT_MASTER)).startsWith(1_000);
  }

  @Test
  void isOfferDue_onlyAReplicaIsDown_isNever() {
    assertThat(offers(SERVING, Map.of("a", master(100, 1, "b"), "b", replica(7, 100)))).isEmpty();
  }

  @Test
  void isOfferDue_otherWorkThatTheLeaderLeavesUndone_isDue() {
    assertThat(offers(SERVING.electing("a test"), HEALTHY)).as("an election").isNotEmpty();
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
    assertThat(offers(SERVING, Map.of("a", master(100, 1), "b", sealed(7, 100))))
        .as("a replica that has restarted")
        .isNotEmpty();
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
    assertThat(offers(SERVING, Map.of("a", master(101, 1, "b"), "b", replica(7, 100))))
        .as("a replica that gets nothing")
        .isNotEmpty();
  }

  @Test
  void isNeeded_onlyByALeaderThatMissesAMajority() {
    assertThat(Relief.isNeeded(Situations.of(SERVING, WITHOUT_MASTER, 1))).isFalse();
    assertThat(Relief.isNeeded(Situations.of(SERVING, Map.of("a", master(100, 1)), 1))).isTrue();
  }
}
