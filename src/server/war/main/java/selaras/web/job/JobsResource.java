package selaras.web.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.job.Jobs;
import selaras.queue.QueueLimits;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;

/** The operations that are about all jobs. */
@Path("/jobs")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class JobsResource {
  @Inject private Jobs jobs;
  @Inject private RerunRequests reruns;
  @Inject private JobExplanations explanations;
  @Inject private QueueLimits limits;
  @Inject private LargeResponses largeResponses;

  /**
   * Confirms that the cluster supports jobs. A client asks before its first job, since a node of
   * release 0.6 would store it as a plain message.
   */
  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer check() {
    return JsonAnswer.success();
  }

  /** Shows the totals by outcome, and how long the latest jobs have waited and run. */
  @GET
  @Path("/{queue}/stats")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  public CompletionStage<JsonAnswer> statistics(@Context Call call) {
    String queue = call.name();
    return largeResponses.ofList(() -> explanations.statistics(queue));
  }

  /** Lists the jobs of a queue that run. */
  @GET
  @Path("/{queue}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  @Reads(query = "max")
  public CompletionStage<JsonAnswer> running(@Context Call call) {
    String queue = call.name();
    int max = call.query().count("max", limits.batchMax(), limits.batchMax());
    return largeResponses.ofList(() ->
        JsonAnswer.success()
            .with("queue", queue)
            .with(
                "jobs",
                jobs.running(queue, max).stream()
                    .map(it -> JobAnswers.whole(new JsonAnswer(), it, call.rights()))
                    .toList()));
  }

  /** Reruns the jobs that a filter finds, for a few seconds at a time. */
  @POST
  @Path("/{queue}/rerun")
  @RequiresRole(Role.OPERATOR)
  @ChecksRights
  @Reads(query = "only_joins request_id " + JobFilters.QUERY)
  public JsonAnswer rerun(@Context Call call) {
    return reruns.all(call, call.require(Right.MANAGE, NameKind.QUEUE, call.segment("queue")));
  }
}
