package selaras.queue.subscription;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.PoolRecipient;

/** The pools of one client on this node. Thread-safe. */
public final class CreditSubscription {
  /** The queues of all pools, each counted once per pool. */
  public static final int MAX_QUEUES = 10_000;

  /** A client that is silent for longer may be dead, and would use up attempts of messages. */
  static final Duration MAX_SILENCE = Duration.ofSeconds(6);

  /**
   * The age at which it ends, so that the client presents its current token. This is within the
   * time that any waiting call may outlive its JWT.
   */
  private static final Duration MAX_AGE = Duration.ofSeconds(50);

  private final Dispatcher dispatcher;
  private final Client client;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Map<Integer, Sized> pools = new HashMap<>();
  private final long opened = System.nanoTime();
  private volatile long lastHeard = opened;
  private volatile Future<?> check;
  private int queues;

  /** The pools that have not finished closing, plus one until the subscription is closed. */
  private int unfinished = 1;

  private boolean isClosed;

  /** The client, as its pools see it. No method may block. */
  public interface Client {
    /** Takes a result, and releases its reservation when the messages are written. */
    void accept(GrantResult result);

    boolean isConnected();

    ByteWindow window();
  }

  private final class OfPool implements PoolRecipient {
    @Override
    public void accept(GrantResult result) {
      client.accept(result);
    }

    @Override
    public void closed() {
      finishOne();
    }

    @Override
    public boolean isConnected() {
      return client.isConnected();
    }
  }

  private record Sized(Dispatcher.Credit pool, int queues) {}

  CreditSubscription(Dispatcher dispatcher, Client client) {
    this.dispatcher = dispatcher;
    this.client = client;
  }

  /**
   * Adds credit to a pool.
   *
   * @throws IllegalArgumentException if the pool is new and has no queues, or if there are too many
   */
  public void grant(CreditGrant grant) {
    Dispatcher.Credit pool;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      pool = poolFor(grant);
    }
    pool.grant(grant);
  }

  private Dispatcher.Credit poolFor(CreditGrant grant) {
    Sized known = pools.get(grant.pool());
    if (grant.queues().isEmpty()) {
      if (known == null) {
        throw new IllegalArgumentException("the first grant of a pool needs its queues");
      }
      return known.pool();
    }
    int size = grant.queues().get().size();
    int all = queues + size - (known == null ? 0 : known.queues());
    if (all > MAX_QUEUES) {
      throw new IllegalArgumentException("a subscription is limited to " + MAX_QUEUES + " queues");
    }
    queues = all;
    unfinished += known == null ? 1 : 0;
    Dispatcher.Credit pool =
        known == null ? dispatcher.pool(new OfPool(), client.window()) : known.pool();
    pools.put(grant.pool(), new Sized(pool, size));
    return pool;
  }

  /** Adds credit that has come by another way, and so may be late for a pool that was dropped. */
  public void grantIfKnown(CreditGrant grant) {
    known(grant.pool()).ifPresent(it -> it.grant(grant));
  }

  private synchronized Optional<Dispatcher.Credit> known(int pool) {
    return Optional.ofNullable(pools.get(pool)).map(Sized::pool);
  }

  /** Asks for the result of a grant now. */
  public void end(int pool, long number) {
    known(pool).ifPresent(it -> it.end(pool, number));
  }

  public void drop(int pool) {
    drop(pool, Dispatcher.Credit::close);
  }

  private void drop(int pool, Consumer<Dispatcher.Credit> how) {
    Sized dropped;
    synchronized (this) {
      dropped = pools.remove(pool);
      queues -= dropped == null ? 0 : dropped.queues();
    }
    if (dropped != null) {
      how.accept(dropped.pool());
    }
  }

  /** Notes that the client is alive. */
  public void heard() {
    lastHeard = System.nanoTime();
  }

  /** Makes the subscription end when its client falls silent, or when it is too old. */
  public void expectHeartbeats() {
    long now = System.nanoTime();
    long left = Math.min(lastHeard - now + MAX_SILENCE.toNanos(), opened - now + MAX_AGE.toNanos());
    if (left <= 0) {
      close();
    } else if (!ended.isDone()) {
      check = dispatcher.after(Duration.ofNanos(left), this::expectHeartbeats);
    }
  }

  /** Takes no more credit. Leases that are in flight still report their results. */
  public void close() {
    end(Dispatcher.Credit::close);
  }

  /** Ends at once, because the client has gone. Leases that are in flight are handed back. */
  public void abandon() {
    end(Dispatcher.Credit::abandon);
  }

  private void end(Consumer<Dispatcher.Credit> how) {
    List<Integer> all;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      all = List.copyOf(pools.keySet());
    }
    if (check != null) {
      check.cancel(false);
    }
    all.forEach(pool -> drop(pool, how));
    finishOne();
  }

  private void finishOne() {
    boolean isLast;
    synchronized (this) {
      isLast = --unfinished == 0;
    }
    if (isLast) {
      ended.complete(null);
    }
  }

  /** Returns a future that completes after the last result. */
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }
}
