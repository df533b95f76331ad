package selaras.job;

import java.util.List;
import java.util.Optional;
import selaras.queue.MessageOrigin;

/**
 * A job at one moment.
 *
 * @param sender the {@linkplain selaras.access.Owner#fingerprint fingerprint} of who has sent it
 * @param partOf the joins that wait for it
 * @param join its parts, if it is a join
 */
public record Job(
    JobName name,
    JobStatus status,
    Run run,
    Times times,
    String sender,
    List<JobName> partOf,
    Optional<JoinProgress> join,
    RerunLinks links) {

  /** Creates a job that has no other runs. */
  public Job(
      JobName name,
      JobStatus status,
      Run run,
      Times times,
      String sender,
      List<JobName> partOf,
      Optional<JoinProgress> join) {
    this(name, status, run, times, sender, partOf, join, RerunLinks.NONE);
  }

  public Job with(RerunLinks current) {
    return new Job(name, status, run, times, sender, partOf, join, links.plus(current));
  }

  /**
   * What its consumers have done.
   *
   * @param messageId empty until it has a message; for a join, the message that it has sent
   * @param progress as JSON, or empty. It is that of the latest delivery
   */
  public record Run(String messageId, int deliveries, String progress, boolean isCancelRequested) {}

  /**
   * The times in milliseconds since 1970 by the clock of the store, or 0 for not yet.
   *
   * @param lastStarted when the last attempt of a finished job began, if it had several
   */
  public record Times(long created, long started, long lastStarted, long ended) {
    public Times(long created, long started, long ended) {
      this(created, started, 0, ended);
    }

    /** Returns the milliseconds until the first delivery, including any delay. */
    public Optional<Long> waited() {
      return between(created, started);
    }

    /** Returns the milliseconds from the start of the last attempt to the end of the job. */
    public Optional<Long> ran() {
      return between(Math.max(started, lastStarted), ended);
    }

    private static Optional<Long> between(long from, long to) {
      return from == 0 || to == 0 ? Optional.empty() : Optional.of(Math.max(0, to - from));
    }
  }

  public Job withoutResult() {
    var brief =
        new JobStatus(state(), status.reason(), status.result().isEmpty() ? status.value() : "");
    return new Job(name, brief, run, times, sender, partOf, join, links);
  }

  /** Returns whether it is a final step that was not sent because its join did not succeed. */
  public boolean wasWithheld() {
    return status.reason().equals("join_failed");
  }

  /** Returns whether a message is its own, even after moves and reruns. */
  public boolean hasMessage(String messageId) {
    return !messageId.isEmpty()
        && MessageOrigin.randomOf(messageId).equals(MessageOrigin.randomOf(run.messageId));
  }

  public JobState state() {
    return status.state();
  }
}
