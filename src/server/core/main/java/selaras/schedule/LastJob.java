package selaras.schedule;

import java.util.Optional;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;

/**
 * A schedule's copy of its latest job's status. It outlives the job's record, which has usually
 * expired by the next run of a weekly schedule. Its JSON is stored, so the component names must
 * stay.
 *
 * @param state a job state, or {@code unknown} if the record expired before any node saw it end
 * @param error the beginning of the latest error
 * @param endedAt 0 until the job has ended
 */
public record LastJob(
    String queue, String id, String state, String reason, String error, long endedAt) {
  private static final String UNKNOWN = "unknown";
  private static final int MAX_ERROR_CHARS = 300;

  static LastJob submitted(String queue, String id) {
    return new LastJob(queue, id, JobState.WAITING.word(), "", "", 0);
  }

  JobName name() {
    return new JobName(queue, id);
  }

  boolean isOpen() {
    return !state.equals(UNKNOWN) && !JobState.of(state).hasEnded();
  }

  LastJob updatedFrom(Optional<Job> job) {
    return job.map(it ->
            new LastJob(
                queue,
                id,
                it.state().word(),
                it.status().reason(),
                truncated(it.status().error()),
                it.times().ended()))
        .orElse(new LastJob(queue, id, UNKNOWN, "", "", 0));
  }

  private static String truncated(String error) {
    int[] kept = error.codePoints().limit(MAX_ERROR_CHARS).toArray();
    return new String(kept, 0, kept.length);
  }
}
