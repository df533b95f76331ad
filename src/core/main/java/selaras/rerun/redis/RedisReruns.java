package selaras.rerun.redis;

import static selaras.queue.redis.PartitionCalls.storedName;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.redis.JobInputs;
import selaras.job.redis.JobInputs.Input;
import selaras.job.redis.RedisJobs;
import selaras.join.Joins;
import selaras.join.PartReruns;
import selaras.queue.BlockingCallLimit;
import selaras.queue.JobIds;
import selaras.queue.MessageOrigin;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueBusyException;
import selaras.queue.WorkQueue;
import selaras.queue.move.DeadLetterHistory;
import selaras.queue.pace.QueueControls;
import selaras.queue.redis.PartitionCalls;
import selaras.rerun.RerunOutcome;
import selaras.rerun.RerunOutcome.Started;
import selaras.rerun.Reruns;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/**
 * Reruns on Redis. One script stores a rerun and links it, so each job gets at most one, whichever
 * nodes try and wherever they stop. A dead letter that is left behind is removed by the next
 * request or redrive. Thread-safe.
 */
public final class RedisReruns implements Reruns, PartReruns {
  private static final LuaScript REPAIR = LuaScript.load("join/repair");
  private static final Gson GSON = new Gson();
  private static final int LANES = 8;

  private final BlockingCallLimit requests = new BlockingCallLimit(32, "rerunning jobs");
  private final JobRuns runs;
  private final PartitionCalls calls;
  private final WorkQueue work;
  private final QueueAdmin admin;
  private final QueueControls controls;

  public RedisReruns(
      RedisJobs jobs,
      Joins joins,
      PartitionCalls calls,
      WorkQueue work,
      QueueAdmin admin,
      QueueControls controls) {
    this.runs = new JobRuns(jobs, joins, new JobInputs(calls), calls);
    this.calls = calls;
    this.work = work;
    this.admin = admin;
    this.controls = controls;
  }

  @Override
  public CompletableFuture<JobName> latestRun(JobName job) {
    return runs.jobs().latestRun(job);
  }

  @Override
  public RerunOutcome rerun(Job job, Predicate<String> mayRerunIn) {
    return requests.run(() -> rerunOnce(job, mayRerunIn, Optional.empty()));
  }

  @Override
  public List<RerunOutcome> rerunAll(List<Job> jobs, Predicate<String> mayRerunIn) {
    return requests.run(() -> rerunInLanes(jobs, mayRerunIn));
  }

  /** Each rerun takes several round trips, so jobs with different keys go side by side. */
  private List<RerunOutcome> rerunInLanes(List<Job> jobs, Predicate<String> mayRerunIn) {
    Map<Integer, CompletableFuture<RerunOutcome>> lastOfLane = new HashMap<>();
    List<CompletableFuture<RerunOutcome>> outcomes = new ArrayList<>();
    for (Job job : jobs) {
      int lane = Math.floorMod(JobIds.routingKey(job.name().id()).hashCode(), LANES);
      outcomes.add(
          lastOfLane
              .getOrDefault(lane, CompletableFuture.completedFuture(null))
              .thenApplyAsync(
                  any -> rerunOnce(job, mayRerunIn, Optional.empty()), Thread::startVirtualThread));
      lastOfLane.put(lane, outcomes.getLast());
    }
    try {
      return Futures.await(Futures.all(outcomes));
    } catch (QueueBusyException | StoreUnavailableException e) {
      throw new StoreUnavailableException(e.getMessage(), true, e);
    }
  }

  @Override
  public Optional<JobName> successorOf(
      JobName part, Produce.JoinLink link, long beganMillis, Set<String> queues) {
    Optional<Job> latest = runs.latest(part);
    JobName name = latest.map(Job::name).orElse(part);
    if (latest.isEmpty()
        || !queues.contains(part.queue())
        || latest.get().times().created() > beganMillis) {
      return Optional.of(name);
    }
    return switch (rerunOnce(latest.get(), queues::contains, Optional.of(link))) {
      case Started it -> Optional.of(new JobName(part.queue(), it.id()));
      case RerunOutcome.NotStored it -> isFull(it.refusal()) ? Optional.empty() : Optional.of(name);
      default -> Optional.of(name);
    };
  }

  private static boolean isFull(ProduceOutcome refusal) {
    return refusal instanceof ProduceOutcome.QueueFull
        || refusal instanceof ProduceOutcome.OverLimit;
  }

  private RerunOutcome rerunOnce(
      Job job, Predicate<String> mayRerunIn, Optional<Produce.JoinLink> link) {
    if (job.links().hasNext()) {
      runs.deadLetterOf(job).ifPresent(this::discard);
      return new Started(job.links().next(), true);
    } else if (!JobRuns.isUnsuccessful(job)) {
      return new RerunOutcome.NotFailed(job.state());
    }
    Optional<RerunOutcome> refusal =
        job.join().isPresent() ? repair(job, mayRerunIn) : start(job, mayRerunIn, link);
    // a concurrent request that took the input has left its link
    String next = Futures.await(runs.jobs().links(job.name())).next();
    return next.isEmpty()
        ? refusal.orElseGet(() -> JobRuns.inputGone(job))
        : new Started(next, refusal.isPresent());
  }

  /**
   * The last step of a failed join would only fail again, so its join is repaired if possible.
   * Returns why nothing was started.
   */
  private Optional<RerunOutcome> start(
      Job job, Predicate<String> mayRerunIn, Optional<Produce.JoinLink> link) {
    Optional<Input> letter = runs.deadLetterOf(job);
    Optional<RerunOutcome> refusal =
        runs.failedJoinOf(job, letter)
            .map(join -> repair(join, mayRerunIn))
            .orElseGet(() -> Optional.of(JobRuns.inputGone(job)));
    if (letter.isEmpty() || refusal.filter(RerunOutcome.InputGone.class::isInstance).isEmpty()) {
      return refusal;
    }
    if (MessageOrigin.isMoved(letter.get().id().random())) {
      return returnCopy(job, letter.get(), link);
    }
    String join = link.map(Produce.JoinLink::text).orElse("");
    return calls.rerunDeadLetter(job.name().queue(), letter.get().id(), join)
        ? Optional.empty()
        : runs.deadLetterOf(job)
            .filter(it -> MessageOrigin.isMoved(it.id().random()))
            .map(justMoved -> returnCopy(job, justMoved, link))
            .orElse(refusal);
  }

  private Optional<RerunOutcome> returnCopy(Job job, Input copy, Optional<Produce.JoinLink> link) {
    JobName name = job.name();
    NewMessage message =
        DeadLetterHistory.redriven(copy.message(), copy.partition())
            .rerunning(name.id(), runs.headOf(job));
    var command =
        new Produce(
            List.of(message), Optional.empty(), Optional.empty(), Owner.NOBODY, false, link);
    ProduceOutcome outcome = Futures.await(work.produce(name.queue(), command)).getFirst();
    if (outcome instanceof ProduceOutcome.Produced) {
      discard(copy);
      return Optional.empty();
    }
    return Optional.of(new RerunOutcome.NotStored(outcome));
  }

  /** A copy that a consumer of the dead-letter queue is holding stays with that consumer. */
  private void discard(Input letter) {
    String queue = letter.partition().queue();
    if (letter.isDeadLetter()) {
      admin.deleteDeadLetter(queue, letter.message().id(), Optional.empty());
    } else {
      controls.cancel(queue, letter.id(), Optional.empty());
    }
  }

  /** Returns why nothing was started. */
  private Optional<RerunOutcome> repair(Job join, Predicate<String> mayRerunIn) {
    var check = new RepairCheck(runs, mayRerunIn);
    Optional<Job> lastStep = runs.lastStepOf(join);
    Optional<Input> ofLastStep = lastStep.flatMap(runs::deadLetterOf);
    Optional<RerunOutcome> refusal =
        check
            .obstacleTo(join)
            .or(
                () ->
                    calls
                        .admit(join.name().queue(), Owner.NOBODY, 0)
                        .map(RerunOutcome.NotStored::new))
            .or(
                () ->
                    createRepair(
                        join.name(),
                        REPAIR
                            .call()
                            .data("id", storedName(join.name().id()))
                            .with("owner", join.sender())
                            .data("step_head", lastStep.map(runs::headOf).orElse(""))
                            .data("queues", GSON.toJson(check.queues()))));
    ofLastStep.filter(any -> refusal.isEmpty()).ifPresent(this::discard);
    return refusal;
  }

  private Optional<RerunOutcome> createRepair(JobName join, ScriptCall call) {
    Partition home = runs.homeOf(join);
    List<?> reply =
        calls.withQueueBlocking(
            join.queue(),
            it -> it.exists() ? (List<?>) it.run(home, it.forStoring(call)) : List.of("no queue"));
    Optional<RerunOutcome> gone =
        Optional.of(
            new RerunOutcome.InputGone(
                "the join " + join + " has not kept the message of its last step"));
    return switch ((String) reply.getFirst()) {
      case "started" -> Optional.empty();
      case "no queue" -> Optional.of(new RerunOutcome.NotStored(new ProduceOutcome.NoSuchQueue()));
      case "full" -> Optional.of(new RerunOutcome.NotStored(calls.explainFull(home)));
      case "archived" ->
          Futures.await(calls.archivePage((String) reply.get(1)))
              .blueprint(storedName(join.id()))
              .map(it -> createRepair(join, call.data("blueprint", it)))
              .orElse(gone);
      default -> gone;
    };
  }
}
