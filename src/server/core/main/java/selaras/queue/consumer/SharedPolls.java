package selaras.queue.consumer;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import selaras.async.Background;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.consumer.WaitingLine.SharedPoll;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.StandbyException;
import selaras.selector.Selector;
import selaras.store.RequestSupersededException;

/**
 * Makes the consume calls for the consumers that wait on this node for one queue. There is one poll
 * at a time for each selector, so that no selector keeps a message or a notification from the other
 * consumers.
 *
 * <p>A consumer that asks again must not overtake the messages that were taken for it. So a wait
 * ends only after the poll that is in flight for it, and no poll begins while messages are on their
 * way back to the queue.
 *
 * <p>Thread-safe. No thread blocks or calls a consumer while it holds the lock.
 */
final class SharedPolls {
  /**
   * @param handBack returns a message to the queue, and never fails
   * @param deliver gives a consumer its messages
   */
  record Calls(
      Function<Consume, CompletableFuture<List<Delivery>>> consume,
      Function<Delivery, CompletableFuture<Boolean>> handBack,
      Consumer<WaitingLine.Handed> deliver) {}

  /** What the consumers of one line share. One that holds groups waits for messages of its own. */
  private record LineKey(Optional<Selector> selector, Optional<ConsumerName> holder) {
    static final LineKey PLAIN = new LineKey(Optional.empty(), Optional.empty());

    static LineKey of(Consume command) {
      return new LineKey(
          command.selector(),
          command
              .caller()
              .consumer()
              .filter(any -> command.holdsGroups())
              .map(Consume.Named::name));
    }
  }

  private final Calls calls;
  private final int batchMax;
  private final Executor threads;
  private final Executor callbacks;
  private final Map<LineKey, WaitingLine> lines = new HashMap<>();
  private int returnsInFlight;
  private boolean isStopped;
  private ScheduledFuture<?> wake;

  SharedPolls(Calls calls, int batchMax, Executor threads, Executor callbacks) {
    this.calls = calls;
    this.batchMax = batchMax;
    this.threads = threads;
    this.callbacks = callbacks;
  }

  /**
   * Makes the first call for a new consumer, unless it has to wait behind others.
   *
   * @param mayTrustLine whether it does without the call if the queue was emptied a moment ago
   */
  CompletableFuture<List<Delivery>> consumeFirst(Consume command, boolean mayTrustLine) {
    WaitingLine line;
    long signals;
    synchronized (this) {
      line = lines.get(LineKey.of(command));
      if (returnsInFlight > 0
          || (line != null && (!line.isIdle() || (mayTrustLine && line.isJustEmptied())))) {
        return CompletableFuture.completedFuture(List.of());
      }
      signals = line == null ? 0 : line.signals();
    }
    CompletableFuture<List<Delivery>> answer = calls.consume.apply(command);
    return line == null ? answer : answer.thenApply(found -> noteResult(line, signals, found));
  }

  private synchronized List<Delivery> noteResult(
      WaitingLine line, long signals, List<Delivery> found) {
    line.consumed(signals, found);
    return found;
  }

  synchronized boolean test(Consume command, Predicate<WaitingLine> condition) {
    WaitingLine line = lines.get(LineKey.of(command));
    return line != null && condition.test(line);
  }

  /**
   * Prepares a call that a watcher makes by itself. It finds nothing while messages are on their
   * way back, since it would overtake them.
   *
   * @return makes the call, which has to happen without any lock
   */
  synchronized Supplier<CompletableFuture<List<Delivery>>> prepareLook(Consume command) {
    if (returnsInFlight > 0 || isStopped) {
      return () -> CompletableFuture.completedFuture(List.of());
    }
    WaitingLine line = lineOf(command);
    long signals = line.beginLook();
    return () ->
        Futures.begun(() -> calls.consume.apply(command))
            .whenComplete((found, failure) -> endLook(line, signals, Optional.ofNullable(found)));
  }

  private synchronized void endLook(
      WaitingLine line, long signals, Optional<List<Delivery>> found) {
    line.endLook(signals, found);
    pollIfDue(line);
  }

  private WaitingLine lineOf(Consume command) {
    return lines.computeIfAbsent(LineKey.of(command), any -> new WaitingLine(System::nanoTime));
  }

  synchronized int waiters() {
    return lines.values().stream().mapToInt(WaitingLine::size).sum();
  }

  /** Lets a consumer wait. Returns the action that ends its wait without messages. */
  synchronized Runnable join(LongPoll waiter) {
    WaitingLine line = lineOf(waiter.command());
    line.join(waiter);
    waiter.whenOver(() -> leave(line, waiter));
    pollIfDue(line);
    return () -> endWait(line, waiter);
  }

  private synchronized void leave(WaitingLine line, LongPoll waiter) {
    if (line.leave(waiter)) {
      pollIfDue(line); // a watcher at the front may have kept a poll from beginning
    }
  }

  private synchronized void endWait(WaitingLine line, LongPoll waiter) {
    if (!isStopped && !line.endsAfterPoll(waiter) && line.leave(waiter)) {
      timeOut(waiter);
    }
  }

  private void timeOut(LongPoll waiter) {
    callbacks.execute(() -> waiter.end(new ConsumeOutcome.Delivered(List.of())));
  }

  /** Takes a notification, which may name a new message. */
  synchronized void signal(String message) {
    for (WaitingLine line : lines.values()) {
      line.signal(message);
      pollIfDue(line);
    }
  }

  /**
   * Makes the regular polls that are due, and returns those that only a queue with messages needs.
   */
  synchronized Optional<Runnable> regularPolls() {
    Map<Boolean, List<WaitingLine>> byRest =
        lines.values().stream()
            .filter(WaitingLine::countInterval)
            .collect(Collectors.partitioningBy(WaitingLine::mayRest));
    poll(byRest.get(false));
    return Optional.of(byRest.get(true)).filter(it -> !it.isEmpty()).map(it -> () -> poll(it));
  }

  private synchronized void poll(List<WaitingLine> some) {
    for (WaitingLine line : some) {
      line.regularPoll();
      pollIfDue(line);
    }
  }

  /** Keeps only the earliest time, since the poll at that time learns the next one. */
  synchronized void signalAfter(long nanos, Background timer) {
    long left = wake == null ? 0 : wake.getDelay(TimeUnit.NANOSECONDS);
    if (!isStopped && (left <= 0 || nanos < left)) {
      if (left > 0) {
        wake.cancel(false);
      }
      wake = timer.after(Duration.ofNanos(nanos), () -> signal(""));
    }
  }

  /** Begins a poll for the consumers without a selector, in the thread of the caller. */
  void pollNow() {
    WaitingLine line;
    Optional<SharedPoll> begun = Optional.empty();
    synchronized (this) {
      line = lines.get(LineKey.PLAIN);
      if (line != null) {
        line.expectMessage();
        begun = beginIfDue(line);
      }
    }
    begun.ifPresent(poll -> startPoll(line, poll));
    if (line != null) {
      wakeInTurn(line, beginWake(line));
    }
  }

  private synchronized Optional<SharedPoll> beginIfDue(WaitingLine line) {
    return isStopped || returnsInFlight > 0 ? Optional.empty() : line.begin(batchMax);
  }

  private void pollIfDue(WaitingLine line) {
    beginIfDue(line).ifPresent(poll -> CallBatch.later(() -> startPoll(line, poll), threads));
    Optional<LongPoll> first = beginWake(line);
    if (first.isPresent()) {
      CallBatch.later(() -> CallBatch.include(() -> wakeInTurn(line, first)), threads);
    }
  }

  private synchronized Optional<LongPoll> beginWake(WaitingLine line) {
    return isStopped || returnsInFlight > 0 ? Optional.empty() : line.beginWake();
  }

  /** Wakes watchers until enough of them look. Their calls share this thread's batch. */
  private void wakeInTurn(WaitingLine line, Optional<LongPoll> first) {
    for (Optional<LongPoll> next = first; next.isPresent(); next = afterWake(line)) {
      next.get().end(new ConsumeOutcome.Delivered(List.of()));
    }
  }

  private synchronized Optional<LongPoll> afterWake(WaitingLine line) {
    line.endWake();
    Optional<LongPoll> next = beginWake(line);
    if (next.isEmpty()) {
      pollIfDue(line);
    }
    return next;
  }

  private void startPoll(WaitingLine line, SharedPoll poll) {
    calls
        .consume
        .apply(poll.command())
        .thenAccept(deliveries -> endPoll(line, poll, deliveries))
        .exceptionally(failure -> failPoll(line, poll, Futures.causeOf(failure)));
  }

  /** A refusal concerns only the consumers of the poll. Any other failure ends all waits. */
  private Void failPoll(WaitingLine line, SharedPoll poll, Throwable failure) {
    boolean isRefusal =
        failure instanceof RequestSupersededException || failure instanceof StandbyException;
    List<LongPoll> failed;
    synchronized (this) {
      failed = isRefusal ? line.refuse(poll) : line.fail();
    }
    failed.forEach(waiter -> callbacks.execute(() -> waiter.fail(failure)));
    pollIfDue(line);
    return null;
  }

  private void endPoll(WaitingLine line, SharedPoll poll, List<Delivery> deliveries) {
    dropDisconnected(line, poll, deliveries.size());
    WaitingLine.Found found;
    List<LongPoll> overdue;
    synchronized (this) {
      found = line.end(poll, deliveries);
      overdue = line.removeOverdue();
      beginReturn(found.left());
    }
    found.handed().forEach(it -> CallBatch.later(() -> calls.deliver.accept(it), callbacks));
    finishReturn(found.left()).thenRun(() -> overdue.forEach(this::timeOut));
    pollIfDue(line);
  }

  /** Lets the consumers behind one that has gone move up, before the messages are assigned. */
  private void dropDisconnected(WaitingLine line, SharedPoll poll, int messages) {
    Set<LongPoll> asked = new HashSet<>();
    for (boolean hasDropped = messages > 0; hasDropped; ) {
      List<LongPoll> receivers;
      synchronized (this) {
        receivers = line.receivers(poll, messages);
      }
      hasDropped = false;
      for (LongPoll waiter : receivers) {
        hasDropped |= asked.add(waiter) && waiter.cancelIfDisconnected();
      }
    }
  }

  /** Holds back the polls until {@link #finishReturn} has returned these messages. */
  synchronized void beginReturn(List<Delivery> deliveries) {
    returnsInFlight += deliveries.size();
  }

  CompletableFuture<?> finishReturn(List<Delivery> deliveries) {
    return deliveries.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : Futures.all(deliveries.stream().map(calls.handBack).toList())
            .thenRun(() -> endReturn(deliveries));
  }

  private synchronized void endReturn(List<Delivery> deliveries) {
    returnsInFlight -= deliveries.size();
    signal("");
  }

  /**
   * Removes the lines in which nobody waits or is about to poll again. Returns whether nothing is
   * left to do.
   */
  synchronized boolean removeIdleLines() {
    lines.values().removeIf(line -> line.isIdle() && !line.isJustEmptied());
    return lines.isEmpty() && returnsInFlight == 0;
  }

  /** Begins no further poll. */
  synchronized void stop() {
    isStopped = true;
  }

  synchronized boolean isQuiet() {
    return returnsInFlight == 0 && lines.values().stream().noneMatch(WaitingLine::isPolling);
  }

  synchronized List<LongPoll> removeWaiters() {
    return lines.values().stream().flatMap(line -> line.clear().stream()).toList();
  }
}
