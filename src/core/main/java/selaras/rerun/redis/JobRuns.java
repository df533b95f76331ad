package selaras.rerun.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;

import java.util.Optional;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JoinProgress;
import selaras.job.redis.JobInputs;
import selaras.job.redis.RedisJobs;
import selaras.join.Joins;
import selaras.queue.JobIds;
import selaras.queue.Partition;
import selaras.queue.property.MessageProperty;
import selaras.queue.redis.PartitionCalls;
import selaras.rerun.RerunOutcome;

/** Looks up the runs of jobs, their inputs and their joins. Thread-safe; calls block. */
record JobRuns(RedisJobs jobs, Joins joins, JobInputs inputs, PartitionCalls calls) {
  private static final String HELD = " held:";

  static boolean isUnsuccessful(Job job) {
    return job.state().hasEnded() && job.state() != JobState.SUCCEEDED;
  }

  Optional<Job> read(JobName name) {
    return Futures.await(jobs.read(name, false));
  }

  Optional<Job> latest(JobName name) {
    return read(Futures.await(jobs.latestRun(name)));
  }

  /** Returns the dead letter of a failed job, wherever it is. */
  Optional<JobInputs.Input> deadLetterOf(Job job) {
    return job.state() == JobState.FAILED ? inputs.find(job) : Optional.empty();
  }

  Partition homeOf(JobName job) {
    return calls.withQueueBlocking(
        job.queue(), it -> it.definition().partitionFor(job.queue(), JobIds.routingKey(job.id())));
  }

  /** Returns the unsuccessful join whose last step this job is, if any. */
  Optional<Job> failedJoinOf(Job job, Optional<JobInputs.Input> letter) {
    String queue = job.name().queue();
    return letter
        .map(it -> it.message().properties().get("selaras_join_id"))
        .map(MessageProperty::text)
        .or(() -> joinThatWithheld(job))
        .flatMap(id -> read(new JobName(queue, id)))
        .filter(JobRuns::isUnsuccessful)
        .filter(join -> lastStepOf(join).map(Job::name).equals(Optional.of(job.name())));
  }

  /** Returns the latest run of a join's last step, if that is a job. */
  Optional<Job> lastStepOf(Job join) {
    return join.join()
        .flatMap(JoinProgress::jobId)
        .flatMap(id -> latest(new JobName(join.name().queue(), id)));
  }

  String headOf(Job job) {
    return calls.jobHead(homeOf(job.name()), job.name().id());
  }

  private Optional<String> joinThatWithheld(Job job) {
    String head = job.status().reason().equals("join_failed") ? headOf(job) : "";
    int at = head.indexOf(HELD);
    return at < 0
        ? Optional.empty()
        : Optional.of(nameOf(head.substring(at + HELD.length()).split(":", 2)[0]));
  }

  static RerunOutcome inputGone(Job job) {
    String cause =
        job.state() == JobState.FAILED
            ? "its dead letter cannot be found. If it is in a dead-letter queue, redrive that queue"
            : "its state is %s (%s), and only failed jobs keep their input. Submit it again with a new id"
                .formatted(job.state().word(), job.status().reason());
    return new RerunOutcome.InputGone("the job " + job.name() + " cannot be rerun: " + cause);
  }
}
