package selaras.queue.consumer;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import selaras.access.Capacity;
import selaras.access.Places;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.async.RepeatedTask;
import selaras.async.Together;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.StandbyException;
import selaras.selector.Selector;
import selaras.store.RequestSupersededException;

/**
 * The long polls on this node, for all queues. A waiting consumer blocks no thread. Instead a few
 * threads make consume calls for the waiting consumers. Such a call is a shared poll. There is one
 * at a time for each queue and selector, so that no selector keeps a message or a notification from
 * the other consumers. It begins when a notification says that there may be messages, and also at
 * an interval.
 *
 * <p>A consumer that asks again must not overtake the messages that were taken for it. So a wait
 * ends only after the poll that is in flight for it, and no poll begins while messages of the queue
 * are on their way back.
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

  private final WorkQueue queue;
  private final ReadyNotifications notifications;
  private final ConsumerLimits limits;
  private final int batchMax;
  private final Places places;
  private final Executor callbacks;
  private final ExecutorService polls =
      Executors.newFixedThreadPool(
          POLL_THREADS, Thread.ofPlatform().daemon().name("queue-polls-", 1).factory());
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("queue-waits").factory());

  /** Guards all waiting lines. No thread blocks while it holds this lock. */
  private final Object lock = new Object();

  private final Map<String, Map<Wish, WaitingLine>> lines = new HashMap<>();

  /** The number of calls in flight that return messages, of each queue that has some. */
  private final Map<String, Integer> returning = new HashMap<>();

  private final CompletableFuture<Void> quietAfterClose = new CompletableFuture<>();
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
    this.callbacks = callbacks;
    timer.setRemoveOnCancelPolicy(true);
  }

  /** Starts the polls at an interval. Must be called only once. */
  public void start() {
    RepeatedTask.every(limits.poll(), "the poll for waiting consumers", this::pollAll, timer);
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
    LineState state = state(name, command, wait);
    (state.consumesFirst()
            ? consumeOrEmpty(name, waiter.command())
            : CompletableFuture.completedFuture(List.<Delivery>of()))
        .thenAccept(found -> deliverOrJoin(name, waiter, found, state, wait))
        .thenRun(() -> endOfWait.thenRun(() -> endWait(name, waiter)))
        .exceptionally(failure -> fail(waiter, failure));
    return waiter.outcome();
  }

  private void deliverOrJoin(
      String name, LongPoll waiter, List<Delivery> found, LineState state, Duration wait) {
    if (state.line() != null && state.consumesFirst()) {
      synchronized (lock) {
        state.line().consumed(state.signals(), found);
      }
    }
    if (found.isEmpty()) {
      join(name, waiter, wait);
    } else {
      deliver(name, waiter, found);
    }
  }

  /**
   * The state of a waiting line before a consume call; {@code line} is null if there is no line.
   */
  private record LineState(WaitingLine line, boolean consumesFirst, long signals) {}

  /** What the consumers of one line share. One that holds groups waits for messages of its own. */
  private record Wish(Optional<Selector> selector, Optional<ConsumerName> holder) {
    static final Wish ANY = new Wish(Optional.empty(), Optional.empty());

    static Wish of(Consume command) {
      return new Wish(
          command.selector(),
          command.consumer().filter(any -> command.holdsGroups()).map(Consume.Named::name));
    }
  }

  private Map<Wish, WaitingLine> linesOf(String name) {
    return lines.getOrDefault(name, Map.of());
  }

  /**
   * A consumer that has just emptied the queue would only find it empty. It does without that call
   * if a regular poll is sure to follow while it waits, and no answer may be remembered for it.
   */
  private LineState state(String name, Consume command, Duration wait) {
    boolean mayTrustLine =
        command.requestId().isEmpty() && wait.compareTo(limits.poll().multipliedBy(2)) >= 0;
    synchronized (lock) {
      WaitingLine line = linesOf(name).get(Wish.of(command));
      boolean isFree = !returning.containsKey(name);
      if (line == null) {
        return new LineState(null, isFree, 0);
      }
      boolean isNeedless = mayTrustLine && line.isJustEmptied();
      return new LineState(line, isFree && line.isIdle() && !isNeedless, line.signals());
    }
  }

  private void join(String name, LongPoll waiter, Duration wait) {
    Optional<ConsumeOutcome> refusal;
    synchronized (lock) {
      refusal = takePlace(name, waiter);
      if (refusal.isEmpty()) {
        if (!lines.containsKey(name)) {
          lines.put(name, new HashMap<>());
          notifications.listen(name);
        }
        WaitingLine line =
            lines
                .get(name)
                .computeIfAbsent(
                    Wish.of(waiter.command()), any -> new WaitingLine(System::nanoTime));
        line.join(waiter);
        scheduleTimeout(name, wait, line, waiter);
        pollIfDue(name, line);
      }
    }
    // without the lock, since this may send the response
    refusal.ifPresent(waiter::end);
  }

  /** Takes a place for the consumer, or returns why it may not wait. */
  private Optional<ConsumeOutcome> takePlace(String name, LongPoll waiter) {
    if (closed) {
      return Optional.of(new ConsumeOutcome.NodeStops());
    }
    if (linesOf(name).values().stream().mapToInt(WaitingLine::size).sum()
        >= limits.waitersOfQueue()) {
      var ofQueue =
          new Capacity(
              "waiters",
              "for one queue on one node",
              limits.waitersOfQueue(),
              PrincipalShare.WHOLE);
      return Optional.of(new ConsumeOutcome.OverLimit(ofQueue.full()));
    }
    return places.take(waiter.placeOwner()).map(ConsumeOutcome.OverLimit::new);
  }

  private void scheduleTimeout(String name, Duration wait, WaitingLine line, LongPoll waiter) {
    Future<?> end =
        timer.schedule(() -> endWait(name, waiter), wait.toMillis(), TimeUnit.MILLISECONDS);
    waiter.whenOver(
        () -> {
          end.cancel(false);
          places.giveBack(waiter.placeOwner());
          leave(line, waiter);
        });
  }

  private void endWait(String name, LongPoll waiter) {
    synchronized (lock) {
      WaitingLine line = linesOf(name).get(Wish.of(waiter.command()));
      if (!closed && line != null && !line.endsAfterPoll(waiter) && line.leave(waiter)) {
        timeOut(waiter);
      }
    }
  }

  private void timeOut(LongPoll waiter) {
    callbacks.execute(() -> waiter.end(new ConsumeOutcome.Delivered(List.of())));
  }

  private void leave(WaitingLine line, LongPoll waiter) {
    synchronized (lock) {
      line.leave(waiter);
    }
  }

  /**
   * Polls the queue for its waiting consumers. To be called when messages may have become ready.
   *
   * @param message the id of a new message that the notification names, or an empty text
   */
  public void messagesReady(String name, String message) {
    synchronized (lock) {
      for (WaitingLine line : linesOf(name).values()) {
        line.signal(message);
        pollIfDue(name, line);
      }
    }
  }

  /**
   * Lets a poll for the waiting consumers follow a call that is about to store messages, in the
   * same round trip. They then get the messages as soon as their sender gets its response.
   */
  public void messagesComing(String name) {
    if (!Together.isActive()) {
      return;
    }
    List<Runnable> begun = new ArrayList<>();
    synchronized (lock) {
      WaitingLine line = mayPoll(name) ? linesOf(name).get(Wish.ANY) : null;
      if (line != null) {
        line.signal();
        line.begin(batchMax).ifPresent(poll -> begun.add(() -> startPoll(name, line, poll)));
      }
    }
    begun.forEach(Runnable::run);
  }

  /**
   * Polls each queue that a consumer waits for, and removes the waiting lines of the other queues.
   */
  private void pollAll() {
    List<String> awaited = new ArrayList<>();
    synchronized (lock) {
      lines
          .entrySet()
          .removeIf(
              entry -> {
                entry.getValue().values().removeIf(WaitingLine::isIdle);
                if (entry.getValue().isEmpty()) {
                  notifications.ignore(entry.getKey());
                  return true;
                }
                awaited.add(entry.getKey());
                return false;
              });
    }
    awaited.forEach(name -> messagesReady(name, ""));
  }

  private boolean mayPoll(String name) {
    return !closed && !returning.containsKey(name);
  }

  private void pollIfDue(String name, WaitingLine line) {
    synchronized (lock) {
      if (mayPoll(name)) {
        line.begin(batchMax)
            .ifPresent(poll -> Together.later(() -> startPoll(name, line, poll), polls));
      }
    }
  }

  private void startPoll(String name, WaitingLine line, WaitingLine.SharedPoll poll) {
    consumeOrEmpty(name, poll.command())
        .thenAccept(deliveries -> endPoll(name, line, poll, deliveries))
        .exceptionally(
            failure ->
                Futures.causeOf(failure) instanceof RequestSupersededException
                        || Futures.causeOf(failure) instanceof StandbyException
                    ? failAlone(name, line, poll, failure)
                    : fail(line, failure));
  }

  /** Fails only the consumers for which a poll was made. The others of the line wait on. */
  private Void failAlone(
      String name, WaitingLine line, WaitingLine.SharedPoll poll, Throwable failure) {
    List<LongPoll> refused;
    synchronized (lock) {
      refused = line.refuse(poll);
      noteIfQuiet();
    }
    refused.forEach(waiter -> callbacks.execute(() -> fail(waiter, failure)));
    pollIfDue(name, line);
    return null;
  }

  private void endPoll(
      String name, WaitingLine line, WaitingLine.SharedPoll poll, List<Delivery> deliveries) {
    dropDisconnected(line, poll, deliveries.size());
    WaitingLine.Found found;
    List<LongPoll> overdue;
    synchronized (lock) {
      found = line.end(poll, deliveries);
      overdue = line.removeOverdue();
      beginReturn(name, found.left());
      noteIfQuiet();
    }
    for (WaitingLine.Handed it : found.handed()) {
      Together.later(() -> deliver(name, it.waiter(), it.deliveries()), callbacks);
    }
    finishReturn(name, found.left()).thenRun(() -> overdue.forEach(this::timeOut));
    pollIfDue(name, line);
  }

  /** Lets the consumers behind one that has gone move up, before the messages are assigned. */
  private void dropDisconnected(WaitingLine line, WaitingLine.SharedPoll poll, int messages) {
    Set<LongPoll> asked = new HashSet<>();
    for (boolean hasDropped = messages > 0; hasDropped; ) {
      List<LongPoll> receivers;
      synchronized (lock) {
        receivers = line.receivers(poll, messages);
      }
      hasDropped = false;
      for (LongPoll waiter : receivers) {
        hasDropped |= asked.add(waiter) && waiter.cancelIfDisconnected();
      }
    }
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
    synchronized (lock) {
      beginReturn(name, deliveries);
    }
    return finishReturn(name, deliveries);
  }

  private void beginReturn(String name, List<Delivery> deliveries) {
    if (!deliveries.isEmpty()) {
      returning.merge(name, 1, Integer::sum);
    }
  }

  private CompletableFuture<?> finishReturn(String name, List<Delivery> deliveries) {
    if (deliveries.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return Futures.all(deliveries.stream().map(it -> returnToQueue(name, it)).toList())
        .thenRun(
            () -> {
              synchronized (lock) {
                returning.computeIfPresent(name, (any, calls) -> calls == 1 ? null : calls - 1);
                noteIfQuiet();
              }
              messagesReady(name, "");
            });
  }

  private CompletableFuture<Boolean> returnToQueue(String name, Delivery delivery) {
    LeaseCommand command =
        new LeaseCommand.HandBack(delivery.receipt().toString(), Optional.empty());
    return trySettle(name, command);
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

  private Void fail(LongPoll waiter, Throwable failure) {
    waiter.fail(Futures.causeOf(failure));
    return null;
  }

  private Void fail(WaitingLine line, Throwable failure) {
    List<LongPoll> all;
    synchronized (lock) {
      all = line.fail();
      noteIfQuiet();
    }
    all.forEach(waiter -> callbacks.execute(() -> fail(waiter, failure)));
    return null;
  }

  private void noteIfQuiet() {
    if (closed
        && returning.isEmpty()
        && lines.values().stream()
            .flatMap(its -> its.values().stream())
            .noneMatch(WaitingLine::isPolling)) {
      quietAfterClose.complete(null);
    }
  }

  /** Refuses new waits, and ends the present ones once the polls in flight have delivered. */
  @Override
  public void close() {
    synchronized (lock) {
      closed = true;
      noteIfQuiet();
    }
    quietAfterClose
        .completeOnTimeout(null, CLOSE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    List<LongPoll> all = new ArrayList<>();
    synchronized (lock) {
      lines.values().stream()
          .flatMap(its -> its.values().stream())
          .forEach(line -> all.addAll(line.clear()));
    }
    all.forEach(waiter -> waiter.end(new ConsumeOutcome.NodeStops()));
    timer.shutdownNow();
    polls.shutdown();
  }
}
