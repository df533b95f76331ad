package selaras.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.cluster.NodeId;
import selaras.testing.Seeds;

final class DiskVoteTest {

  /** Expects one move before each deadline, which is in seconds, and no other. */
  private static void assertMoves(DiskSimulation.Disks disks, int... deadlines) {
    Seeds.fixedAndFresh(2, 1)
        .forEach(seed -> {
          List<Long> moves = new DiskSimulation(seed, 90, disks).moves;
          assertThat(moves).hasSize(deadlines.length);
          for (int i = 0; i < deadlines.length; i++) {
            assertThat(moves.get(i)).isLessThan(deadlines[i] * 1000L);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 500, 600_000})
  void slowHolder_losesTheRoleForGood(int millis) {
    assertMoves((n, world) -> n == 0 && world.now < 30_000 ? millis : 2, 9);
  }

  @Test
  void stallingHolder_losesTheRole() {
    assertMoves((n, world) -> n == 0 ? world.stalling(0) : 2, 15);
  }

  @Test
  void slowMinority_isLeftInOneMove() {
    assertMoves((n, world) -> n < world.size / 2 ? 40 : 2, 9);
  }

  @Test
  void laterFaultOfTheNextHolder_isLeftJustAsFast() {
    assertMoves(
        (n, world) ->
            n == world.holder && world.moves.size() == (world.now < 30_000 ? 0 : 1) ? 40 : 2,
        9,
        39);
  }

  @Test
  void slownessThatFollowsTheRole_movesItOnlyOnce() {
    assertMoves((n, world) -> n == world.holder ? 100 : 2, 9);
    assertMoves((n, world) -> n == world.holder ? world.stalling(0) : 2, 15);
  }

  @Test
  void successorThatMissesAReportOfTheSlowHolder_keepsTheRole() {
    var world = new DiskSimulation(453_378_758, 40, (n, it) -> n == it.holder ? 100 : 2);

    assertThat(world.moves).hasSize(1);
  }

  @Test
  void probesThatQueueBehindTheRolesSyncs_moveNothing() {
    assertMoves((n, world) -> n == world.holder ? 30 : 10);
  }

  @Test
  void slowFollowerOrSlowMajority_movesNothing() {
    assertMoves((n, world) -> n == 1 ? 500 : 2);
    assertMoves((n, world) -> n <= world.size / 2 ? 500 : 2);
    assertMoves((n, world) -> n > 0 ? world.stalling(0) : world.now < 15_000 ? 2 : 40);
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 500, 7_000})
  void disksThatSlowDownAndRecoverTogether_moveNothing(int millis) {
    assertMoves((n, world) -> world.now % 30_000 < 12_000 ? millis : 2);
  }

  @Test
  void disksThatAllStallOrVary_moveNothing() {
    assertMoves((n, world) -> world.stalling(0));
    assertMoves((n, world) -> world.stalling(n * 900));
    assertMoves((n, world) -> (long) (60 * world.random.nextExponential()));
  }

  @Test
  void occasionalHiccup_movesNothing() {
    assertMoves((n, world) -> n == 0 ? Math.max(2, 3000 - world.now % 20_000) : 2);
  }

  @Test
  void peersThatAreSilentOrMeasureDifferently_doNotCountAsFast() {
    assertThat(slowAmong("PROBES", 2)).hasSize(1);
    assertThat(slowAmong("PROBES", 3)).isEmpty();
    assertThat(slowAmong("INCOMPLETE", 0)).isEmpty();
    assertThat(slowAmong("PEAKS", 0)).isEmpty();
    assertThat(slowAmong("OF_A_LATER_RELEASE", 0)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "ab", "bc"})
  void whenOnlySomeCanProbe_thePeaksDecide(String probing) {
    assertThat(slowByPeaks(probing, 90_000, 0)).containsExactly(new NodeId("a"));
    assertThat(slowByPeaks(probing, 90_000, 90_000)).isEmpty();
    assertThat(slowByPeaks(probing, 0, 0)).isEmpty();
  }

  /** Any probes find only the first disk slow. */
  private static Set<NodeId> slowByPeaks(String probing, long firstPeak, long otherPeaks) {
    List<NodeId> members = Stream.of("a", "b", "c").map(NodeId::new).toList();
    var vote = new DiskVote();
    for (NodeId member : members) {
      boolean isFirst = member.equals(members.getFirst());
      SyncTimes peaks = steady(SyncTimes.Basis.PEAKS, isFirst ? firstPeak : otherPeaks);
      SyncTimes probes = steady(SyncTimes.Basis.PROBES, isFirst ? 90_000 : 1);
      vote.heard(member, probing.contains(member.value()) ? probes : peaks, Optional.of(peaks), 0);
    }
    return vote.decide(members, Optional.empty(), 0).slow();
  }

  private static SyncTimes steady(SyncTimes.Basis basis, long micros) {
    return new SyncTimes(basis, micros, micros, micros, micros, micros);
  }

  private static Set<NodeId> slowAmong(String basis, int ageSeconds) {
    List<NodeId> members = Stream.of("a", "b", "c").map(NodeId::new).toList();
    long now = Duration.ofSeconds(ageSeconds).toNanos();
    var vote = new DiskVote();
    SyncTimes.parse(basis + " 1 1 1 1 1")
        .ifPresent(fast -> members.forEach(it -> vote.heard(it, fast, Optional.empty(), 0)));
    vote.heard(
        members.getFirst(),
        SyncTimes.parse("PROBES" + " 90000".repeat(5)).orElseThrow(),
        Optional.empty(),
        now);
    return vote.decide(members, Optional.empty(), now).slow();
  }
}
