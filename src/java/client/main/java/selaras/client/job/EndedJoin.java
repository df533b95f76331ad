package selaras.client.job;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.client.exceptions.JobFailedException;

/**
 * The outcome of a join, as its last step gets it.
 *
 * @param handle reads the parts of the join, which last as long as its last step has not ended
 * @param reason a word for the cause of any other outcome than success
 */
public record EndedJoin(
    JoinHandle handle, JobInfo.State state, Optional<String> reason, PartCounts counts) {
  private static final String PROPERTY = "selaras_join_";

  /** Reads the properties that a join adds to its message. */
  static Optional<EndedJoin> of(
      JobClient calls, String queue, String messageId, Map<String, Object> properties) {
    return Optional.ofNullable(properties.get(PROPERTY + "id"))
        .map(id ->
            new EndedJoin(
                new JoinHandle(calls, queue, id.toString(), messageId),
                JobInfo.State.of((String) properties.get(PROPERTY + "state")),
                Optional.ofNullable((String) properties.get(PROPERTY + "reason")),
                PartCounts.of(name -> (Long) properties.get(PROPERTY + name))));
  }

  /** Returns whether the join was sealed and all its parts have succeeded. */
  public boolean hasSucceeded() {
    return state == JobInfo.State.SUCCEEDED;
  }

  /**
   * Returns the results of all parts, page by page; see {@link JoinHandle#results}. The results of
   * a join that has not succeeded are incomplete, and are read by {@link JoinHandle#parts}.
   *
   * @throws JobFailedException if the join has not succeeded
   */
  public <T> Stream<T> results(Class<T> type) {
    if (!hasSucceeded()) {
      throw new JobFailedException(
          handle.toString(),
          state.name().toLowerCase(Locale.ROOT),
          reason.orElse(""),
          handle.status().error().orElse(""));
    }
    return handle.resultsOfParts(type);
  }
}
