package selaras.queue.dispatch;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import selaras.async.Background;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.async.Task;
import selaras.credit.SerialSteps;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.store.Polling;

/**
 * The dispatcher of this node. It passes each event to the {@link DispatchState} under a lock, and
 * carries out the effects after that. Thread-safe.
 *
 * <p>The leases that a caller's credit or send makes possible begin on that caller's thread, so
 * they share its round trip. No other event blocks its thread with a call to the store.
 */
public final class Dispatcher implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());

  /** How long a node that stops waits for its leases in flight. */
  private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(1);

  private final WorkQueue store;
  private final ReadyNotifications notifications;
  private final DispatchLimits limits;
  private final Executor threads;
  private final DispatchState state;
  private final Background timer = Background.serial();
  private final long origin = System.nanoTime();

  /** The queues that the latest regular check finds empty. Only the timer uses this field. */
  private CompletableFuture<Set<String>> checked = new CompletableFuture<>();

  private long alarmAt = Timeline.NEVER;
  private Future<?> alarm;

  /** What the thread of an event may do besides changing the state. */
  private enum Duty {
    NOTHING,
    REPORTS,
    REPORTS_AND_CALLS
  }

  /** A pool of credit. Its methods do not wait for other callers. */
  public final class Credit {
    private final Pool pool;
    private final PoolRecipient recipient;
    private final Queue<Runnable> reports = new ConcurrentLinkedQueue<>();
    private final SerialSteps reporting = new SerialSteps();

    private Credit(PoolRecipient recipient, ByteWindow window, boolean isSingleUse) {
      this.pool = new Pool(window, isSingleUse, this);
      this.recipient = recipient;
    }

    /** Adds a grant, or raises the total of the standing one. */
    public void grant(CreditGrant grant) {
      apply(Duty.REPORTS_AND_CALLS, () -> state.grant(pool, grant));
    }

    /** Asks for the last result of a grant now. */
    public void end(int id, long number) {
      apply(Duty.REPORTS, () -> state.end(pool, id, number));
    }

    /** Takes no more credit. Leases in flight are still reported. */
    public void close() {
      apply(Duty.REPORTS, () -> state.close(pool));
    }

    /** Closes at once, because the consumer has gone. Its leases in flight are handed back. */
    public void abandon() {
      apply(Duty.REPORTS, () -> state.abandon(pool));
    }

    /**
     * Reports were queued under the lock, so they keep their order whichever thread comes first.
     */
    private void reportNext() {
      reporting.execute(() -> reports.remove().run());
    }
  }

  /**
   * @param threads run the effects for which the thread of an event must not be blocked
   */
  public Dispatcher(
      WorkQueue store, ReadyNotifications notifications, DispatchLimits limits, Executor threads) {
    this.store = store;
    this.notifications = notifications;
    this.limits = limits;
    this.threads = threads;
    this.state = new DispatchState(limits);
  }

  /** Starts the regular checks. Must be called only once. */
  public void start() {
    timer.repeat(Task.WAITING_CONSUMERS, limits.poll(), this::check);
  }

  /**
   * Returns a new pool. It closes with its first grant if this node is stopping.
   *
   * @param window that of the consumer's connection
   */
  public Credit pool(PoolRecipient recipient, ByteWindow window) {
    return new Credit(recipient, window, false);
  }

  /** Returns a new pool that also closes with its first result. */
  public Credit singleUsePool(PoolRecipient recipient, ByteWindow window) {
    return new Credit(recipient, window, true);
  }

  /**
   * Takes a notification that messages may have become ready.
   *
   * @param message the id of a new message that it names, or an empty text
   */
  public void messagesReady(String queue, String message) {
    apply(Duty.NOTHING, () -> state.queues().ready(queue, message));
  }

  /** Takes a notification that a rate limit, a hold or a delay ends after this time. */
  public void messagesReadyIn(String queue, Duration time) {
    apply(Duty.NOTHING, () -> state.queues().readyIn(queue, time));
  }

  /**
   * Lets a lease follow a call that is about to store messages, in the same round trip. A consumer
   * then gets them as soon as their sender gets its response. A lease from several partitions takes
   * several round trips, which would delay the sender.
   */
  public void messagesComing(String queue, int count) {
    Optional<CallBatch> batch = CallBatch.current();
    if (batch.isPresent() && !store.isKnownAsPartitioned(queue)) {
      apply(Duty.REPORTS_AND_CALLS, () -> state.turns().coming(queue, count, batch.get()));
    }
  }

  /**
   * Returns messages that have not reached their consumer, so that others get them and the delivery
   * does not count. One that cannot be returned now is redelivered when its lease ends.
   */
  public void handBack(String queue, List<Delivery> deliveries) {
    apply(Duty.NOTHING, () -> state.queues().handBack(queue, deliveries));
  }

  /** Does the same for all messages of a result, and releases their bytes. */
  public void handBack(GrantResult result) {
    result.responses().forEach(it -> handBack(it.queue(), it.deliveries()));
    result.reservation().release();
  }

  /** Returns the bytes of the messages that are being leased, or are not written yet. */
  public synchronized long reservedBytes() {
    return state.turns().reservedBytes();
  }

  /** Runs a task after a delay, unless this node stops first. */
  public Future<?> after(Duration delay, Runnable task) {
    return timer.after(delay, () -> threads.execute(task));
  }

  private void apply(Duty duty, Runnable event) {
    List<Runnable> calls = new ArrayList<>(0);
    List<Credit> reported = new ArrayList<>(0);
    synchronized (this) {
      state.begin(System.nanoTime() - origin);
      event.run();
      state.finish().forEach(effect -> prepare(effect, calls, reported));
      setAlarm();
    }
    if (!calls.isEmpty()) {
      Runnable all =
          () ->
              CallBatch.inOneRoundTrip(() -> {
                calls.forEach(Runnable::run);
                return null;
              });
      run(all, duty == Duty.REPORTS_AND_CALLS);
    }
    reported.forEach(credit -> run(credit::reportNext, duty != Duty.NOTHING));
  }

  private void run(Runnable work, boolean isHere) {
    if (isHere) {
      work.run();
    } else {
      CallBatch.later(work, threads);
    }
  }

  private void prepare(Effect effect, List<Runnable> calls, List<Credit> reported) {
    switch (effect) {
      case LeaseCall it -> calls.add(() -> lease(it));
      case Effect.HandBack it -> calls.add(() -> returnToQueue(it));
      case Effect.Listen it -> timer.execute(() -> listen(it)); // in order, and without the lock
      case Effect.Report it -> {
        Credit credit = (Credit) it.pool().outlet;
        credit.reports.add(() -> credit.recipient.accept(resultOf(it)));
        reported.add(credit);
      }
      case Effect.Closed it -> {
        Credit credit = (Credit) it.pool().outlet;
        credit.reports.add(credit.recipient::closed);
        reported.add(credit);
      }
    }
  }

  private void listen(Effect.Listen change) {
    if (change.isWanted()) {
      notifications.listen(change.queue());
    } else {
      notifications.ignore(change.queue());
    }
  }

  private GrantResult resultOf(Effect.Report report) {
    ReservedBytes reservation =
        report.claims().isEmpty()
            ? ReservedBytes.NONE
            : () -> apply(Duty.NOTHING, () -> state.turns().release(report.claims()));
    CreditGrant grant = report.grant();
    return new GrantResult(
        grant.pool(),
        grant.number(),
        report.waited(),
        report.nextLease(),
        report.responses(),
        reservation);
  }

  private void lease(LeaseCall lease) {
    Futures.begun(
            () -> {
              lease.member.queue.check().run();
              return store.consume(lease.queue(), lease.command);
            })
        .handle((found, failure) -> {
          endLease(lease, found, failure);
          return null;
        })
        .exceptionally(bug -> {
          LOG.log(Level.ERROR, "the result of a lease was not dispatched", bug);
          return null;
        });
  }

  /** A busy queue counts as empty for a consumer that waits, since a notification follows. */
  private void endLease(LeaseCall lease, List<Delivery> found, Throwable failure) {
    Throwable why = failure == null ? null : Futures.causeOf(failure);
    Pool pool = lease.member.pool;
    if (why == null || (why instanceof QueueBusyException && lease.command.waits())) {
      List<Delivery> all = why == null ? found : List.of();
      boolean isGone = !all.isEmpty() && !((Credit) pool.outlet).recipient.isConnected();
      apply(
          Duty.REPORTS,
          () -> {
            if (isGone) {
              state.abandon(pool);
            }
            state.leased(lease, all);
          });
    } else {
      apply(Duty.REPORTS, () -> state.failed(lease, why));
    }
  }

  private void returnToQueue(Effect.HandBack messages) {
    List<LeaseCommand> commands =
        messages.deliveries().stream()
            .<LeaseCommand>map(
                it -> new LeaseCommand.HandBack(it.receipt().toString(), Optional.empty()))
            .toList();
    Futures.begun(() -> store.settleAll(messages.queue(), commands))
        .handle((outcomes, failure) -> {
          if (failure != null) {
            LOG.log(Level.DEBUG, "messages were not returned; their leases will end", failure);
          }
          apply(Duty.REPORTS, () -> state.queues().returned(messages.queue()));
          return null;
        });
  }

  private void setAlarm() {
    long next = state.nextDeadline();
    if (next < alarmAt) {
      if (alarm != null) {
        alarm.cancel(false);
      }
      alarmAt = next;
      alarm = timer.after(Duration.ofNanos(next - (System.nanoTime() - origin)), this::ring);
    }
  }

  private void ring() {
    apply(
        Duty.NOTHING,
        () -> {
          alarmAt = Timeline.NEVER;
          state.runDeadlines();
        });
  }

  /**
   * One read for all awaited queues. If it fails or is slow, their leases find out what is wrong.
   */
  private void check() {
    checked.complete(Set.of());
    var begun = new CompletableFuture<AwaitedQueues.Check>();
    apply(Duty.NOTHING, () -> begun.complete(state.beginCheck()));
    AwaitedQueues.Check check = begun.resultNow();
    if (!check.queues().isEmpty()) {
      var empty = new CompletableFuture<Set<String>>();
      checked = empty;
      empty.thenAccept(found -> apply(Duty.NOTHING, () -> state.queues().endCheck(check, found)));
      threads.execute(() ->
          Futures.begun(() -> Polling.get(() -> store.emptyAmong(check.queues())))
              .exceptionally(failure -> Set.of())
              .thenAcceptAsync(empty::complete, threads));
    }
    synchronized (this) {
      state.checkInvariants();
    }
  }

  /** Refuses new credit, and closes all pools once their leases in flight are reported. */
  @Override
  public void close() {
    apply(Duty.REPORTS, state::stop);
    long end = System.nanoTime() + CLOSE_PATIENCE.toNanos();
    while (!isQuiet() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    apply(Duty.REPORTS, state::abandonAll);
    timer.close();
  }

  private synchronized boolean isQuiet() {
    return state.isQuiet();
  }
}
