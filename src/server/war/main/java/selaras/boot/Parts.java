package selaras.boot;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.access.AccessSettings;
import selaras.access.CachedTokens;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.access.Revocations;
import selaras.access.TokenSync;
import selaras.access.Tokens;
import selaras.access.jwt.JwtTokens;
import selaras.access.redis.RedisTokenBoard;
import selaras.async.Background;
import selaras.async.ElasticExecutor;
import selaras.async.Piggyback;
import selaras.cache.CacheKeys;
import selaras.cache.CoherentCache;
import selaras.cache.EvictedValues;
import selaras.cache.redis.InvalidationListener;
import selaras.cache.redis.RedisCacheKeys;
import selaras.cache.redis.RedisOrigin;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.ratis.RatisConsensus;
import selaras.consensus.ratis.RatisSettings;
import selaras.damage.Damages;
import selaras.disk.DiskMonitor;
import selaras.disk.DiskUse;
import selaras.disk.ProbeFile;
import selaras.disk.SyncProbe;
import selaras.failover.Failover;
import selaras.failover.node.MasterLog;
import selaras.failover.node.NodeFailover;
import selaras.failover.redis.RedisServerAccess;
import selaras.failover.rules.MasterRegister;
import selaras.history.EventJournal;
import selaras.history.HistoryStore;
import selaras.history.QueueHistory;
import selaras.history.redis.RedisHistoryStore;
import selaras.job.JobWaits;
import selaras.job.Jobs;
import selaras.job.listing.JobDetails;
import selaras.job.listing.JobListing;
import selaras.join.Joins;
import selaras.lifecycle.NodeState;
import selaras.lock.EventLog;
import selaras.lock.LeaseExpirer;
import selaras.lock.LockCounters;
import selaras.lock.LockMirror;
import selaras.lock.LockSettings;
import selaras.lock.Locks;
import selaras.lock.PendingGrants;
import selaras.lock.ReplicatedLocks;
import selaras.lock.SeriesStarter;
import selaras.lock.TableRoom;
import selaras.lock.redis.RedisMirror;
import selaras.memory.MemoryPolicy;
import selaras.memory.MemorySettings;
import selaras.page.MemberCopies;
import selaras.page.PageComparisons;
import selaras.queue.HiddenQueue;
import selaras.queue.Housekeeper;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.queue.PartitionOwners;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.LongPolls;
import selaras.queue.consumer.Settlements;
import selaras.queue.consumer.redis.QueueNotifications;
import selaras.queue.consumer.redis.RedisRecentConsumers;
import selaras.queue.discard.notice.MissingTopics;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.inspection.MessageInspector;
import selaras.queue.inspection.redis.RedisMessageInspector;
import selaras.queue.limit.Backlogs;
import selaras.queue.members.redis.RedisLiveNodes;
import selaras.queue.members.redis.RedisUpgradeGate;
import selaras.queue.move.OriginRedrives;
import selaras.queue.pace.QueueControls;
import selaras.queue.pace.redis.RedisQueueControls;
import selaras.queue.paging.LostPages;
import selaras.queue.paging.PagingHealth;
import selaras.queue.pool.PoolDirectory;
import selaras.queue.pool.redis.RedisPoolDirectory;
import selaras.queue.redis.MessageCounter;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionScripts;
import selaras.queue.redis.RedisMessageMoves;
import selaras.queue.redis.RedisQueueAdmin;
import selaras.queue.redis.RedisQueueCatalog;
import selaras.queue.redis.RedisTransactions;
import selaras.queue.redis.RedisWorkQueue;
import selaras.queue.redis.TopicQueues;
import selaras.queue.subscription.OpenSubscriptions;
import selaras.queue.transaction.TransactionKeeper;
import selaras.rerun.BulkReruns;
import selaras.rerun.Reruns;
import selaras.schedule.ScheduleOutlet;
import selaras.schedule.ScheduleStore;
import selaras.schedule.Scheduler;
import selaras.schedule.Schedules;
import selaras.schedule.Timetables;
import selaras.schedule.cron.CronTimetables;
import selaras.schedule.redis.RedisScheduleOutlet;
import selaras.schedule.redis.RedisScheduleStore;
import selaras.store.ClusterClock;
import selaras.store.Fence;
import selaras.store.TripsFile;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisMode;
import selaras.store.redis.RedisStore;
import selaras.store.redis.disk.OwnDiskWatch;
import selaras.survey.QueueSurveyor;
import selaras.survey.SharedSurveys;
import selaras.survey.WorkSurvey;
import selaras.topic.Forwarders;
import selaras.topic.UnportableMessages;
import selaras.topic.redis.RedisTopicLog;
import selaras.topic.redis.RedisTopics;
import selaras.topic.redis.UnportableValues;
import selaras.topic.temporary.redis.RedisNamedSubscriptions;
import selaras.topic.temporary.redis.RedisTemporaries;
import selaras.web.cluster.PageSetup;
import selaras.web.grizzly.GrizzlyThreads;
import selaras.web.sns.SnsCopyRule;
import selaras.webhook.AllowedHosts;
import selaras.webhook.WebhookDispatcher;
import selaras.webhook.WebhookLimits;
import selaras.webhook.http.HttpWebhookClient;
import selaras.webhook.redis.RedisWebhooks;

/**
 * The parts of this node, in the order in which they are made: each one uses those above it. The
 * API gets the parts that are marked as produced.
 */
@Singleton
final class Parts {
  /**
   * The divisor of the heap size that gives the budget for large messages on their way to
   * consumers. A body is in memory up to four times while it is read and written.
   */
  private static final int SHARE_OF_LEASES = 16;

  /** More than a call to Redis takes with all its retries. */
  private static final Duration LONGEST_CALL = Duration.ofSeconds(30);

  // the server asks for it before the other parts can be made, and it must not make them
  @Produces @Singleton static final NodeState STATE = new NodeState();

  final Settings settings = new Settings();
  @Produces @Singleton final Topology topology = settings.topology;
  @Produces @Singleton final AccessSettings accessSettings = settings.access;
  @Produces @Singleton final PrincipalShare share = settings.share;
  @Produces @Singleton final RatisSettings raftSettings = settings.raft;
  @Produces @Singleton final LockSettings lockSettings = settings.locks;
  @Produces @Singleton final QueueLimits queueLimits = settings.queue;
  @Produces @Singleton final ConsumerLimits consumerLimits = settings.consumers;
  @Produces @Singleton final AllowedHosts webhookHosts = settings.webhookHosts;
  @Produces @Singleton final WebhookLimits webhookLimits = settings.webhooks;
  private final NodeId self = topology.self();
  @Produces @Singleton final Damages damages = new Damages();

  /**
   * The threads that send responses to callers of locks only, so that neither Redis nor slow
   * readers of long responses delay them.
   */
  final ElasticExecutor lockCallbacks = executor("lock-answers");

  /**
   * The threads that send responses to callers of the queues and the cache. Callers that do not
   * read their responses can block these threads, but neither locks nor the next calls to Redis.
   */
  @Produces @Singleton final ElasticExecutor callbacks = executor("answers");

  /**
   * The threads that deliver replies of Redis, and start the next calls to it. They also send the
   * short responses that follow from these replies.
   */
  final ElasticExecutor redisCallbacks = executor("redis-answers");

  final Optional<JwtTokens> signedTokens =
      settings.jwt.map(it -> new JwtTokens(it, this::wallMillis));

  @Produces @Singleton
  final Revocations revocations =
      new Revocations(raftSettings.dir(), () -> this.clock.passedMillis(), damages);

  @Produces @Singleton final CachedTokens tokens = tokens();

  // the replicated log

  final PendingGrants pendingGrants =
      new PendingGrants(lockCallbacks, () -> this.consensus.announceCommitted());
  @Produces @Singleton final EventLog lockEvents = new EventLog(lockSettings.eventsKept());

  @Produces @Singleton
  final ReplicatedLocks lockTable = new ReplicatedLocks(List.of(pendingGrants, lockEvents));

  @Produces @Singleton final LockCounters lockCounters = lockTable.counters();

  private final MasterRegister masterRegister =
      new MasterRegister(lockTable, () -> this.ownRedis.ifPresent(NodeFailover::recordChanged));

  @Produces @Singleton
  final RatisConsensus consensus =
      new RatisConsensus(topology, raftSettings, masterRegister, lockCallbacks);

  // Redis

  /** This node's part in the choice of the master; empty with a Redis of others. */
  final Optional<NodeFailover> ownRedis = ownRedis();

  @Produces @Singleton
  final Failover failover = ownRedis.map(Failover.class::cast).orElse(Failover.NONE);

  @Produces @Singleton
  final RedisStore store =
      new RedisStore(
          settings.redis,
          redisCallbacks,
          ownRedis,
          Optional.of(new TripsFile(self, raftSettings.dir(), damages)));

  @Produces @Singleton final ClusterClock clock = store.clock();

  /** Empty with a Redis of others. */
  final Optional<OwnDiskWatch> ownDisk =
      settings.redis.form() instanceof RedisMode.Raft raft
          ? Optional.of(
              new OwnDiskWatch(
                  settings.redis,
                  raft.own(),
                  DamageTasks.keeperLink(damages, raftSettings.dir(), failover)))
          : Optional.empty();

  @Produces @Singleton final DiskMonitor disks = disks();

  @Produces @Singleton
  final MemoryPolicy memory =
      new MemoryPolicy(
          new MemorySettings(settings.queueMemoryPercent, settings.reservePercent, share),
          store::usage,
          store::refreshUsage,
          () -> this.pages.roomForTexts());

  final Fences fences = new Fences(settings.fenceMemory, store, this::isHeld);

  @Produces @Singleton
  final TokenSync tokenSync =
      new TokenSync(self, tokens, revocations, new RedisTokenBoard(store), this::members);

  // locks

  final LeaseExpirer leaseExpirer =
      new LeaseExpirer(self, consensus, lockTable, pendingGrants, lockSettings.limits());
  final SeriesStarter seriesStarter = new SeriesStarter(consensus, lockTable);
  final LockMirror lockMirror =
      new LockMirror(
          consensus, lockTable, lockEvents, new RedisMirror(self, store, settings.mirrorKey));
  private final TableRoom tableRoom =
      new TableRoom(lockTable, share, lockSettings.limits(), lockSettings.mostBytes());

  @Produces @Singleton
  final Locks locks =
      new Locks(self, consensus, lockTable, tableRoom, pendingGrants, lockSettings.grace());

  // the cache

  final RedisOrigin cacheOrigin =
      new RedisOrigin(self, store, settings.cacheChannels, fences, memory);
  @Produces @Singleton final EvictedValues evictedValues = cacheOrigin.memory()::evictedValues;
  @Produces @Singleton final CacheKeys cacheKeys = new RedisCacheKeys(store);

  @Produces @Singleton
  final CoherentCache cache =
      new CoherentCache(self, settings.cache, cacheOrigin, System::nanoTime, callbacks);

  final InvalidationListener invalidationListener =
      new InvalidationListener(self, store, settings.cacheChannels, cache.invalidations());

  // queues

  private final RedisLiveNodes liveNodes =
      new RedisLiveNodes(self, store, settings.memberSilence, this::mayRest);

  @Produces @Singleton
  final RedisUpgradeGate upgradeGate = new RedisUpgradeGate(liveNodes, store, this::members);

  @Produces @Singleton final PartitionOwners partitionOwners = new PartitionOwners(self, liveNodes);
  final PageParts pages = new PageParts(this);
  @Produces @Singleton final PagingHealth pagingHealth = pages.health;
  @Produces @Singleton final PageComparisons pageComparisons = pages.comparisons;
  @Produces @Singleton final PageSetup pageSetup = pages.setup;
  @Produces @Singleton final LostPages lostPages = pages.lost;
  @Produces @Singleton final MemberCopies memberCopies = pages.copies;
  final PartitionScripts partitions =
      new PartitionScripts(store.scripts(), settings.queueCallsMax, pages.reader);

  @Produces @Singleton
  final RedisQueueCatalog queueCatalog =
      new RedisQueueCatalog(store, partitions, queueLimits, share, memory);

  /** Counts the consumed messages that have not been written to their consumers yet. */
  final MessageCountLimit messageCountLimit =
      new MessageCountLimit(settings.storedMessagesMax, share, memory);

  @Produces @Singleton
  final RedisWorkQueue workQueue =
      new RedisWorkQueue(queueCatalog, partitions, queueLimits, fences, messageCountLimit);

  @Produces @Singleton
  final RedisTransactions transactions =
      new RedisTransactions(
          store.scripts(), workQueue, settings.transactionsMax, queueLimits.rememberFor(), share);

  /** Runs the tasks that need not be stopped in any particular order. */
  final Background background = Background.parallel();

  final TransactionKeeper transactionKeeper = new TransactionKeeper(transactions);

  @Produces @Singleton
  final RedisQueueAdmin queueAdmin = new RedisQueueAdmin(queueCatalog, partitions, queueLimits);

  @Produces @Singleton
  final Housekeeper housekeeper = new Housekeeper(workQueue, partitionOwners, upgradeGate);

  final MessageCounter messageCounter =
      new MessageCounter(
          store, housekeeper::owned, partitionOwners::isOwnedHere, messageCountLimit);

  @Produces @Singleton
  final RedisMessageMoves messageMoves =
      new RedisMessageMoves(store, queueCatalog, workQueue, queueAdmin, partitions, queueLimits);

  @Produces @Singleton
  final OriginRedrives originRedrives =
      new OriginRedrives(queueCatalog, messageMoves, queueLimits.redriveMax());

  @Produces @Singleton
  final RedisRecentConsumers recentConsumers = new RedisRecentConsumers(store, System::nanoTime);

  @Produces @Singleton final Settlements settlements = new Settlements();
  final QueueNotifications queueNotifications =
      new QueueNotifications(store, settings.queueSubscription, settlements);

  @Produces @Singleton
  final Dispatcher dispatcher =
      new Dispatcher(
          workQueue,
          queueNotifications,
          consumerLimits.ofDispatcher(
              queueLimits, share, Runtime.getRuntime().maxMemory() / SHARE_OF_LEASES),
          callbacks);

  @Produces @Singleton final LongPolls longPolls = new LongPolls(dispatcher, workQueue);

  @Produces @Singleton
  final OpenSubscriptions openSubscriptions = new OpenSubscriptions(dispatcher);

  private final PartitionCalls partitionCalls =
      new PartitionCalls(queueCatalog, workQueue, queueLimits);

  @Produces @Singleton
  final QueueControls queueControls =
      new RedisQueueControls(store.scripts(), queueCatalog, partitionCalls);

  @Produces @Singleton
  final MessageInspector inspector =
      new RedisMessageInspector(
          queueCatalog, partitionCalls, queueControls, queueAdmin, queueLimits.batchBytes());

  // jobs and joins

  final JobParts jobParts = new JobParts(this, partitionCalls);
  @Produces @Singleton final Jobs jobs = jobParts.jobs;
  @Produces @Singleton final Reruns reruns = jobParts.reruns;
  @Produces @Singleton final BulkReruns bulkReruns = jobParts.bulkReruns;
  @Produces @Singleton final JobListing jobListing = jobParts.listing;
  @Produces @Singleton final JobDetails.Reader jobDetails = jobParts.details;
  @Produces @Singleton final JobWaits jobWaits = jobParts.waits;
  @Produces @Singleton final Joins joins = jobParts.joins;

  // history

  private final HistoryStore historyStore = new RedisHistoryStore(store, memory);

  @Produces @Singleton
  final QueueHistory queueHistory = new QueueHistory(historyStore, settings.historyInterval);

  @Produces @Singleton
  final EventJournal eventJournal = new EventJournal(historyStore, self, this::wallMillis);

  // schedules

  @Produces @Singleton final Timetables timetables = new CronTimetables();

  private final ScheduleStore scheduleStore =
      new RedisScheduleStore(store, Capacity.ofCluster("schedules", settings.schedulesMax, share));

  private final ScheduleOutlet scheduleOutlet =
      new RedisScheduleOutlet(workQueue, partitionCalls, queueControls, jobs);

  @Produces @Singleton
  final Schedules schedules = new Schedules(scheduleStore, scheduleOutlet, timetables, memory);

  @Produces @Singleton
  final Scheduler scheduler = new Scheduler(scheduleStore, scheduleOutlet, timetables, schedules);

  /**
   * In a Redis Cluster, calls rarely go to the same master, and a slow one would delay the send.
   */
  @Produces @Singleton
  final Piggyback piggyback =
      store.isPartitioned() ? Piggyback.disabled() : new Piggyback(redisCallbacks);

  // topics

  final TopicQueues topicQueues = new TopicQueues(store.scripts(), queueCatalog, messageCountLimit);

  @Produces @Singleton
  final RedisTopics topics = new RedisTopics(store, workQueue, topicQueues, settings.topics, share);

  @Produces @Singleton
  final Forwarders forwarders =
      new Forwarders(
          new RedisTopicLog(store, topicQueues, dispatcher::messagesComing, piggyback),
          SnsCopyRule.factory(),
          topic -> partitionOwners.isOwnedHere(HiddenQueue.partitionOf(topic)),
          topic ->
              partitionOwners.isOwnedHere(HiddenQueue.partitionOf(topic), preferredForwarder()));

  @Produces @Singleton
  final UnportableMessages unportableMessages =
      new UnportableValues(store, new RedisTopicLog(store, topicQueues));

  @Produces @Singleton
  final Backlogs backlogs =
      new Backlogs(queueCatalog.usages(), memory, messageCountLimit, topics::names);

  // temporaries

  @Produces @Singleton
  final RedisTemporaries temporaries =
      new RedisTemporaries(
          store,
          topics,
          topicQueues,
          Capacity.ofCluster("temporaries", settings.temporariesMax, share),
          queueLimits.definitionAge().plus(LONGEST_CALL));

  @Produces @Singleton
  final RedisNamedSubscriptions namedSubscriptions =
      new RedisNamedSubscriptions(store, temporaries, queueLimits.rememberFor());

  // webhooks

  @Produces @Singleton
  final RedisWebhooks webhooks =
      new RedisWebhooks(store, webhookLimits.webhooksMax(), share, queueLimits.rememberFor());

  @Produces @Singleton
  final PoolDirectory pools = new RedisPoolDirectory(store.scripts(), System::nanoTime);

  @Produces @Singleton final MissingTopics missingTopics = new MissingTopics(System::nanoTime);

  private final QueueSurveyor queueSurveyor =
      new QueueSurveyor(queueCatalog, queueAdmin, backlogs, pools, recentConsumers, webhooks);

  @Produces @Singleton
  final SharedSurveys surveys =
      new SharedSurveys(
          () -> WorkSurvey.read(queueSurveyor, topics, topics.names(), missingTopics, schedules),
          callbacks,
          System::nanoTime);

  final HttpWebhookClient webhookClient = new HttpWebhookClient();

  /** The node that owns the first partition of a queue makes the webhook calls for all of it. */
  @Produces @Singleton
  final WebhookDispatcher webhookDispatcher =
      new WebhookDispatcher(
          webhooks,
          webhookHosts,
          queue -> partitionOwners.isOwnedHere(new Partition(queue, 0)),
          longPolls,
          webhookClient,
          STATE,
          webhookLimits);

  private static ElasticExecutor executor(String name) {
    return new ElasticExecutor(ElasticExecutor.MAX_THREADS, GrizzlyThreads.named(name));
  }

  void startDeletingLibraries() {
    store.startDeletingLibraries(
        self.value(), () -> members().stream().map(NodeId::value).toList());
  }

  private CompletableFuture<Boolean> isHeld(Fence fence) {
    return locks
        .current(fence.resource(), fence.token(), Locks.Consistency.LINEARIZABLE)
        .thenApply(Optional::isPresent);
  }

  private long wallMillis() {
    return clock.millis();
  }

  private List<NodeId> members() {
    return consensus.members().stream().map(Peer::id).toList();
  }

  private DiskMonitor disks() {
    DiskMonitor monitor = consensus.newDiskMonitor();
    monitor.restWithout(() -> store.scripts().workCount() + lockTable.changeCount());
    var raftFile = new ProbeFile(() -> Optional.of(raftSettings.dir()));
    monitor.watch(DiskUse.RAFT, new SyncProbe(raftFile, Optional::empty), consensus);
    var redisFile = new ProbeFile(() -> ownDisk.flatMap(OwnDiskWatch::directory));
    ownRedis.ifPresent(
        it -> monitor.watch(DiskUse.REDIS, new SyncProbe(redisFile, it::ownSyncPeak), it));
    return monitor;
  }

  private Optional<NodeFailover> ownRedis() {
    if (!(settings.redis.form() instanceof RedisMode.Raft raft)) {
      return Optional.empty();
    }
    var log = new MasterLog(consensus, consensus::redisProbed, masterRegister, this::members);
    var access = new RedisServerAccess(settings.redis, raft.silence());
    return Optional.of(
        new NodeFailover(self, raft.own(), raft.silence(), log, access, raftSettings.dir()));
  }

  /**
   * Clients send to the node beside the Redis master, so forwarding can share their round trips
   * there.
   */
  private Optional<NodeId> preferredForwarder() {
    return ownRedis.map(NodeFailover::record).flatMap(it -> it.nodeOf(it.master()));
  }

  /**
   * Returns whether heartbeats may do without durable writes. An external Redis can lose its latest
   * writes, so nodes that share one rely on the earlier heartbeats being there.
   */
  boolean mayRest() {
    return store.isElected() || members().size() == 1;
  }

  /** Returns the check of callers' tokens. In the open mode it has no tokens and is never used. */
  private CachedTokens tokens() {
    List<Tokens> kinds = new ArrayList<>(settings.staticTokens());
    signedTokens.ifPresent(kinds::add);
    return new CachedTokens(
        kinds,
        revocations::all,
        accessSettings.remembered(),
        accessSettings.rememberFor(),
        this::wallMillis);
  }
}
