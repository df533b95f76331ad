package selaras.async;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The rounds of one {@link Task}, which continue while it has work. A failed round is repeated. Of
 * several failures in a row only the first is logged, unless it is a {@link ReportedFailure}.
 * Thread-safe.
 */
public final class Rounds {
  private static final System.Logger LOG = System.getLogger(Rounds.class.getName());
  private static final Set<Rounds> ACTIVE = ConcurrentHashMap.newKeySet();

  private enum State {
    ASLEEP,
    /** A round is scheduled or running. */
    AWAKE,
    /** Awake, and work has arrived that no round has seen yet. */
    WOKEN
  }

  private final AtomicReference<State> state = new AtomicReference<>(State.ASLEEP);
  private final Task task;
  private final Supplier<Duration> pause;
  private final BooleanSupplier round;
  private final Background background;
  private volatile long succeededAt = System.nanoTime();
  private volatile Future<?> next;
  private boolean isFailing;

  /**
   * @param pause is asked before each round
   * @param round returns whether work is left for another round
   */
  public Rounds(Task task, Supplier<Duration> pause, BooleanSupplier round, Background background) {
    this.task = task;
    this.pause = pause;
    this.round = round;
    this.background = background;
    ACTIVE.add(this);
  }

  /** Returns the seconds since each task last succeeded or woke up, or 0 while it sleeps. */
  public static Map<String, Double> secondsSinceSuccess() {
    Map<String, Double> all = new HashMap<>();
    for (Rounds it : ACTIVE) {
      long since = it.succeededAt;
      long nanos = it.state.get() == State.ASLEEP ? 0 : System.nanoTime() - since;
      all.merge(it.task.label(), nanos / 1e9, Math::max);
    }
    return all;
  }

  static void forgetThoseOf(Background closed) {
    ACTIVE.stream().filter(it -> it.background == closed).forEach(Rounds::cancel);
  }

  /** Has a round begin within the pause. To be called after work was added. Never blocks. */
  public void wake() {
    wakeAfter(pause.get());
  }

  /** Does the same with another delay, if the task is asleep. */
  public void wakeAfter(Duration delay) {
    State seen = state.get();
    if (seen == State.ASLEEP) {
      succeededAt = System.nanoTime();
    }
    if (seen != State.WOKEN && state.getAndSet(State.WOKEN) == State.ASLEEP) {
      next = background.after(delay, this::run);
    }
  }

  /** Begins no further round. */
  public void cancel() {
    ACTIVE.remove(this);
    if (next != null) {
      next.cancel(false); // or the clock would keep an undeployed application until it is due
    }
  }

  private void run() {
    state.set(State.AWAKE);
    if (ACTIVE.contains(this)
        && (leavesWork() || !state.compareAndSet(State.AWAKE, State.ASLEEP))) {
      next = background.after(pause.get(), this::run);
    }
  }

  private boolean leavesWork() {
    try {
      boolean hasWork = round.getAsBoolean();
      succeededAt = System.nanoTime();
      isFailing = false;
      return hasWork;
    } catch (RuntimeException | Error e) {
      if (!isFailing && !background.isClosed() && ReportedFailure.needsWarning(e)) {
        isFailing = true;
        LOG.log(Level.WARNING, task.purpose() + " failed, and will be retried: " + e.getMessage());
      }
      LOG.log(Level.DEBUG, task.purpose(), e);
      return true;
    }
  }
}
