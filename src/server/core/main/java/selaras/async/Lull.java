package selaras.async;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Lets tasks sleep while the data that they read stay the same. One probe reports a mark that
 * differs after every change, and a new mark wakes all tasks. They also wake every 30 seconds, as a
 * safety net. Without a probe, no task ever sleeps.
 *
 * <p>Thread-safe. Times are those of {@link System#nanoTime}.
 */
public final class Lull {
  private static final Duration LONGEST_SLEEP = Duration.ofSeconds(30);

  /** A task with a deadline within this time must not sleep. */
  public static final Duration HORIZON = LONGEST_SLEEP.multipliedBy(2);

  /** Tasks use each other's results, so all of them get a few rounds after the last change. */
  private static final int SETTLING_ROUNDS = 2;

  /** The data had this mark from {@code since} until at least {@code until}. */
  private record Span(Object mark, long since, long until) {}

  private final Duration probePause;
  private final List<Rounds> tasks = new CopyOnWriteArrayList<>();
  private volatile Optional<Span> span = Optional.empty();
  private long wokenAt = System.nanoTime();

  public Lull(Duration probePause) {
    this.probePause = probePause;
  }

  /** Returns a lull that never begins. */
  public static Lull never() {
    return new Lull(LONGEST_SLEEP);
  }

  /** Takes the mark that a probe has just returned. */
  public synchronized void observe(Object mark, long askedAt) {
    long now = System.nanoTime();
    Optional<Span> same = span.filter(it -> it.mark.equals(mark));
    span = Optional.of(new Span(mark, same.map(Span::since).orElse(now), askedAt));
    if (same.isEmpty() || now - wokenAt >= LONGEST_SLEEP.toNanos()) {
      wakeAll();
    }
  }

  /** To be called when the probe has failed, or the tasks have another reason to run. */
  public synchronized void end() {
    span = Optional.empty();
    wakeAll();
  }

  private void wakeAll() {
    wokenAt = System.nanoTime();
    tasks.forEach(it -> it.wakeAfter(Duration.ZERO));
  }

  /** Returns whether the probes have found no change for at least this long. */
  public boolean hasLasted(Duration time) {
    return span.filter(it -> it.until - it.since >= time.toNanos()).isPresent();
  }

  /** Returns the latest time at which a reading that began at the given time was still current. */
  public long currentUntil(long readAt) {
    return span.filter(it -> readAt - it.since >= 0 && it.until - readAt > 0)
        .map(Span::until)
        .orElse(readAt);
  }

  /**
   * Repeats a task like {@link Background#repeat}, except during a lull. A task that runs more
   * often than the probe never sleeps, since it would notice a change later.
   *
   * @param round returns whether the task must keep running even if nothing changes
   */
  public void repeat(Background background, Task task, Duration pause, BooleanSupplier round) {
    repeat(background, task, pause, pause, round);
  }

  /** Does the same with a different pause before the first round. */
  public void repeat(
      Background background, Task task, Duration first, Duration pause, BooleanSupplier round) {
    boolean maySleep = pause.compareTo(probePause) >= 0 && pause.compareTo(LONGEST_SLEEP) < 0;
    Duration settled = pause.multipliedBy(SETTLING_ROUNDS);
    Rounds rounds =
        background.standby(
            task, pause, () -> round.getAsBoolean() || !maySleep || !hasLasted(settled));
    rounds.wakeAfter(first);
    wakes(rounds);
  }

  /** Repeats a task that has no deadlines, and so always sleeps during a lull. */
  public void follow(Background background, Task task, Duration pause, Runnable round) {
    repeat(
        background,
        task,
        pause,
        () -> {
          round.run();
          return false;
        });
  }

  /** Wakes a task that decides by itself when to sleep. */
  public void wakes(Rounds rounds) {
    tasks.add(rounds);
  }
}
