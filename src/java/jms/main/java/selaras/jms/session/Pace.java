package selaras.jms.session;

/**
 * Decides how many messages a consumer fetches ahead: as many as it handles in a few milliseconds.
 * The number grows with the messages that it has taken without a break, so a program that takes
 * only a few fetches none ahead. For one thread at a time.
 */
final class Pace {
  static final int MAX_AHEAD = 1_000;

  /** The work that is fetched ahead. It covers some calls to a node. */
  private static final long HORIZON_NANOS = 25_000_000;

  /** After a break of this length, the consumer counts as a new one. */
  private static final long BREAK_NANOS = 4 * HORIZON_NANOS;

  private static final int FIRST_STREAK = 8;

  /** A listener takes all messages, so it only has to show its speed. */
  private static final int FIRST_STREAK_OF_LISTENER = 2;

  private static final int GROWTH_OF_LISTENER = 8;
  static final long MAX_CHARS = 8 << 20;

  /** The latest value has one part in so many of an average. */
  private static final int SMOOTHING = 8;

  private int streak;
  private int samples;
  private long averageNanos;
  private long averageChars;
  private boolean isHandling;
  private long takenAt;

  /** Notes that the application has got a message of this size. */
  void taken(int chars, long now) {
    asked(now);
    isHandling = true;
    takenAt = now;
    averageChars = Math.max(chars, averageChars + (chars - averageChars) / SMOOTHING);
  }

  /** Notes that the application asks for the next message. The wait for it is not its time. */
  void asked(long now) {
    if (isHandling) {
      isHandling = false;
      long nanos = now - takenAt;
      samples = Math.min(samples + 1, SMOOTHING);
      averageNanos += (Math.min(nanos, BREAK_NANOS) - averageNanos) / samples;
      streak = nanos >= BREAK_NANOS ? 0 : Math.min(streak + 1, FIRST_STREAK + MAX_AHEAD);
    }
  }

  /**
   * Leaves a wait for the cluster out of the time of the current message. Otherwise a slow cluster
   * would turn prefetching off, and stay slow under two calls for each message.
   */
  void waitedForCluster(long nanos, long now) {
    takenAt += Math.min(nanos, now - takenAt);
  }

  /** Notes that messages were fetched ahead in vain. */
  void reset() {
    streak = 0;
  }

  /** Returns how many messages to have beside the one that the application asks for. */
  int ahead(boolean isListener) {
    int byStreak =
        isListener
            ? Math.min(GROWTH_OF_LISTENER * (streak - FIRST_STREAK_OF_LISTENER + 1), MAX_AHEAD)
            : streak - FIRST_STREAK;
    long byTime = HORIZON_NANOS / Math.max(1, averageNanos);
    long bySize = MAX_CHARS / Math.max(1, averageChars);
    return (int) Math.max(0, Math.min(byStreak, Math.min(byTime, bySize)));
  }
}
