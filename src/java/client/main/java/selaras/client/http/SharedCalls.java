package selaras.client.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Combines calls that have a single entry and are made at about the same time: entries that arrive
 * while a call is in flight share the next one. So a busy process makes few calls, and a single
 * entry is sent at once. Safe for use by many threads.
 *
 * @param <T> the type of the entries
 */
public final class SharedCalls<T> {
  static final int LARGEST = 100;

  /** How long an entry waits for the call in flight, whose node may be silent. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(50);

  /** How long entries that are in no hurry wait for the next one, and how long in all. */
  private static final Duration GATHERING = Duration.ofMillis(5);

  private static final Duration MAX_GATHERING = Duration.ofMillis(25);

  /**
   * They wait at least as long as so many calls take, since a program that replies to each message
   * makes two calls between two entries.
   */
  private static final int GATHERED_CALLS = 4;

  /** The longest wait for the callers of the previous call. */
  private static final long MAX_RETURN_NANOS = 1_000_000;

  /** From this score on, callers count as sending in a loop. The score is at most twice as high. */
  private static final int LOOPING_RETURNS = 8;

  /** How many calls of callers that do not loop may be in flight before they share one. */
  private static final int MAX_UNSHARED = 8;

  private final boolean awaitsCallers;
  private final Comparator<Entry<T>> order;
  private final LongSupplier nanos;
  private final DelayedTasks delayedTasks;
  private final Function<List<T>, CompletableFuture<Answer>> call;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Entry<T>> waiting = new ArrayDeque<>();
  private int callsInFlight;
  private long latestCallNanos;
  private long latestResponse;

  /** Rises with each entry that closely follows a response, and falls with any other. */
  private int returns;

  /** Set while an entry waits for the call in flight. */
  private Future<?> overdue;

  /** The number of entries at which the wait for the callers of the previous call ends, or zero. */
  private int awaited;

  /** Set while entries wait for others. */
  private Future<?> gathered;

  private record Entry<T>(T content, CompletableFuture<Answer> answer, long arrived) {}

  /**
   * @param call sends entries. The response to several has their results in the same order
   */
  public SharedCalls(DelayedTasks delayedTasks, Function<List<T>, CompletableFuture<Answer>> call) {
    this(delayedTasks, call, false, Comparator.comparingInt(any -> 0), System::nanoTime);
  }

  SharedCalls(
      DelayedTasks delayedTasks,
      Function<List<T>, CompletableFuture<Answer>> call,
      boolean awaitsCallers,
      Comparator<T> order,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.latestResponse = nanos.getAsLong() - MAX_RETURN_NANOS;
    this.order = Comparator.comparing(Entry::content, order);
    this.delayedTasks = delayedTasks;
    this.call = call;
    this.awaitsCallers = awaitsCallers;
  }

  /**
   * Returns calls for threads that each wait for their response. Their entries are sent at once,
   * unless the threads send in a loop. These would split into two groups that take turns, so a call
   * then waits for the callers of the previous one: half as long as that took, and a millisecond at
   * most.
   *
   * @param order that of the entries in a call. Any will do, since their callers wait side by side
   */
  public static <T> SharedCalls<T> ofBlockedCallers(
      DelayedTasks delayedTasks,
      Function<List<T>, CompletableFuture<Answer>> call,
      Comparator<T> order) {
    return new SharedCalls<>(delayedTasks, call, true, order, System::nanoTime);
  }

  /** Sends an entry, alone or with others, and returns the response for it. */
  public CompletableFuture<Answer> send(T content) {
    Entry<T> entry = new Entry<>(content, new CompletableFuture<>(), nanos.getAsLong());
    lock.lock();
    try {
      waiting.add(entry);
      returns += entry.arrived() - latestResponse < MAX_RETURN_NANOS ? 1 : -1;
      returns = Math.max(0, Math.min(returns, 2 * LOOPING_RETURNS));
      if (waiting.size() < awaited) {
        return entry.answer();
      }
      int unshared = awaitsCallers && !areCallersLooping() ? MAX_UNSHARED : 1;
      if (callsInFlight >= unshared && waiting.size() < LARGEST) {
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

  private boolean areCallersLooping() {
    return awaitsCallers && returns >= LOOPING_RETURNS;
  }

  /** Does the same after a few milliseconds, unless a call is sent before or is full. */
  public CompletableFuture<Answer> sendSoon(T content) {
    return gather(content, true);
  }

  /** Adds an entry to the next call. The caller has to {@link #sendWaiting} after its last one. */
  public CompletableFuture<Answer> enqueue(T content) {
    return gather(content, false);
  }

  private CompletableFuture<Answer> gather(T content, boolean needsTimer) {
    Entry<T> entry = new Entry<>(content, new CompletableFuture<>(), nanos.getAsLong());
    lock.lock();
    try {
      waiting.add(entry);
      if (waiting.size() < LARGEST) {
        if (needsTimer && gathered == null) {
          gathered =
              delayedTasks.afterOrAtClose(Duration.ofNanos(quietNanos()), this::sendUnlessMoreCome);
        }
        return entry.answer();
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
    return entry.answer();
  }

  /** Each call costs Redis a write to its disks, which a steady trickle of entries can share. */
  private void sendUnlessMoreCome() {
    lock.lock();
    try {
      long now = nanos.getAsLong();

      long left =
          waiting.isEmpty()
              ? 0
              : Math.min(
                  waiting.getLast().arrived() - now + quietNanos(),
                  waiting.getFirst().arrived() - now + MAX_GATHERING.toNanos());
      if (left > 0 && !delayedTasks.isClosed()) {
        cancelled(gathered);
        gathered = delayedTasks.afterOrAtClose(Duration.ofNanos(left), this::sendUnlessMoreCome);
        return;
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
  }

  /** Returns how long entries wait for the next one. The caller holds the lock. */
  private long quietNanos() {
    long nanos = Math.max(GATHERING.toNanos(), GATHERED_CALLS * latestCallNanos);
    return Math.min(nanos, MAX_GATHERING.toNanos());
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
      awaited = 0;
      if (batch.isEmpty()) {
        return;
      }
      callsInFlight++;
    } finally {
      lock.unlock();
    }
    long begun = nanos.getAsLong();
    CompletableFuture<Answer> sent = call(batch);
    sent.whenComplete((answer, failure) -> {
      try {
        sendNext(failure == null ? batch.size() : 0, nanos.getAsLong() - begun);
      } finally {
        answered(batch, answer, failure);
      }
    });
  }

  private static Future<?> cancelled(Future<?> task) {
    if (task != null) {
      task.cancel(false);
    }
    return null;
  }

  /**
   * @param callers how many get the response to the call that has ended
   */
  private void sendNext(int callers, long callNanos) {
    lock.lock();
    try {
      callsInFlight--;
      latestCallNanos = callNanos;
      latestResponse = nanos.getAsLong();
      int all = Math.min(callers + waiting.size(), LARGEST);
      if (areCallersLooping() && callers > 0 && all > 1 && callsInFlight == 0 && gathered == null) {
        awaited = all;
        Duration atMost = Duration.ofNanos(Math.min(callNanos / 2, MAX_RETURN_NANOS));
        gathered = delayedTasks.afterOrAtClose(atMost, this::sendWaiting);
        return;
      }
      // if each response released a call, those of a slow period would stay, and be ever smaller
      if (overdue == null || callsInFlight >= (areCallersLooping() ? 1 : MAX_UNSHARED)) {
        return;
      }
    } finally {
      lock.unlock();
    }
    sendWaiting();
  }

  private CompletableFuture<Answer> call(List<Entry<T>> batch) {
    CompletableFuture<Answer> sent =
        Batches.send(
            batch.size(),
            () -> {
              batch.sort(order);
              return call.apply(batch.stream().map(Entry::content).toList());
            });
    if (awaitsCallers) { // a call that nobody waits for must not be retried behind later ones
      var answers = batch.stream().map(Entry::answer).toArray(CompletableFuture<?>[]::new);
      CompletableFuture.allOf(answers).whenComplete((any, failure) -> sent.cancel(true));
    }
    return sent;
  }

  private static boolean isLastingRefusal(Answer answer) {
    return !answer.isSuccess() && !answer.isPassingRefusal();
  }

  private void sendAlone(Entry<T> entry) {
    List<Entry<T>> alone = new ArrayList<>(List.of(entry));
    call(alone).whenComplete((answer, failure) -> answered(alone, answer, failure));
  }

  private void answered(List<Entry<T>> batch, Answer answer, Throwable failure) {
    for (int i = 0; i < batch.size(); i++) {
      Entry<T> entry = batch.get(i);
      if (failure != null) {
        entry.answer().completeExceptionally(failure);
      } else if (batch.size() == 1 || !needsOwnCall(answer, i)) {
        entry.answer().complete(answer.part(i));
      } else if (awaitsCallers && !answer.isSuccess() && answer.isToRepetition()) {
        // an earlier attempt may have stored it, and a new call has a new request id
        entry.answer().completeExceptionally(new NoAnswerException(answer.description(), true));
      } else if (!entry.answer().isDone()) {
        sendAlone(entry);
      }
    }
  }

  /** Only a call of its own tells whether an entry is at fault, and gets all the details. */
  private boolean needsOwnCall(Answer answer, int entry) {
    return answer.refusesBatch() || (awaitsCallers && isLastingRefusal(answer.part(entry)));
  }
}
