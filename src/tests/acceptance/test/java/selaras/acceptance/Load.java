package selaras.acceptance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/**
 * Clients that repeat their step, each on its own thread, until this load is closed. The first
 * failure stops all clients and is thrown by {@link #check} and {@link #awaitSteps}.
 */
final class Load implements AutoCloseable {
  /**
   * The time between two steps of a client, so that the clients leave processor time to the nodes.
   */
  private static final Duration THINK = Duration.ofMillis(100);

  /** The time between two steps while a node starts, which needs all processor time. */
  private static final Duration LONG_THINK = Duration.ofMillis(500);

  private static final Duration PROGRESS = Duration.ofSeconds(30);
  private static final Duration LAST_STEP = Duration.ofSeconds(60);

  private final List<Thread> threads = new ArrayList<>();
  private final List<AtomicLong> steps = new ArrayList<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile Duration think = THINK;
  private volatile boolean closing;

  void start(String name, Runnable step) {
    AtomicLong done = new AtomicLong();
    steps.add(done);
    threads.add(Thread.ofPlatform().name(name).start(() -> repeat(step, done)));
  }

  private void repeat(Runnable step, AtomicLong done) {
    try {
      while (!closing && failure.get() == null) {
        step.run();
        done.incrementAndGet();
        Pause.of(think);
      }
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    }
  }

  /** Runs an action, such as the start of a node, while the clients send fewer requests. */
  void withLightLoad(Runnable start) {
    setLightLoad(true);
    try {
      start.run();
    } finally {
      setLightLoad(false);
    }
  }

  /** Sets whether the clients send fewer requests from now on. */
  void setLightLoad(boolean light) {
    think = light ? LONG_THINK : THINK;
  }

  /** Waits until every client has completed this many more steps. */
  void awaitSteps(long more) {
    List<Long> before = steps.stream().map(AtomicLong::get).toList();
    for (int i = 0; i < before.size(); i++) {
      String name = threads.get(i).getName();
      AtomicLong done = steps.get(i);
      Eventually.reaches(
          () -> name + " did another step",
          PROGRESS,
          before.get(i) + more,
          () -> failure.get() == null ? done.get() : Long.MAX_VALUE);
    }
    check();
  }

  void check() {
    if (failure.get() != null) {
      throw new AssertionError("a client failed", failure.get());
    }
  }

  /**
   * Stops the clients and waits until each has completed its current step. Does not throw an
   * exception, so that it hides no other failure.
   */
  @Override
  public void close() {
    closing = true;
    for (Thread thread : threads) {
      try {
        if (!thread.join(LAST_STEP)) {
          failure.compareAndSet(
              null, new AssertionError(thread.getName() + " did not end its step"));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
