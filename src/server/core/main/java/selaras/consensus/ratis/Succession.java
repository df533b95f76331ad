package selaras.consensus.ratis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import selaras.consensus.ConsensusView.PeerView;

/**
 * Decides how long a stopping node waits for the other members to take over. It waits for members
 * that are only slow, but not for those that are down. The port of a frozen or starved process
 * still accepts connections, which tells the two apart.
 *
 * <p>A node without a role never waits. So if all nodes stop at once, those leave first, and the
 * rest find that no majority is left.
 */
final class Succession {
  /** A transfer that fails holds up writes for two seconds, so it is repeated only once. */
  private static final int TRANSFERS = 2;

  private static final long PAUSE_MILLIS = 100;

  /** A probe includes the lookup of a host name, which has no timeout of its own. */
  private static final long PROBE_MAX_MILLIS = 1_000;

  private final RaftServer.Division division;
  private final Addresses addresses;
  private final Runnable transfer;
  private final Executor background;

  /**
   * @param transfer tries once to transfer the leadership, if this node leads
   * @param background runs probes, which block
   */
  Succession(
      RaftServer.Division division, Addresses addresses, Runnable transfer, Executor background) {
    this.division = division;
    this.addresses = addresses;
    this.transfer = transfer;
    this.background = background;
  }

  /** See {@link RatisConsensus#handOver}. */
  void handOver(Duration maxWait) throws InterruptedException {
    DivisionInfo info = division.getInfo();
    if (!info.isLeader()) {
      return;
    }
    long deadline = System.nanoTime() + maxWait.toNanos();
    int transfers = 0;
    while (info.isAlive() && !doesAnotherLead() && System.nanoTime() - deadline < 0) {
      if (isMajority(RatisView.respondingFollowers(addresses, division).stream())) {
        if (transfers++ == TRANSFERS) {
          return;
        }
        transfer.run();
      } else if (isMajorityRunning()) {
        Thread.sleep(PAUSE_MILLIS);
      } else {
        break;
      }
    }
    if (transfers == 0) {
      // a follower that responds can lead as soon as another one returns
      transfer.run();
    }
  }

  private boolean doesAnotherLead() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader != null && !leader.equals(division.getId());
  }

  /** See {@link RatisConsensus#isMajorityRunningElsewhere}. */
  boolean isMajorityRunning() {
    List<CompletableFuture<Optional<PeerView>>> probes =
        RatisView.peers(addresses, division).stream().map(this::probe).toList();
    return isMajority(probes.stream().map(CompletableFuture::join).flatMap(Optional::stream));
  }

  private CompletableFuture<Optional<PeerView>> probe(PeerView member) {
    return CompletableFuture.supplyAsync(
            () -> Optional.of(member).filter(it -> Addresses.isListening(it.peer())), background)
        .completeOnTimeout(Optional.empty(), PROBE_MAX_MILLIS, TimeUnit.MILLISECONDS);
  }

  private boolean isMajority(Stream<PeerView> others) {
    Set<RaftPeerId> nodes =
        others.map(PeerView::node).map(Addresses::toRaftId).collect(Collectors.toSet());
    return Quorum.isMajority(division.getRaftConf(), nodes);
  }
}
