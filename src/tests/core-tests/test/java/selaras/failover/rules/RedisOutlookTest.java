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
import selaras.cluster.NodeId;

final class RedisOutlookTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");
  private static final Map<String, ServerState> HEALTHY =
      Map.of("a", master(100, 1, "b", "c"), "b", replica(7, 100), "c", replica(7, 100));
  private static final Map<String, ServerState> WITHOUT_MASTER =
      Map.of("b", replica(7, 100), "c", replica(7, 100));

  private final RedisOutlook outlook = new RedisOutlook("b", Duration.ofSeconds(2));
  private long now;

  /** Returns after how many milliseconds of three seconds with these states offers are due. */
  private List<Integer> offers(MasterRecord record, Map<String, ServerState> states) {
    List<Integer> times = new ArrayList<>();
    for (int millis = 50; millis <= 3_000; millis += 50) {
      now += Duration.ofMillis(50).toNanos();
      outlook.update(Situations.of(record, states, now), 0);
      if (outlook.view(now).offered() > 0) {
        times.add(millis);
      }
    }
    return times;
  }

  @Test
  void offer_masterIsGoneAndStays_beginsAfterHalfTheSilenceAndLasts() {
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
    assertThat(offers(SERVING, WITHOUT_MASTER)).startsWith(1_000, 1_050, 1_100);
    assertThat(offers(SERVING, HEALTHY)).isEmpty();
  }

  @Test
  void offer_serversAreDownAndReturn_leavesTheLeaderTimeToSeeThem() {
    assertThat(offers(SERVING, Map.of("b", replica(7, 100)))).isEmpty();
    assertThat(offers(SERVING, WITHOUT_MASTER)).startsWith(1_050);
  }

  @Test
  void offer_onlyAReplicaIsDown_isNever() {
    assertThat(offers(SERVING, Map.of("a", master(100, 1, "b"), "b", replica(7, 100)))).isEmpty();
  }

  @Test
  void offer_otherWorkThatTheLeaderLeavesUndone_isDue() {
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
  void offer_serverOfAFormerMemberStillVotes_isDue() {
    for (now = 0; now <= 2 * SECOND; now += SECOND / 10) {
      var sightings = Situations.of(SERVING, HEALTHY, now).sightings();
      outlook.update(new Situation(SERVING, List.of(B, C), sightings, now), 0);
    }
    assertThat(outlook.view(now).offered()).isEqualTo(3);
  }

  @Test
  void reach_fallsOnlyAfterHalfTheSilence() {
    offers(SERVING, HEALTHY);
    outlook.update(Situations.of(SERVING, Map.of("a", master(100, 1)), now + SECOND / 2), 0);
    assertThat(outlook.view(now + SECOND / 2).reached()).isEqualTo(3);
    assertThat(outlook.view(now + SECOND).reached()).isEqualTo(1);
  }
}
