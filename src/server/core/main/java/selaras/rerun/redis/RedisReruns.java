package selaras.rerun.redis;

import static selaras.queue.redis.PartitionCalls.storedName;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.listing.JobListing;
import selaras.job.redis.JobInputs;
import selaras.job.redis.JobInputs.Found;
import selaras.job.redis.JobInputs.Input;
import selaras.job.redis.RedisJobs;
import selaras.join.Joins;
import selaras.join.PartReruns;
import selaras.join.PartsPage;
import selaras.join.redis.RedisNotices;
import selaras.queue.BlockingCallLimit;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueAdmin;
import selaras.queue.WorkQueue;
import selaras.queue.pace.QueueControls;
import selaras.queue.redis.PartitionCalls;
import selaras.rerun.BulkReruns;
import selaras.rerun.RerunOutcome;
import selaras.rerun.RerunOutcome.Started;
import selaras.rerun.Reruns;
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

  private final BlockingCallLimit requests = new BlockingCallLimit(32, "rerunning jobs");
  private final JobRuns runs;
  private final PartitionCalls calls;
  private final JoinMembers members;
  private final LetterReruns letters;

  /**
   * @param beganMillis see {@link PartReruns.Repair}
   * @param link the join of which the rerun is a part
   */
  record Request(Predicate<String> mayRerunIn, long beganMillis, Optional<Produce.JoinLink> link) {}

  public RedisReruns(
      RedisJobs jobs,
      Joins joins,
      PartitionCalls calls,
      WorkQueue work,
      QueueAdmin admin,
      QueueControls controls) {
    this.runs = new JobRuns(jobs, joins, new JobInputs(calls), calls);
    this.calls = calls;
    this.members = new JoinMembers(runs);
    this.letters = new LetterReruns(calls, work, admin, controls);
  }

  /** Returns the reruns by filter, which share this object's limit on concurrent requests. */
  public BulkReruns inBulk(JobListing listing, RedisNotices notices) {
    return request -> requests.run(() -> new BulkTurn(this, runs, listing, notices, request).run());
  }

  @Override
  public CompletableFuture<JobName> latestRun(JobName job) {
    return runs.jobs().latestRun(job);
  }

  @Override
  public Optional<Job> cancel(JobName job) {
    return new Cancellations(runs, members, letters).cancel(job);
  }

  @Override
  public RerunOutcome rerun(Job job, Predicate<String> mayRerunIn) {
    return requests.run(
        () -> rerunOnce(job, new Request(mayRerunIn, Long.MAX_VALUE, Optional.empty())));
  }

  /**
   * Reruns the first few of some jobs together, and returns their outcomes. There is at least one.
   *
   * @param jobs of this partition, by ascending sequence
   */
  List<RerunOutcome> rerunFirst(Partition home, List<Found> jobs, Request request) {
    Found first = jobs.getFirst();
    if (first.job().links().hasNext() && first.input().isEmpty()) {
      return List.of(new Started(first.job().links().next(), true));
    }
    List<Found> plain = jobs.stream().takeWhile(RedisReruns::needsOnlyItsLetter).toList();
    int count = plain.isEmpty() ? 0 : letters.rerunFirst(plain, request.link).count();
    if (count == 0) {
      return List.of(rerunOnce(first.job(), request));
    }
    return runs
        .jobs()
        .withLinks(home, plain.stream().limit(count).map(Found::job).toList())
        .stream()
        .<RerunOutcome>map(it -> new Started(it.links().next(), false))
        .toList();
  }

  private static boolean needsOnlyItsLetter(Found it) {
    return it.job().state() == JobState.FAILED
        && !it.job().links().hasNext()
        && it.input().filter(letter -> JoinMembers.joinIdIn(letter).isEmpty()).isPresent();
  }

  @Override
  public Predicate<PartsPage.Part> knownPartsOf(JobName failedJoin) {
    Optional<Job> join = runs.read(failedJoin);
    return part -> join.flatMap(it -> members.latestRunOf(it, part)).isPresent();
  }

  @Override
  public Optional<Successor> successorOf(JobName part, Repair repair) {
    Optional<Job> latest = members.latestRunOf(part, repair.createdMillis());
    var unchanged =
        Optional.of(new Successor(latest.map(Job::name).orElse(part), latest.isEmpty()));
    if (latest.isEmpty()
        || !repair.queues().contains(part.queue())
        || latest.get().times().created() > repair.beganMillis()) {
      return unchanged;
    }
    RerunOutcome outcome =
        rerunOnce(
            latest.get(),
            new Request(
                repair.queues()::contains, repair.beganMillis(), Optional.of(repair.link())));
    if (outcome instanceof Started it) {
      return Optional.of(new Successor(new JobName(part.queue(), it.id()), false));
    }
    return outcome.lacksSpace() ? Optional.empty() : unchanged;
  }

  RerunOutcome rerunOnce(Job job, Request request) {
    if (job.links().hasNext()) {
      (job.join().isPresent() ? members.deadLetterOfLastStep(job) : runs.deadLetterOf(job))
          .ifPresent(letters::discard);
      return new Started(job.links().next(), true);
    } else if (!JobRuns.isUnsuccessful(job)) {
      return new RerunOutcome.NotFailed(job.state());
    }
    Optional<RerunOutcome> refusal =
        job.join().isPresent() ? repair(job, request) : start(job, request);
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
  private Optional<RerunOutcome> start(Job job, Request request) {
    Optional<Found> found = withLetter(job);
    Optional<RerunOutcome> refusal =
        members
            .failedJoinOf(job, found.flatMap(Found::input))
            .map(join -> repair(join, request))
            .orElseGet(() -> Optional.of(JobRuns.inputGone(job)));
    if (refusal.filter(RerunOutcome.InputGone.class::isInstance).isEmpty()) {
      return refusal;
    }
    // the second attempt finds a letter that has just moved to the dead-letter queue
    return found
        .flatMap(it ->
            send(it, request).or(() -> withLetter(job).flatMap(moved -> send(moved, request))))
        .map(it -> it.refusal().<RerunOutcome>map(RerunOutcome.NotStored::new))
        .orElse(refusal);
  }

  private Optional<Found> withLetter(Job job) {
    return Optional.of(job)
        .filter(it -> it.state() == JobState.FAILED)
        .map(it -> runs.inputs().findFirst(runs.homeOf(it.name()), List.of(it)).getFirst())
        .filter(it -> it.input().isPresent() && !it.head().isWithdrawn());
  }

  /** Returns empty if the letter is gone. */
  private Optional<LetterReruns.Sent> send(Found job, Request request) {
    return Optional.of(letters.rerunFirst(List.of(job), request.link))
        .filter(it -> it.count() > 0 || it.refusal().isPresent());
  }

  /** Returns why nothing was started. */
  private Optional<RerunOutcome> repair(Job join, Request request) {
    var check = new RepairCheck(runs, request.mayRerunIn);
    Optional<Job> lastStep = members.lastStepOf(join);
    Optional<Input> ofLastStep =
        lastStep.flatMap(runs::deadLetterOf).or(() -> members.deadLetterOfLastStep(join));
    ScriptCall call =
        runs.stored(join)
            .call(REPAIR)
            .with("owner", join.sender())
            .with("omits_step", lastStep.filter(members::isCancelled).isPresent())
            .data("began", request.beganMillis)
            .data("head", runs.headOf(join).text())
            .data("step_head", lastStep.map(it -> runs.headOf(it).text()).orElse(""));
    Optional<RerunOutcome> refusal =
        check
            .obstacleTo(join)
            .or(() ->
                calls
                    .admit(runs.homeOf(join.name()), Owner.NOBODY, 0)
                    .map(RerunOutcome.NotStored::new))
            .or(() -> createRepair(join.name(), call.data("queues", GSON.toJson(check.queues()))));
    ofLastStep.filter(any -> refusal.isEmpty()).ifPresent(letters::discard);
    return refusal;
  }

  private Optional<RerunOutcome> createRepair(JobName join, ScriptCall call) {
    Partition home = runs.homeOf(join);
    List<?> reply =
        calls.withQueueBlocking(
            join.queue(),
            it ->
                it.exists()
                    ? (List<?>) it.run(home, it.forStoring(home, call))
                    : List.of("no queue"));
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
