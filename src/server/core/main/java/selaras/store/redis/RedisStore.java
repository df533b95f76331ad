package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import selaras.async.Lull;
import selaras.store.ClusterClock;
import selaras.store.ElectedMaster;
import selaras.store.LostMessages;
import selaras.store.MasterUsage;
import selaras.store.PoolStats;
import selaras.store.Store;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;
import selaras.store.SyncOverlap;
import selaras.store.TripsFile;
import selaras.store.outage.Sweep;
import selaras.store.redis.outage.OutageTracker;
import selaras.store.redis.time.ClockCheck;
import selaras.store.redis.window.FsyncWindow;

/**
 * The client of Redis, for each kind of deployment. Transient failures are {@link
 * StoreUnavailableException}s.
 *
 * <p>Thread-safe. The configured timeout bounds each part of a call: the connect, the write and the
 * reply. See {@link Combiner} for the wait for a free connection, and {@link RedisCall} for
 * retries, failovers and redirections. With {@code redis.wait_replicas}, the wait for the replicas
 * can take one more timeout. Calls to a server that does not answer fail, immediately if it refuses
 * connections. Another thread then looks for the new master, which the next call uses. Connections
 * are opened on demand, so a Redis that is down at startup causes no delay, and the next call uses
 * a Redis that is up again.
 */
public final class RedisStore implements Store, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RedisStore.class.getName());

  /** The hash in which the data of a server carry their {@link selaras.failover.Position}. */
  public static final String POSITION_KEY = "selaras:position";

  private static final CommandObjects COMMANDS = new CommandObjects(RedisProtocol.RESP2);

  private final RedisSettings settings;
  private final ConnectionFactory connections;
  private final Servers servers;
  private final FailureTranslator failures;
  private final OutageTracker outages;
  private final RedisScripts scripts;
  private final RedisWatch watch;
  private final DataLossWatch losses;
  private final Lull lull;

  /**
   * @param callbacks completes the futures of asynchronous script calls
   */
  public RedisStore(RedisSettings settings, Executor callbacks) {
    this(settings, callbacks, Optional.empty());
  }

  /**
   * @param elected the master, if the nodes choose it
   */
  public RedisStore(
      RedisSettings settings, Executor callbacks, Optional<? extends ElectedMaster<?>> elected) {
    this(settings, callbacks, elected, Optional.empty());
  }

  /**
   * @param trips keeps what Redis has acknowledged, so that a loss is noticed after a restart too
   */
  public RedisStore(
      RedisSettings settings,
      Executor callbacks,
      Optional<? extends ElectedMaster<?>> elected,
      Optional<TripsFile> trips) {
    this.settings = settings;
    this.losses = new DataLossWatch(trips);
    ClusterClock clock = elected.isPresent() ? elected.get().clock() : ClusterClock.LOCAL;
    this.connections = new ConnectionFactory(settings, callbacks, losses, clock);
    this.servers = Servers.of(settings, connections, elected);
    this.failures = new FailureTranslator(servers::suspect, this::usage);
    this.outages = new OutageTracker(isPartitioned());
    this.scripts = new RedisScripts(servers, failures, outages, settings.timeout(), callbacks);
    this.lull = new Lull(settings.refresh());
    this.watch = new RedisWatch(servers, outages, settings, lull);
  }

  /** Starts to check the servers at an interval. Until then there are no {@link #warnings}. */
  public void startChecks() {
    startChecks(() -> false);
  }

  /**
   * @param mayRest whether a {@link #lull} may begin
   */
  public void startChecks(BooleanSupplier mayRest) {
    watch.start(mayRest);
    losses.start(servers, scripts, lull, settings.refresh(), mayRest);
  }

  /**
   * Lets this node open {@linkplain FsyncWindow windows} on its own server.
   *
   * @param areAllUpgraded whether all members close windows; must not block
   */
  public void overlapSyncsOnce(BooleanSupplier areAllUpgraded) {
    connections.overlapPermission =
        () -> areAllUpgraded.getAsBoolean() ? SyncOverlap.ON : SyncOverlap.UPGRADING;
  }

  /** Returns what lets tasks sleep while nothing changes in Redis. */
  public Lull lull() {
    return lull;
  }

  /** Returns whether the nodes choose the master, so that no confirmed write is ever lost. */
  public boolean isElected() {
    return servers.isElected();
  }

  /** Starts to delete the libraries of functions that no member of the cluster runs. */
  public void startDeletingLibraries(String self, Supplier<Collection<String>> members) {
    watch.start(unusedLibraries(self, members));
  }

  UnusedLibraries unusedLibraries(String self, Supplier<Collection<String>> members) {
    return new UnusedLibraries(this, servers, self, members);
  }

  /** Lists and logs these warnings with the store's own. The supplier must not block. */
  public void includeWarnings(Supplier<List<StoreWarning>> more) {
    watch.include(more);
  }

  @Override
  public List<StoreWarning> warnings() {
    return Stream.concat(losses.warnings().stream(), watch.warnings().stream()).toList();
  }

  @Override
  public long lostTrips() {
    return losses.lostTrips();
  }

  @Override
  public long lostMessages() {
    return losses.lostMessages();
  }

  /** Logs and counts a loss, and raises the warning on all nodes. A repetition has no effect. */
  public CompletableFuture<Void> report(LostMessages loss) {
    return losses.report(scripts, loss);
  }

  @Override
  public List<MasterUsage> usage() {
    return watch.usage();
  }

  /** Has the {@link #usage} read again soon, since much was stored. Does not block. */
  public void refreshUsage() {
    watch.refreshUsage();
  }

  /** Sets what runs after each such reading. It must not block. */
  public void onUsageRefreshed(Runnable listener) {
    watch.onUsageRefreshed(listener);
  }

  /**
   * Returns the address of the master that has a key in a Redis Cluster. Returns the empty string
   * for other deployments, and until the slots are known. Does not block.
   */
  public String masterOf(String key) {
    return servers.shardOf(key);
  }

  /**
   * Returns whether a key's master in a Redis Cluster has been unavailable for seconds. Does not
   * block.
   */
  public boolean isMasterDown(String key) {
    String master = masterOf(key);
    return !master.isEmpty() && outages.isDown(HostAndPort.from(master));
  }

  public ClusterClock clock() {
    return clockCheck().clock();
  }

  public ClockCheck clockCheck() {
    return connections.clockCheck;
  }

  /** Returns the script runner of this Redis. */
  public RedisScripts scripts() {
    return scripts;
  }

  /** Runs a command that is no script, and blocks until its result is there. */
  public <T> T call(Function<CommandObjects, CommandObject<T>> command) {
    return scripts.send(command.apply(COMMANDS));
  }

  /** Does the same for a small command, which may share a round trip with those of its caller. */
  public <T> CompletableFuture<T> begin(Function<CommandObjects, CommandObject<T>> command) {
    return scripts.begin(command.apply(COMMANDS));
  }

  /**
   * Sends reads to one of the masters in {@link #setup}, and returns each reply or error. This is
   * for statistics only, since the replies may show writes that a failover will undo.
   */
  public List<Object> inspect(String address, List<CommandArguments> commands) {
    RedisServer master =
        servers.masters().stream()
            .filter(it -> it.address().toString().equals(address))
            .findAny()
            .orElseThrow(() ->
                new StoreUnavailableException(address + " is no longer a master", false, null));
    return atMaster(master, () -> master.inspect(commands));
  }

  /** Runs commands that are meant for this master, whatever their keys. */
  <T> T atMaster(RedisServer master, Supplier<T> commands) {
    outages.requireUp(master.address());
    try {
      return failures.translating(commands);
    } catch (StoreUnavailableException e) {
      throw outages.locate(e, master.address(), List.of());
    }
  }

  /**
   * Publishes a message to a channel on each master, one after the other. A subscriber that has
   * received all of these messages has received everything that was published before.
   *
   * @param message returns the text for the given number of masters
   */
  public void publishByEach(String channel, IntFunction<String> message) {
    List<RedisServer> masters = servers.masters();
    var publish =
        new CommandArguments(Command.PUBLISH).add(channel).add(message.apply(masters.size()));
    Sweep.each(
        masters,
        master ->
            atMaster(
                master, () -> RedisServer.requireSuccess(master.send(List.of(publish)).get(0))));
  }

  /**
   * Subscribes to channels on a random master, on a separate connection, and blocks the calling
   * thread. Returns when the subscriber has unsubscribed. Throws when the connection is lost, or
   * when nothing has arrived on it for the given time.
   */
  public void subscribe(JedisPubSub subscriber, Duration maxSilence, String... channels) {
    failures.translating(() -> {
      RedisServer master = servers.serverFor(List.of());
      try (Jedis own = connections.openSubscriber(master.address(), maxSilence)) {
        own.subscribe(subscriber, channels);
      }
      return null;
    });
  }

  /**
   * Returns whether this is a Redis Cluster, where a script may only have keys of one hash slot.
   */
  public boolean isPartitioned() {
    return settings.form() instanceof RedisMode.Cluster;
  }

  /**
   * Returns whether one of the masters reports that Redis works. In a cluster, each node reports
   * the state of the whole cluster.
   */
  @Override
  public boolean isReachable() {
    long start = System.nanoTime();
    // a hung master would use up the time, so those that have just failed are asked last
    var byLoss = servers.masters().stream().collect(Collectors.partitioningBy(RedisServer::isLost));
    return Stream.concat(byLoss.get(false).stream(), byLoss.get(true).stream())
        .takeWhile(next -> System.nanoTime() - start < settings.timeout().toNanos())
        .anyMatch(this::isUp);
  }

  private boolean isUp(RedisServer master) {
    try {
      return master.passes(servers::isUp);
    } catch (RuntimeException e) {
      failures.translated(e); // may start the search for a new master
      LOG.log(Level.DEBUG, "Redis does not work", e);
      return false;
    }
  }

  @Override
  public Setup setup() {
    List<String> masters =
        servers.masters().stream().map(it -> it.address().toString()).sorted().toList();
    SyncOverlap overlap =
        servers.masters().stream()
            .flatMap(it -> it.syncOverlap().stream())
            .findFirst()
            .orElse(SyncOverlap.OTHER_MASTER);
    return new Setup(settings.form().word(), masters, overlap);
  }

  /** Returns the state of the connections to all masters together. */
  @Override
  public PoolStats pool() {
    List<RedisServer> masters = servers.masters();
    List<ConnectionPool> pools = masters.stream().map(RedisServer::connections).toList();
    return new PoolStats(
        pools.stream().mapToInt(ConnectionPool::getNumActive).sum(),
        pools.stream().mapToInt(ConnectionPool::getNumIdle).sum(),
        pools.stream().mapToInt(ConnectionPool::getNumWaiters).sum()
            + masters.stream().mapToInt(RedisServer::waiting).sum(),
        settings.poolSize() * pools.size(),
        connections.failures.sum());
  }

  @Override
  public void close() {
    outages.close();
    watch.close();
    losses.close();
    servers.close();
    connections.close();
  }
}
