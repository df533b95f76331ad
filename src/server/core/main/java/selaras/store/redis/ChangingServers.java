package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import redis.clients.jedis.exceptions.JedisException;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.store.StoreUnavailableException;

/**
 * Masters that may change. They are refreshed at an interval, and soon after a failure that
 * suggests a new master, in the background, so that this blocks no caller. That starts when the
 * masters are first needed.
 */
abstract class ChangingServers implements Servers {
  private static final System.Logger LOG = System.getLogger(ChangingServers.class.getName());

  final ConnectionFactory connections;
  private final Duration interval;
  private final Background background = Background.serial();
  private final Rounds search =
      background.standby(Task.MASTER_SEARCH, Duration.ZERO, this::refreshAndPause);
  private final CountDownLatch first = new CountDownLatch(1);
  private final AtomicBoolean begun = new AtomicBoolean();

  /** The refusals in the running refresh. */
  private final Set<String> refusals = new TreeSet<>();

  /** The refusals in the last refresh; empty if there were none. */
  private volatile String lastRefusals = "";

  ChangingServers(ConnectionFactory connections, Duration every) {
    this.connections = connections;
    this.interval = every;
  }

  /** Finds the masters in a bounded time. May throw. */
  abstract void refresh();

  /** Records why a server refuses this node, during a refresh. */
  void refused(String why) {
    refusals.add(why);
  }

  /**
   * Records the failure of a request during a refresh.
   *
   * @param server the kind and address of the server
   * @param passwordKey the key of the password for that server
   */
  void failed(String server, String passwordKey, JedisException failure) {
    LOG.log(Level.DEBUG, server + " does not answer", failure);
    if (FailureTranslator.isDenial(failure)) {
      refused(
          "%s denies access; check %s: %s".formatted(server, passwordKey, failure.getMessage()));
    }
  }

  /** Returns the failure of a call for which no master is known, with the cause if there is one. */
  StoreUnavailableException noMaster(String what) {
    String why = lastRefusals;
    return StoreUnavailableException.noMaster(why.isEmpty() ? what : why);
  }

  @Override
  public void suspect() {
    if (begun.get()) {
      search.wake();
    }
  }

  /** Starts the refreshes if necessary, and blocks until the first refresh has ended. */
  void awaitFirst() {
    if (begun.compareAndSet(false, true)) {
      background.repeat(Task.MASTER_REFRESH, Duration.ZERO, interval, this::refreshAndPause);
    }
    try {
      first.await(connections.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The pause limits the refreshes, however many calls fail. Returns that no work is left. */
  private boolean refreshAndPause() {
    refreshSafely();
    first.countDown();
    try {
      Thread.sleep(Task.MASTER_SEARCH.pause());
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private void refreshSafely() {
    try {
      refresh();
    } catch (RuntimeException | Error e) {
      LOG.log(Level.DEBUG, "the check of the Redis servers failed", e);
    }
    String now = String.join("; ", refusals);
    refusals.clear();
    if (!now.isEmpty() && !now.equals(lastRefusals)) {
      LOG.log(Level.WARNING, now);
    }
    lastRefusals = now;
  }

  /** Waits at most one second for a refresh in progress. */
  @Override
  public void close() {
    begun.set(true);
    background.close();
    try {
      background.awaitIdle(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
