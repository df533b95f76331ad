package selaras.credit;

import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs steps one at a time and in order, without a lock or a thread of its own. A step runs on its
 * caller's thread, unless another step is running, whose thread then takes it over. State that only
 * steps touch therefore needs no lock, and a step may call code that adds further steps.
 */
public final class SerialSteps implements Executor {
  private static final System.Logger LOG = System.getLogger(SerialSteps.class.getName());

  private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unfinished = new AtomicInteger();

  @Override
  public void execute(Runnable step) {
    steps.add(step);
    if (unfinished.getAndIncrement() == 0) {
      do {
        run(steps.remove());
      } while (unfinished.decrementAndGet() > 0);
    }
  }

  /** A step that throws must not strand those of other callers. */
  private static void run(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      LOG.log(Level.ERROR, "a step has failed", e);
    }
  }
}
