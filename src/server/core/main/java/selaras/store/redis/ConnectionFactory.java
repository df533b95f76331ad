package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import selaras.store.BulkAllowance;
import selaras.store.ClusterClock;
import selaras.store.SyncOverlap;
import selaras.store.redis.sockets.RedisSockets;
import selaras.store.redis.time.ClockCheck;

/**
 * Creates connections to Redis according to the settings, and holds what all servers share.
 * Thread-safe.
 */
final class ConnectionFactory implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ConnectionFactory.class.getName());

  /**
   * A connection pool for one server. A broken connection is replaced only when another call needs
   * one.
   *
   * <p>The pool of Jedis opens a new connection whenever a broken one is returned. If the server is
   * down, this takes another timeout, and its exception hides the exception of the call.
   */
  private static final class ServerConnections extends ConnectionPool {
    private final BulkAllowance allowance;

    ServerConnections(
        HostAndPort server,
        JedisClientConfig config,
        ConnectionPoolConfig limits,
        BulkAllowance allowance) {
      super(
          new redis.clients.jedis.ConnectionFactory(new RedisSockets(server, config), config),
          limits);
      this.allowance = allowance;
    }

    /** While the calls that hold the connections get more time, so do those that wait for them. */
    @Override
    public Connection borrowObject(Duration maxWait) throws Exception {
      return super.borrowObject(allowance.extend(maxWait));
    }

    @Override
    public void returnBrokenResource(Connection broken) {
      try {
        super.returnBrokenResource(broken);
      } catch (JedisException e) {
        LOG.log(Level.DEBUG, "a broken connection to Redis was not replaced", e);
      }
    }

    /**
     * Opens a connection if a call waits for one. The pool calls this after it has removed a broken
     * connection.
     */
    @Override
    public void addObject() throws Exception {
      if (getNumWaiters() > 0) {
        super.addObject();
      }
    }
  }

  private final RedisSettings settings;
  private final DataLossWatch losses;
  final Executor callbacks;
  final JedisClientConfig config;
  final BoundedWrites writes;
  final ClockCheck clockCheck;

  /** The number of round trips that failed because a server did not answer or was a replica. */
  final LongAdder failures = new LongAdder();

  /** See {@link RedisStore#overlapSyncsOnce}. */
  volatile Supplier<SyncOverlap> overlapPermission = () -> SyncOverlap.OFF;

  /**
   * @param callbacks completes the futures of asynchronous commands
   */
  ConnectionFactory(
      RedisSettings settings, Executor callbacks, DataLossWatch losses, ClusterClock clock) {
    this.clockCheck = new ClockCheck(clock);
    this.settings = settings;
    this.losses = losses;
    this.callbacks = callbacks;
    this.config = config(settings.login(), settings.timeout());
    this.writes = new BoundedWrites();
  }

  private Acknowledgement acknowledgement() {
    boolean isPartitioned = settings.form() instanceof RedisMode.Cluster;
    return losses.counting(
        isPartitioned,
        settings.waitReplicas() == 0
            ? Acknowledgement.NONE
            : new ReplicaAcknowledgement(
                settings.waitReplicas(), settings.timeout(), isPartitioned));
  }

  Duration timeout() {
    return settings.timeout();
  }

  ConnectionPoolConfig poolConfig() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(settings.poolSize());
    pool.setMaxIdle(settings.poolSize());
    pool.setMaxWait(settings.timeout());
    pool.setJmxEnabled(false);
    return pool;
  }

  RedisServer server(HostAndPort address) {
    return server(address, acknowledgement(), Optional.empty());
  }

  RedisServer server(
      HostAndPort address, Acknowledgement acknowledgement, Optional<RedisServer.Overlap> overlap) {
    var allowance = new BulkAllowance(timeout(), System::nanoTime);
    var pool = new ServerConnections(address, config, poolConfig(), allowance);
    return new RedisServer(address, pool, allowance, this, acknowledgement, overlap);
  }

  /** Opens a connection that stays closed once it is, whereas Jedis would silently reconnect. */
  Connection openOnce(HostAndPort server) {
    var sockets = new RedisSockets(server, config);
    var isUsed = new AtomicBoolean();
    return new Connection(
        () -> {
          if (isUsed.getAndSet(true)) {
            throw new JedisConnectionException("the connection is closed");
          }
          return sockets.createSocket();
        },
        config);
  }

  /** Opens a connection that belongs to no pool. */
  Jedis open(HostAndPort server) {
    return open(server, config);
  }

  private static Jedis open(HostAndPort server, JedisClientConfig config) {
    return new Jedis(new RedisSockets(server, config), config);
  }

  Jedis openSentinel(HostAndPort sentinel, RedisCredentials login) {
    return open(sentinel, config(login, settings.timeout()));
  }

  /**
   * Opens a connection for a subscription. It counts as lost when no message arrives for {@code
   * maxSilence}.
   */
  Jedis openSubscriber(HostAndPort server, Duration maxSilence) {
    return open(server, config(settings.login(), maxSilence));
  }

  private JedisClientConfig config(RedisCredentials login, Duration maxSilence) {
    return settings.clientConfig(login, settings.timeout(), maxSilence);
  }

  @Override
  public void close() {
    writes.close();
  }
}
