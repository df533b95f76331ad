package selaras.client.http.routing;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Decides whether this client stays away from the Redis master's node because that machine is
 * saturated. Each client waits for a random number of observations, so they leave a few at a time,
 * and only until the machine has recovered. They return only when all machines are calm, since the
 * master's may be calm just because they have left. Not thread-safe.
 */
public final class Spreading {
  private static final int SATURATED_PERCENT = 85;
  private static final int CALM_PERCENT = 50;

  /** Another machine must have this much more to spare. If all are busy, moving only adds a hop. */
  private static final int MARGIN_PERCENT = 25;

  private static final int MIN_OBSERVATIONS = 2;
  private static final int MAX_OBSERVATIONS = 7;
  private static final int RETURN_FACTOR = 3;

  private boolean isOn;

  /** How many more observations in a row must call for a change, or 0 before the first. */
  private int remaining;

  public boolean isOn() {
    return isOn;
  }

  /** Takes the CPU usage of the master's machine and of all machines, in percent. */
  public void observe(long master, List<Long> all) {
    boolean callsForChange =
        isOn
            ? all.stream().allMatch(it -> it < CALM_PERCENT)
            : master >= SATURATED_PERCENT
                && all.stream().anyMatch(it -> it <= master - MARGIN_PERCENT);
    if (!callsForChange) {
      remaining = 0;
    } else if (remaining == 0) {
      int needed = ThreadLocalRandom.current().nextInt(MIN_OBSERVATIONS, MAX_OBSERVATIONS + 1);
      remaining = needed * (isOn ? RETURN_FACTOR : 1) - 1;
    } else if (--remaining == 0) {
      isOn = !isOn;
    }
  }
}
