package selaras.store.redis.pubsub;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisException;
import selaras.async.Background;
import selaras.async.ReportedFailure;
import selaras.async.StopSignal;
import selaras.async.Task;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RedisStore;

/**
 * A subscription to Redis channels on one connection. Passes the messages to a listener in order.
 *
 * <p>A daemon thread reads messages. When its connection is lost, it notifies the listener and
 * connects again after pauses that double up to a limit, with full jitter (Brooker, "Exponential
 * backoff and jitter", 2015). A task publishes heartbeats to a channel that only this subscription
 * uses. Redis processes commands in order, so a received heartbeat proves that all messages
 * published before it have arrived. If no heartbeat arrives in time, the connection counts as lost.
 * In a Redis Cluster, each master also delivers messages that were published on other masters.
 * Therefore each heartbeat is published on every master, and a new connection may use a different
 * master.
 *
 * <p>Thread-safe. Channels can be added and removed at any time, and are kept when the connection
 * is renewed.
 */
public final class RedisSubscription implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RedisSubscription.class.getName());
  private static final long FIRST_PAUSE_MILLIS = 20;

  private final String name;
  private final RedisStore store;
  private final SubscriptionSettings settings;
  private final SubscriptionListener listener;
  private final Set<String> channels;
  private final Background background = Background.serial();
  private final StopSignal stop = new StopSignal();
  private Connection connection;
  private volatile boolean wasConnected = true;

  /**
   * @param name the name used for threads and in the log
   * @param channels the first channels
   */
  public RedisSubscription(
      String name,
      RedisStore store,
      SubscriptionSettings settings,
      Set<String> channels,
      SubscriptionListener listener) {
    this.name = name;
    this.store = store;
    this.settings = settings;
    this.channels = new HashSet<>(channels);
    this.listener = listener;
  }

  /** Subscribes. May only be called once. */
  public void start() {
    Thread.ofPlatform().daemon().name(name + "-subscription").start(this::run);
    background.repeat(Task.CHANNEL_HEARTBEAT, settings.heartbeat(), this::heartbeat);
  }

  /**
   * Adds a channel without blocking. {@link SubscriptionListener#listening} is called when its
   * subscription is active.
   */
  public synchronized void add(String channel) {
    if (channels.add(channel) && connection != null) {
      connection.add(channel);
    }
  }

  public synchronized void remove(String channel) {
    if (channels.remove(channel) && connection != null) {
      connection.remove(channel);
    }
  }

  /** Sends an additional heartbeat. Does not block. */
  public void beatNow() {
    background.execute(this::heartbeat);
  }

  private void run() {
    long pauseMillis = FIRST_PAUSE_MILLIS;
    do {
      boolean connected = subscribeUntilLost();
      pauseMillis = connected ? FIRST_PAUSE_MILLIS : doubled(pauseMillis);
    } while (!stop.isGivenWithin(ThreadLocalRandom.current().nextLong(pauseMillis) + 1));
  }

  private boolean subscribeUntilLost() {
    Connection mine = open();
    try {
      store.subscribe(mine, settings.maxSilence(), mine.requested.toArray(String[]::new));
    } catch (RuntimeException | Error e) {
      lost(e);
    } finally {
      forget();
      listener.disconnected();
    }
    return mine.complete;
  }

  private synchronized Connection open() {
    connection = new Connection();
    return connection;
  }

  private void complete(long since) {
    if (!wasConnected) {
      LOG.log(Level.INFO, name + ": the subscription in Redis works again");
    }
    wasConnected = true;
    addLateChannels();
    listener.connected(since);
    beatNow();
  }

  /** Subscribes to channels that were added while the connection was being opened. */
  private synchronized void addLateChannels() {
    channels.forEach(connection::add);
  }

  private synchronized void forget() {
    connection = null;
  }

  private void lost(Throwable e) {
    if (wasConnected && !stop.isGiven()) {
      // an outage has a warning of its own, but an ACL may deny nothing except the channels
      boolean warns =
          ReportedFailure.needsWarning(e) || String.valueOf(e.getMessage()).contains("NOPERM");
      LOG.log(
          warns ? Level.WARNING : Level.INFO,
          name + ": the subscription in Redis is lost: " + e.getMessage());
    }
    wasConnected = false;
  }

  private void heartbeat() {
    Connection current = current();
    if (current != null && current.complete) {
      try {
        heartbeat(current);
      } catch (StoreUnavailableException e) {
        LOG.log(Level.DEBUG, "a heartbeat of a subscription was not sent", e);
      }
    }
  }

  private void heartbeat(Connection current) {
    long now = System.nanoTime();
    Optional<String> carried = listener.heartbeat();
    carried.ifPresent(text ->
        store.publishByEach(
            current.heartbeatChannel, servers -> HeartbeatCounter.message(now, servers, text)));
    boolean isDeaf =
        current.unconfirmed.incrementAndGet()
            > settings.maxSilence().dividedBy(settings.heartbeat());
    if (carried.isEmpty() || isDeaf) {
      // if no heartbeat arrives, the connection may be alive while messages do not reach its server
      current.end();
    }
  }

  private synchronized Connection current() {
    return connection;
  }

  private long doubled(long pauseMillis) {
    Duration next = Duration.ofMillis(pauseMillis * 2);
    return next.compareTo(settings.maxBackoff()) < 0
        ? next.toMillis()
        : settings.maxBackoff().toMillis();
  }

  @Override
  public void close() {
    stop.give();
    background.closeGently();
    Connection current = current();
    if (current != null) {
      current.end();
    }
  }

  /**
   * One connection with its channels. The thread that subscribed reads the messages. Other threads
   * may add and remove channels, one thread at a time.
   */
  private final class Connection extends JedisPubSub {
    /** A channel with a unique name for each connection, also after a restart. */
    final String heartbeatChannel = "selaras:beat:" + name + ":" + UUID.randomUUID();

    final long since = System.nanoTime();
    final Set<String> requested = new HashSet<>(channels);
    final int channelsAtFirst = requested.size() + 1;
    final HeartbeatCounter heartbeats = new HeartbeatCounter();

    /** The number of heartbeats sent since the last one was received. */
    final AtomicInteger unconfirmed = new AtomicInteger();

    /** Whether all of the first channels have been subscribed. */
    volatile boolean complete;

    Connection() {
      requested.add(heartbeatChannel);
    }

    /** Subscribes to one more channel. Does nothing before the connection is complete. */
    void add(String channel) {
      if (complete && requested.add(channel)) {
        ignoringLoss(() -> subscribe(channel));
      }
    }

    void remove(String channel) {
      if (complete && requested.remove(channel)) {
        ignoringLoss(() -> unsubscribe(channel));
      }
    }

    @Override
    public void onSubscribe(String channel, int subscribed) {
      if (!complete && subscribed == channelsAtFirst) {
        complete = true;
        complete(since);
      }
      listener.listening(channel);
    }

    @Override
    public void onMessage(String channel, String message) {
      if (channel.equals(heartbeatChannel)) {
        heartbeats.heard(message).ifPresent(this::confirmed);
      } else {
        listener.heard(channel, message);
      }
    }

    private void confirmed(HeartbeatCounter.Round heartbeat) {
      unconfirmed.set(0);
      listener.confirmed(heartbeat.nanos(), heartbeat.carried());
    }

    /**
     * Ends the subscription from another thread. On a dead connection, it ends when the read times
     * out.
     */
    void end() {
      ignoringLoss(this::unsubscribe);
    }

    /** Runs a command and ignores a lost connection, since the reading thread notices the loss. */
    private static void ignoringLoss(Runnable command) {
      try {
        command.run();
      } catch (JedisException e) {
        LOG.log(Level.DEBUG, "not sent on a lost subscription", e);
      }
    }
  }
}
