package selaras.client.http.routing;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The time after a failure in which a node is not preferred, whatever its role. It doubles if the
 * node fails again soon. A success does not end it, since a node may fail only some calls, or only
 * under load. Safe for use by many threads.
 */
public final class Cooldown {
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(160);
  private static final long RELAPSE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private volatile long length;
  private volatile long end;

  public boolean isOver(long now) {
    return length == 0 || now - end >= 0;
  }

  public synchronized void begin(long now) {
    if (isOver(now)) {
      boolean isRelapse = length > 0 && now - end < RELAPSE_NANOS;
      long next = isRelapse ? Math.min(2 * length, LONGEST_NANOS) : FIRST_NANOS;
      // clients that left together must not return together
      end = now + (long) (next * ThreadLocalRandom.current().nextDouble(0.7, 1));
      length = next;
    }
  }
}
