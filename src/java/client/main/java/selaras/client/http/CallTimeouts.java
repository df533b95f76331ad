package selaras.client.http;

import java.time.Duration;

/**
 * The timeouts of a call.
 *
 * @param total the time after which the call fails
 * @param beforeNext the time without a response after which another node is called too
 * @param waits whether the call waits at the node for something to happen
 * @param takesSilence whether a long time without a response is normal, so that it does not count
 *     as a failure of the node
 */
public record CallTimeouts(
    Duration total, Duration beforeNext, boolean waits, boolean takesSilence) {
  private static final Duration NEXT = Duration.ofSeconds(1);
  private static final Duration NEXT_OF_WAIT = Duration.ofSeconds(1);

  /** Returns the timeouts of a call that does not wait at the node. */
  public static CallTimeouts of(Duration total) {
    return of(total, NEXT);
  }

  /**
   * Returns the timeouts of a call that does not wait at the node.
   *
   * @param beforeNext the time after which another node is called too; at most a third of the total
   *     time
   */
  public static CallTimeouts of(Duration total, Duration beforeNext) {
    Duration third = Duration.ofNanos(total.toNanos() / 3); // dividedBy computes with decimals
    return new CallTimeouts(total, shorter(third, beforeNext), false, false);
  }

  /** Returns the timeouts of a call that waits at the node and may use the whole time for it. */
  public static CallTimeouts ofWait(Duration total) {
    return new CallTimeouts(total, NEXT_OF_WAIT, true, true);
  }

  public static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  public static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
