package selaras.rerun.redis;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.redis.JobInputs;
import selaras.join.PartsPage;
import selaras.rerun.RerunOutcome;

/**
 * Checks that a join can be repaired before anything is changed, including the joins that it
 * depends on. Blocks.
 */
final class RepairCheck {
  private static final int LISTED_AT_ONCE = 1_000;

  /** Further parts are only checked for permission. One without input then fails the new join. */
  private static final int MAX_INSPECTED = 200;

  private final JobRuns runs;
  private final Predicate<String> mayRerunIn;
  private final Set<String> queues = new TreeSet<>();
  private final Set<JobName> inspected = new HashSet<>();

  RepairCheck(JobRuns runs, Predicate<String> mayRerunIn) {
    this.runs = runs;
    this.mayRerunIn = mayRerunIn;
  }

  /** Returns the queues in which the repair has been allowed to rerun jobs. */
  Set<String> queues() {
    return queues;
  }

  Optional<RerunOutcome> obstacleTo(Job join) {
    if (!join.join().orElseThrow().isSealed()) {
      return Optional.of(
          new RerunOutcome.InputGone(
              "the join "
                  + join.name()
                  + " ended before it was sealed, so some of its parts may never have been added"));
    }
    return checkParts(join, PartsPage.Which.FAILED)
        .or(() -> checkParts(join, PartsPage.Which.OPEN));
  }

  private Optional<RerunOutcome> checkParts(Job join, PartsPage.Which which) {
    long after = 0;
    do {
      Optional<PartsPage> page = runs.joins().parts(join.name(), which, after, LISTED_AT_ONCE);
      if (page.isEmpty()) {
        return Optional.of(
            new RerunOutcome.InputGone("the parts of the join " + join.name() + " are gone"));
      }
      for (PartsPage.Part part : page.get().parts()) {
        Optional<RerunOutcome> obstacle = checkPart(part.name());
        if (obstacle.isPresent()) {
          return obstacle;
        }
      }
      after = page.get().next();
    } while (after > 0);
    return Optional.empty();
  }

  private Optional<RerunOutcome> checkPart(JobName part) {
    if (!mayRerunIn.test(part.queue())) {
      return Optional.of(new RerunOutcome.NotAllowed(part.queue()));
    }
    queues.add(part.queue());
    if (inspected.size() >= MAX_INSPECTED || !inspected.add(part)) {
      return Optional.empty();
    }
    Optional<Job> latest = runs.latest(part);
    if (latest.isEmpty()) {
      return Optional.of(
          new RerunOutcome.InputGone(
              "the part "
                  + part
                  + " has no record. If its dead letter still exists, redrive that, and then repair the join"));
    }
    return latest.filter(JobRuns::isUnsuccessful).flatMap(this::checkJob);
  }

  private Optional<RerunOutcome> checkJob(Job job) {
    if (job.join().isPresent()) {
      return obstacleTo(job);
    }
    Optional<JobInputs.Input> letter = runs.deadLetterOf(job);
    Optional<RerunOutcome> throughJoin =
        runs.failedJoinOf(job, letter)
            .map(this::obstacleTo)
            .orElseGet(() -> Optional.of(JobRuns.inputGone(job)));
    return throughJoin.filter(any -> letter.isEmpty() && !wasJustRerun(job));
  }

  private boolean wasJustRerun(Job job) {
    return runs.read(job.name()).filter(it -> it.links().hasNext()).isPresent();
  }
}
