package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import selaras.client.http.Backoff;

/**
 * Keeps one connection of a pool that cannot be copied, so that callers who wait for a job cannot
 * take them all. Thread-safe.
 *
 * <p>JDBC does not tell a pool's size, so a connection is kept only once the pool has lent two at a
 * time. It is exchanged every second, which lets the pool validate and retire it, and keeps it from
 * looking like a leak. If the pool lends nothing although nobody waits for a job, the application
 * may need every connection to finish its work, and gets this one back.
 */
final class ReservedConnection {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final long TRIAL_MILLIS = 250;
  private static final long EXCHANGE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final DataSource pool;
  private final Executor background;
  private final BooleanSupplier hasWaiters;
  private final Lock lock = new ReentrantLock(true);
  private final Backoff betweenTrials = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));
  private long trialAt = System.nanoTime();
  private boolean hasLentTwo;
  private Connection kept;

  /** One failure may be a deadlock, which is not worth losing the connection to a caller. */
  private boolean hasKeptFailed;

  private long exchangeAt;
  private long neededAt;
  private long lentBackUntil = System.nanoTime();

  /** The connection that is to replace the kept one. Completing it with null declines it. */
  private CompletableFuture<Connection> next = CompletableFuture.completedFuture(null);

  private volatile boolean isFetching;
  private volatile boolean isClosed;

  ReservedConnection(DataSource pool, Executor background, BooleanSupplier hasWaiters) {
    this.pool = pool;
    this.background = background;
    this.hasWaiters = hasWaiters;
  }

  /** The relay's polls also drive the exchanges. */
  <T> T use(OutboxTransactions.Work<T> work) throws SQLException {
    lock.lock();
    try {
      if (kept == null) {
        keep(borrow());
      }
      exchangeIfDue();
      return work.run(kept);
    } catch (SQLException | RuntimeException e) {
      if (hasKeptFailed) {
        giveBack();
      }
      hasKeptFailed = true;
      throw e;
    } finally {
      if (!mayKeep()) {
        giveBack();
      }
      unlock();
    }
  }

  private Connection borrow() throws SQLException {
    Connection connection = pool.getConnection();
    try {
      connection.getMetaData(); // makes a lazy proxy fetch its connection
      return connection;
    } catch (SQLException | RuntimeException e) {
      closeQuietly(connection);
      throw e;
    }
  }

  private void keep(Connection connection) {
    kept = connection;
    hasKeptFailed = false;
    neededAt = System.nanoTime();
    exchangeAt = neededAt + EXCHANGE_NANOS;
  }

  private boolean mayKeep() {
    long now = System.nanoTime();
    if (hasWaiters.getAsBoolean()) {
      neededAt = now;
      lentBackUntil = now;
    } else if (kept != null && now - neededAt > STALL_NANOS) {
      lentBackUntil = now + STALL_NANOS;
    }
    return hasLentTwo && now - lentBackUntil >= 0;
  }

  private void exchangeIfDue() {
    long now = System.nanoTime();
    if (isFetching || now - (hasLentTwo ? exchangeAt : trialAt) < 0) {
      return;
    }
    exchangeAt = now + EXCHANGE_NANOS;
    CompletableFuture<Connection> wanted = new CompletableFuture<>();
    next = wanted;
    isFetching = true;
    background.execute(() -> fetch(wanted));
    if (!hasLentTwo) {
      trialAt = now + betweenTrials.next().toNanos();
      hasLentTwo =
          wanted.completeOnTimeout(null, TRIAL_MILLIS, TimeUnit.MILLISECONDS).join() != null;
    }
  }

  private void fetch(CompletableFuture<Connection> wanted) {
    try {
      Connection fresh = borrow();
      if (wanted.complete(fresh)) {
        exchange();
      } else {
        fresh.close();
      }
    } catch (SQLException | RuntimeException e) {
      wanted.complete(null);
      LOG.log(Level.DEBUG, "The outbox cannot exchange its connection", e);
    } finally {
      isFetching = false;
    }
  }

  private void exchange() {
    lock.lock();
    try {
      Connection fresh = takeNext();
      if (fresh != null) {
        closeQuietly(kept);
        keep(fresh);
      }
    } finally {
      unlock();
    }
  }

  private Connection takeNext() {
    next.complete(null);
    Connection fresh = next.join();
    next = CompletableFuture.completedFuture(null);
    return fresh;
  }

  private void giveBack() {
    closeQuietly(takeNext());
    closeQuietly(kept);
    kept = null;
  }

  private static void closeQuietly(Connection connection) {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException | RuntimeException e) {
      LOG.log(Level.DEBUG, "The outbox cannot close a connection", e);
    }
  }

  private void unlock() {
    lock.unlock();
    if (isClosed) {
      release();
    }
  }

  /** Returns the connection to the pool, unless a statement is using it. */
  void release() {
    if (lock.tryLock()) {
      try {
        giveBack();
      } finally {
        lock.unlock();
      }
    }
  }

  void close() {
    isClosed = true;
    release();
  }
}
