package selaras.client.http.routing;

import java.util.concurrent.TimeUnit;

/**
 * What a client remembers about a node. After a failure the node rests, which means that other
 * nodes are called first. A success does not end the rest, since a node may fail only some calls,
 * or only under load. Times are nanoseconds of a monotonic clock.
 *
 * @param strikes how many rests have followed each other closely
 * @param isFailing whether the node has not responded since its last failure
 */
public record Health(int strikes, long restsUntil, boolean isFailing) {
  public static final Health GOOD = new Health(0, 0, false);

  private static final long FIRST_REST = TimeUnit.SECONDS.toNanos(4);
  private static final int MAX_STRIKES = 5;
  private static final long RELAPSE = TimeUnit.SECONDS.toNanos(60);
  private static final double JITTER = 0.3;

  public long restLeft(long now) {
    return strikes == 0 ? 0 : Math.max(0, restsUntil - now);
  }

  public Health answered() {
    return new Health(strikes, restsUntil, false);
  }

  /**
   * @param random from 0 to 1; it shortens the rest, so that clients do not return together
   */
  public Health failed(long now, double random) {
    return rested(now, random, true);
  }

  /** The node has refused a call because of a limit that each node counts for itself. */
  public Health limited(long now, double random) {
    return rested(now, random, false);
  }

  private Health rested(long now, double random, boolean fails) {
    if (restLeft(now) > 0) {
      return new Health(strikes, restsUntil, fails); // many calls fail for the same reason
    }
    int count = now - restsUntil < RELAPSE ? Math.min(strikes + 1, MAX_STRIKES) : 1;
    long rest = Math.round((FIRST_REST << (count - 1)) * (1 - JITTER * random));
    return new Health(count, now + rest, fails);
  }
}
