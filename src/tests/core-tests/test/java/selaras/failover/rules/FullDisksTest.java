package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.failover.rules.Situations.SERVING;
import static selaras.failover.rules.Situations.afterFailedRewrite;
import static selaras.failover.rules.Situations.foreign;
import static selaras.failover.rules.Situations.inMemory;
import static selaras.failover.rules.Situations.master;
import static selaras.failover.rules.Situations.replica;
import static selaras.failover.rules.Situations.sealed;

import java.util.Map;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;

/** A full disk may be emptied only if nothing depends on its files. */
final class FullDisksTest {
  private static final ServerState FULL = afterFailedRewrite(inMemory(sealed(7, 150)));

  private static boolean shouldEmpty(String server, Map<String, ServerState> states) {
    return new FullDisks()
        .shouldEmpty(Situations.of(SERVING, states, 1), server, states.get(server));
  }

  private static boolean shouldEmptyBeside(ServerState other) {
    return shouldEmpty("c", Map.of("a", master(200, 2), "b", other, "c", FULL));
  }

  @Test
  void fullDisk_isEmptied_onlyBehindAMajorityWithItsDataOnDisk() {
    assertThat(shouldEmptyBeside(replica(7, 151))).isTrue();
    assertThat(shouldEmptyBeside(replica(7, 149))).isFalse();
    assertThat(shouldEmptyBeside(inMemory(replica(7, 151)))).isFalse();
    assertThat(shouldEmptyBeside(foreign(151))).isFalse();
    assertThat(shouldEmpty("c", Map.of("a", master(200, 2), "c", FULL))).isFalse();
  }

  @Test
  void ofTwoEqualServers_onlyOneMayBeEmptied() {
    assertThat(shouldEmptyBeside(replica(7, 150))).isFalse();
    assertThat(shouldEmpty("b", Map.of("a", master(200, 2), "b", FULL, "c", replica(7, 150))))
        .isTrue();
  }

  @Test
  void disk_withoutAFailedRewrite_isNotEmptied() {
    var states = Map.of("a", master(200, 2), "b", replica(7, 200), "c", inMemory(sealed(7, 150)));

    assertThat(shouldEmpty("c", states)).isFalse();
  }

  @Test
  void serverWithoutAVote_isNoPartOfThatMajority() {
    var states = Map.of("a", master(200, 2), "c", FULL, "d", replica(7, 200));
    Situation now = Situations.of(SERVING.withServer(new NodeId("d"), "d"), states, 1);

    assertThat(new FullDisks().shouldEmpty(now, "c", FULL)).isFalse();
  }
}
