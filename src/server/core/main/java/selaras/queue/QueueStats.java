package selaras.queue;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import selaras.queue.discard.Discards;

/**
 * The state of a queue, its totals since it was first used, and its rates in the last 10 to 20
 * seconds. The API returns them under the same names.
 *
 * @param depth messages that are ready for delivery
 * @param inFlight leased messages
 * @param delayed messages whose delay has not ended
 * @param waiting messages that wait until an earlier message with their key is settled
 * @param dead dead letters
 * @param oldestAgeMs the time in milliseconds that a ready message has waited at most, since it was
 *     produced or its latest delay has ended; zero if there is none. A message whose lease or delay
 *     has ended counts only when a consumer or housekeeping has made it ready again
 * @param produced messages ever stored, including redriven dead letters
 * @param delivered deliveries ever made
 * @param acknowledged messages ever acknowledged, automatically or by receipt
 * @param expired messages ever removed at the end of their time to live or their retention
 * @param dropped messages ever removed to make room for the copies of a topic
 * @param producedPerSecond messages produced per second; like the next two rates, zero until the
 *     totals have been sampled once
 * @param pacing what holds deliveries back
 * @param running the signs of handlers that are stuck
 * @param discards the expired and dropped messages that were not kept
 */
public record QueueStats(
    long depth,
    long inFlight,
    long delayed,
    long waiting,
    long dead,
    long oldestAgeMs,
    long produced,
    long delivered,
    long acknowledged,
    long expired,
    long dropped,
    double producedPerSecond,
    double deliveredPerSecond,
    double acknowledgedPerSecond,
    Pacing pacing,
    History history,
    Running running,
    Discards discards) {
  /**
   * The finished jobs that can still be read.
   *
   * @param jobs their number. Those in a page count until the whole page has expired
   * @param sinceMs the time from which on none is missing, in ms since 1970; 0 if there are none
   * @param isTruncated whether older ones were dropped for lack of space
   */
  public record History(long jobs, long sinceMs, boolean isTruncated) {
    public static final History NONE = new History(0, 0, false);

    History plus(History other) {
      boolean isCut = isTruncated || other.isTruncated;
      LongStream times =
          Stream.of(this, other)
              .filter(it -> it.sinceMs > 0 && it.isTruncated == isCut)
              .mapToLong(History::sinceMs);
      return new History(jobs + other.jobs, (isCut ? times.max() : times.min()).orElse(0), isCut);
    }
  }

  /**
   * @param oldestMs the age of the oldest attempt, not counting those in prepared transactions
   * @param ignoredCancellations the jobs that still run ten seconds after they were cancelled
   */
  public record Running(long oldestMs, long ignoredCancellations) {
    public static final Running NONE = new Running(0, 0);

    Running plus(Running other) {
      return new Running(
          Math.max(oldestMs, other.oldestMs), ignoredCancellations + other.ignoredCancellations);
    }
  }

  /**
   * @param isPaused whether an operator has stopped the deliveries
   * @param heldMs for how long a hold still stops them
   * @param throttledKeys the keys whose ready messages wait for their rate or the end of a hold
   * @param cancelled messages ever cancelled or replaced
   */
  public record Pacing(boolean isPaused, long heldMs, long throttledKeys, long cancelled) {
    public static final Pacing NONE = new Pacing(false, 0, 0, 0);

    Pacing plus(Pacing other) {
      return new Pacing(
          isPaused || other.isPaused,
          Math.max(heldMs, other.heldMs),
          throttledKeys + other.throttledKeys,
          cancelled + other.cancelled);
    }
  }

  /** The statistics of a queue that was never used. */
  public static final QueueStats NONE =
      new QueueStats(
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          Pacing.NONE,
          History.NONE,
          Running.NONE,
          Discards.NONE);

  /**
   * Returns the sum of these statistics and those of another partition. The age is the greater one
   * of both.
   */
  public QueueStats plus(QueueStats other) {
    return new QueueStats(
        depth + other.depth,
        inFlight + other.inFlight,
        delayed + other.delayed,
        waiting + other.waiting,
        dead + other.dead,
        Math.max(oldestAgeMs, other.oldestAgeMs),
        produced + other.produced,
        delivered + other.delivered,
        acknowledged + other.acknowledged,
        expired + other.expired,
        dropped + other.dropped,
        producedPerSecond + other.producedPerSecond,
        deliveredPerSecond + other.deliveredPerSecond,
        acknowledgedPerSecond + other.acknowledgedPerSecond,
        pacing.plus(other.pacing),
        history.plus(other.history),
        running.plus(other.running),
        discards.plus(other.discards));
  }
}
