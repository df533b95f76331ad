package selaras.web.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobWaits;
import selaras.job.Jobs;
import selaras.queue.consumer.ConsumerLimits;
import selaras.rerun.Reruns;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/** The operations that read, await and cancel one job. */
@Path("/job")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class JobResource {
  @Inject private Jobs jobs;
  @Inject private JobExplanations explanations;
  @Inject private JobWaits waits;
  @Inject private Reruns reruns;
  @Inject private RerunRequests rerunRequests;
  @Inject private ConsumerLimits limits;
  @Inject private LargeResponses largeResponses;

  /** Shows a job: at once, or with {@code wait_ms} when it has ended or that time is over. */
  @GET
  @Path("/{queue}/{job_id}")
  @FastPath
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "wait_ms latest")
  public CompletionStage<JsonAnswer> read(@Context Call call) {
    JobName name = JobRights.require(Right.KNOW, call, "job_id");
    Duration wait = call.query().timeOrZero("wait_ms", limits.waitMax());
    boolean isLatest = call.query().choice("latest", "false", "true").equals("true");
    CompletableFuture<Optional<Job>> job =
        isLatest ? readLatest(name, wait, call) : readRun(name, wait, call);
    return largeResponses
        .ofResults(job.thenApply(JobResource::found), it -> it.status().value().length())
        .thenApply(it -> {
          JobRights.requireReading(call, name.queue(), it.sender());
          return JobAnswers.whole(JsonAnswer.success(), it, call.rights());
        });
  }

  private CompletableFuture<Optional<Job>> readRun(JobName name, Duration time, Call call) {
    return time.isZero()
        ? jobs.read(name, false)
        : call.waitFor(await(name, time, call)).thenApply(JobResource::seen);
  }

  private CompletableFuture<Optional<Job>> readLatest(JobName name, Duration time, Call call) {
    CompletableFuture<JobName> latest = reruns.latestRun(name);
    if (time.isZero()) {
      return latest.thenCompose(it -> jobs.read(it, false));
    }
    var outcome = new CompletableFuture<JobWaits.Outcome>();
    latest
        .thenCompose(it -> {
          var wait = await(it, time, call);
          outcome.whenComplete((any, hangup) -> wait.cancel(false));
          return wait;
        })
        .whenComplete((it, failure) -> Futures.end(outcome, it, Futures.causeOf(failure)));
    return call.waitFor(outcome).thenApply(JobResource::seen);
  }

  /** Begins a wait. One for a job that the caller may not read is refused before the job ends. */
  private CompletableFuture<JobWaits.Outcome> await(JobName name, Duration time, Call call) {
    var wait = waits.await(name, time, call.owner(), call.connection().endOfWait());
    if (!call.rights().may(Right.LOOK, NameKind.QUEUE, name.queue())) {
      Futures.begun(() -> jobs.read(name, false))
          .thenAccept(job -> {
            try {
              job.ifPresent(it -> JobRights.requireReading(call, name.queue(), it.sender()));
            } catch (Problem refusal) {
              wait.completeExceptionally(refusal);
            }
          });
    }
    return wait;
  }

  private static Optional<Job> seen(JobWaits.Outcome outcome) {
    return switch (outcome) {
      case JobWaits.Seen it -> it.job();
      case JobWaits.OverLimit it -> throw Problem.tooMany(it.limit());
      case JobWaits.NodeStops it -> throw Problem.nodeStops();
    };
  }

  private static Job found(Optional<Job> job) {
    return job.orElseThrow(
        () -> Problem.notFound("no such job; a record ends job_retention_ms after its job"));
  }

  /** Shows a job with its input and its failed attempts. */
  @GET
  @Path("/{queue}/{job_id}/details")
  @RequiresRole(Role.READER)
  @ChecksRights
  public CompletionStage<JsonAnswer> details(@Context Call call) {
    JobName name = JobRights.require(Right.LOOK, call, "job_id");
    return largeResponses.ofList(
        () -> explanations.details(found(Futures.await(jobs.read(name, false))), call.rights()));
  }

  @POST
  @Path("/{queue}/{job_id}/cancel")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  public JsonAnswer cancel(@Context Call call) {
    JobName name = JobRights.require(Right.SEND, call, "job_id");
    return JobAnswers.state(JsonAnswer.success(), found(reruns.cancel(name)));
  }

  /** Reruns a failed job, or repairs a join that has not succeeded. */
  @POST
  @Path("/{queue}/{job_id}/rerun")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  public JsonAnswer rerun(@Context Call call) {
    JobName name = JobRights.requireUnlessManager(Right.SEND, call, "job_id");
    Job job = found(Futures.await(jobs.read(name, false)));
    JobRights.requireReading(call, name.queue(), job.sender());
    return rerunRequests.one(call, job);
  }
}
