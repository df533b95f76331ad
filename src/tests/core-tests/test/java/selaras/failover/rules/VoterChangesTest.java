package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;

/** The voters are {@code a}, {@code b} and {@code c}, and {@code d} has become a member. */
final class VoterChangesTest {
  private static final MasterRecord RECORD = SERVING.withServer(new NodeId("d"), "d");
  private static final ServerState MASTER = master(100, 3);
  private static final ServerState FILLED = replica(7, 100);
  private static final Map<String, ServerState> ALL =
      Map.of("a", MASTER, "b", FILLED, "c", FILLED, "d", FILLED);

  private final VoterChanges changes = new VoterChanges();

  private Situation at(long seconds, String members, Map<String, ServerState> states) {
    long now = Duration.ofHours(1).plusSeconds(seconds).toNanos();
    var situation =
        new Situation(
            RECORD,
            members.chars().mapToObj(Character::toString).map(NodeId::new).toList(),
            Situations.of(RECORD, states, now).sightings(),
            now);
    changes.note(situation);
    return situation;
  }

  private boolean isElectionDue(long seconds, String members, Map<String, ServerState> states) {
    return changes.reasonToElect(at(seconds, members, states), 0).isPresent();
  }

  @Test
  void newMember_getsAVote_afterASecond() {
    assertThat(isElectionDue(0, "abcd", ALL)).isFalse();
    assertThat(isElectionDue(1, "abcd", ALL)).isTrue();
    assertThat(changes.planned()).containsExactly("a", "b", "c", "d");
  }

  @Test
  void newMember_withoutData_getsNoVote() {
    var states = Map.of("a", MASTER, "b", FILLED, "c", FILLED, "d", sealed(0, 0));

    assertThat(isElectionDue(0, "abcd", states)).isFalse();
    assertThat(isElectionDue(60, "abcd", states)).isFalse();
  }

  @Test
  void formerMember_losesItsVote_afterFiveSeconds() {
    assertThat(isElectionDue(0, "abd", ALL)).isFalse();
    assertThat(isElectionDue(4, "abd", ALL)).isFalse();
    assertThat(isElectionDue(5, "abd", ALL)).isTrue();
  }

  @Test
  void voters_change_onlyWhileTheOldAndTheNewOnesHaveAMajority() {
    assertThat(isElectionDue(0, "abd", ALL)).isFalse();
    assertThat(isElectionDue(60, "abd", Map.of("a", MASTER, "d", FILLED))).isFalse();
    assertThat(isElectionDue(60, "abd", Map.of("a", MASTER, "c", FILLED))).isFalse();
  }

  @Test
  void members_areSettled_onlyOnceTheyHaveLongBeenTheVoters() {
    assertThat(changes.areSettled(at(0, "abc", ALL), 0)).isFalse();
    assertThat(changes.areSettled(at(5, "abc", ALL), 0)).isTrue();
    assertThat(changes.areSettled(at(6, "abd", ALL), 0)).isFalse();
    assertThat(changes.areSettled(at(60, "abd", ALL), 0)).isFalse();
  }

  private Optional<Set<String>> toServeWith(
      long seconds, String members, Map<String, ServerState> states) {
    return changes.toServeWith(at(seconds, members, states), Duration.ofHours(1).toNanos());
  }

  @Test
  void chosenMaster_servesWithTheMembersThatFollowIt_ifAMajorityIsFilled() {
    var withoutD = Map.of("a", MASTER, "b", FILLED, "d", sealed(7, 100));

    assertThat(toServeWith(0, "abd", ALL)).hasValue(Set.of("a", "b", "d"));
    assertThat(toServeWith(0, "abcd", withoutD)).hasValue(Set.of("a", "b", "c"));
    assertThat(toServeWith(60, "abd", Map.of("a", MASTER))).isEmpty();
  }

  @Test
  void chosenMaster_thatIsNoMember_keepsTheVoters_afterASecond() {
    assertThat(toServeWith(0, "bcd", ALL)).isEmpty();
    assertThat(toServeWith(1, "bcd", ALL)).hasValue(Set.of("a", "b", "c"));
  }
}
