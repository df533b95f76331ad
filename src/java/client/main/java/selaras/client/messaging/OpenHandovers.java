package selaras.client.messaging;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import selaras.client.http.DelayedTasks;

/**
 * The handovers of one loop whose messages are not settled. A message that finds no thread in time
 * is returned to the queue, so that another consumer gets it. Safe for use by many threads.
 */
final class OpenHandovers {
  /** How long a message waits while all handlers are busy, because it was fetched in advance. */
  private static final Duration HANDLER_WAIT = Duration.ofMillis(50);

  /** How long a message waits for a thread although a handler is free. */
  private static final Duration THREAD_WAIT = Duration.ofSeconds(5);

  private final LoopSettings settings;
  private final Recipient recipient;
  private final DelayedTasks delayedTasks;
  private final ConsumeLoop loop;
  private final Set<Handover> open = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isCheckScheduled = new AtomicBoolean();
  private volatile Level noThreadLevel = Level.WARNING;

  OpenHandovers(
      LoopSettings settings, Recipient recipient, DelayedTasks delayedTasks, ConsumeLoop loop) {
    this.recipient = recipient;
    this.settings = settings;
    this.delayedTasks = delayedTasks;
    this.loop = loop;
  }

  Handover add(MessageLease message) {
    Handover handover = new Handover(message);
    open.add(handover);
    message
        .settled()
        .thenRun(() -> {
          open.remove(handover);
          loop.wake();
        });
    scheduleCheck();
    return handover;
  }

  private void scheduleCheck() {
    if (!isCheckScheduled.getAndSet(true)) {
      delayedTasks.after(HANDLER_WAIT, this::giveBackOverdue);
    }
  }

  private void giveBackOverdue() {
    isCheckScheduled.set(false);
    boolean areAllBusy =
        matching(Handover::isRunning).size() >= settings.concurrency()
            || recipient.isBusyElsewhere();
    Duration limit = areAllBusy ? HANDLER_WAIT : THREAD_WAIT;
    List<Handover> overdue = matching(each -> each.waitsForThread() && each.isOlderThan(limit));
    if (!overdue.isEmpty()) {
      loop.recallCredit(Runnable::run); // or they would come straight back
    }
    overdue.forEach(Handover::giveBackUnlessBegun);
    if (!areAllBusy && !overdue.isEmpty()) {
      String text = "{0}: no thread within {1} s, so messages are returned to the queue";
      settings.log().log(noThreadLevel, text, settings.name(), THREAD_WAIT.toSeconds());
      noThreadLevel = Level.DEBUG;
    }
    if (open.stream().anyMatch(Handover::waitsForThread)) {
      scheduleCheck();
    }
  }

  private List<Handover> matching(Predicate<Handover> condition) {
    return open.stream().filter(condition).toList();
  }

  int size() {
    return open.size();
  }

  void forEach(Consumer<Handover> action) {
    open.forEach(action);
  }

  /** Returns a future that is completed when the handovers that match now are settled. */
  CompletableFuture<Void> settled(Predicate<Handover> condition) {
    return CompletableFuture.allOf(
        matching(condition).stream()
            .map(handover -> handover.message().settled())
            .toArray(CompletableFuture[]::new));
  }
}
