package selaras.client.job;

import com.google.gson.JsonObject;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.client.exceptions.JobFailedException;
import selaras.client.http.ApiCall;
import selaras.client.http.Target;
import selaras.client.json.PlainJson;

/**
 * A join by its queue and its id. A join is a job: it can be awaited, cancelled, and added to
 * another join. It succeeds if all its parts do, and has no result of its own. Safe for use by many
 * threads.
 */
public final class JoinHandle extends JobHandle {
  private static final int PAGE = 500;

  private final Optional<String> lastStepId;

  /** The id of the message through which a handler has reached this join, or empty. */
  private final String sentMessageId;

  /**
   * @param lastStepId empty if there is none, or if only the cluster knows it
   */
  JoinHandle(
      JobClient calls, String queue, String id, boolean isDuplicate, Optional<String> lastStepId) {
    super(calls, queue, id, () -> isDuplicate);
    this.lastStepId = lastStepId;
    this.sentMessageId = "";
  }

  /** Makes a handle that never lists the parts of a later join with the same id. */
  JoinHandle(JobClient calls, String queue, String id, String sentMessageId) {
    super(calls, queue, id, () -> false);
    this.lastStepId = Optional.empty();
    this.sentMessageId = sentMessageId;
  }

  /**
   * Returns the job that the join sends when it ends. That job exists from the start, so it can be
   * awaited, or be a part of the next join.
   *
   * @throws IllegalStateException if the join sends no job
   */
  public JobHandle lastStep() {
    String id =
        lastStepId
            .or(() ->
                Optional.ofNullable(read().getAsJsonObject("join"))
                    .flatMap(join -> JobInfo.text(join, "job_id")))
            .orElseThrow(() -> new IllegalStateException(this + " sends no job when it ends"));
    return calls.job(queue(), id, this::isDuplicate);
  }

  /**
   * Repairs this join. The new join keeps the results of the successful parts, reruns the other
   * parts, and then reruns the last step.
   */
  @Override
  public JoinHandle rerun() {
    return asJoin(super.rerun());
  }

  @Override
  public JoinHandle latest() {
    return asJoin(super.latest());
  }

  private JoinHandle asJoin(JobHandle run) {
    return new JoinHandle(calls, run.queue(), run.id(), run.isDuplicate(), Optional.empty());
  }

  /** Returns all parts in the order in which they were added. The stream reads page by page. */
  public Stream<JoinPart> parts() {
    return list("all");
  }

  /** Returns the parts that have failed, were cancelled or have expired; see {@link #parts}. */
  public Stream<JoinPart> failedParts() {
    return list("failed");
  }

  /** Returns the parts for which the join still waits; see {@link #parts}. */
  public Stream<JoinPart> openParts() {
    return list("open");
  }

  /**
   * Returns the results of all {@link #parts}. The stream throws what {@link
   * JoinPart#result(Class)} throws, so that no part is missing unnoticed.
   *
   * @throws JobFailedException if the join has failed, was cancelled or has expired
   * @throws IllegalStateException if the join is not sealed yet, so that parts may be missing
   */
  public <T> Stream<T> results(Class<T> type) {
    JsonObject join = read();
    JobInfo.State state = JobInfo.of(join).state();
    if (state == JobInfo.State.FAILED) {
      throwFirstFailure();
    }
    if (state.hasEnded() && state != JobInfo.State.SUCCEEDED) {
      throw new JobFailedException(
          toString(),
          PlainJson.member(join, "state"),
          PlainJson.member(join, "reason"),
          PlainJson.member(join, "error"));
    }
    if (!state.hasEnded()
        && join.get("join") instanceof JsonObject terms
        && !terms.get("sealed").getAsBoolean()) {
      throw new IllegalStateException(this + " is not sealed yet, so parts may be missing");
    }
    return resultsOfParts(type);
  }

  /** Skips the parts that were only cancelled because of the real failure. */
  private void throwFirstFailure() {
    failedParts()
        .filter(part -> !part.reason().equals(Optional.of("join_ended")))
        .findFirst()
        .ifPresent(part -> part.result(Object.class));
  }

  <T> Stream<T> resultsOfParts(Class<T> type) {
    return parts().map(part -> part.result(type));
  }

  Target target(String rest) {
    return Target.of("/join/{}/{}" + rest, queue(), id());
  }

  private Stream<JoinPart> list(String state) {
    Target first =
        target("/parts").with("state", state).with("max", PAGE).with("final_step", sentMessageId);
    return Stream.iterate(
            calls.call(ApiCall.get(first)),
            Objects::nonNull,
            page ->
                page.body().has("next")
                    ? calls.call(ApiCall.get(first.with("after", page.number("next"))))
                    : null)
        .flatMap(page -> page.body().getAsJsonArray("parts").asList().stream())
        .map(part -> new JoinPart(calls, part.getAsJsonObject()));
  }

  @Override
  public String toString() {
    return "join " + id() + " of " + queue();
  }
}
