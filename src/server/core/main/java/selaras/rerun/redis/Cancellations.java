package selaras.rerun.redis;

import java.util.Optional;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JoinProgress;
import selaras.job.redis.JobInputs.Input;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/**
 * Cancels jobs for users. A finished join or final step keeps its outcome, but is
 * <em>withdrawn</em>: no repair, rerun or redrive runs it again. Thread-safe; calls block.
 */
record Cancellations(JobRuns runs, JoinMembers members, LetterReruns letters) {
  private static final LuaScript WITHDRAW = LuaScript.load("rerun/withdraw").alsoWhenFull();

  Optional<Job> cancel(JobName name) {
    return runs.jobs()
        .cancel(name)
        .map(job -> (job.join().isPresent() ? withdrawJoin(job) : withdrawJob(job)).orElse(job));
  }

  /**
   * Only its dead letter tells a failed final step from an ordinary job, which can still be rerun.
   */
  private Optional<Job> withdrawJob(Job job) {
    Optional<Input> letter = runs.deadLetterOf(job);
    Optional<Input> ofStep = letter.filter(it -> JoinMembers.joinIdIn(it).isPresent());
    boolean mayBeStep =
        job.wasWithheld() || (hasFailed(job) && (letter.isEmpty() || ofStep.isPresent()));
    Optional<Job> latest = mayBeStep || job.links().hasNext() ? withdraw(job) : Optional.empty();
    ofStep.ifPresent(letters::discard);
    return latest;
  }

  /**
   * Clients cancel an unsealed join by themselves when its fan-out throws, which must delete
   * nothing.
   */
  private Optional<Job> withdrawJoin(Job join) {
    if (!join.state().hasEnded() || !join.join().orElseThrow().isSealed()) {
      return Optional.empty();
    }
    join.join()
        .flatMap(JoinProgress::jobId)
        .flatMap(id -> runs.read(new JobName(join.name().queue(), id)))
        .filter(step -> step.times().created() == join.times().created() && hasFailed(step))
        .ifPresent(step -> cancel(step.name()));
    members.deadLetterOfLastStep(join).ifPresent(letters::discard);
    return hasFailed(join) ? withdraw(join) : Optional.empty();
  }

  private static boolean hasFailed(Job job) {
    return job.state() == JobState.FAILED || job.state() == JobState.EXPIRED;
  }

  /** Returns its latest run after cancelling that too, if it has one. */
  private Optional<Job> withdraw(Job job) {
    JobName name = job.name();
    ScriptCall call = WITHDRAW.call().data("id", PartitionCalls.storedName(name.id()));
    return Optional.of((String) runs.calls().run(runs.homeOf(name), call))
        .filter(latest -> !latest.isEmpty())
        .flatMap(latest -> cancel(new JobName(name.queue(), PartitionCalls.nameOf(latest))));
  }
}
