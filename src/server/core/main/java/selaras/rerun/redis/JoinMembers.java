package selaras.rerun.redis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import selaras.content.RerunIds;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JoinProgress;
import selaras.job.redis.JobInputs.Input;
import selaras.job.redis.JobInputs.Location;
import selaras.join.PartsPage;
import selaras.join.redis.StoredJoin;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.property.MessageProperty;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;

/**
 * Finds the jobs that belong to a finished join. The join knows only their ids, which may have gone
 * to other jobs since, so a job counts only with proof:
 *
 * <ul>
 *   <li>A part names the join, with its creation time; or it has had its id since before the join
 *       existed. A rerun carries that proof for its first run.
 *   <li>The final step was created together with the join, or has the message that the join sent.
 * </ul>
 *
 * <p>Thread-safe; calls block.
 */
record JoinMembers(JobRuns runs) {
  private static final LuaScript LOCATE_STEP =
      LuaScript.load("join/locate-step").alsoWhenFull().expendable();
  private static final Set<String> WITHOUT_JOB = Set.of("lost", "never_sent");
  private static final String HELD = " held:";

  /** Returns the latest run of a part, or empty if its job is gone. */
  Optional<Job> latestRunOf(Job join, PartsPage.Part part) {
    if (part.outcome().filter(it -> WITHOUT_JOB.contains(it.reason())).isPresent()) {
      return Optional.empty();
    }
    return latestRun(
        part.name(),
        job -> isPart(job, part, join),
        rerun -> isRerunOfPart(rerun, part.name(), join));
  }

  /**
   * Does the same for a part that was checked when a repair copied it, or is that repair's rerun.
   */
  Optional<Job> latestRunOf(JobName part, long repairCreated) {
    Predicate<Job> isRerun =
        it ->
            it.links()
                .first()
                .map(first -> first.created() <= repairCreated || RerunIds.isRerun(first.id()))
                .orElse(!it.links().previous().isEmpty());
    return latestRun(
        part, job -> job.times().created() <= repairCreated || isRerun.test(job), isRerun);
  }

  /**
   * @param isItsRerun decides if the job with this name has no record
   */
  private Optional<Job> latestRun(
      JobName name, Predicate<Job> isMember, Predicate<Job> isItsRerun) {
    Optional<Job> named = runs.read(name);
    if (named.isEmpty()) {
      return runs.latest(name).filter(isItsRerun);
    }
    return named
        .filter(isMember)
        .flatMap(it ->
            it.links().hasNext()
                ? runs.read(new JobName(name.queue(), it.links().latest()))
                    .filter(latest -> !latest.links().previous().isEmpty())
                : named);
  }

  /** A job that succeeds at once does not keep the names of its joins. */
  private boolean isPart(Job job, PartsPage.Part part, Job join) {
    boolean hasSameSender = job.sender().equals(join.sender());
    if (part.outcome().filter(it -> it.state() != job.state()).isPresent()) {
      return false;
    } else if (job.times().created() < join.times().created()
        && (hasSameSender || part.outcome().isPresent())) {
      return true;
    }
    return names(runs.headOf(job).run(), join)
        || (job.state() == JobState.SUCCEEDED
            && hasSameSender
            && job.times().created() <= join.times().ended());
  }

  private boolean isRerunOfPart(Job rerun, JobName part, Job join) {
    return rerun
        .links()
        .first()
        .filter(first ->
            first.created() < join.times().created()
                || (first.id().equals(part.id())
                    && names(runs.headOf(rerun).notes().origin(), join)))
        .isPresent();
  }

  private boolean names(String run, Job join) {
    String link = runs.stored(join).link();
    return run.contains(":" + link) || run.contains(";" + link);
  }

  /** Returns the latest run of a join's last step, if that is a job and has a record. */
  Optional<Job> lastStepOf(Job join) {
    return join.join()
        .flatMap(JoinProgress::jobId)
        .flatMap(id ->
            latestRun(
                new JobName(join.name().queue(), id),
                step -> step.times().created() == join.times().created(),
                rerun -> join.hasMessage(rerun.run().messageId())));
  }

  /** Returns the dead letter of a join's last step without the help of that step's record. */
  Optional<Input> deadLetterOfLastStep(Job join) {
    StoredJoin stored = runs.stored(join);
    Partition home = stored.partition();
    List<?> reply = (List<?>) runs.calls().run(home, stored.call(LOCATE_STEP));
    return MessageId.parse(home.index() + "-" + reply.get(0))
        .flatMap(id -> runs.inputs().read(new Location(home.queue(), id)))
        .filter(Input::isDeadLetter)
        .or(() -> Location.parse((String) reply.get(1)).flatMap(runs.inputs()::read));
  }

  /**
   * Returns whether a last step was cancelled for any other reason than the failure of its join.
   */
  boolean isCancelled(Job step) {
    return (step.state() == JobState.CANCELLED && !step.wasWithheld())
        || step.run().isCancelRequested()
        || (JobRuns.isUnsuccessful(step) && runs.headOf(step).isWithdrawn());
  }

  /** Returns the unsuccessful join whose repair would run this job again, if any. */
  Optional<Job> failedJoinOf(Job job, Optional<Input> letter) {
    return letter
        .flatMap(JoinMembers::joinIdIn)
        .or(() -> joinThatWithheld(job))
        .flatMap(id -> runs.read(new JobName(job.name().queue(), id)))
        .filter(join -> JobRuns.isUnsuccessful(join) && !isCancelled(job))
        .filter(join -> lastStepOf(join).map(Job::name).equals(Optional.of(job.name())));
  }

  static Optional<String> joinIdIn(Input letter) {
    return Optional.ofNullable(letter.message().properties().get("selaras_join_id"))
        .map(MessageProperty::text);
  }

  private Optional<String> joinThatWithheld(Job job) {
    String head = job.wasWithheld() ? runs.headOf(job).run() : "";
    int at = head.indexOf(HELD);
    return at < 0
        ? Optional.empty()
        : Optional.of(PartitionCalls.nameOf(head.substring(at + HELD.length()).split(":", 2)[0]));
  }
}
