package selaras.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import selaras.async.BatchRunner;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.store.scheduling.CallCosts;
import selaras.store.scheduling.FairQueue;
import selaras.store.scheduling.Flow;

/**
 * Combines the calls of many threads into batches. Calls that arrive while no further batch may
 * start wait, and one thread then runs all of them as the next batch. A call that arrives alone
 * does not wait. The technique is flat combining (Hendler, Incze, Shavit, Tzafrir, SPAA 2010).
 *
 * <p>Thread-safe. A {@link FairQueue} chooses the calls of a batch, which run in the order of their
 * arrival. If a batch fails, each of its calls fails with the same exception.
 *
 * <p>A waiting call is late after its timeout if a batch has failed meanwhile, and else after
 * {@value #TIMEOUTS_OF_A_BATCH} timeouts.
 *
 * @param <C> a call
 * @param <R> its result
 */
abstract class Combiner<C, R> {
  /**
   * The maximum number of waiting calls that block no thread; each further call blocks its caller.
   * Redis could not run more calls in the time that a call may wait, so they would only fail later.
   * Calls that finish work never block; the work that was admitted limits them.
   */
  static final int ASYNC_MAX = 2_000;

  /**
   * A round trip that succeeds may take a timeout each to connect, to get its replies and to have
   * them confirmed. The calls behind it must not fail for that.
   */
  static final int TIMEOUTS_OF_A_BATCH = 3;

  private final Semaphore batches;
  private final Semaphore alone = new Semaphore(1);
  private final int batchMax;
  private final Executor callbacks;
  private final FairQueue<Call> waiting =
      new FairQueue<>(call -> flowOf(call.what), call -> call.isDropped() ? 0 : costOf(call.what));
  private final AtomicInteger asyncWaiting = new AtomicInteger();
  private final AtomicInteger failedBatches = new AtomicInteger();
  private final CallBatch.Store<Asked<C, R>> store = this::execute;

  private record Asked<C, R>(C what, Duration timeout, CompletableFuture<R> result) {
    Asked(C what, Duration timeout) {
      this(what, timeout, new CompletableFuture<>());
    }
  }

  /**
   * @param inFlightMax the maximum number of batches in flight
   * @param batchMax the maximum number of calls in a batch
   * @param callbacks completes the futures of asynchronous calls, and runs the next batch if no
   *     thread is blocked
   */
  Combiner(int inFlightMax, int batchMax, Executor callbacks) {
    this.batches = new Semaphore(inFlightMax);
    this.batchMax = batchMax;
    this.callbacks = callbacks;
  }

  /** Runs the calls, and returns one result for each, in their order. */
  abstract List<R> runBatch(List<C> calls);

  /** Returns how long a batch waits for the one in flight, before it runs beside that. */
  Duration waitForOthers() {
    return Duration.ZERO;
  }

  abstract Flow flowOf(C call);

  /** See {@link CallCosts}. */
  abstract long costOf(C call);

  /**
   * Runs the call and blocks until its result is there.
   *
   * @param timeout bounds the wait to begin; once begun, the call ends with its batch
   * @throws TimeoutException if the call has not begun in time; it never runs then
   */
  R run(C what, Duration timeout) throws TimeoutException {
    Call call = new Call(new Asked<>(what, timeout), true, new Object());
    waiting.addAll(List.of(call));
    boolean interrupted = false;
    try {
      while (!call.result.isDone()) {
        if (!call.begun && batches.tryAcquire()) {
          carryOutNext(call.owner);
        } else if (call.isLate() && waiting.remove(call)) {
          wakeFirst(); // the wake-up for the next batch may have gone to this thread
          throw call.timeoutException();
        } else {
          call.await();
          interrupted |= Thread.interrupted();
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    return Futures.await(call.result);
  }

  /**
   * Starts these calls, in their order, without waiting for the calls of others. If a batch may
   * start now, this thread runs the calls itself and returns completed futures. Otherwise the
   * executor completes them. In a {@link CallBatch}, the calls are only collected.
   *
   * @param timeout bounds the wait to begin; a call that is late fails with a {@link
   *     TimeoutException} when its turn in a batch comes
   */
  List<CompletableFuture<R>> begin(List<? extends C> all, Duration timeout) {
    List<Asked<C, R>> asked = all.stream().map(what -> new Asked<C, R>(what, timeout)).toList();
    CallBatch.current()
        .ifPresentOrElse(
            batch -> asked.forEach(it -> batch.collect(store, it, it.result)),
            () -> execute(asked, Optional.empty()));
    return asked.stream().map(Asked::result).toList();
  }

  private void execute(List<Asked<C, R>> all, Optional<BatchRunner> runner) {
    if (asyncWaiting.addAndGet(all.size()) > ASYNC_MAX
        && !all.stream().allMatch(it -> flowOf(it.what).finishesWork())) {
      asyncWaiting.addAndGet(-all.size());
      all.forEach(this::executeBlocking);
      return;
    }
    Object owner = runner.isPresent() ? runner.get() : new Object();
    waiting.addAll(all.stream().map(it -> new Call(it, false, owner)).toList());
    if (batches.availablePermits() > 0) { // or else a batch in flight wakes them when it ends
      runner.ifPresentOrElse(it -> it.execute(() -> runNextIfFree(it)), () -> runNextIfFree(owner));
    }
  }

  private void executeBlocking(Asked<C, R> asked) {
    runBlocking(asked.what, asked.timeout)
        .whenComplete((with, failure) ->
            CallBatch.later(() -> Futures.end(asked.result, with, failure), Runnable::run));
  }

  /** Does the same as {@link #run}, and returns the outcome as a completed future. */
  CompletableFuture<R> runBlocking(C what, Duration timeout) {
    try {
      return CompletableFuture.completedFuture(run(what, timeout));
    } catch (TimeoutException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Returns the number of calls that have not begun. */
  int waiting() {
    return waiting.size();
  }

  /**
   * Runs the next batch. Callbacks may block, so they run only once another batch can start.
   *
   * @param owner the owner whose callbacks may run on this thread, or null
   */
  private void carryOutNext(Object owner) {
    List<Call> calls;
    boolean isAlone = awaitOthers();
    try {
      calls = next();
      if (!calls.isEmpty()) {
        carryOut(calls);
      }
    } finally {
      alone.release(isAlone ? 1 : 0);
      batches.release();
      wakeFirst();
    }
    reply(calls, owner);
  }

  /** A full batch does not wait, since throughput then matters more than the time of a call. */
  private boolean awaitOthers() {
    long nanos = waiting.size() < batchMax ? waitForOthers().toNanos() : 0;
    try {
      return alone.tryAcquire() || alone.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private List<Call> next() {
    List<Call> calls = new ArrayList<>();
    for (Call call : waiting.take(batchMax, CallCosts.ROUND_TRIP)) {
      boolean isDropped = call.isDropped();
      call.begun = true;
      if (!call.isBlocking) {
        asyncWaiting.decrementAndGet();
      }
      if (isDropped) {
        call.failure = call.timeoutException();
        callbacks.execute(call::end);
      } else {
        calls.add(call);
      }
    }
    return calls;
  }

  private void carryOut(List<Call> calls) {
    try {
      var results = runBatch(calls.stream().map(call -> call.what).toList()).iterator();
      calls.forEach(call -> call.value = results.next());
    } catch (RuntimeException | Error e) {
      failedBatches.incrementAndGet();
      calls.forEach(call -> call.failure = e);
    }
  }

  private void reply(List<Call> calls, Object owner) {
    List<Runnable> own = new ArrayList<>();
    Map<BatchRunner, List<Runnable>> ofRunners = new HashMap<>();
    for (Call call : calls) {
      if (call.isBlocking) {
        call.end();
      } else if (call.owner == owner) {
        own.add(call::end);
      } else if (call.owner instanceof BatchRunner runner) {
        ofRunners.computeIfAbsent(runner, any -> new ArrayList<>()).add(call::end);
      } else {
        callbacks.execute(call::end);
      }
    }
    ofRunners.forEach((runner, ends) -> runner.execute(() -> runner.reply(ends)));
    if (owner instanceof BatchRunner runner) {
      runner.reply(own);
    } else {
      own.forEach(end -> CallBatch.later(end, Runnable::run));
    }
  }

  /** Wakes the first waiting call, which may begin a batch now. */
  private void wakeFirst() {
    Call first = waiting.peek().orElse(null);
    if (first != null && first.isBlocking) {
      LockSupport.unpark(first.caller);
    } else if (first != null) {
      callbacks.execute(() -> runNextIfFree(null));
    }
  }

  private void runNextIfFree(Object owner) {
    if (batches.tryAcquire()) {
      carryOutNext(owner);
    }
  }

  private final class Call {
    final C what;
    final Thread caller = Thread.currentThread();
    final Duration timeout;
    final long arrivedAt = System.nanoTime();
    final int failedBefore = failedBatches.get();

    /** Whether the calling thread is blocked until the result is there. */
    final boolean isBlocking;

    /** The runner of its {@link CallBatch}, or an identity that calls started together share. */
    final Object owner;

    final CompletableFuture<R> result;
    volatile boolean begun;
    R value;
    Throwable failure;

    Call(Asked<C, R> asked, boolean isBlocking, Object owner) {
      this.what = asked.what;
      this.timeout = asked.timeout;
      this.result = asked.result;
      this.isBlocking = isBlocking;
      this.owner = owner;
    }

    void end() {
      Futures.end(result, value, failure);
      if (isBlocking && caller != Thread.currentThread()) {
        LockSupport.unpark(caller);
      }
    }

    boolean isLate() {
      return !begun && System.nanoTime() - arrivedAt >= maxWaitNanos();
    }

    /** A blocked thread watches its own deadline. */
    boolean isDropped() {
      return !isBlocking && isLate();
    }

    long maxWaitNanos() {
      return timeout.toNanos() * (failedBatches.get() == failedBefore ? TIMEOUTS_OF_A_BATCH : 1);
    }

    TimeoutException timeoutException() {
      return new TimeoutException("not begun within " + maxWaitNanos() / 1_000_000 + " ms");
    }

    void await() {
      if (begun) {
        LockSupport.park(this);
      } else {
        // a batch that fails does not wake this thread, so it looks again after each timeout
        long step = Math.max(1, timeout.toNanos());
        LockSupport.parkNanos(this, step - (System.nanoTime() - arrivedAt) % step);
      }
    }
  }
}
