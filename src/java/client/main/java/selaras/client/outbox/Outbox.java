package selaras.client.outbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.exceptions.OutboxException;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;
import selaras.client.lease.LockFence;
import selaras.client.lease.SleepAwareClock;
import selaras.client.messaging.MessageOptions;

/**
 * Sends messages and submits jobs as part of a database transaction. They are written to a table,
 * and relayed to the cluster after the commit, so this works even while the cluster is down.
 * Thread-safe.
 *
 * <p>Sending throws an {@link IllegalStateException} outside a writable transaction, and an {@link
 * OutboxException} if the insert fails.
 */
public final class Outbox implements AutoCloseable {
  private final Selaras selaras;
  private final OutboxTransactions transactions;
  private final SqlStatements sql;
  private final OutboxTable table;
  private final HeldRows held;
  private final OutboxRelay relay;
  private final OutboxQueries queries;
  private final OutboxJobs jobs;
  private final StrayRows strays;
  private final Runnable closeWithClient = this::close;
  private final Runnable afterDeclarations = this::releaseHeldRows;

  private Outbox(Selaras selaras, DataSource database, OutboxTransactions transactions) {
    this.sql =
        new SqlStatements(
            new RelayConnections(
                Objects.requireNonNull(database, "database"),
                selaras.messaging().delayedTasks().threads().handlers(),
                selaras.jobClient().unsent()::hasWaiters));
    this.selaras = selaras;
    this.transactions = Objects.requireNonNull(transactions, "transactions");
    this.table = new OutboxTable(sql);
    this.held = new HeldRows(sql, selaras.declarations(), System::nanoTime);
    this.relay = new OutboxRelay(selaras, table, new RelayLease(sql, new SleepAwareClock()), held);
    this.queries = new OutboxQueries(selaras.messaging().delayedTasks().threads());
    this.jobs = new OutboxJobs(table, queries);
    this.strays = new StrayRows(sql, queries);
  }

  /**
   * Creates an outbox and starts its relay. Neither the database nor the cluster has to be up.
   *
   * @param database the relay's pool, for the database in which the transactions run. If it is a
   *     HikariCP pool, the relay uses a copy with up to two connections. Of any other pool with
   *     several connections, it reserves one
   */
  public static Outbox start(
      Selaras selaras, DataSource database, OutboxTransactions transactions) {
    Outbox outbox = new Outbox(selaras, database, transactions);
    if (!selaras.messaging().dependents().add(outbox.closeWithClient)) {
      throw new IllegalStateException("the client is closed");
    }
    selaras.jobClient().unsent().add(outbox.jobs);
    selaras.declarations().addListener(outbox.afterDeclarations);
    outbox.relay.start();
    outbox.connect();
    return outbox;
  }

  /** Gets the relay a connection before callers can take them all. The relay reports failures. */
  private void connect() {
    queries
        .begin(sql::dialect)
        .exceptionally(any -> null)
        .completeOnTimeout(null, 1, TimeUnit.SECONDS)
        .join();
  }

  private void releaseHeldRows() {
    held.noteDeclarations();
    relay.wake();
  }

  /** Sends a message to a queue if the current transaction commits. */
  public void send(String queue, Object message) {
    send(queue, message, SendOptions.defaults());
  }

  /** Sends a message with options, which cannot include a name or a fence. */
  public void send(String queue, Object message, SendOptions options) {
    insert(
        entry(OutboxEntry.QUEUE, queue, message, options.toMessageOptions(), options.fence()),
        () -> {});
  }

  /** Publishes a message to a topic if the current transaction commits. */
  public void publish(String topic, Object message) {
    publish(topic, message, SendOptions.defaults());
  }

  /** Publishes a message with options, which cannot include a name or a fence. */
  public void publish(String topic, Object message, SendOptions options) {
    insert(
        entry(OutboxEntry.TOPIC, topic, message, options.toMessageOptions(), options.fence()),
        () -> {});
  }

  /**
   * Submits a job if the current transaction commits. The handle has the job's ID at once, and can
   * wait for the result before the job has been relayed. It does not support {@code isDuplicate}.
   */
  public JobHandle submit(String queue, Object message) {
    return submit(queue, message, JobOptions.defaults());
  }

  /** Submits a job with options, which cannot include a fence. */
  public JobHandle submit(String queue, Object message, JobOptions options) {
    OutboxEntry entry =
        entry(
            OutboxEntry.QUEUE,
            queue,
            message,
            options.toMessageOptions().deferred(),
            options.fence());
    insert(entry, jobs.addUncommitted(queue, entry.messageId()));
    return selaras.jobClient().inOutbox(queue, entry.messageId());
  }

  private OutboxEntry entry(
      String prefix,
      String name,
      Object message,
      MessageOptions options,
      Optional<LockFence> fence) {
    if (fence.isPresent()) {
      throw new IllegalArgumentException(
          "fence: the outbox may send after the lock is released; check the token in your database");
    }
    MessageOptions withContext = selaras.jobClient().interceptors().onSend(name, options);
    return OutboxEntry.of(prefix, name, selaras.jobClient().json(message), withContext);
  }

  private void insert(OutboxEntry entry, Runnable cleanup) {
    String destination = entry.destination(); // the callback must not keep the payload in memory
    String mark = held.mustWait(destination) ? held.mark() : null;
    boolean isInserted = false;
    try {
      transactions.join(
          connection -> {
            OutboxTable.insert(connection, entry, mark);
            strays.sample(connection);
            return null;
          },
          () -> {
            cleanup.run();
            if (mark != null) {
              held.noteTransaction(destination);
            }
            relay.wake(destination);
          });
      isInserted = true;
    } catch (SQLException e) {
      throw new OutboxException("the outbox cannot store the message: " + e.getMessage(), e);
    } finally {
      if (!isInserted) {
        cleanup.run();
      }
    }
  }

  /** Counts the messages in the table. */
  public OutboxStatus status() {
    return queries.call(() -> table.status(held.orphans()));
  }

  /**
   * Returns how many messages this instance has relayed to topics without subscriptions, which
   * discard them.
   */
  public long unrouted() {
    return relay.unroutedCount();
  }

  /** Returns the oldest 1,000 refused messages. Each holds up the later messages with its key. */
  public List<RefusedMessage> refused() {
    return queries.call(() -> table.refused(held.orphans()));
  }

  /** Sends a refused message again. Returns false if there is no refused message with this ID. */
  public boolean retry(long id) {
    return change(() -> table.retry(id));
  }

  /** Deletes a refused message. Returns false if there is no refused message with this ID. */
  public boolean discard(long id) {
    return change(() -> table.discard(id));
  }

  private boolean change(Callable<Boolean> statement) {
    boolean isChanged = queries.call(statement);
    relay.wake();
    return isChanged;
  }

  /**
   * Relays for up to two more seconds, and stops. Remaining rows, and any that are written later,
   * are left to another instance or the next start.
   */
  @Override
  public void close() {
    relay.close();
    selaras.jobClient().unsent().remove(jobs);
    selaras.messaging().dependents().remove(closeWithClient);
    selaras.declarations().removeListener(afterDeclarations);
    queries.close();
    sql.close();
  }
}
