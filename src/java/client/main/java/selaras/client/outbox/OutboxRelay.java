package selaras.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.client.Selaras;
import selaras.client.http.Backoff;
import selaras.client.http.DelayedTasks;
import selaras.client.http.LogLimit;

/**
 * The thread that moves committed rows to the cluster. It does all the database work, and starts a
 * {@link Shipment} per destination, so that a slow destination delays no other.
 */
final class OutboxRelay {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final Duration POLL = Duration.ofSeconds(1);

  /** Other instances leave their rows to the holder of the lease, and cannot wake it. */
  private static final Duration POLL_WHILE_SENDING = Duration.ofMillis(100);

  private static final Duration AFTER_COLLISION = Duration.ofMillis(2);
  private static final Duration DRAIN = Duration.ofSeconds(2);

  private final Selaras selaras;
  private final DelayedTasks tasks;
  private final OutboxTable table;
  private final RelayLease lease;
  private final HeldRows held;
  private final RelayBacklogs backlogs;
  private final UnroutedMessages unrouted;
  private final Thread thread;
  private final RelayDestinations destinations = new RelayDestinations();
  private final PartitionBypasses bypasses = new PartitionBypasses();
  private final Queue<Shipment> finished = new ConcurrentLinkedQueue<>();
  private final Semaphore wakeups = new Semaphore(0);
  private final AtomicBoolean expectsRows = new AtomicBoolean();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Backoff afterFailure = new Backoff(Duration.ofMillis(100), POLL);
  private final LogLimit failures = new LogLimit();
  private final LogLimit obstacles = new LogLimit();
  private final LogLimit refusals = new LogLimit();
  private volatile boolean isUsed;
  private volatile long drainUntil;
  private boolean isCutOff;

  /** Where the last scan ran out of capacity, so that all destinations get their turn. */
  private String resumeAfter = "";

  OutboxRelay(Selaras selaras, OutboxTable table, RelayLease lease, HeldRows held) {
    this.selaras = selaras;
    this.tasks = selaras.messaging().delayedTasks();
    this.table = table;
    this.lease = lease;
    this.held = held;
    this.backlogs = new RelayBacklogs(table);
    this.unrouted = new UnroutedMessages(selaras.messaging().transport());
    this.thread = tasks.threads().newThread("selaras-outbox", this::run);
  }

  void start() {
    thread.start();
  }

  long unroutedCount() {
    return unrouted.count();
  }

  /** Reports a new row. A busy destination is scanned anyway when its shipment ends. */
  void wake(String destination) {
    isUsed = true;
    if (!destinations.isBusy(destination)) {
      wake();
    }
  }

  void wake() {
    if (!expectsRows.getAndSet(true)) {
      wakeups.release();
    }
  }

  private void run() {
    try {
      boolean isLast = false;
      while (!isLast && !tasks.isClosed()) {
        Duration poll = destinations.isIdle() ? POLL : POLL_WHILE_SENDING;
        if (wakeups.tryAcquire(destinations.untilNextDue(poll).toNanos(), TimeUnit.NANOSECONDS)) {
          wakeups.drainPermits();
        }
        boolean isClosing = closing.getCount() == 0;
        Duration rest = tryStep();
        boolean isDrained = destinations.isIdle() && !expectsRows.get();
        isLast = isClosing && (isDrained || !rest.isZero() || System.nanoTime() - drainUntil > 0);
        closing.await(rest.toNanos(), TimeUnit.NANOSECONDS);
      }
      lease.release();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (SQLException e) {
      LOG.log(Level.DEBUG, "The outbox's lease is left to expire", e);
    }
  }

  /** Returns how long the relay has to rest, even if it is woken. */
  private Duration tryStep() {
    try {
      Duration rest = step();
      afterFailure.reset();
      return rest;
    } catch (SQLException | RuntimeException | Error e) {
      lease.restartWatch();
      held.restartWatch();
      boolean awaitsMigration = !isUsed && SqlDialect.isMissingTable(e);
      if (!awaitsMigration && failures.allows(System.nanoTime())) {
        LOG.log(Level.WARNING, "The outbox cannot use its database, and keeps trying", e);
      }
      wakeups.release();
      return afterFailure.next();
    }
  }

  private Duration step() throws SQLException {
    boolean isExpecting = expectsRows.getAndSet(false);
    recordFinished();
    bypasses.expire(destinations::isBusy);
    backlogs.expire();
    if (held.review()) {
      wake();
    }
    if (!lease.renew()) {
      // shipments of a lost lease must end first, or a new lease would revive their stale rows
      if (!destinations.isIdle() || !(isExpecting || hasDueRows())) {
        return Duration.ZERO;
      }
      if (!lease.acquire()) {
        return AFTER_COLLISION;
      }
    }
    if (!isCutOff) {
      startShipments();
    }
    return destinations.isIdle() ? release() : Duration.ZERO;
  }

  private Duration release() throws SQLException {
    lease.release();
    if (isCutOff) {
      isCutOff = false;
      return POLL; // lets an instance that can reach the cluster take over
    }
    if (hasDueRows()) {
      wake(); // another instance may have committed them and found the lease taken
    }
    return Duration.ZERO;
  }

  private boolean hasDueRows() throws SQLException {
    return !new OutboxScan(table, bypasses, "").next(this::isDue).isEmpty();
  }

  /** Events from an earlier run may be meant for subscriptions that are still being declared. */
  private boolean isDue(String destination) {
    return destinations.isDue(destination)
        && !(OutboxEntry.isTopic(destination) && held.mustWait(destination));
  }

  private void startShipments() throws SQLException {
    boolean isResumed = !resumeAfter.isEmpty();
    OutboxScan scan = new OutboxScan(table, bypasses, resumeAfter);
    while (destinations.hasCapacity()) {
      List<OutboxRow> rows = scan.next(this::isDue);
      if (rows.isEmpty()) {
        resumeAfter = "";
        if (isResumed) {
          wake();
        }
        return;
      }
      resumeAfter = rows.get(0).destination();
      long cursor = bypasses.cursor(resumeAfter);
      Shipment shipment = cursor > 0 ? bypassing(rows, cursor) : oldestOrExpress(rows);
      if (!lease.renew()) {
        return;
      }
      tasks.executor().execute(() -> ship(shipment));
      destinations.begin(shipment.destination);
      if (cursor == 0 && !shipment.isExpress) {
        backlogs.survey(shipment, rows.size());
      }
    }
  }

  private Shipment bypassing(List<OutboxRow> rows, long cursor) throws SQLException {
    Shipment shipment = new Shipment(selaras, rows.get(0).destination(), table.load(rows));
    shipment.bypass(table.waitingKeys(rows, cursor));
    return shipment;
  }

  private Shipment oldestOrExpress(List<OutboxRow> oldest) throws SQLException {
    String destination = oldest.get(0).destination();
    List<OutboxRow> express = backlogs.express(destination);
    Shipment shipment =
        new Shipment(selaras, destination, table.load(express.isEmpty() ? oldest : express));
    shipment.isExpress = !express.isEmpty();
    return shipment;
  }

  private void ship(Shipment shipment) {
    try {
      shipment.run(lease);
      unrouted.check(shipment);
    } finally {
      finished.add(shipment);
      wakeups.release();
    }
  }

  /** Keeps a shipment until the database has its outcome, so that an outage repeats no send. */
  private void recordFinished() throws SQLException {
    for (Shipment shipment = finished.peek(); shipment != null; shipment = finished.peek()) {
      table.delete(shipment.sent);
      for (var refusal : shipment.refused.entrySet()) {
        table.refuse(refusal.getKey(), refusal.getValue());
        warn(
            refusals,
            shipment,
            "row "
                + refusal.getKey().id()
                + " must be retried or discarded: "
                + refusal.getValue());
      }
      if (shipment.obstacle != null) {
        warn(obstacles, shipment, "it keeps trying: " + shipment.obstacle);
      } else if (shipment.hasFullPartition && shipment.isComplete() && !shipment.isExpress) {
        warn(obstacles, shipment, "it keeps trying the messages for a full partition");
        bypasses.advance(shipment);
      }
      isCutOff |= shipment.isCutOff;
      backlogs.end(shipment);
      destinations.end(finished.remove());
    }
  }

  private static void warn(LogLimit limit, Shipment shipment, String detail) {
    if (limit.allows(System.nanoTime())) {
      LOG.log(Level.WARNING, "The outbox cannot send to " + shipment.destination + "; " + detail);
    }
  }

  /** Does not interrupt the thread, since that would close the files of an embedded database. */
  void close() {
    drainUntil = System.nanoTime() + DRAIN.toNanos();
    closing.countDown();
    wakeups.release();
    try {
      thread.join(DRAIN.multipliedBy(2).toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
