package selaras.async;

/**
 * When a {@link Task} runs.
 *
 * @param millis the pause between two rounds, or 0 if the task's owner supplies it
 */
record Cadence(long millis, String text) {
  static Cadence every(long millis) {
    return new Cadence(millis, millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms");
  }

  static Cadence wokenBy(String event, long millis) {
    return new Cadence(millis, every(millis).text + ", woken by " + event);
  }

  static Cadence setBy(String setting) {
    return new Cadence(0, "`" + setting + "`");
  }
}
