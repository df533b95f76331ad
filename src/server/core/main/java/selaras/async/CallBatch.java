package selaras.async;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Calls that share a round trip. A batch has three phases:
 *
 * <ol>
 *   <li><b>Collect.</b> One thread runs the work, and the calls that it begins are only noted.
 *   <li><b>Execute.</b> Each {@link Store} gets all of its calls at once.
 *   <li><b>Reply.</b> The callbacks run in the order of the calls, and their replies are flushed
 *       together. Calls that they begin are collected in turn.
 * </ol>
 *
 * <p>A batch is bound to the thread that collects, so that domain code need not pass it along. That
 * thread also executes it, unless the batch has a {@link BatchRunner}. Thread-safe.
 */
public final class CallBatch {
  private static final ThreadLocal<CallBatch> CURRENT = new ThreadLocal<>();

  /** Where calls of type C go. */
  public interface Store<C> {
    void execute(List<C> calls, Optional<BatchRunner> runner);
  }

  private record Part<C>(Store<C> store, List<C> calls) {
    Runnable execution(Optional<BatchRunner> runner) {
      return () -> store.execute(calls, runner);
    }
  }

  private final Optional<BatchRunner> runner;
  private final Deque<Runnable> steps = new ArrayDeque<>();
  private final SequencedSet<Runnable> flushes = new LinkedHashSet<>();
  private final SequencedMap<Store<?>, Part<?>> parts = new LinkedHashMap<>();
  private final List<CompletableFuture<?>> results = new ArrayList<>();

  CallBatch(Optional<BatchRunner> runner) {
    this.runner = runner;
  }

  public static Optional<CallBatch> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  public static boolean isActive() {
    return CURRENT.get() != null;
  }

  /** Runs the work in this thread's batch, or else in a new one. */
  public static void include(Runnable work) {
    if (isActive()) {
      work.run();
    } else {
      new CallBatch(Optional.empty()).run(work);
    }
  }

  /** Like {@link #include}, but a new batch collects nothing that its callbacks begin. */
  public static <T> T inOneRoundTrip(Supplier<T> work) {
    if (isActive()) {
      return work.get();
    }
    CallBatch own = new CallBatch(Optional.empty());
    CURRENT.set(own);
    try {
      return work.get();
    } finally {
      CURRENT.remove();
      own.finishHere();
    }
  }

  /** Adds a step to the work of this thread's batch, or else passes it to an executor. */
  public static void later(Runnable step, Executor otherwise) {
    current().ifPresentOrElse(batch -> batch.addStep(step), () -> otherwise.execute(step));
  }

  private synchronized void addStep(Runnable step) {
    steps.add(step);
  }

  @SuppressWarnings("unchecked") // a part has the type of its key
  public synchronized <C> void collect(Store<C> store, C call, CompletableFuture<?> result) {
    var part = parts.computeIfAbsent(store, any -> new Part<>(store, new ArrayList<>()));
    ((Part<C>) part).calls.add(call);
    if (hasRunner()) {
      results.add(result);
    }
  }

  /** Has an action run once when the work is done, however often it is added. It must not block. */
  public synchronized void flushAtEnd(Runnable flush) {
    flushes.add(flush);
  }

  public boolean hasRunner() {
    return runner.isPresent();
  }

  synchronized CompletableFuture<Void> executed() {
    return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new));
  }

  void run(Runnable work) {
    CallBatch outer = CURRENT.get();
    CURRENT.set(this);
    try {
      work.run();
    } finally {
      try {
        drain(Runnable::run);
      } finally {
        CURRENT.set(outer);
      }
    }
  }

  /** Passes on all that is pending, at the end of the work or because its thread blocks. */
  void drain(Executor executor) {
    passOn(runner, executor);
  }

  /** Does the same without the runner, whose threads could otherwise all wait for each other. */
  void finishHere() {
    passOn(Optional.empty(), Runnable::run);
  }

  /** A task that throws must not strand the rest, which may belong to other callers. */
  private void passOn(Optional<BatchRunner> executedBy, Executor executor) {
    for (Runnable task = next(executedBy); task != null; task = next(executedBy)) {
      try {
        executor.execute(task);
      } catch (RuntimeException | Error e) {
        passOn(executedBy, executor);
        throw e;
      }
    }
  }

  private synchronized Runnable next(Optional<BatchRunner> executedBy) {
    if (!steps.isEmpty()) {
      return steps.remove();
    } else if (!flushes.isEmpty()) {
      return flushes.removeFirst();
    }
    return parts.isEmpty() ? null : parts.pollFirstEntry().getValue().execution(executedBy);
  }
}
