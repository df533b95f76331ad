package selaras.rerun.redis;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JoinProgress;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.redis.JobInputs.Found;
import selaras.join.redis.RedisNotices;
import selaras.join.redis.RedisNotices.RepairProgress;
import selaras.queue.JobIds;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.Limit;
import selaras.queue.redis.PartitionContext;
import selaras.rerun.BulkProgress;
import selaras.rerun.BulkProgress.Phase;
import selaras.rerun.BulkReruns;
import selaras.rerun.OldestJobs;
import selaras.rerun.RerunOutcome;
import selaras.rerun.RerunOutcome.Started;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;

/** One turn of a {@linkplain BulkReruns bulk rerun}. Blocks. */
final class BulkTurn {
  private static final LuaScript BEGIN = LuaScript.load("rerun/begin").alsoWhenFull();
  private static final LuaScript MUST_WAIT =
      LuaScript.load("rerun/must-wait").alsoWhenFull().expendable();
  private static final Set<JobState> REPAIRABLE = Set.of(JobState.FAILED, JobState.EXPIRED);
  private static final Duration TURN = Duration.ofSeconds(2);
  private static final Duration TICK = Duration.ofMillis(1);
  private static final Duration WAIT = Duration.ofMillis(200);
  private static final int MAX_WAITS = 25;
  private static final int AT_ONCE = 100;

  private final RedisReruns reruns;
  private final JobRuns runs;
  private final JobListing listing;
  private final RedisNotices notices;
  private final BulkReruns.Request request;
  private final BulkProgress progress;
  private final JobFilter filter;
  private final RedisReruns.Request each;
  private final QueueDefinition definition;
  private long endNanos;
  private boolean hasListed;

  BulkTurn(
      RedisReruns reruns,
      JobRuns runs,
      JobListing listing,
      RedisNotices notices,
      BulkReruns.Request request) {
    this.reruns = reruns;
    this.runs = runs;
    this.listing = listing;
    this.notices = notices;
    this.request = request;
    progress =
        new BulkProgress(request.after().equals(JobCursor.START) ? begin() : request.after());
    filter = request.filter().within(0, progress.beganMillis());
    // the joins of several queues may share a part, and their requests have only until in common
    long began = request.onlyJoins() ? filter.until() : progress.beganMillis();
    each = new RedisReruns.Request(request.mayRerunIn(), began, Optional.empty());
    definition =
        runs.calls()
            .withQueueBlocking(request.queue(), cached -> false, PartitionContext::definition);
  }

  private JobCursor begin() {
    Object now =
        runs.calls().runOnce(new Partition(request.queue(), 0), request.requestId(), BEGIN.call());
    // a later turn tells the runs of this rerun from those that it may repeat by their millisecond
    LockSupport.parkNanos(TICK.toNanos());
    return new JobCursor(Long.parseLong((String) now), "", "");
  }

  BulkReruns.Turn run() {
    try {
      do {
        takeNextJobs();
      } while (progress.phase() != Phase.DONE && hasTime());
    } catch (QueueBusyException | StoreUnavailableException e) {
      throw new StoreUnavailableException(e.getMessage(), true, e);
    }
    return progress.turn();
  }

  private boolean hasTime() {
    return System.nanoTime() - endNanos < 0;
  }

  private void takeNextJobs() {
    boolean ofJoins = progress.phase() == Phase.JOINS;
    JobFilter wanted =
        ofJoins
            ? new JobFilter(REPAIRABLE, filter.since(), filter.until(), "", "", "", true)
            : filter;
    OldestJobs next = OldestJobs.after(progress.position(), listing, request.queue(), wanted);
    if (!hasListed) { // each turn lists its window again, which must not use up its time
      endNanos = System.nanoTime() + TURN.toNanos();
      hasListed = true;
    }
    progress.moveTo(next.window());
    int size = ofJoins ? 1 : AT_ONCE;
    for (int from = 0; from < next.jobs().size(); from += size) {
      List<Job> some = next.jobs().subList(from, Math.min(from + size, next.jobs().size()));
      if ((from > 0 && !hasTime()) || !(ofJoins ? repair(some.getFirst()) : rerun(some))) {
        return;
      }
      progress.moveTo(next.window().at(some.getLast()));
    }
    progress.moveTo(next.next());
    if (next.next().from() > filter.until()) {
      progress.enter(ofJoins && !request.onlyJoins() ? Phase.JOBS : Phase.DONE);
    }
  }

  /** Repairs a join if it or its last step matches. Returns false if it needs another visit. */
  private boolean repair(Job join) {
    boolean matches = filter.matches(join);
    if (!matches && !hasMatchingStep(join)) {
      return true;
    }
    RerunOutcome outcome = reruns.rerunOnce(join, each);
    boolean isDone =
        outcome instanceof Started it
            ? rerunParts(homeOf(join), it.id())
            : !(outcome.lacksSpace() && awaitSpace());
    if (isDone && outcome.lacksSpace()) {
      progress.noteSkippedRepair();
    }
    if (isDone && matches) {
      progress.count(join, outcome);
    } else {
      progress.countAhead(outcome);
    }
    return isDone;
  }

  private boolean hasMatchingStep(Job join) {
    var members = new JoinMembers(runs);
    Optional<Job> step =
        join.links().hasNext()
            ? join.join()
                .flatMap(JoinProgress::jobId)
                .flatMap(id -> runs.read(new JobName(request.queue(), id)))
            : members.lastStepOf(join);
    return step.filter(it ->
            filter.matches(it)
                && (it.wasWithheld() || it.state() == JobState.FAILED)
                && !members.isCancelled(it))
        .isPresent();
  }

  /**
   * Builds a repair before the next one begins, so that their parts keep their order. Returns false
   * if the turn ends first. One that stays blocked continues in the background.
   */
  private boolean rerunParts(Partition home, String repairId) {
    do {
      RepairProgress step = notices.continueRepair(home, repairId);
      if (step == RepairProgress.BUILT) {
        progress.noteSpace();
        return true;
      } else if (step == RepairProgress.BLOCKED && !awaitSpace()) {
        return true;
      }
    } while (hasTime());
    return false;
  }

  /** Returns false if the jobs need another visit. */
  private boolean rerun(List<Job> jobs) {
    Map<Job, RerunOutcome> outcomes = new LinkedHashMap<>();
    Map<Partition, List<Job>> byHome =
        jobs.stream()
            .filter(it -> it.join().isEmpty() || !REPAIRABLE.contains(it.state()))
            .collect(Collectors.groupingBy(this::homeOf));
    byHome.forEach((home, its) -> rerunIn(home, its, outcomes));
    if (outcomes.values().stream()
        .anyMatch(it -> it instanceof Started its && !its.isDuplicate())) {
      progress.noteRerunJobs();
    }
    if (progress.phase() == Phase.JOBS
        && outcomes.values().stream().anyMatch(RerunOutcome::lacksSpace)) {
      if (awaitSpace()) {
        outcomes.values().forEach(progress::countAhead);
        return false;
      }
      progress.enter(Phase.SKIPPING);
    }
    outcomes.forEach(progress::count);
    return true;
  }

  /** After a job that finds no space, the later ones get the same outcome. */
  private void rerunIn(Partition home, List<Job> jobs, Map<Job, RerunOutcome> outcomes) {
    Optional<RerunOutcome> full = obstacleIn(home);
    List<Found> found = List.of();
    int done = 0;
    while (done < jobs.size() && full.isEmpty()) {
      found =
          found.isEmpty() ? runs.inputs().findFirst(home, jobs.subList(done, jobs.size())) : found;
      List<RerunOutcome> some = reruns.rerunFirst(home, found, each);
      for (RerunOutcome outcome : some) {
        outcomes.put(jobs.get(done++), outcome);
      }
      found = found.subList(some.size(), found.size());
      full = Optional.of(some.getLast()).filter(RerunOutcome::lacksSpace);
    }
    for (Job job : jobs.subList(done, jobs.size())) {
      outcomes.put(
          job, job.links().hasNext() ? new Started(job.links().next(), true) : full.orElseThrow());
    }
  }

  /** The first batch does not wait for open jobs, which may be unrelated and stay for long. */
  private Optional<RerunOutcome> obstacleIn(Partition home) {
    long quota = runs.calls().quotaOf(home, definition).nominalBytes();
    if (progress.hasRerunJobs()
        && runs.calls().run(home, MUST_WAIT.call().with("nominal_share", quota)).equals(1L)) {
      return Optional.of(
          new RerunOutcome.NotStored(
              new ProduceOutcome.QueueFull(
                  new Limit(Limit.Kind.MEMORY_SHARE, quota).on(runs.calls().masterOf(home)),
                  false)));
    }
    return progress.phase() == Phase.SKIPPING
        ? Optional.of(new RerunOutcome.NotStored(runs.calls().explainFull(home)))
        : Optional.empty();
  }

  /** Gives the workers a moment. Returns false if they have made no space for too long. */
  private boolean awaitSpace() {
    boolean isPatient = progress.noteWait() <= MAX_WAITS;
    LockSupport.parkNanos(isPatient ? WAIT.toNanos() : 0);
    return isPatient;
  }

  private Partition homeOf(Job job) {
    return definition.partitionFor(request.queue(), JobIds.routingKey(job.name().id()));
  }
}
