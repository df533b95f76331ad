package selaras.web.job;

import java.util.List;
import selaras.access.rules.NameKind;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobStatus;
import selaras.job.JoinProgress;
import selaras.job.RerunLinks;
import selaras.join.PartsPage;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;

/** Writes jobs, joins and their parts into responses. */
final class JobAnswers {
  private JobAnswers() {}

  static JsonAnswer named(JsonAnswer answer, JobName name) {
    return answer.with("queue", name.queue()).with("job_id", name.id());
  }

  /** Adds what anybody may learn who may cancel a job. */
  static JsonAnswer state(JsonAnswer answer, Job job) {
    return named(answer, job.name())
        .with("state", job.state().word())
        .with("reason", orNull(job.status().reason()))
        .with("duplicate_of", orNull(job.status().duplicateOf()))
        .withFlag("cancel_requested", job.run().isCancelRequested());
  }

  static JsonAnswer whole(JsonAnswer answer, Job job, NameChecks rights) {
    withValue(state(answer, job), job.status());
    if (!job.run().progress().isEmpty()) {
      answer.withJson("progress", job.run().progress());
    }
    job.join()
        .ifPresent(join -> answer.with("progress", counts(join.counts())).with("join", join(join)));

    return answer
        .with("message_id", orNull(job.run().messageId()))
        .with("deliveries", job.run().deliveries())
        .with("created_at", job.times().created())
        .withPositive("started_at", job.times().started())
        .withPositive("ended_at", job.times().ended())
        .with("rerun_of", orNull(job.links().previous()))
        .with("rerun_as", orNull(job.links().next()))
        .with("latest_run", orNull(job.links().latest()))
        .with("first_run", job.links().first().map(it -> firstRun(it, rights)).orElse(null))
        .with("part_of", visibleJoins(job.partOf(), rights));
  }

  private static JsonAnswer firstRun(RerunLinks.FirstRun run, NameChecks rights) {
    return new JsonAnswer()
        .with("job_id", run.id())
        .with("message_id", run.messageId())
        .with("created_at", run.created())
        .with("part_of", visibleJoins(run.partOf(), rights));
  }

  /** Describes a job for an operator, with how long it has waited and run. */
  static JsonAnswer timed(JsonAnswer answer, Job job, NameChecks rights) {
    return whole(answer, job, rights)
        .with("waited_ms", job.times().waited().orElse(null))
        .with("ran_ms", job.times().ran().orElse(null));
  }

  /** Returns those of the joins that the caller may see, or null if there are none. */
  static List<JsonAnswer> visibleJoins(List<JobName> all, NameChecks rights) {
    List<JsonAnswer> joins =
        all.stream()
            .filter(it -> rights.sees(NameKind.QUEUE, it.queue()))
            .map(it -> named(new JsonAnswer(), it))
            .toList();
    return joins.isEmpty() ? null : joins;
  }

  private static JsonAnswer withValue(JsonAnswer answer, JobStatus status) {
    return status.result().isEmpty()
        ? answer.with("error", orNull(status.error()))
        : answer.withJson("result", status.result());
  }

  private static JsonAnswer counts(JoinProgress.Counts counts) {
    return new JsonAnswer().withAll(counts).with("open", counts.open());
  }

  private static JsonAnswer join(JoinProgress join) {
    return new JsonAnswer()
        .with("sealed", join.isSealed())
        .with("fail_fast", join.failsFast())
        .with("deadline_at", join.deadlineMillis())
        .with("changed_at", join.changedMillis())
        .with("job_id", join.jobId().orElse(null));
  }

  static JsonAnswer part(PartsPage.Part part) {
    JsonAnswer answer = named(new JsonAnswer().with("place", part.place()), part.name());
    return part.outcome()
        .map(it ->
            withValue(
                answer.with("state", it.state().word()).with("reason", orNull(it.reason())), it))
        .orElseGet(() -> answer.with("state", "open"));
  }

  static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
