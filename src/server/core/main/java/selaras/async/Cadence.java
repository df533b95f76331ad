package selaras.async;

/**
 * When a {@link Task} runs.
 *
 * @param millis the pause between two rounds, or 0 if the task's owner supplies it
 */
record Cadence(long millis, String text) {
  static final Cadence SWEEP = setBy("queue.sweep.interval_ms");
  static final Cadence REFRESH = setBy("redis.refresh_ms");

  static Cadence every(long millis) {
    return new Cadence(millis, millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms");
  }

  static Cadence wokenBy(String event, long millis) {
    return new Cadence(millis, every(millis).text + ", woken by " + event);
  }

  /** Marks a task that a {@link Lull} runs. */
  Cadence orChange() {
    return new Cadence(millis, text + ", woken by a change in Redis");
  }

  static Cadence setBy(String... settings) {
    return new Cadence(0, "`" + String.join("`, `", settings) + "`");
  }
}
