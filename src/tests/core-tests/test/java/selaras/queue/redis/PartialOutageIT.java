package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.util.JedisClusterCRC16;
import selaras.access.PrincipalShare;
import selaras.async.Lull;
import selaras.cluster.NodeId;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobPage;
import selaras.job.listing.redis.RedisJobListing;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.join.JoinCaller;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.memory.MemoryPolicy;
import selaras.memory.redis.RedisCensus;
import selaras.queue.Housekeeper;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.PartitionOwners;
import selaras.queue.QueueMaintenance;
import selaras.queue.members.redis.RedisLiveNodes;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.Rate;
import selaras.store.outage.Gaps;
import selaras.store.redis.ClusterSettings;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RedisCluster;

/** Tests that the rest of a Redis Cluster keeps working while a hash slot or a master does not. */
@Tag("faults")
class PartialOutageIT {
  private static final Duration BOUND = Duration.ofMinutes(1);
  private static final int HEALTHY = RedisCluster.masterOf("{catalog}");

  /** It has no replica that could take over. */
  private static final int TROUBLED = HEALTHY == 1 ? 2 : 1;

  private static final int PARTITIONS = 12;

  private final RedisCluster cluster = new RedisCluster();
  private final RedisQueues node =
      new RedisQueues(ClusterSettings.of(cluster, 2_000), RedisQueues.LIMITS);

  @BeforeEach
  void configure() {
    cluster.configure("cluster-require-full-coverage", "no");
    cluster.configure("cluster-node-timeout", "60000");
    cluster.configure("appendfsync", "no");
    Eventually.holds("the cluster is up", BOUND, () -> cluster.isUp() && node.store.isReachable());
    node.store.startChecks();
  }

  @AfterEach
  void stop() {
    node.close();
    cluster.close();
  }

  @Test
  void migratingSlot_stopsOnlyItsOwnPartition() {
    String queue = queueAt(TROUBLED);
    int slot = JedisClusterCRC16.getSlot(queue + "/0");
    stopsNothingElse(
        () -> cluster.beginMove(slot, TROUBLED, HEALTHY),
        () -> cluster.move(slot, TROUBLED, HEALTHY),
        it -> it.index() == 0,
        "slot " + slot);
  }

  @Test
  @Tag("release")
  void deadMaster_stopsOnlyItsOwnPartitions() {
    masterStopsNothingElse(cluster.server(TROUBLED)::kill, cluster.server(TROUBLED)::start);
  }

  @Test
  void hungMaster_stopsOnlyItsOwnPartitions() {
    masterStopsNothingElse(cluster.server(TROUBLED)::pause, cluster.server(TROUBLED)::resume);
  }

  private void masterStopsNothingElse(Runnable fault, Runnable repair) {
    stopsNothingElse(
        fault,
        repair,
        it -> RedisCluster.masterOf(it.toString()) == TROUBLED,
        cluster.address(TROUBLED).toString());
  }

  private void stopsNothingElse(
      Runnable fault, Runnable repair, Predicate<Partition> isHit, String culprit) {
    String queue = queueAt(TROUBLED);
    String other = queueAt(HEALTHY);
    List<Partition> partitions = fill(queue, QueuePolicy.PLAIN, 1);
    node.produce(other, JobNode.job("listed"));
    fault.run();
    try {
      Eventually.holds("a warning names " + culprit, BOUND, () -> isNamed(queue, culprit));
      assertThat(node.store.isReachable()).isTrue();
      assertSweepReaches(partitions.stream().filter(isHit.negate()).toList());
      assertListLacks(queue, other, culprit);
      assertThat(new RedisCensus(node.store, "mirror", PrincipalShare.WHOLE).take())
          .containsKey(cluster.address(HEALTHY).toString())
          .doesNotContainKey(culprit);

      List<String> taken = new ArrayList<>();
      assertThatThrownBy(() -> partitions.forEach(any -> taken.addAll(node.takeBodies(queue))))
          .as("the queue does not pass for empty")
          .hasMessageContaining(culprit);
      assertThat(taken).containsExactlyInAnyOrderElementsOf(bodies(partitions, isHit.negate()));
    } finally {
      repair.run();
    }
    Eventually.holds("the queue is back", BOUND, () -> node.admin.stats(queue).depth() > 0);
    assertThat(node.takeBodies(queue))
        .containsExactlyInAnyOrderElementsOf(bodies(partitions, isHit));
  }

  private boolean isNamed(String queue, String culprit) {
    assertThat(Gaps.allowed().read(queue, () -> node.admin.stats(queue))).isEmpty();
    return node.store.warnings().stream()
        .anyMatch(it ->
            switch (it.setting()) {
              case UNAVAILABLE_MASTER -> it.server().equals(culprit);
              case MIGRATING_SLOT -> it.detail().contains(culprit);
              default -> false;
            });
  }

  private void assertSweepReaches(List<Partition> available) {
    Set<Partition> swept = ConcurrentHashMap.newKeySet();
    var recording =
        new QueueMaintenance() {
          @Override
          public List<Partition> partitions() {
            return node.work.partitions();
          }

          @Override
          public List<Partition> skim(List<Partition> all) {
            List<Partition> left = node.work.skim(all);
            all.stream().filter(it -> !left.contains(it)).forEach(swept::add);
            return left;
          }

          @Override
          public int sweep(Partition partition) {
            int moved = node.work.sweep(partition);
            swept.add(partition);
            return moved;
          }

          @Override
          public boolean finishDeletions(Predicate<Partition> mine) {
            return node.work.finishDeletions(mine);
          }
        };
    var self = new NodeId("node-1");
    var live = new RedisLiveNodes(self, node.store, BOUND);
    try (var housekeeper = new Housekeeper(recording, new PartitionOwners(self, live), live)) {
      housekeeper.start(Duration.ofMillis(100), Lull.never());
      Eventually.holds("all others are swept", BOUND, () -> swept.containsAll(available));
    }
  }

  private void assertListLacks(String queue, String other, String culprit) {
    var jobs =
        new RedisJobs(
            node.catalog, node.calls, new FormerQueues(node.store, node.catalog, node.work));
    var listing = new RedisJobListing(node.catalog, node.calls, jobs, BOUND);
    Function<JobListing, JobPage> list =
        it -> it.list(List.of(queue, other), JobFilter.of(JobState.values()), JobCursor.START, 10);
    Gaps gaps = Gaps.allowed();
    assertThat(list.apply(listing.with(gaps)).jobs()).hasSize(1);
    assertThat(gaps.reasons()).containsOnlyKeys(queue);
    assertThat(gaps.reasons().get(queue)).contains(culprit);
    assertThatThrownBy(() -> list.apply(listing)).hasMessageContaining(culprit);
  }

  @Test
  @Tag("release")
  void migratingCatalog_stillHasTheDefinitions() {
    node.produce("orders", "1");
    int slot = JedisClusterCRC16.getSlot("catalog");
    cluster.beginMove(slot, HEALTHY, TROUBLED);
    assertThat(node.catalog.latest("orders")).isPresent();
    cluster.moveKeys(slot, HEALTHY, TROUBLED);
    assertThat(node.catalog.latest("orders")).isPresent();
    assertThat(node.takeBodies("orders")).containsExactly("1");
  }

  @Test
  @Tag("release")
  void deadCatalog_stopsOnlyTheQueuesWhoseDefinitionIsOutdated() {
    String queue = queueAt(TROUBLED);
    String changed = queueAt(0);
    node.produce(queue, "1");
    node.produce(changed, "1");
    try (var other = new RedisQueues(ClusterSettings.of(cluster), RedisQueues.LIMITS)) {
      other.define(changed, RedisQueues.DEFAULTS.withPolicy(QueuePolicy.PLAIN.withBytesMax(1_000)));
    }
    cluster.server(HEALTHY).kill();
    Eventually.holds(
        "the definitions have expired in the outage",
        BOUND,
        () ->
            node.store.isMasterDown(RedisQueueCatalog.DEFINITIONS)
                && Gaps.allowed().read(queue, () -> node.catalog.definition(queue)).isEmpty());

    node.produce(queue, "2");
    assertThat(node.takeBodies(queue)).containsExactly("1", "2");
    assertThatThrownBy(() -> node.produce(changed, "2"))
        .hasMessageContaining(cluster.address(HEALTHY).toString());
  }

  @Test
  @Tag("release")
  void joinWithAnUnavailablePart_holdsUpNoOtherJoinOfItsPartition() {
    String home = queueAt(HEALTHY);
    String away = queueAt(TROUBLED);
    try (var jobs = new JobNode(ClusterSettings.of(cluster), MemoryPolicy.unlimited(), BOUND)) {
      cancelJoin(jobs, new JobName(home, "first"), new JobName(away, "part"));
      cancelJoin(jobs, new JobName(home, "second"), new JobName(home, "part"));
      cluster.beginMove(JedisClusterCRC16.getSlot(away + "/0"), TROUBLED, HEALTHY);
      assertThat(jobs.read(home, "part").state().hasEnded()).isFalse();

      jobs.tend(home, 1);
      assertThat(jobs.read(home, "part").state()).isEqualTo(JobState.CANCELLED);
    }
  }

  private static void cancelJoin(JobNode jobs, JobName join, JobName part) {
    jobs.joins.create(
        new NewJoin(join, Optional.empty(), JobNode.HOUR, false, false), JoinCaller.ANYBODY);
    jobs.joins.add(
        join, List.of(new NewPart(part, Optional.of(JobNode.job(part.id())))), JoinCaller.ANYBODY);
    jobs.jobs.cancel(join);
  }

  /** The catalog takes the definition unchecked, as it does from a restore. */
  @Test
  void rateOfAPartitionedQueue_needsNoOtherSlot() {
    var rate = Optional.of(new Rate(24, Duration.ofDays(1), 2 * PARTITIONS));
    fill("paced", QueuePolicy.PLAIN.withPace(new PacePolicy(rate, Optional.empty(), 0, false)), 3);

    assertThat(node.admin.demand("paced")).isEqualTo(2 * PARTITIONS);
    assertThat(IntStream.range(0, 5).map(any -> node.takeBodies("paced").size()).sum())
        .isEqualTo(2 * PARTITIONS);
  }

  /** Defines a queue, and gives each partition so many messages with its name as their body. */
  private List<Partition> fill(String queue, QueuePolicy policy, int count) {
    var definition = RedisQueues.DEFAULTS.placed(PARTITIONS, Ordering.KEY).withPolicy(policy);
    node.define(queue, definition);
    for (Partition partition : definition.partitionsOf(queue)) {
      IntStream.range(0, 10_000)
          .mapToObj(Integer::toString)
          .filter(key -> definition.partitionFor(queue, key).equals(partition))
          .limit(count)
          .forEach(key -> node.produce(queue, RedisQueues.message(partition.toString(), key)));
    }
    return definition.partitionsOf(queue);
  }

  private static List<String> bodies(List<Partition> all, Predicate<Partition> which) {
    return all.stream().filter(which).map(Partition::toString).toList();
  }

  private static String queueAt(int master) {
    return IntStream.range(0, 100)
        .mapToObj(i -> "queue-" + i)
        .filter(it -> RedisCluster.masterOf(it + "/0") == master)
        .findFirst()
        .orElseThrow();
  }
}
