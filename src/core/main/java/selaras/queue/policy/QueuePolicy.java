package selaras.queue.policy;

/**
 * The settings of a queue that release 0.5 has added.
 *
 * @param keepsGroups whether the messages of a group of JMS stay in order, although the queue is
 *     not ordered by key
 * @param hasSingleConsumer whether one consumer is active, and the others stand by
 * @param bytesMax the limit of each partition in bytes; 0 for its share of the {@link MemoryBudget}
 * @param pace the limits of its deliveries
 */
public record QueuePolicy(
    RetryPolicy retry,
    boolean keepsGroups,
    boolean hasSingleConsumer,
    long bytesMax,
    PacePolicy pace) {
  /** The policy of a queue that an earlier release has defined. */
  public static final QueuePolicy PLAIN = new QueuePolicy(RetryPolicy.DEFAULT, false, false, 0);

  /** The greatest limit in bytes, which a script of Redis still counts exactly. */
  public static final long MAX_BYTES = 1L << 50;

  /** Creates the policy of a queue that is not paced. */
  public QueuePolicy(
      RetryPolicy retry, boolean keepsGroups, boolean hasSingleConsumer, long bytesMax) {
    this(retry, keepsGroups, hasSingleConsumer, bytesMax, PacePolicy.FREE);
  }

  public QueuePolicy withPace(PacePolicy other) {
    return new QueuePolicy(retry, keepsGroups, hasSingleConsumer, bytesMax, other);
  }

  public QueuePolicy withBytesMax(long bytes) {
    return new QueuePolicy(retry, keepsGroups, hasSingleConsumer, bytes, pace);
  }
}
