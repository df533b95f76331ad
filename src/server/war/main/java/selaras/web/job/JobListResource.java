package selaras.web.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.access.rules.Right;
import selaras.job.JobState;
import selaras.job.listing.ErrorGroup;
import selaras.job.listing.ErrorSummary;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobPage;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.queue.PartialLists;

/** Searches the jobs of one queue or of all. */
@Path("/job-list")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class JobListResource {
  private static final int DEFAULT_JOBS = 50;
  private static final int MAX_JOBS = 1_000;

  @Inject private JobListing listing;
  @Inject private JobFilters filters;
  @Inject private LargeResponses largeResponses;

  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "queue max partial " + JobFilters.QUERY)
  public CompletionStage<JsonAnswer> list(@Context Call call) {
    JobFilter filter =
        filters.filter(
            call, JobState.SUCCEEDED, JobState.FAILED, JobState.CANCELLED, JobState.EXPIRED);
    JobCursor after = filters.after(call);
    int max = call.query().count("max", DEFAULT_JOBS, MAX_JOBS);
    List<String> queues = filters.queues(call, Right.LOOK);
    return search(
        call,
        available -> {
          JobPage page = available.list(queues, filter, after, max);
          return answer(
              "jobs",
              page.jobs().stream().map(it -> JobAnswers.timed(new JsonAnswer(), it, call.rights())),
              page.next());
        });
  }

  @GET
  @Path("/errors")
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "queue partial " + JobFilters.QUERY)
  public CompletionStage<JsonAnswer> errors(@Context Call call) {
    JobFilter filter = filters.filter(call, JobState.FAILED);
    JobCursor after = filters.after(call);
    List<String> queues = filters.queues(call, Right.LOOK);
    return search(
        call,
        available -> {
          ErrorSummary summary = ErrorSummary.of(available, queues, filter, after);
          return answer(
              "groups", summary.groups().stream().map(JobListResource::group), summary.next());
        });
  }

  private CompletionStage<JsonAnswer> search(Call call, Function<JobListing, JsonAnswer> search) {
    return largeResponses.ofList(
        () -> PartialLists.ifAccepted(call, gaps -> search.apply(listing.with(gaps))));
  }

  private static JsonAnswer answer(String name, Stream<JsonAnswer> rows, Optional<JobCursor> next) {
    return JsonAnswer.success()
        .with(name, rows.toList())
        .with("next", next.map(JobCursor::text).orElse(null));
  }

  private static JsonAnswer group(ErrorGroup group) {
    return JobAnswers.named(new JsonAnswer(), group.newest().name())
        .with("error_group", group.key())
        .with("error", ErrorGroup.errorOf(group.newest()))
        .with("count", group.count())
        .with("rerun_count", group.rerunCount())
        .with("first_at", group.firstAt())
        .with("last_at", JobCursor.of(group.newest()).time());
  }
}
