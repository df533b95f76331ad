package selaras.failover.rules;

import java.time.Duration;

/**
 * Decides when a follower relieves a leader that reaches too few servers to steer them. The
 * follower offers to lead, and the leader accepts only if it could elect no master. While the
 * servers are really down nobody offers, so the leader and the locks stay undisturbed.
 *
 * <p>Not thread-safe.
 */
public final class Relief {
  /** A leader that reaches the servers has begun to mend them after this time. */
  private final long patience;

  private final Progress progress;
  private long quietUntil;

  /**
   * @param silence how long a master may be silent
   */
  public Relief(Duration silence) {
    this.patience = silence.toNanos() / 2;
    this.progress = new Progress(patience);
    this.quietUntil = patience;
  }

  /** Takes each situation of a follower, and returns whether it is to make an offer now. */
  public boolean isOfferDue(Situation now) {
    progress.update(now);
    if (isNeeded(now) || !wantsSteering(now)) {
      quietUntil = now.now() + patience;
    }
    if (now.now() < quietUntil) {
      return false;
    }
    quietUntil = now.now() + patience / 4;
    return true;
  }

  /** Returns whether a leader in this situation is to accept an offer. */
  public static boolean isNeeded(Situation now) {
    return now.likelyWinner().isEmpty();
  }

  private boolean wantsSteering(Situation now) {
    String master = now.record().master();
    return !now.record().isServing()
        || now.stateOf(master).isEmpty()
        || now.masterFault().isPresent()
        || now.states().entrySet().stream()
            .filter(server -> !server.getKey().equals(master))
            .anyMatch(
                server ->
                    !server.getValue().follows(master)
                        || progress.isCutOff(server.getKey(), patience / 2));
  }
}
