package selaras.queue;

import java.util.Optional;
import selaras.access.LimitReached;
import selaras.queue.policy.Limit;
import selaras.store.Fence;

/** The result of producing one message. */
public sealed interface ProduceOutcome {
  /** Returns the refusal of a call that is beyond a limit now, and may fit later. */
  static ProduceOutcome beyond(Limit limit) {
    return new QueueFull(limit, false);
  }

  /** Stored, as durably as Redis is configured to be. */
  record Produced(String messageId) implements ProduceOutcome {}

  /**
   * Not stored again: the message with this id had the same deduplication id, job id or unique
   * name.
   *
   * @param joinedJobId the job that a {@linkplain MessageTerms.Uniqueness unique} one has joined
   */
  record Duplicate(String messageId, Optional<String> joinedJobId) implements ProduceOutcome {
    public Duplicate(String messageId) {
      this(messageId, Optional.empty());
    }
  }

  /**
   * Refused: the partition holds the maximum number of messages or bytes, including dead letters.
   *
   * @param neverFits whether a transaction has more messages than even the empty partition takes
   */
  record QueueFull(Limit limit, boolean neverFits) implements ProduceOutcome {
    /** Creates the refusal by the maximum number of messages. */
    public QueueFull(int depthMax) {
      this(new Limit(Limit.Kind.MESSAGES, depthMax), false);
    }

    /**
     * Returns sentences that name the limit, its value and the setting that raises it.
     *
     * @param noun {@code queue} or {@code topic}
     */
    public String detail(String noun) {
      return neverFits
          ? "The transaction has more messages for the %s than %s. Raise %s."
              .formatted(noun, limit.text(), limit.setting())
          : limit.reachedBy("The " + noun + " is full: it");
    }
  }

  /** Refused: there is no such queue, and the command does not create it. */
  record NoSuchQueue() implements ProduceOutcome {}

  /** Refused: there is no room for another queue, or for more messages in all queues together. */
  record OverLimit(LimitReached limit) implements ProduceOutcome {}

  /** Refused: the message is larger than this queue allows. */
  record TooLarge(int bytes, int limit) implements ProduceOutcome {}

  /** Refused: the message cannot be a job with this id, or the job cannot be a part of a join. */
  enum JobRefused implements ProduceOutcome {
    /** Its id selects another partition than its key or its name does; see {@link JobIds}. */
    MISPLACED,
    UNKNOWN,
    /** The job exists, and the sender may not read its result. */
    FOREIGN,
    TOO_MANY_JOINS
  }

  /** Not stored: the caller passed {@link NewMessage#REFUSED}. */
  record AlreadyRefused() implements ProduceOutcome {}

  /** Refused, nothing is stored: a newer fencing token of the resource has been seen. */
  record StaleFence(Fence fence, long newestToken) implements ProduceOutcome {}
}
