package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.REGISTERED;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.afterFailedCopy;
import static selaras.failover.rules.Situations.afterFailedRewrite;
import static selaras.failover.rules.Situations.awaitingCopy;
import static selaras.failover.rules.Situations.foreign;
import static selaras.failover.rules.Situations.guarded;
import static selaras.failover.rules.Situations.inMemory;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.misconfigured;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;
import static selaras.failover.rules.Situations.upgraded;
import static selaras.failover.rules.Situations.withoutPosition;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.cluster.NodeId;
import selaras.failover.Position;
import selaras.failover.rules.ServerState.Link;

final class SteeringTest {
  private static final long TURN = Duration.ofMillis(100).toNanos();

  private final Steering steering = new Steering(Duration.ofSeconds(2));
  private final List<Step> steps = new ArrayList<>();
  private long now;

  /** Steers servers whose states stay as they are. Returns the first change of phase. */
  private Optional<MasterRecord> steer(
      MasterRecord record, Map<String, ServerState> states, int turns) {
    for (int turn = 0; turn < turns; turn++) {
      Step step = steering.next(Situations.of(record, states, now += TURN));
      steps.add(step);
      if (step instanceof Step.Write write && !write.next().isInStepWith(record)) {
        return Optional.of(write.next());
      } else if (step instanceof Step.ReadLog) {
        steering.logWasRead();
      } else if (step instanceof Step.OnServer sent) {
        steering.done(sent, Optional.of(states.get(sent.server())), now);
      }
    }
    return Optional.empty();
  }

  private Optional<MasterRecord> steer(MasterRecord record, Map<String, ServerState> states) {
    return steer(record, states, 100);
  }

  @Test
  void next_serverWithDataOfALaterEpoch_isSealedButGetsNoMaster() {
    steer(SERVING, Map.of("a", master(100, 1, "b"), "b", replica(7, 100), "c", sealed(9, 1)));
    assertThat(steps).contains(new Step.Seal("c")).doesNotContain(new Step.Follow("c", "a", true));
  }

  @Test
  void next_onlyThisNodeReachesNoMajority_leavesTheMaster() {
    assertThat(steer(SERVING, Map.of("b", replica(7, 100)))).isEmpty();
    assertThat(steps).containsOnly(new Step.Wait());
  }

  @Test
  void next_replicasAnswerFirstAfterThisNodeWasCutOff_givesTheMasterTime() {
    steer(SERVING, Map.of(), 30);
    var replicas = Map.of("b", replica(7, 100), "c", replica(7, 100));
    assertThat(steer(SERVING, replicas, 9)).isEmpty();
    assertThat(steer(SERVING, replicas, 2)).isPresent();
  }

  @Test
  void next_bothReplicasGetNothing_endsTheEpochAfterTheSilence() {
    var states = Map.of("a", master(200, 2, "b", "c"), "b", replica(7, 100), "c", replica(7, 100));
    assertThat(steer(SERVING, states, 19)).isEmpty();
    assertThat(steer(SERVING, states, 3).orElseThrow().reason())
        .isEqualTo("the Redis of a has failed: its replicas get nothing");
  }

  @Test
  void next_thisNodeWasPaused_doesNotTakeThatForSilence() {
    var states = Map.of("a", master(200, 2, "b", "c"), "b", replica(7, 100), "c", replica(7, 100));
    steer(SERVING, states, 2);
    now += Duration.ofSeconds(10).toNanos();
    assertThat(steer(SERVING, states, 5)).isEmpty();
  }

  @Test
  void next_oneReplicaGetsNothing_renewsItsLinkAndKeepsTheMaster() {
    var states = Map.of("a", master(200, 2, "b", "c"), "b", replica(7, 200), "c", replica(7, 100));
    assertThat(steer(SERVING, states)).isEmpty();
    assertThat(steps).contains(new Step.Follow("c", "a", true)).doesNotContain(new Step.Seal("b"));
  }

  @Test
  void next_formerMasterIsAheadAlone_choosesAnother() {
    var states = Map.of("a", sealed(7, 103), "b", sealed(7, 101), "c", sealed(7, 102));
    assertThat(steer(SERVING.electing("test"), states).orElseThrow().master()).isEqualTo("c");
  }

  @Test
  void next_firstElection_needsAllServersAndTakesTheFurthest() {
    assertThat(steer(REGISTERED, Map.of("a", sealed(0, 5), "c", sealed(0, 4)))).isEmpty();
    var all = Map.of("a", sealed(0, 5), "b", sealed(0, 6), "c", sealed(0, 4));
    assertThat(steer(REGISTERED, all).orElseThrow().master()).isEqualTo("b");
  }

  @Test
  void next_newLogBesideOldData_goesOnAboveTheirEpoch() {
    var all = Map.of("a", sealed(41, 5), "b", sealed(40, 6), "c", sealed(41, 4));
    assertThat(steer(REGISTERED, all).orElseThrow().epoch()).isEqualTo(42);
  }

  @Test
  void next_oneServerHasDataWithoutAPosition_choosesIt() {
    var all = Map.of("a", withoutPosition(0), "b", withoutPosition(9), "c", withoutPosition(0));
    assertThat(steer(REGISTERED, all).orElseThrow().master()).isEqualTo("b");
  }

  @Test
  void next_severalHaveDataWithoutAPosition_waitsForTheOperator() {
    var all = Map.of("a", withoutPosition(8), "b", withoutPosition(9), "c", withoutPosition(0));
    assertThat(steer(REGISTERED, all)).isEmpty();
    assertThat(steer(REGISTERED.recovering(Position.NONE), all).orElseThrow().master())
        .isEqualTo("b");
  }

  @Test
  void next_recoveryFromOneServer_makesItTheOnlyVoter() {
    MasterRecord next =
        steer(SERVING.recovering(new Position(7, 3)), Map.of("c", sealed(7, 3))).orElseThrow();
    assertThat(next.master()).isEqualTo("c");
    assertThat(next.voters()).containsOnlyKeys("c");
  }

  @Test
  void next_recoveryWithoutTheServerThatWasAgreedOn_waits() {
    MasterRecord agreed = SERVING.recovering(new Position(7, 100));
    assertThat(steer(agreed, Map.of("b", withoutPosition(0), "c", sealed(7, 99)))).isEmpty();
  }

  @Test
  void next_dataOfAnotherCluster_neitherVoteNorAreOverwritten() {
    assertThat(steer(SERVING.electing("test"), Map.of("b", sealed(7, 100), "c", foreign(999))))
        .isEmpty();
    steer(SERVING, Map.of("a", master(100, 1, "b"), "b", replica(7, 100), "c", foreign(999)));
    assertThat(steps).doesNotContain(new Step.Follow("c", "a", true));
  }

  @Test
  void next_masterIsBelowItsFloor_endsTheEpoch() {
    var states = Map.of("a", master(50, 2, "b", "c"), "b", replica(7, 100), "c", replica(7, 100));
    assertThat(steer(SERVING, states, 3).orElseThrow().reason()).contains("has lost changes");
  }

  @Test
  void next_furthestServerHasNoFileYet_choosesOneThatHas() {
    var states = Map.of("a", sealed(7, 101), "b", sealed(7, 101), "c", inMemory(sealed(7, 102)));
    assertThat(steer(SERVING.electing("test"), states).orElseThrow().master()).isEqualTo("b");
  }

  @Test
  void next_chosenMasterGetsNoFile_endsTheEpoch() {
    MasterRecord chosen = SERVING.chosen(SERVING.reign(), SERVING.voters());
    var states =
        Map.of("a", inMemory(master(100, 2, "b", "c")), "b", replica(7, 100), "c", replica(7, 100));
    assertThat(steer(chosen, states).orElseThrow().reason()).contains("not on disk");
  }

  @Test
  void next_firstElectionAmongEqualServers_choosesTheOldestVersion() {
    var all = Map.of("a", upgraded(sealed(0, 1)), "b", upgraded(sealed(0, 1)), "c", sealed(0, 1));
    assertThat(steer(REGISTERED, all).orElseThrow().master()).isEqualTo("c");
  }

  @Test
  void next_settingOfAllFoundersIsCorrected_choosesAMaster() {
    ServerState wrong = misconfigured(sealed(0, 1));
    assertThat(steer(REGISTERED, Map.of("a", wrong, "b", wrong, "c", wrong))).isEmpty();
    assertThat(steer(REGISTERED, Map.of("a", sealed(0, 1), "b", sealed(0, 1), "c", sealed(0, 1))))
        .isPresent();
  }

  @Test
  void next_replicaHasFailedToCopyANewerMaster_letsItTryAgainSeldom() {
    ServerState failed = afterFailedCopy(sealed(7, 100));
    var states =
        Map.of("a", upgraded(master(100, 1, "b")), "b", upgraded(replica(7, 100)), "c", failed);
    assertThat(steer(SERVING, states, 30)).isEmpty();
    assertThat(steps).contains(new Step.Follow("c", "a", false));
    steps.clear();
    steer(SERVING, states, 45);
    assertThat(steps).containsOnly(new Step.Wait());
    steer(SERVING, states, 20);
    assertThat(steps).contains(new Step.Follow("c", "a", false));
  }

  @Test
  void next_olderServerWithoutAVoteCannotCopy_handsOverToAnOlderReplica() {
    ServerState failed = afterFailedCopy(sealed(7, 60));
    var states = Map.of("a", upgraded(master(100, 1, "b")), "b", replica(7, 100), "c", failed);
    assertThat(steer(SERVING, states).orElseThrow().reason()).contains("has a version that");
  }

  @Test
  void next_newerMasterLeavesOneUnfilled_handsOverToAnOlderReplica() {
    ServerState failed = afterFailedCopy(sealed(7, 100));
    var states = Map.of("a", upgraded(master(100, 1, "b")), "b", replica(7, 100), "c", failed);
    assertThat(steer(SERVING, states).orElseThrow().reason()).contains("has a version that");
  }

  @Test
  void next_replicaGoesOnWithoutItsDisk_resumesTheDisk() {
    ServerState failed = afterFailedCopy(replica(7, 100));
    steer(SERVING, Map.of("a", master(100, 2, "b", "c"), "b", replica(7, 100), "c", failed));
    assertThat(steps).contains(new Step.ResumeDisk("c"));
  }

  @Test
  void next_oneReplicaRetriesWhileAnotherIsInALongCopy_sparesThatUntilItsCopyBreaks() {
    ServerState full = afterFailedRewrite(awaitingCopy(101, Link.DOWN));
    for (int links = 2; links < 8; links++) {
      ServerState copying = awaitingCopy(100, Link.COPYING);
      steer(SERVING, Map.of("a", master(101, links), "b", full, "c", copying), 3);
    }
    assertThat(steps).doesNotContain(new Step.Seal("c"), new Step.RewriteDisk("c"));
    steer(SERVING, Map.of("a", master(101, 8), "b", full, "c", awaitingCopy(100, Link.DOWN)), 6);
    assertThat(steps).contains(new Step.EmptyDisk("c"));
  }

  @Test
  void next_firstFilesHaveFailed_hasThemWrittenAgainEveryHalfMinute() {
    MasterRecord chosen = SERVING.chosen(SERVING.reign(), SERVING.voters());
    var states =
        Map.of(
            "a", afterFailedRewrite(inMemory(master(100, 1, "b"))),
            "b", afterFailedRewrite(inMemory(replica(7, 100))));
    assertThat(steer(chosen, states, 450)).isEmpty();
    assertThat(steps).filteredOn(new Step.RewriteDisk("a")::equals).hasSize(2);
    assertThat(steps).filteredOn(new Step.RewriteDisk("b")::equals).hasSize(2);
  }

  @Test
  void next_recoveryBesideAnUnloadedDisk_restartsThatServerInstead() {
    var states = Map.of("a", withoutPosition(0), "b", afterFailedCopy(withoutPosition(0)));
    assertThat(steer(SERVING.recovering(Position.NONE), states)).isEmpty();
    assertThat(steps).contains(new Step.Restart("b"));
  }

  @Test
  void next_serverWithDataFromBeforeARecovery_followsOnlyWhenTheyAreSaved() {
    MasterRecord recovered =
        SERVING.recovering(Position.NONE).chosen(SERVING.reign(), SERVING.voters());
    MasterRecord later =
        recovered
            .electing("test")
            .chosen(SERVING.reign(), SERVING.voters())
            .serving(SERVING.voters());
    ServerState a = guarded(master(100, 1, "b"), 7);
    ServerState b = guarded(replica(7, 100), 7);
    var states = Map.of("a", a, "b", b, "c", sealed(6, 500));
    var save = new Step.Save("c", new Position(6, 500), Step.Save.Cause.RECOVERY, 7);
    assertThat(steer(later, states)).isEmpty();
    assertThat(steps).contains(save).doesNotContain(new Step.Guard("c", 7));
    steering.done(save, true, now);
    steer(later, states);
    assertThat(steps)
        .contains(new Step.Guard("c", 7))
        .doesNotContain(new Step.Follow("c", "a", true));
    steer(later, Map.of("a", a, "b", b, "c", guarded(sealed(6, 500), 7)));
    assertThat(steps).contains(new Step.Follow("c", "a", true));
  }

  /** The absent server may still have the guard of the epoch's first use. */
  @Test
  void next_epochIsReusedAfterARollback_getsAnotherGuard() {
    assertThat(guardOfEpochEight(sealed(7, 100))).isNotEqualTo(guardOfEpochEight(restarted()));
  }

  private long guardOfEpochEight(ServerState master) {
    var reign = new MasterRecord.Reign(8, "a", master.run(), "ours");
    MasterRecord electing = SERVING.electing("test");
    steer(electing, Map.of(), 1);
    steps.clear();
    steer(electing.chosen(reign, SERVING.voters()), Map.of("a", master, "b", restarted()), 10);
    assertThat(steps.getLast()).isInstanceOf(Step.Guard.class);
    long id = ((Step.Guard) steps.getLast()).id();
    assertThat(GuardIds.epochOf(id)).isEqualTo(8);
    assertThat(Long.toString(id)).matches("\\d{1,18}");
    return id;
  }

  private static ServerState restarted() {
    return Situations.loaded(sealed(7, 100), Trust.VERIFIED, EpochHistory.UNKNOWN);
  }

  @Test
  void next_masterOfFiveReachesOnlyOne_endsTheEpoch() {
    var voters = new TreeMap<>(SERVING.voters());
    voters.putAll(Map.of("d", Position.NONE, "e", Position.NONE));
    MasterRecord five =
        SERVING.withServer(new NodeId("d"), "d").withServer(new NodeId("e"), "e").serving(voters);
    var states =
        Map.of(
            "a", master(200, 4), "b", replica(7, 200), "c", replica(7, 100), "d", replica(7, 100));
    assertThat(steer(five, states).orElseThrow().reason()).contains("replicas get nothing");
  }

  private static MasterRecord chosenForEpochEight() {
    return SERVING.chosen(new MasterRecord.Reign(8, "a", "run", "ours"), SERVING.voters());
  }

  /** Another leader may have lifted the seals in between. */
  @Test
  void next_secondElection_sealsTheServersAgain() {
    var states = Map.of("b", sealed(7, 100), "c", sealed(7, 100));
    assertThat(steer(SERVING.electing("first"), states)).isPresent();
    steps.clear();
    assertThat(steer(chosenForEpochEight().electing("second"), states)).isPresent();
    assertThat(steps).contains(new Step.Seal("b"), new Step.Seal("c"));
  }

  @Test
  void next_chosenMasterNeverWritesItsEpoch_isPromotedAndThenReplaced() {
    MasterRecord chosen = chosenForEpochEight();
    var states = Map.of("a", sealed(7, 100), "b", sealed(7, 100), "c", sealed(7, 100));
    now = Duration.ofHours(1).toNanos();
    assertThat(steer(chosen, states, 20)).isEmpty();
    assertThat(steps).contains(new Step.Promote(chosen.reign(), 0));
    assertThat(steer(chosen, states, 3).orElseThrow().reason()).endsWith("it does not take over");
  }

  @Test
  void next_chosenMaster_servesOnlyOnceItAndAMajorityHaveTheEpochOnDisk() {
    MasterRecord chosen = SERVING.chosen(SERVING.reign(), SERVING.voters());
    ServerState master = master(100, 2, "b", "c");
    ServerState filled = replica(7, 100);
    assertThat(steer(chosen, Map.of("a", inMemory(master), "b", filled, "c", filled), 5)).isEmpty();
    assertThat(steer(chosen, Map.of("a", master, "b", inMemory(filled)), 10)).isEmpty();
    assertThat(steer(chosen, Map.of("a", master, "b", filled), 1).orElseThrow().isServing())
        .isTrue();
  }

  @Test
  void next_votersAreBeyondTheirFloors_raisesThemOnceASecond() {
    steer(SERVING, Map.of("a", master(200, 1, "b"), "b", replica(7, 200)), 25);
    var floors = new TreeMap<>(SERVING.voters());
    floors.putAll(Map.of("a", new Position(7, 200), "b", new Position(7, 200)));
    assertThat(steps).filteredOn(new Step.Write(SERVING.serving(floors))::equals).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"120, 120, 2", "120, 100, 3", "100, 100, 5"})
  void next_electionBesideAWorkingMaster_letsItsReplicasCatchUpBriefly(long b, long c, int turns) {
    now = Duration.ofHours(1).toNanos();
    var states = Map.of("a", master(120, 2, "b", "c"), "b", replica(7, b), "c", replica(7, c));
    steer(SERVING.electing("test"), states, 6);
    assertThat(steps.indexOf(new Step.Hold("a"))).isEqualTo(turns);
  }

  @Test
  void next_replicasConnectAgainAndAgainInVain_endsTheEpoch() {
    ServerState waiting = awaitingCopy(100, Link.DOWN);
    assertThat(steer(SERVING, Map.of("a", master(100, 2), "b", waiting, "c", waiting))).isEmpty();
    assertThat(steer(SERVING, Map.of("a", master(100, 10), "b", waiting, "c", waiting))).isEmpty();
    ServerState linked = inMemory(replica(7, 100));
    assertThat(steer(SERVING, Map.of("a", master(100, 11), "b", linked, "c", waiting))).isEmpty();
    var states = Map.of("a", master(100, 11), "b", waiting, "c", waiting);
    assertThat(steer(SERVING, states).orElseThrow().reason()).endsWith("its copies fill nobody");
  }

  @Test
  void next_noReplicaCanReadTheMastersCopy_endsTheEpoch() {
    ServerState failed = afterFailedCopy(sealed(7, 100));
    var states = Map.of("a", upgraded(master(100, 2)), "b", failed, "c", failed);
    assertThat(steer(SERVING, states).orElseThrow().reason()).endsWith("cannot read its copy");
  }

  @Test
  void next_unloadedDiskBesideAMaster_isRestartedOnlyIfItCannotCopyIt() {
    ServerState unloaded = afterFailedCopy(withoutPosition(0));
    ServerState master = master(100, 1, "b");
    steer(SERVING, Map.of("a", master, "b", replica(7, 100), "c", unloaded), 10);
    assertThat(steps).doesNotContain(new Step.Restart("c"));
    steer(SERVING, Map.of("a", upgraded(master), "b", replica(7, 100), "c", unloaded), 10);
    assertThat(steps).contains(new Step.Restart("c"));
  }

  @Test
  void next_newMemberIsFilled_endsTheEpoch() {
    ServerState filled = replica(7, 100);
    var states = Map.of("a", master(100, 3), "b", filled, "c", filled, "d", filled);
    assertThat(steer(SERVING.withServer(new NodeId("d"), "d"), states).orElseThrow().reason())
        .isEqualTo("the servers that vote have changed");
  }
}
