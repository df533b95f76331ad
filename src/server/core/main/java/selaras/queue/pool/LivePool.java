package selaras.queue.pool;

import java.time.Duration;
import java.util.Map;

/**
 * A pool that holds messages, or has subscribed recently.
 *
 * @param inFlight the number of messages that it holds, for each queue of which it has some
 */
public record LivePool(
    PoolDescription description, Duration subscribedAgo, Map<String, Long> inFlight) {
  public long inFlightOf(PoolDescription.Member member) {
    return inFlight.getOrDefault(member.queue(), 0L);
  }
}
