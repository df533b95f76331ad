package selaras.queue.consumer;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Places;
import selaras.access.PrincipalShare;
import selaras.async.Background;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.async.Task;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseCommand.HandBack;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.store.Polling;

/**
 * The long polls on this node, for all queues. A waiting consumer blocks no thread. Instead a few
 * threads make the {@link SharedPolls} of its queue, when a notification says that there may be
 * messages, and also at an interval.
 *
 * <p>Thread-safe. If the store does not respond, all waits for that queue fail.
 */
public final class LongPolls implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LongPolls.class.getName());

  /**
   * The number of threads for polls. A poll that finds the store busy does not block its thread.
   */
  private static final int POLL_THREADS = 4;

  /** How long a node that stops waits for its polls in flight. */
  private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(1);

  /** A later wake is cut to this, so that the timer soon forgets a queue without consumers. */
  private static final Duration MAX_WAKE = Duration.ofSeconds(5);

  private static final Duration PROBE_PATIENCE = Duration.ofMillis(250);

  private final WorkQueue queue;
  private final ReadyNotifications notifications;
  private final ConsumerLimits limits;
  private final int batchMax;
  private final Places places;
  private final Capacity ofQueue;
  private final Executor callbacks;
  private final ExecutorService polls =
      Executors.newFixedThreadPool(
          POLL_THREADS, Thread.ofPlatform().daemon().name("queue-polls-", 1).factory());
  private final Background timer = Background.serial();

  /** Changes only under its own lock, which is taken before that of a queue. */
  private final Map<String, SharedPolls> awaited = new ConcurrentHashMap<>();

  private boolean closed;

  /**
   * @param batchMax the maximum number of messages of one shared poll
   * @param share the share of the waiting consumers on this node that one principal may have
   * @param callbacks runs the callbacks of callers, so that they delay neither polls nor the timer
   */
  public LongPolls(
      WorkQueue queue,
      ReadyNotifications notifications,
      ConsumerLimits limits,
      int batchMax,
      PrincipalShare share,
      Executor callbacks) {
    this.queue = queue;
    this.notifications = notifications;
    this.limits = limits;
    this.batchMax = batchMax;
    this.places = new Places(Capacity.ofNode("waiters", limits.waitersOfNode(), share));
    this.ofQueue =
        new Capacity(
            "waiters", "for one queue on one node", limits.waitersOfQueue(), PrincipalShare.WHOLE);
    this.callbacks = callbacks;
  }

  /** Starts the polls at an interval. Must be called only once. */
  public void start() {
    timer.repeat(Task.WAITING_CONSUMERS, limits.poll(), this::pollAll);
  }

  /**
   * Consumes like {@link WorkQueue#consume}, but waits up to the given time if there is no message.
   * If other consumers on this node already wait with the same selector, this one waits behind
   * them; otherwise the queue is called at once.
   *
   * @param isConnected whether the caller is still connected; called just before the caller
   *     receives messages that it has waited for
   * @return the future outcome; cancelling it ends the wait, and a message that was already
   *     consumed for the caller then goes to another consumer
   */
  public CompletableFuture<ConsumeOutcome> consume(
      String name, Consume command, Duration wait, BooleanSupplier isConnected) {
    return consume(name, command, wait, isConnected, new CompletableFuture<>());
  }

  /** Does the same, and stops waiting early when {@code endOfWait} is completed. */
  public CompletableFuture<ConsumeOutcome> consume(
      String name,
      Consume command,
      Duration wait,
      BooleanSupplier isConnected,
      CompletionStage<?> endOfWait) {
    LongPoll waiter = new LongPoll(command.waiting(), isConnected);
    // a regular poll is then sure to follow while it waits, and no answer is remembered for it
    boolean mayTrustLine =
        command.requestId().isEmpty() && wait.compareTo(limits.poll().multipliedBy(2)) >= 0;
    SharedPolls known = awaited.get(name);
    (known == null
            ? consumeOrEmpty(name, waiter.command())
            : known.consumeFirst(waiter.command(), mayTrustLine))
        .thenAccept(
            found -> {
              if (found.isEmpty()) {
                // without the lock, since this may send the response
                join(name, waiter, wait, endOfWait).ifPresent(waiter::end);
              } else {
                deliver(name, waiter, found);
              }
            })
        .exceptionally(
            failure -> {
              waiter.fail(Futures.causeOf(failure));
              return null;
            });
    return waiter.outcome();
  }

  /**
   * Puts a watcher in the queue's line. It is woken, with no messages, when the queue may have some
   * and its turn has come. The next in line is woken unless it then calls {@link #look} at once.
   *
   * @param isSparing whether it wants fewer of the regular polls
   * @return the future outcome; cancelling it leaves the line
   */
  public CompletableFuture<ConsumeOutcome> watch(String name, Consume terms, boolean isSparing) {
    var kind = isSparing ? LongPoll.Kind.SPARING_WATCH : LongPoll.Kind.WATCH;
    LongPoll watcher = new LongPoll(kind, terms, () -> true);
    Optional<ConsumeOutcome> refusal;
    synchronized (awaited) {
      refusal = takePlace(name, watcher);
      if (refusal.isEmpty()) {
        pollsOf(name).join(watcher);
      }
    }
    refusal.ifPresent(watcher::end);
    return watcher.outcome();
  }

  /** Consumes once without waiting in line, and lets the line learn from the result. */
  public CompletableFuture<List<Delivery>> look(String name, Consume command) {
    Supplier<CompletableFuture<List<Delivery>>> call;
    synchronized (awaited) {
      call = pollsOf(name).prepareLook(command.waiting());
    }
    return call.get();
  }

  public int waitersOf(String name) {
    SharedPolls known = awaited.get(name);
    return known == null ? 0 : known.waiters();
  }

  /** Returns whether a call has left the queue empty, and nothing has been announced since. */
  public boolean isKnownEmpty(String name, Consume terms) {
    SharedPolls known = awaited.get(name);
    return known != null && known.test(terms, WaitingLine::isKnownEmpty);
  }

  /** Returns whether the queue is known to be empty, or enough calls are finding that out. */
  public boolean isCovered(String name, Consume terms) {
    SharedPolls known = awaited.get(name);
    return known != null && known.test(terms, WaitingLine::isCovered);
  }

  /** Returns whether more than a regular poll suggests that the queue has messages. */
  public boolean hasNews(String name, Consume terms) {
    SharedPolls known = awaited.get(name);
    return known != null && known.test(terms, WaitingLine::hasNews);
  }

  /** Runs a task after a delay, unless this node stops first. */
  public Future<?> after(Duration delay, Runnable task) {
    return timer.after(delay, () -> callbacks.execute(task));
  }

  /** Lets a consumer wait, or returns why it may not. */
  private Optional<ConsumeOutcome> join(
      String name, LongPoll waiter, Duration wait, CompletionStage<?> endOfWait) {
    synchronized (awaited) {
      Optional<ConsumeOutcome> refusal = takePlace(name, waiter);
      if (refusal.isEmpty()) {
        Runnable endWait = pollsOf(name).join(waiter);
        Future<?> timeout = timer.after(wait, endWait);
        waiter.whenOver(() -> timeout.cancel(false));
        endOfWait.thenRun(endWait);
      }
      return refusal;
    }
  }

  /** Takes a place for the consumer, or returns why it may not wait. */
  private Optional<ConsumeOutcome> takePlace(String name, LongPoll waiter) {
    if (closed) {
      return Optional.of(new ConsumeOutcome.NodeStops());
    }
    if (pollsOf(name).waiters() >= ofQueue.max()) {
      return Optional.of(new ConsumeOutcome.OverLimit(ofQueue.full()));
    }
    Optional<LimitReached> reached = places.take(waiter.placeOwner());
    if (reached.isEmpty()) {
      waiter.whenOver(() -> places.giveBack(waiter.placeOwner()));
    }
    return reached.map(ConsumeOutcome.OverLimit::new);
  }

  private SharedPolls pollsOf(String name) {
    if (!awaited.containsKey(name)) {
      var calls =
          new SharedPolls.Calls(
              command -> consumeOrEmpty(name, command),
              it -> trySettle(name, new HandBack(it.receipt().toString(), Optional.empty())),
              it -> deliver(name, it.waiter(), it.deliveries()));
      awaited.put(name, new SharedPolls(calls, batchMax, polls, callbacks));
      notifications.listen(name);
    }
    return awaited.get(name);
  }

  /**
   * Polls the queue for its waiting consumers. To be called when messages may have become ready.
   *
   * @param message the id of a new message that the notification names, or an empty text
   */
  public void messagesReady(String name, String message) {
    Optional.ofNullable(awaited.get(name)).ifPresent(it -> it.signal(message));
  }

  /** Polls the queue when its rate or a hold lets it deliver again. */
  public void messagesReadyIn(String name, Duration time) {
    long nanos = Math.min(time.toMillis(), MAX_WAKE.toMillis()) * 1_000_000;
    Optional.ofNullable(awaited.get(name)).ifPresent(it -> it.signalAfter(nanos, timer));
  }

  /**
   * Lets a poll for the waiting consumers follow a call that is about to store messages, in the
   * same round trip. They then get the messages as soon as their sender gets its response. A poll
   * of several partitions takes several round trips, which would delay the sender.
   */
  public void messagesComing(String name) {
    SharedPolls its = awaited.get(name);
    if (its != null && CallBatch.isActive() && !queue.isKnownAsPartitioned(name)) {
      its.pollNow();
    }
  }

  /** Polls each queue that a consumer waits for, and forgets the others. */
  private void pollAll() {
    synchronized (awaited) {
      for (String name : List.copyOf(awaited.keySet())) {
        if (awaited.get(name).removeIdleLines()) {
          awaited.remove(name);
          notifications.ignore(name);
        }
      }
    }
    // the polls of all queues share their round trips
    if (!awaited.isEmpty()) {
      polls.execute(() -> CallBatch.include(this::pollUnlessEmpty));
    }
  }

  /** If the probe fails or is slow, the polls themselves find out what is wrong. */
  private void pollUnlessEmpty() {
    Map<String, Runnable> due = new HashMap<>();
    awaited.forEach((name, its) -> its.regularPolls().ifPresent(poll -> due.put(name, poll)));
    if (due.isEmpty()) {
      return;
    }
    var empty = new CompletableFuture<Set<String>>();
    Future<?> timeout = timer.after(PROBE_PATIENCE, () -> empty.complete(Set.of()));
    List<String> names = List.copyOf(due.keySet());
    empty.thenAcceptAsync(
        skipped -> {
          timeout.cancel(false);
          due.keySet().removeAll(skipped);
          CallBatch.include(() -> due.values().forEach(Runnable::run));
        },
        polls);
    Futures.begun(() -> Polling.get(() -> queue.emptyAmong(names)))
        .exceptionally(failure -> Set.of())
        .thenAccept(empty::complete);
  }

  /**
   * Consumes messages. A busy queue counts as empty, since the call is repeated while the consumer
   * waits.
   */
  private CompletableFuture<List<Delivery>> consumeOrEmpty(String name, Consume command) {
    return queue
        .consume(name, command)
        .exceptionallyCompose(
            failure ->
                Futures.causeOf(failure) instanceof QueueBusyException
                    ? CompletableFuture.completedFuture(List.of())
                    : CompletableFuture.failedFuture(failure));
  }

  private void deliver(String name, LongPoll waiter, List<Delivery> deliveries) {
    boolean heard = waiter.end(new ConsumeOutcome.Delivered(deliveries));
    if (!heard && waiter.command().requestId().isEmpty()) {
      returnToQueue(name, deliveries);
    }
  }

  /**
   * Returns to the queue the messages that did not reach their consumer, so that other consumers
   * get them and the delivery does not count. A message that cannot be returned now is redelivered
   * when its lease ends.
   *
   * @return a future that completes, never with a failure, when each message was returned or could
   *     not be returned
   */
  public CompletableFuture<?> returnToQueue(String name, List<Delivery> deliveries) {
    SharedPolls its;
    synchronized (awaited) {
      its = pollsOf(name);
      its.beginReturn(deliveries);
    }
    return its.finishReturn(deliveries);
  }

  /** Tries once to settle a message. The result is whether the queue has responded. */
  public CompletableFuture<Boolean> trySettle(String name, LeaseCommand command) {
    return Futures.begun(() -> queue.settle(name, command))
        .handle(
            (outcome, failure) -> {
              if (failure != null) {
                LOG.log(Level.DEBUG, "a message was not settled; its lease will end", failure);
              }
              return failure == null;
            });
  }

  /** Refuses new waits, and ends the present ones once the polls in flight have delivered. */
  @Override
  public void close() {
    synchronized (awaited) {
      closed = true;
      awaited.values().forEach(SharedPolls::stop);
    }
    long end = System.nanoTime() + CLOSE_PATIENCE.toNanos();
    while (!awaited.values().stream().allMatch(SharedPolls::isQuiet)
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    for (SharedPolls its : awaited.values()) {
      its.removeWaiters().forEach(waiter -> waiter.end(new ConsumeOutcome.NodeStops()));
    }
    timer.close();
    polls.shutdown();
  }
}
