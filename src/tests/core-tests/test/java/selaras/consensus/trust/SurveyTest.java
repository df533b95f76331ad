package selaras.consensus.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.cluster.NodeId;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;

final class SurveyTest {
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");

  /** Term 3 has committed the entries 10 to 50, of which those from 40 on are still in the log. */
  private final History own =
      new History(
          Commits.NONE
              .with(new LogPosition(3, 10))
              .with(new LogPosition(3, 50))
              .withFirstCommand(Fingerprint.parse("3 11 7")),
          index ->
              Optional.of(new Fingerprint(new LogPosition(3, index), 7)).filter(it -> index >= 40));

  @ParameterizedTest
  @CsvSource({
    "0 -1 -1, false",
    "2 9 1, false",
    "3 20 1, false",
    "3 45 7, false",
    "3 45 -1, false",
    "3 51 8, false",
    "4 51 8, false",
    "2 10 1, true",
    "4 20 1, true",
    "3 45 8, true"
  })
  void verdict_isARollback_onlyIfAMajorityHasCommittedSomethingElse(String entry, boolean differs) {
    LogReport report = report(Fingerprint.parse(entry), LogPosition.NONE);

    assertThat(verdict(Map.of(B, report, C, report)))
        .isEqualTo(differs ? Optional.of(Kind.ROLLBACK) : Optional.empty());
    assertThat(verdict(Map.of(B, report, new NodeId("stranger"), report))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, 50, false", "3, 51, true", "4, 51, true", "2, 51, false"})
  void verdict_isOutdated_onlyIfACurrentLeaderRemembersMore(
      long term, long index, boolean isOutdated) {
    LogReport leader = report(own.last(), new LogPosition(term, index));

    assertThat(verdict(Map.of(B, leader)))
        .isEqualTo(isOutdated ? Optional.of(Kind.RAFT_LOG) : Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"3 11 7, false", "4 52 8, false", "3 11 8, true", "3 9 7, true"})
  void dissenters_withAPurgedLog_areToldByTheFirstCommandOfATerm(String first, boolean differs) {
    Fingerprint far = Fingerprint.parse("4 900 1");
    var report =
        new LogReport(
            far.position(), far, LogPosition.NONE, true, false, List.of(Fingerprint.parse(first)));

    assertThat(survey(Map.of(B, LogReport.parse(report.text()))).dissenters(own))
        .hasSize(differs ? 1 : 0);
  }

  @Test
  void canRepair_needsASoundMajorityWithoutThisNode() {
    LogReport sound = report(own.last(), LogPosition.NONE);

    assertThat(survey(Map.of(B, sound, C, sound)).canRepair()).isTrue();
    assertThat(survey(Map.of(B, sound, C, LogReport.EMPTY)).canRepair()).isFalse();
  }

  @Test
  void canRepair_withHalfOfFourMembers_isFalse() {
    LogReport sound = report(own.last(), LogPosition.NONE);
    Set<NodeId> four = Set.of(new NodeId("a"), B, C, new NodeId("d"));

    assertThat(new Survey(four, Map.of(B, sound, C, sound)).canRepair()).isFalse();
  }

  @Test
  void witness_isALeaderThatRemembersAnyConfirmedEntry() {
    assertThat(survey(Map.of(B, report(own.last(), new LogPosition(3, -1)))).hasWitness())
        .isFalse();
    assertThat(survey(Map.of(B, report(own.last(), new LogPosition(3, 0)))).hasWitness()).isTrue();
  }

  @Test
  void peerCommit_outlastsSilence_untilTheMemberDissentsReportsLessOrLeaves() {
    var peers = new PeerCommits();
    Survey ahead = survey(Map.of(B, report(own.last(), LogPosition.NONE)));
    for (Runnable end :
        List.<Runnable>of(
            () -> peers.heard(ahead, List.of(B)),
            () -> peers.heard(survey(Map.of(B, LogReport.EMPTY)), List.of()),
            () -> peers.heard(new Survey(Set.of(C), Map.of()), List.of()))) {
      peers.heard(ahead, List.of());
      peers.heard(survey(Map.of()), List.of());
      assertThat(peers.furthest()).isEqualTo(own.last().position());
      end.run();
      assertThat(peers.furthest()).isEqualTo(LogPosition.NONE);
    }
  }

  private static LogReport report(Fingerprint committed, LogPosition confirmed) {
    return LogReport.parse(
        new LogReport(committed.position(), committed, confirmed, true, false, List.of()).text());
  }

  private Optional<Kind> verdict(Map<NodeId, LogReport> reports) {
    return survey(reports).verdict(own, 50, 3).map(Damage::kind);
  }

  private static Survey survey(Map<NodeId, LogReport> reports) {
    return new Survey(Set.of(new NodeId("a"), B, C), reports);
  }
}
