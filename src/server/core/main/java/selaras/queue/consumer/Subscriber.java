package selaras.queue.consumer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.PoolRecipient;
import selaras.queue.dispatch.PooledQueue;
import selaras.queue.dispatch.ReservedBytes;

/**
 * Serves an event stream from a standing grant of the {@link Dispatcher}. Its client cannot send
 * credit, so the total is raised whenever a message is settled, on any node, or its lease ends.
 *
 * <p>One thread takes the messages. Those that were sent but not acknowledged are redelivered when
 * their lease ends, even if the client disconnects earlier, since it may still be working on them.
 */
public final class Subscriber implements PoolRecipient, AutoCloseable {
  private static final Duration GRANT_WAIT = Duration.ofMinutes(1);

  /**
   * A machine that has lost power does not close its connection, and would turn every message into
   * a dead letter. So a client counts as dead if leases end this often without a receipt being
   * used.
   */
  private static final int MAX_EXPIRIES_IN_A_ROW = 2;

  /**
   * The options of a stream.
   *
   * @param terms whose maximum is that of the unacknowledged messages
   * @param queueVisibility supplies the lease time if the terms have none; it may change
   */
  public record Options(String queue, Consume terms, Supplier<Duration> queueVisibility) {}

  private final Dispatcher dispatcher;
  private final Settlements settlements;
  private final Options options;
  private final BooleanSupplier isConnected;
  private final Dispatcher.Credit pool;
  private final Deque<GrantResult> results = new ArrayDeque<>();

  /** The unsettled messages, by the ID of their delivery. */
  private final Map<String, Long> leaseEnds = new HashMap<>();

  private int expiriesInARow;
  private boolean isClosed;

  /** The number of the latest grant, its total or 0 if it has ended, and what it has brought. */
  private long number;

  private int total;
  private int received;

  /** That of the latest messages, which are written before the next ones are taken. */
  private ReservedBytes unwritten = ReservedBytes.NONE;

  public Subscriber(
      Dispatcher dispatcher,
      Settlements settlements,
      Options options,
      BooleanSupplier isConnected) {
    this.dispatcher = dispatcher;
    this.settlements = settlements;
    this.options = options;
    this.isConnected = isConnected;
    this.pool = dispatcher.pool(this, new ByteWindow());
  }

  /** Returns the next messages, or none if there are none within the given time. */
  public ConsumeOutcome next(Duration atMost) throws InterruptedException {
    unwritten.release();
    unwritten = ReservedBytes.NONE;
    long end = System.nanoTime() + atMost.toNanos();
    Optional<ConsumeOutcome> outcome;
    do {
      moreCredit().ifPresent(pool::grant); // without the lock, since it leases on this thread
      outcome = awaitChange(end);
    } while (outcome.isEmpty());
    return outcome.get();
  }

  private synchronized Optional<CreditGrant> moreCredit() {
    if (total == 0) {
      received = 0;
    }
    if (!lacksCredit()) {
      return Optional.empty();
    }
    number += total == 0 ? 1 : 0;
    total = received + options.terms().max() - leaseEnds.size();
    Consume terms = options.terms().watchedBy(settlements.watcher()).waiting();
    return Optional.of(
        CreditGrant.standing(number, total, GRANT_WAIT, PooledQueue.sole(options.queue(), terms)));
  }

  private boolean lacksCredit() {
    long now = System.nanoTime();
    List<String> over =
        leaseEnds.keySet().stream().filter(it -> leaseEnds.get(it) - now <= 0).toList();
    over.forEach(this::forget);
    expiriesInARow += over.isEmpty() ? 0 : 1;
    int unspent = total == 0 ? 0 : total - received;
    return results.isEmpty()
        && expiriesInARow < MAX_EXPIRIES_IN_A_ROW
        && unspent + leaseEnds.size() < options.terms().max();
  }

  /** Returns empty if more credit may be due. */
  @SuppressWarnings("WaitNotInLoop") // the caller loops
  private synchronized Optional<ConsumeOutcome> awaitChange(long end) throws InterruptedException {
    long now = System.nanoTime();
    if (isClosed || expiriesInARow >= MAX_EXPIRIES_IN_A_ROW) {
      return Optional.of(new ConsumeOutcome.NodeStops());
    } else if (!results.isEmpty()) {
      unwritten = results.peek().reservation();
      return Optional.of(ConsumeOutcome.of(results.remove()));
    } else if (end - now <= 0) {
      return Optional.of(ConsumeOutcome.Delivered.NOTHING);
    } else if (!lacksCredit() && expiriesInARow < MAX_EXPIRIES_IN_A_ROW) {
      long nanos =
          leaseEnds.values().stream().mapToLong(it -> it - now).reduce(end - now, Math::min);
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    }
    return Optional.empty();
  }

  @Override
  public void accept(GrantResult result) {
    Duration lease = options.terms().visibility().orElseGet(options.queueVisibility());
    if (!add(result, System.nanoTime() + lease.toNanos())) {
      dispatcher.handBack(result);
    }
  }

  private synchronized boolean add(GrantResult result, long leaseEnd) {
    if (!isClosed) {
      for (Delivery delivery : result.responses().getFirst().deliveries()) {
        leaseEnds.put(settlements.watch(delivery, this), leaseEnd);
        received++;
      }
      total = result.nextLease() == 0 ? 0 : total;
      results.add(result);
      notifyAll();
    }
    return !isClosed;
  }

  /**
   * @param leaseMillis how long the message stays leased; 0 if it is settled
   */
  synchronized void receiptUsed(String deliveryId, long leaseMillis) {
    expiriesInARow = 0;
    if (leaseMillis > 0) {
      leaseEnds.replace(deliveryId, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(leaseMillis));
    } else {
      forget(deliveryId);
    }
    notifyAll();
  }

  private void forget(String deliveryId) {
    leaseEnds.remove(deliveryId);
    settlements.forget(deliveryId);
  }

  /** Returns whether the message is still leased and not settled. */
  public synchronized boolean isHeld(Delivery delivery) {
    Long end = leaseEnds.get(Settlements.deliveryId(delivery));
    return end != null && end - System.nanoTime() > 0;
  }

  /** Returns unsent messages to the queue, so that other consumers get them at once. */
  public void unsent(List<Delivery> deliveries) {
    dispatcher.handBack(options.queue(), deliveries);
  }

  @Override
  public boolean isConnected() {
    return isConnected.getAsBoolean();
  }

  @Override
  public synchronized void closed() {
    isClosed = true;
    notifyAll();
  }

  @Override
  public void close() {
    List<GrantResult> untaken;
    synchronized (this) {
      isClosed = true;
      untaken = List.copyOf(results);
      results.clear();
      List.copyOf(leaseEnds.keySet()).forEach(this::forget);
    }
    pool.abandon();
    untaken.forEach(dispatcher::handBack);
    unwritten.release();
  }
}
