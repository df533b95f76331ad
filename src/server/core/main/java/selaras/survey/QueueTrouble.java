package selaras.survey;

import java.util.EnumSet;
import java.util.Set;
import selaras.queue.QueueStats;

/** Why a queue needs attention, the most urgent reason first. */
public enum QueueTrouble {
  NO_CONSUMER,
  LONG_WAIT,
  LONG_RUN,
  IGNORED_CANCELLATIONS,
  DEAD_LETTERS;

  /** Long enough for a worker to restart. */
  private static final long BACKLOG_MILLIS = 60_000;

  /** As in the alert {@code SelarasQueueNotConsumed}. */
  private static final long LONG_WAIT_MILLIS = 300_000;

  /** As in the alert {@code SelarasHandlerStuck}. */
  private static final long LONG_RUN_MILLIS = 3_600_000;

  static Set<QueueTrouble> of(QueueStats stats, boolean lacksConsumer) {
    Set<QueueTrouble> all = EnumSet.allOf(QueueTrouble.class);
    all.removeIf(it -> !it.appliesTo(stats, lacksConsumer));
    return all;
  }

  private boolean appliesTo(QueueStats stats, boolean lacksConsumer) {
    return switch (this) {
      case NO_CONSUMER -> lacksConsumer;
      case LONG_WAIT -> stats.oldestAgeMs() > LONG_WAIT_MILLIS;
      case LONG_RUN -> stats.running().oldestMs() > LONG_RUN_MILLIS;
      case IGNORED_CANCELLATIONS -> stats.running().ignoredCancellations() > 0;
      case DEAD_LETTERS -> stats.dead() > 0;
    };
  }

  static boolean hasBacklog(QueueStats stats) {
    return stats.depth() > 0 && stats.oldestAgeMs() > BACKLOG_MILLIS;
  }

  /** Returns whether work waits that a consumer could have, and the statistics show none. */
  static boolean looksUnattended(QueueStats stats) {
    return hasBacklog(stats)
        && stats.inFlight() == 0
        && stats.deliveredPerSecond() == 0
        && !stats.pacing().isPaused()
        && stats.pacing().heldMs() == 0;
  }
}
