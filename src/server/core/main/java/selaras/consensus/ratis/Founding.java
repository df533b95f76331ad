package selaras.consensus.ratis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.ConsensusException;
import selaras.consensus.DiskRecord;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.FoundingRule;
import selaras.consensus.FoundingRule.Step;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.MembershipOutcome.Refused;
import selaras.consensus.ratis.storage.DiskFile;

/**
 * The way of a node to its place in a cluster, if its disk was empty.
 *
 * <p>Before its Raft server starts, the node asks the others for the {@linkplain DiskRecord
 * records} of their disks until the {@link FoundingRule} tells whether it founds a cluster. If it
 * has lost its disk, it has itself removed as a member, starts its Raft server like a new node, and
 * has itself added again.
 */
final class Founding {
  private static final System.Logger LOG = System.getLogger(Founding.class.getName());
  private static final long PAUSE_MILLIS = 50;
  private static final long LONG_PAUSE_MILLIS = 500;

  /** The time after which the node asks less often. */
  private static final Duration SOON = Duration.ofMinutes(1);

  private final Topology topology;
  private final RatisSettings settings;
  private final DiskFile disk;
  private final Consumer<String> waiting;
  private final FoundingRule rule;
  private final boolean wasDamaged;

  /**
   * @param wasDamaged whether the disk is empty because its files were set aside
   * @param waiting called with the reason each time this node has to wait
   */
  Founding(
      Topology topology,
      RatisSettings settings,
      DiskFile disk,
      boolean wasDamaged,
      Consumer<String> waiting) {
    this.topology = topology;
    this.settings = settings;
    this.disk = disk;
    this.wasDamaged = wasDamaged;
    this.waiting = waiting;
    this.rule =
        new FoundingRule(
            topology.self(),
            topology.peers().stream().map(Peer::id).collect(Collectors.toUnmodifiableSet()));
  }

  /** Blocks until the disk has left the stage {@link Stage#NEW}. */
  void awaitDecision() throws InterruptedException, IOException {
    long from = System.nanoTime();
    while (disk.current().stage() == Stage.NEW) {
      if (!take(next())) {
        boolean isSoon = System.nanoTime() - from < SOON.toNanos();
        Thread.sleep(isSoon ? PAUSE_MILLIS : LONG_PAUSE_MILLIS);
      }
    }
  }

  /**
   * Asks the other nodes. A node with the setting to join, or with a past, never founds a cluster.
   */
  private Step next() throws InterruptedException {
    return settings.join() || wasDamaged
        ? new Step.Rejoin()
        : rule.next(disk.current(), DiskService.ask(topology.others(), settings.tls()));
  }

  /** Takes a step, and returns whether the next one can follow at once. */
  private boolean take(Step step) throws InterruptedException, IOException {
    switch (step) {
      case Step.Agree agree -> disk.write(disk.current().with(agree.founders()));
      case Step.Found found -> disk.write(disk.current().with(found.founders()).in(Stage.FOUNDED));
      case Step.Rejoin rejoin -> {
        return leaveOldPlace();
      }
      case Step.Wait wait -> {
        waiting.accept(wait.reason());
        return false;
      }
    }
    return true;
  }

  /**
   * Has this node removed as a member, since the cluster would count on what the lost disk had
   * acknowledged. Returns whether that succeeded. An operator must add a node with the setting to
   * join, unless it was a member before.
   */
  private boolean leaveOldPlace() throws InterruptedException, IOException {
    if (isTakenByAnother()) {
      waiting.accept(
          "another process answers at the address that cluster.nodes gives for this node");
      return false;
    }
    try (ReplacementRequests requests = new ReplacementRequests(topology, settings)) {
      boolean returns = !settings.join() || wasDamaged || requests.isMember();
      if (requests.remove() instanceof Refused refused) {
        waiting.accept(situation() + ", and it cannot join: " + refused.detail());
        return false;
      }
      LOG.log(
          Level.INFO,
          "this node has an empty disk, and joins the existing cluster as a new member");
      disk.write(disk.current().with(Map.of()).in(returns ? Stage.JOINING : Stage.WAITING));
      return true;
    } catch (ConsensusException e) {
      waiting.accept(
          situation()
              + ", and it joins as a new member when a majority of the"
              + " others serves; if they have lost their disks too, restore a backup");
      return false;
    }
  }

  private String situation() {
    return wasDamaged
        ? "this node has set its damaged Raft files aside"
        : "the disk of this node is empty";
  }

  /**
   * Returns whether the address of this node leads to another node. That one is the member, and
   * this one has its name by mistake.
   */
  private boolean isTakenByAnother() throws InterruptedException {
    DiskRecord there = DiskService.ask(List.of(topology.me()), settings.tls()).get(topology.self());
    return there != null && !there.id().equals(disk.current().id());
  }

  /**
   * Blocks until this node is a member, and asks for it unless an operator does.
   *
   * @param isMember whether this node is a member, and no change of leader can undo that
   */
  void awaitMembership(BooleanSupplier isMember) throws InterruptedException, IOException {
    if (disk.current().isOfMember()) {
      return;
    }
    if (disk.current().stage() == Stage.WAITING) {
      while (!isMember.getAsBoolean()) {
        waiting.accept("this node waits to be added with PUT /cluster/members/" + topology.self());
        Thread.sleep(LONG_PAUSE_MILLIS);
      }
    } else {
      try (ReplacementRequests requests = new ReplacementRequests(topology, settings)) {
        while (!isAddedBy(requests)) {
          Thread.sleep(LONG_PAUSE_MILLIS);
        }
      }
    }
    disk.write(disk.current().in(Stage.JOINED));
  }

  private boolean isAddedBy(ReplacementRequests requests) throws InterruptedException {
    try {
      MembershipOutcome outcome = requests.add();
      if (outcome instanceof Refused refused && !requests.isMember()) {
        waiting.accept("this node is not a member yet: " + refused.detail());
        return false;
      }
      return true;
    } catch (ConsensusException e) {
      waiting.accept("this node becomes a member when a majority of the others serves");
      return false;
    }
  }
}
