package selaras.job;

/**
 * What has become of a job so far. A text that it does not have is empty.
 *
 * @param reason a word for the cause of any other outcome than success, or for why a join waits
 * @param value the result as JSON if it has succeeded, the ID of the job that a duplicate has
 *     joined, and else its latest error
 */
public record JobStatus(JobState state, String reason, String value) {
  public static final String DUPLICATE = "duplicate";

  public String result() {
    return state == JobState.SUCCEEDED ? value : "";
  }

  public String error() {
    return state == JobState.SUCCEEDED || reason.equals(DUPLICATE) ? "" : value;
  }

  /** Returns the ID of the job that this unique one has joined. */
  public String duplicateOf() {
    return reason.equals(DUPLICATE) ? value : "";
  }
}
