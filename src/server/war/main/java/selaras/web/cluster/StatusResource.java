package selaras.web.cluster;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.access.TokenSync;
import selaras.cache.CoherentCache;
import selaras.cluster.NodeId;
import selaras.cluster.Topology;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusView;
import selaras.damage.Damages;
import selaras.disk.DiskMonitor;
import selaras.disk.DiskUse;
import selaras.disk.DiskVerdict;
import selaras.failover.Failover;
import selaras.failover.FailoverStatus;
import selaras.page.PageComparisons;
import selaras.queue.Housekeeper;
import selaras.queue.Partition;
import selaras.queue.paging.PagingHealth;
import selaras.store.MasterUsage;
import selaras.store.Store;
import selaras.store.StoreWarning;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.RequiresRole;

/**
 * The operation that returns the status of this node, and of the other nodes as this node sees
 * them. It works even if other nodes or Redis are down.
 */
@ApplicationScoped
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public class StatusResource {
  private static final Duration MAX_WAIT_FOR_PAGES = Duration.ofSeconds(2);

  @Inject private Topology topology;
  @Inject private Consensus consensus;
  @Inject private Store store;
  @Inject private Failover failover;
  @Inject private Housekeeper housekeeper;
  @Inject private CoherentCache cache;
  @Inject private NodeSetup setup;
  @Inject private TokenSync tokenSync;
  @Inject private Damages damages;
  @Inject private DiskMonitor disks;
  @Inject private PageSetup pageSetup;
  @Inject private PagingHealth paging;
  @Inject private PageComparisons comparisons;
  private final CpuGauge cpu = new CpuGauge();

  /** Takes no longer than the timeout of Redis. */
  @GET
  @Path("status")
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer status(@Context Call call) {
    return describe(call.rights());
  }

  JsonAnswer describe(NameChecks rights) {
    ConsensusView view = consensus.view();
    return JsonAnswer.success()
        .with("node_id", topology.self().value())
        .with("role", role(view))
        .with("term", view.term())
        .with("leader", view.leader().map(NodeId::value).orElse(null))
        .with("waits_for", view.waitsFor().orElse(null))
        .with("commit_index", view.commitIndex())
        .with("applied_index", view.appliedIndex())
        .with("peers", view.peers().stream().map(StatusResource::peer).toList())
        .with("redis", redis())
        .with("queue", queue(rights))
        .with("pages", pages())
        .with("damage", DamageResource.describe(damages))
        .with("disks", Stream.of(DiskUse.values()).flatMap(this::disks).toList())
        .with("cache", cache.stats())
        .with("setup", setup.describe())
        .with("tokens_differ_from", tokenSync.differingMembers())
        .with("uptime_ms", ManagementFactory.getRuntimeMXBean().getUptime())
        .with("version", Version.TEXT);
  }

  @GET
  @Path("status/pages")
  @RequiresRole(Role.READER)
  public JsonAnswer comparePages() {
    Optional<Duration> age = comparisons.renew(MAX_WAIT_FOR_PAGES);
    return JsonAnswer.success()
        .with("needed", paging.pages())
        .with("lacking", paging.lacking())
        .with("compared_ms_ago", age.map(Duration::toMillis).orElse(null));
  }

  private static String role(ConsensusView view) {
    return view.role().name().toLowerCase(Locale.ROOT);
  }

  /** Describes another node. A value that this node cannot know is -1. */
  private static JsonAnswer peer(ConsensusView.PeerView view) {
    return new JsonAnswer()
        .with("node_id", view.node().value())
        .with("http", view.peer().host() + ":" + view.peer().httpPort())
        .with("match_index", view.matchIndex())
        .with("lag", view.lag())
        .with("last_contact_ms", view.lastContactMillis());
  }

  /** Says whether Redis responds to this node, how it is set up, and what is wrong with it. */
  private JsonAnswer redis() {
    return new JsonAnswer()
        .with("reachable", store.isReachable())
        .with("form", store.setup().form())
        .with("servers", store.setup().servers())
        .with("sync_overlap", store.setup().syncOverlap().name().toLowerCase(Locale.ROOT))
        .with("masters", store.usage().stream().map(StatusResource::master).toList())
        .with("warnings", store.warnings().stream().map(StatusResource::warning).toList())
        .with("failover", failover.status().map(FailoverAnswers::status).orElse(null));
  }

  private static JsonAnswer master(MasterUsage usage) {
    JsonAnswer master = new JsonAnswer().with("server", usage.server());
    usage.usedBytes().ifPresent(bytes -> master.with("used_bytes", bytes));
    usage.maxBytes().ifPresent(bytes -> master.with("max_bytes", bytes));
    usage.replicas().ifPresent(count -> master.with("replicas", count));
    return master;
  }

  private static JsonAnswer warning(StoreWarning warning) {
    return new JsonAnswer()
        .with("setting", warning.setting().toString())
        .with("server", warning.server())
        .with("detail", warning.detail())
        .with("stops_calls", warning.stopsCalls());
  }

  private Stream<JsonAnswer> disks(DiskUse use) {
    DiskVerdict verdict = disks.verdict(use);
    return verdict.times().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(it ->
            new JsonAnswer()
                .with("node_id", it.getKey().value())
                .with("disk", use.label())
                .with("sync_ms", it.getValue().median() / 1e3)
                .with("longest_sync_ms", it.getValue().longest() / 1e3)
                .with("slow", verdict.slow().contains(it.getKey())));
  }

  private JsonAnswer pages() {
    return new JsonAnswer()
        .with("store", pageSetup.store())
        .with("needed", paging.pages())
        .with("lacking", paging.lacking())
        .with("room_bytes", pageSetup.room().orElse(null))
        .with("file_system", pageSetup.fileSystem().orElse(null));
  }

  /** Names the queue partitions that this node owned in its last round of housekeeping. */
  JsonAnswer queue(NameChecks rights) {
    return new JsonAnswer()
        .with(
            "partitions_owned",
            housekeeper.owned().stream()
                .filter(it -> rights.seesQueue(it.queue()))
                .map(Partition::toString)
                .toList());
  }

  /**
   * Tells clients whether this node leads or has the Redis master, so that they can save a network
   * hop, and how busy its machine is. Calls neither Redis nor another node.
   */
  @GET
  @Path("role")
  @FastPath
  @RequiresRole(Role.READER)
  @ChecksRights
  public CompletionStage<JsonAnswer> role(@Context Call call) {
    return CompletableFuture.completedFuture(
        JsonAnswer.success()
            .with("role", role(consensus.view()))
            .with(
                "master_epoch",
                failover.status().filter(this::hasMaster).map(FailoverStatus::epoch).orElse(null))
            .with("cpu_percent", cpu.percent().orElse(null)));
  }

  private boolean hasMaster(FailoverStatus status) {
    return status.state() == FailoverStatus.State.SERVING
        && status.servers().stream()
            .anyMatch(
                it -> it.role() == FailoverStatus.Role.MASTER && it.node().equals(topology.self()));
  }
}
