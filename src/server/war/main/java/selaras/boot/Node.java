package selaras.boot;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import selaras.access.PrincipalShare;
import selaras.access.jwt.JwtTokens;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.consensus.ratis.Rehearsal;
import selaras.failover.node.NodeFailover;
import selaras.lock.ReplicatedLocks;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;
import selaras.memory.CensusTask;
import selaras.memory.redis.RedisCensus;
import selaras.queue.Partition;
import selaras.queue.discard.notice.DiscardLog;
import selaras.queue.limit.ChargeCounter;
import selaras.store.UpgradeLevel;
import selaras.store.redis.disk.OwnDiskWatch;
import selaras.web.cluster.Version;
import selaras.web.definitions.DefinitionsApplier;

/**
 * Starts the parts of this node after its deployment and before its first request, and stops them
 * in reverse order after its last request. The container unloads classes after {@link
 * #contextDestroyed}, so it would be too late to stop the parts when the beans are destroyed.
 *
 * <p>On a signal, the node first leaves the cluster gracefully: it reports that it is not ready; it
 * hands over the master of Redis and leadership; other nodes take over its queues; it refuses new
 * calls, and calls no more webhooks; it ends waiting calls, which clients repeat at other nodes,
 * and answers the others; it closes the connections. A client has to repeat a refused or
 * interrupted call only once.
 */
@WebListener
public class Node implements ServletContextListener {
  private static final System.Logger LOG = System.getLogger(Node.class.getName());

  /** The maximum time for the server and the parts of this node to stop after {@link #leave}. */
  private static final Duration SERVER_BOUND = Duration.ofSeconds(18);

  /**
   * The time for the notice, the handover and the running calls together. The rest of a stop must
   * fit into the 30 s after which the supervisor and Compose kill a node.
   */
  private static final Duration LEAVING_MAX = Duration.ofSeconds(22);

  private static final long HAND_OVER_MIN_MS = 8_000;
  private static final long HAND_OVER_MAX_MS = 15_000;

  /**
   * The time for the server to send the last responses. A call has ended when its response is
   * written, but the response may still be in the server's buffers.
   */
  private static final long LAST_ANSWERS_MILLIS = 100;

  /** Its owner sends the messages of all schedules. */
  private static final Partition SCHEDULES = new Partition("schedules", 0);

  /**
   * How long a node refuses calls while it cannot apply its definitions. Otherwise a first message
   * could create a queue with other partitions; but locks must not wait for Redis for long.
   */
  private static final Duration DEFINITIONS_FIRST = Duration.ofSeconds(20);

  /** The time between two warnings that they are still not applied. */
  private static final Duration DEFINITIONS_LATE = Duration.ofMinutes(1);

  @Inject private Parts parts;
  @Inject private DefinitionsApplier applier;
  private final Deployment deployment = new Deployment(this::start);

  private SignalHandler signals;
  private boolean destroyed;

  /** Completes a start that has to wait for other nodes; null if there is none. */
  private Thread lateStart;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    Parts.STATE.endWaitsBy(parts.pendingGrants::stop);
    Parts.STATE.endWaitsBy(parts.openSubscriptions::close);
    Parts.STATE.endWaitsBy(parts.dispatcher::close);
    Parts.STATE.endWaitsBy(parts.jobWaits::close);
    deployment.listen();
  }

  private synchronized void start() {
    if (destroyed) {
      return;
    }
    if (Boolean.getBoolean("selaras.rehearsal")) {
      Rehearsal.run(
          Path.of(System.getProperty("java.io.tmpdir"), "rehearsal"),
          () -> new ReplicatedLocks(List.of()),
          LockCodec.encode(new LockCommand.Tick()));
    }
    Optional<PendingRestore> restore = PendingRestore.of(parts);
    // a start leaves much garbage, which a node with little load would never collect; no caller
    // waits for the collection now
    System.gc();
    parts.settings.tls.startReloading(parts.background);
    parts.consensus.whenDamaged(parts.damages::report);
    parts.consensus.start();
    DamageTasks.start(parts);
    parts.ownRedis.ifPresent(NodeFailover::start);
    parts.leaseExpirer.start();
    parts.seriesStarter.start();
    parts.lockMirror.start(parts.settings.mirrorInterval);
    if (parts.settings.overlapsSyncs) {
      parts.store.overlapSyncsOnce(() -> parts.upgradeGate.wasOpen(UpgradeLevel.RELEASE_0_11));
    }
    parts.store.startChecks(parts::mayRest);
    parts.startDeletingLibraries();
    parts.ownDisk.ifPresent(OwnDiskWatch::start);
    parts.disks.start();
    parts.ownDisk.ifPresent(disk -> parts.store.includeWarnings(disk::warnings));
    if (restore.isEmpty()
        && parts.settings.definitions.isEmpty()
        && parts.settings.access.isOpen()) {
      startUsersOfRedis();
      serve();
    } else {
      // the port opens only after this method, and the other nodes may be started much later
      lateStart = Thread.ofPlatform().daemon().name("late-start").start(() -> startAfter(restore));
    }
    // the Launcher, which is no class of the application, looks at it
    System.setProperty("selaras.started", "true");
    signals = SignalHandler.runOnSignal(this::leave, SERVER_BOUND);
    // set by the Launcher; in another server, the liveness check asks for the restart
    if (Boolean.getBoolean("selaras.own.process")) {
      parts.consensus.whenRestartIsDue(signals::endForRestart);
    }
  }

  private void startAfter(Optional<PendingRestore> restore) {
    try {
      if (restore.isPresent()) {
        restore.get().await();
      }
      unlessEnded(this::startUsersOfRedis);
      StartDefinitions definitions = parts.settings.definitions.orElse(null);
      boolean isDone = definitions == null || definitions.apply(applier, DEFINITIONS_FIRST);
      TokenExchanges.awaitFirst(parts);
      unlessEnded(this::serve);
      while (!isDone) {
        isDone = definitions.apply(applier, DEFINITIONS_LATE);
      }
    } catch (InterruptedException e) {
      LOG.log(Level.INFO, "{0} is stopped before its start is complete", parts.topology.self());
    }
  }

  private synchronized void unlessEnded(Runnable step) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    step.run();
  }

  private synchronized void endLateStart() {
    if (lateStart != null) {
      lateStart.interrupt();
    }
  }

  private void startUsersOfRedis() {
    parts
        .cache
        .watches()
        .awaitEarlierLeases(Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()));
    Lull lull = parts.store.lull();
    TokenExchanges.start(parts);
    parts.invalidationListener.start(parts::mayRest);
    parts.housekeeper.start(parts.settings.sweepInterval, lull);
    parts.pages.start(parts.settings.sweepInterval, lull);
    parts.store.includeWarnings(parts.pagingHealth::warnings);
    startAccounting();
    parts.transactionKeeper.start(parts.background, lull);
    parts.messageCounter.start(parts.settings.sweepInterval, parts.background);
    parts.messageMoves.start(
        parts.settings.sweepInterval, parts.housekeeper::owned, parts.background);
    parts.temporaries.start(parts.settings.sweepInterval, parts.background);
    parts.forwarders.start(parts.settings.sweepInterval, lull);
    parts.queueNotifications.onPublished(parts.forwarders::wake);
    parts.queueNotifications.onGrown(partition -> {
      parts.store.refreshUsage();
      parts.pages.pager.noteGrowth(partition);
    });
    watchDiscards();
    parts.jobParts.start(parts.settings.sweepInterval);
    parts.queueNotifications.start(parts.dispatcher);
    parts.dispatcher.start();
    new EvictionTasks(parts).start();
    UnusedRemoval.start(parts);
    HistoryTasks.start(parts);
    parts.scheduler.start(() -> parts.partitionOwners.isOwnedHere(SCHEDULES), lull);
    parts.webhookDispatcher.start(parts.settings.sweepInterval, lull);
  }

  /** All nodes hear of a discard, and the owner of its partition logs it. */
  private void watchDiscards() {
    DiscardLog log = new DiscardLog(line -> LOG.log(Level.WARNING, line), System::nanoTime);
    parts.queueNotifications.onDiscarded(notice -> {
      parts.missingTopics.note(notice);
      if (parts.partitionOwners.isOwnedHere(notice.partition())) {
        log.note(notice);
      }
    });
  }

  private void startAccounting() {
    var census = new RedisCensus(parts.store, parts.settings.mirrorKey, parts.share);
    var task = new CensusTask(parts.memory, census::take, System::nanoTime);
    parts.background.start(Task.MEMORY_CENSUS, task);
    if (!parts.share.equals(PrincipalShare.WHOLE)) {
      var charges =
          new ChargeCounter(
              parts.queueCatalog.usages(), parts.topics::names, parts.messageCountLimit);
      parts.background.repeat(Task.PRINCIPAL_SHARES, parts.settings.sweepInterval, charges);
    }
  }

  private void serve() {
    Parts.STATE.started();
    LOG.log(Level.INFO, "{0} is up, version {1}", parts.topology.self(), Version.TEXT);
  }

  /**
   * Stops serving clients. Takes at most {@code stop.notice_ms}, the {@linkplain #handOverTime time
   * for the handover}, two seconds for the last transfer of leadership, {@code stop.patience_ms},
   * and one more second.
   */
  private void leave() {
    LOG.log(Level.INFO, "{0} stops", parts.topology.self());
    endLateStart();
    // first, since the programs acknowledge this with a call
    parts.cache.watches().stop();
    Parts.STATE.stopping();
    try {
      Thread.sleep(parts.settings.stopNotice);
      handOver(handOverTime());
      endCalls(parts.settings.stopPatience);
      Thread.sleep(LAST_ANSWERS_MILLIS);
      Parts.STATE.closeConnections();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns what the other steps leave of {@link #LEAVING_MAX}, within limits. */
  private Duration handOverTime() {
    Duration left = LEAVING_MAX.minus(parts.settings.stopNotice).minus(parts.settings.stopPatience);
    return Duration.ofMillis(Math.clamp(left.toMillis(), HAND_OVER_MIN_MS, HAND_OVER_MAX_MS));
  }

  /** The Redis master moves first, since that needs a leader. This node serves meanwhile. */
  private void handOver(Duration maxWait) {
    long deadline = System.nanoTime() + maxWait.toNanos();
    parts.ownRedis.ifPresent(
        failover -> failover.handOver(maxWait, parts.consensus::isMajorityRunningElsewhere));
    parts.consensus.handOver(Duration.ofNanos(deadline - System.nanoTime()));
    if (System.nanoTime() - deadline >= 0) {
      LOG.log(
          Level.WARNING,
          "the handover has not ended within {0} s; this node stops anyway",
          maxWait.toSeconds());
    }
  }

  private void endCalls(Duration maxWait) throws InterruptedException {
    parts.housekeeper.close();
    parts.scheduler.close();
    Parts.STATE.close(maxWait);
    parts.webhookDispatcher.close();
    if (Parts.STATE.underWay() > 0) {
      LOG.log(Level.WARNING, "{0} calls were aborted", Parts.STATE.underWay());
    }
  }

  @Override
  public synchronized void contextDestroyed(ServletContextEvent event) {
    destroyed = true;
    endLateStart();
    deployment.close();
    Parts.STATE.stopping();
    try {
      // if only the application ends, the server has answered its last call
      endCalls(Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    parts.webhookClient.close();
    parts.background.close();

    parts.pages.close();
    parts.forwarders.close();
    parts.jobParts.close();
    parts.queueNotifications.close();
    // this drops all cached copies; the origin still removes them from the directory, so it is
    // closed later
    parts.invalidationListener.close();
    // strict writers must know this node as long as a program has a lease from it
    parts.cache.watches().stop().join();
    parts.cacheOrigin.close();
    parts.lockMirror.close();
    parts.seriesStarter.close();
    parts.leaseExpirer.close();
    parts.disks.close();
    parts.ownRedis.ifPresent(NodeFailover::close);
    parts.ownDisk.ifPresent(OwnDiskWatch::close);
    parts.consensus.close();
    parts.callbacks.close();
    parts.store.close();
    parts.lockCallbacks.close();
    parts.redisCallbacks.close();
    parts.signedTokens.ifPresent(JwtTokens::close);
    LOG.log(Level.INFO, "{0} has stopped", parts.topology.self());
    if (signals != null) {
      signals.hasStopped();
    }
  }
}
