package selaras.jms.session;

import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.messaging.Messaging;
import selaras.jms.transaction.SessionTransactions;

/**
 * The client that several connections share. It is created for the first and closed with the last,
 * so that no thread is left. Some frameworks open a connection for each message. After several such
 * connections, the client outlives the last one by a second. Thread-safe.
 */
public final class SharedClient {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** So many connections that each follow the one before soon show such a framework. */
  private static final int REOPENINGS = 5;

  private static final int UNAUTHORIZED = 401;

  final PrefetchGroups prefetchGroups = new PrefetchGroups();

  private final Supplier<Selaras> factory;
  private final boolean isOwned;
  private Selaras client;
  private SessionTransactions transactions;
  private int users;
  private int reopenings;
  private long releases;
  private long releasedAt = System.nanoTime() - SOON.toNanos();
  private volatile long checkedAt = releasedAt;

  /** The latest check of access, or null. */
  private CompletableFuture<Answer> check;

  private SharedClient(Supplier<Selaras> factory, boolean isOwned) {
    this.factory = factory;
    this.isOwned = isOwned;
  }

  /** Returns a client that is created and closed as needed. */
  public static SharedClient owned(Supplier<Selaras> factory) {
    return new SharedClient(factory, true);
  }

  /** Returns a client that the application closes. */
  public static SharedClient borrowed(Selaras client) {
    return new SharedClient(() -> client, false);
  }

  /** Counts a user, who must {@link #release} the client. */
  public synchronized SharedClient acquire() {
    if (client == null) {
      client = factory.get();
      Messaging messaging = client.messaging();
      transactions = new SessionTransactions(messaging.transactions(), messaging.delayedTasks());
    }
    if (users++ == 0) {
      reopenings = isRecent(releasedAt) ? Math.min(reopenings + 1, REOPENINGS) : 0;
    }
    return this;
  }

  private static boolean isRecent(long time) {
    return System.nanoTime() - time < SOON.toNanos();
  }

  /** Returns whether no connection uses the client now. */
  public synchronized boolean isUnused() {
    return users == 0;
  }

  synchronized Selaras get() {
    return client;
  }

  synchronized SessionTransactions transactions() {
    return transactions;
  }

  /**
   * Checks that a node responds and accepts the token, unless one has just done so. If every node
   * refuses the connection, this fails after a second.
   */
  void checkAccess() throws JMSException {
    if (isRecent(checkedAt)) {
      return;
    }
    Answer answer = Waits.answer(sharedCheck());
    if (answer.status() == UNAUTHORIZED) {
      throw Failures.of(answer);
    }
    checkedAt = System.nanoTime();
  }

  /** Connections that open together share a check, since each would need a socket of its own. */
  private CompletableFuture<Answer> sharedCheck() {
    CompletableFuture<Messaging> begin = new CompletableFuture<>();
    CompletableFuture<Answer> shared;
    synchronized (this) {
      if (check == null || check.isDone()) {
        check = begin.thenCompose(SharedClient::ping);
      }
      shared = check;
    }
    begin.complete(get().messaging()); // sends the call, so not in the monitor
    return shared;
  }

  private static CompletableFuture<Answer> ping(Messaging messaging) {
    return messaging
        .ping(SOON)
        .exceptionallyCompose(failure ->
            isOfSlowNode(failure)
                ? messaging.ping(messaging.timeout())
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean isOfSlowNode(Throwable failure) {
    return Failures.OUTCOME_UNKNOWN.equals(Failures.of(failure).getErrorCode());
  }

  void release() {
    long number;
    Selaras lingering = null;
    synchronized (this) {
      if (--users > 0 || !isOwned) {
        return;
      }
      number = ++releases;
      if (reopenings == REOPENINGS) {
        releasedAt = System.nanoTime();
        lingering = client;
      }
    }
    if (lingering != null) {
      lingering.messaging().delayedTasks().after(SOON, () -> closeAfterRelease(number));
      return;
    }
    closeAfterRelease(number);
    synchronized (this) {
      releasedAt = System.nanoTime();
    }
  }

  private void closeAfterRelease(long number) {
    Selaras unused;
    synchronized (this) {
      if (users > 0 || releases != number || client == null) {
        return;
      }
      unused = client;
      client = null;
      transactions = null;
      check = null;
    }
    Waits.despiteInterrupt(unused::close);
  }
}
