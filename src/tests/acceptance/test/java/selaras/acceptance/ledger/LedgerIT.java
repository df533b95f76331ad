package selaras.acceptance.ledger;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Seeds;

/**
 * Tests that no fault makes the cluster lose or repeat what it has acknowledged. By default it
 * strikes with a few faults, of which only one restarts a node. The queues move all but a few of
 * their texts into pages. Properties select the long form:
 *
 * <ul>
 *   <li>{@code selaras.ledger.faults}: the number of faults, of all kinds. As root, each machine
 *       gets a network namespace, and links are cut too.
 *   <li>{@code selaras.ledger.kinds}: only these constants of {@link Fault}, separated by commas.
 *       Without a number of faults, each strikes once.
 *   <li>{@code selaras.ledger.redis}: another program than {@code redis-server}.
 *   <li>{@code selaras.ledger.pages}: false for queues that stay in Redis.
 * </ul>
 */
@Tag("faults")
@Tag("own-nodes")
class LedgerIT {
  private static final int FAULTS = Integer.getInteger("selaras.ledger.faults", 0);
  private static final String KINDS = System.getProperty("selaras.ledger.kinds", "");
  private static final boolean HAS_PAGES =
      Boolean.parseBoolean(System.getProperty("selaras.ledger.pages", "true"));
  private static final boolean CAN_CUT_LINKS =
      FAULTS > 0 && System.getProperty("user.name").equals("root");

  private static final List<Fault> FEW =
      List.of(
          Fault.KILL_MASTER,
          Fault.PAUSE_MASTER,
          Fault.PAUSE_LEADER_IN_FAILOVER,
          Fault.KILL_FORWARDER_AND_SCHEDULER,
          Fault.KILL_ALL_REDIS,
          Fault.PAUSE_NODE_BEYOND_LEASE,
          Fault.EMPTY_DISK_AND_STALE_REPLICA,
          Fault.DAMAGE_PAGES_ON_TWO_DISKS,
          Fault.EMPTY_PAGE_DISK);

  @Test
  void cluster_underFaults_keepsWhatItHasAcknowledged() {
    Seeds.fresh(1).forEach(LedgerIT::survive);
  }

  private static void survive(long seed) {
    List<Fault> faults =
        FAULTS == 0
            ? kindsOr(FEW)
            : Deck.deal(kindsOr(List.of(Fault.values())), Fault::weight, FAULTS, new Random(seed));
    Network network = CAN_CUT_LINKS ? new Namespaces(Cluster.SIZE) : new Network.Loopback();
    try (var trial = new Trial(network, seed)) {
      if (HAS_PAGES) {
        trial.pageAllButAFew();
      }
      trial.start();
      trial.addFeatures();
      trial.survive(faults);
    }
  }

  private static List<Fault> kindsOr(List<Fault> usual) {
    if (KINDS.isEmpty()) {
      return possible(usual);
    }
    List<Fault> named = Stream.of(KINDS.split(",")).map(Fault::valueOf).toList();
    if (!possible(named).equals(named)) {
      throw new IllegalArgumentException(
          "cuts need root, and faults of pages need pages: " + KINDS);
    }
    return named;
  }

  private static List<Fault> possible(List<Fault> faults) {
    return faults.stream()
        .filter(it -> (CAN_CUT_LINKS || !it.cutsLinks()) && (HAS_PAGES || !it.needsPages()))
        .toList();
  }
}
