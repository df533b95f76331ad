package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.awaitingCopy;
import static selaras.failover.rules.Situations.foreign;
import static selaras.failover.rules.Situations.inMemory;
import static selaras.failover.rules.Situations.loaded;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.misconfigured;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.replicaOf;
import static selaras.failover.rules.Situations.sealed;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import selaras.failover.Position;

final class MajorityProofTest {
  private final MajorityProof proof = new MajorityProof();
  private long now;

  private void see(ServerState master) {
    var states = Map.of("a", master, "b", replica(7, 100), "c", replica(7, 100));
    proof.update(Situations.of(SERVING, states, ++now));
  }

  @Test
  void trustedLinks_afterANewLink_needsLaterAnswersOfTheReplicas() {
    see(master(100, 2, "b", "c"));
    assertThat(proof.trustedLinks(7)).isEmpty();
    see(master(100, 2, "b", "c"));
    assertThat(proof.trustedLinks(7)).hasValue(2);
    assertThat(proof.trustedLinks(8)).isEmpty();
    see(master(100, 3, "b", "c"));
    assertThat(proof.trustedLinks(7)).isEmpty();
  }

  @Test
  void trustedLinks_withAStrangerOrTwoLinksOfOneReplica_isEmpty() {
    for (String second : new String[] {"stranger", "b"}) {
      see(master(100, 2, "b", second));
      see(master(100, 2, "b", second));
      assertThat(proof.trustedLinks(7)).as(second).isEmpty();
    }
  }

  @Test
  void write_isConfirmed_onlyOnceAReplicaHasItOnDiskInThisEpoch() {
    assertThat(isConfirmedWith(replica(7, 200))).isTrue();
    assertThat(isConfirmedWith(replica(7, 199))).isFalse();
    assertThat(isConfirmedWith(inMemory(replica(7, 200)))).isFalse();
    assertThat(isConfirmedWith(replica(8, 200))).isFalse();
    assertThat(isConfirmedWith(foreign(200))).isFalse();
  }

  private static boolean isConfirmedWith(ServerState replica) {
    Situation seen = Situations.of(SERVING, Map.of("a", master(200, 1, "b"), "b", replica), 1);
    return MajorityProof.isConfirmed(seen, seen, new Position(7, 200));
  }

  @Test
  void write_ofAnEarlierEpoch_isConfirmedOnlyIfTheServingEpochHasInheritedIt() {
    var reign = new MasterRecord.Reign(8, "b", "restarted", "ours");
    MasterRecord chosen = SERVING.chosen(reign, SERVING.voters());
    MasterRecord serving = chosen.serving(SERVING.voters());
    var history = new EpochHistory(List.of(new EpochHistory.Epoch(7, "run", 200)), Position.NONE);
    ServerState heir = loaded(replica(8, 1), Trust.VERIFIED, history);

    assertThat(isInherited(serving, heir, 200)).isTrue();
    assertThat(isInherited(serving, heir, 201)).isFalse();
    assertThat(isInherited(serving, inMemory(heir), 200)).isFalse();
    assertThat(isInherited(chosen, heir, 200)).isFalse();
  }

  private static boolean isInherited(MasterRecord record, ServerState heir, long counter) {
    return MajorityProof.isConfirmed(
        Situations.of(SERVING, Map.of("b", heir), 1),
        Situations.of(record, Map.of("b", heir), 1),
        new Position(7, counter));
  }

  @Test
  void trustedLinks_withAReplicaThatConfirmsFromMemory_isEmpty() {
    for (ServerState unfit :
        List.of(
            inMemory(replica(7, 100)),
            awaitingCopy(100, ServerState.Link.COPYING),
            sealed(7, 100))) {
      var states = Map.of("a", master(100, 2, "b", "c"), "b", replica(7, 100), "c", unfit);
      proof.update(Situations.of(SERVING, states, ++now));
      proof.update(Situations.of(SERVING, states, ++now));
      assertThat(proof.trustedLinks(7)).as("%s", unfit).isEmpty();
    }
  }

  @Test
  void trustedLinks_onceAReplicaIsMisconfigured_isEmpty() {
    ServerState master = master(100, 2, "b", "c");
    see(master);
    see(master);
    proof.update(Situations.of(SERVING, Map.of("a", master), ++now));
    assertThat(proof.trustedLinks(7)).as("while the replicas do not answer").hasValue(2);

    var states = Map.of("a", master, "b", misconfigured(replica(7, 100)));
    proof.update(Situations.of(SERVING, states, ++now));
    assertThat(proof.trustedLinks(7)).isEmpty();
  }

  @Test
  void master_isFollowed_onlyByALinkedReplicaWithTheEpochOnDisk() {
    assertThat(isFollowedBy(replica(7, 100))).isTrue();
    assertThat(isFollowedBy(inMemory(replica(7, 100)))).isFalse();
    assertThat(isFollowedBy(awaitingCopy(100, ServerState.Link.DOWN))).isFalse();
  }

  private static boolean isFollowedBy(ServerState b) {
    return MajorityProof.isFollowed(Situations.of(SERVING, Map.of("a", master(100, 1), "b", b), 1));
  }

  @Test
  void trustedLinks_withAReplicaOfAnotherMaster_isEmpty() {
    var states = Map.of("a", master(100, 1, "b"), "b", replicaOf("c", 100));
    proof.update(Situations.of(SERVING, states, 1));
    proof.update(Situations.of(SERVING, states, 2));

    assertThat(proof.trustedLinks(7)).isEmpty();
  }
}
