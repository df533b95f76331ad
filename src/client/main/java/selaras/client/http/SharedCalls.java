package selaras.client.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Combines calls that have a single entry and are made at about the same time: entries that arrive
 * while a call is in flight share the next one. So a busy process makes few calls, and a single
 * entry is sent at once. Safe for use by many threads.
 *
 * @param <T> the type of the entries
 */
public final class SharedCalls<T> {
  private static final int LARGEST = 100;

  /** How long an entry waits for the call in flight, whose node may be silent. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(50);

  /** How long an entry that is in no hurry waits for others. */
  private static final Duration GATHERING = Duration.ofMillis(5);

  private final DelayedTasks delayedTasks;
  private final Function<List<T>, CompletableFuture<Answer>> call;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Entry<T>> waiting = new ArrayDeque<>();
  private int callsInFlight;

  /** Set while an entry waits for the call in flight. */
  private Future<?> overdue;

  /** Set while an entry waits for others. */
  private Future<?> gathered;

  private record Entry<T>(T content, CompletableFuture<Answer> answer) {}

  /**
   * @param call sends entries. The response to several has their results in the same order
   */
  public SharedCalls(DelayedTasks delayedTasks, Function<List<T>, CompletableFuture<Answer>> call) {
    this.delayedTasks = delayedTasks;
    this.call = call;
  }

  /** Sends an entry, alone or with others, and returns the response for it. */
  public CompletableFuture<Answer> send(T content) {
    Entry<T> entry = new Entry<>(content, new CompletableFuture<>());
    lock.lock();
    try {
      waiting.add(entry);
      if (callsInFlight > 0 && waiting.size() < LARGEST) {
        if (overdue == null) {
          overdue = delayedTasks.after(LONGEST_WAIT, this::sendWaiting);
        }
        return entry.answer();
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
    return entry.answer();
  }

  /** Does the same after a few milliseconds, unless a call is sent before or is full. */
  public CompletableFuture<Answer> sendSoon(T content) {
    Entry<T> entry = new Entry<>(content, new CompletableFuture<>());
    lock.lock();
    try {
      waiting.add(entry);
      if (waiting.size() < LARGEST) {
        if (gathered == null) {
          gathered = delayedTasks.after(GATHERING, this::sendWaiting);
        }
        return entry.answer();
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
    return entry.answer();
  }

  /** Sends the entries that wait, if there are any. */
  public void sendWaiting() {
    List<Entry<T>> batch = new ArrayList<>();
    lock.lock();
    try {
      while (!waiting.isEmpty() && batch.size() < LARGEST) {
        Entry<T> next = waiting.poll();
        if (!next.answer().isDone()) { // it may have been cancelled
          batch.add(next);
        }
      }
      overdue = cancelled(overdue);
      gathered = cancelled(gathered);
      if (batch.isEmpty()) {
        return;
      }
      callsInFlight++;
    } finally {
      lock.unlock();
    }
    send(batch).whenComplete((answer, failure) -> sendNext());
  }

  private static Future<?> cancelled(Future<?> task) {
    if (task != null) {
      task.cancel(false);
    }
    return null;
  }

  private void sendNext() {
    lock.lock();
    try {
      callsInFlight--;
      if (overdue == null) {
        return;
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
  }

  private CompletableFuture<Answer> send(List<Entry<T>> batch) {
    CompletableFuture<Answer> sent = call.apply(batch.stream().map(Entry::content).toList());
    sent.whenComplete((answer, failure) -> answered(batch, answer, failure));
    return sent;
  }

  private void answered(List<Entry<T>> batch, Answer answer, Throwable failure) {
    if (batch.size() > 1 && failure == null && answer.refusesBatch()) {
      batch.forEach(entry -> send(List.of(entry)));
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      if (failure == null) {
        batch.get(i).answer().complete(answer.part(i));
      } else {
        batch.get(i).answer().completeExceptionally(failure);
      }
    }
  }
}
