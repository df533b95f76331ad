package selaras.web.job;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Map;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.job.Job;
import selaras.job.listing.JobDetails;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobTimings;
import selaras.store.StoreUnavailableException;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.queue.MessagesResource;

/** Writes the details of a job and the statistics of a queue's jobs. Thread-safe; calls block. */
@Singleton
public class JobExplanations {
  @Inject private JobDetails.Reader reader;
  @Inject private JobListing listing;

  JsonAnswer details(Job job, NameChecks rights) {
    JobDetails details =
        reader
            .read(job.name())
            .orElseThrow(() -> Problem.notFound("the job's record has just expired"));
    JsonAnswer answer =
        JobAnswers.timed(JsonAnswer.success(), job, rights)
            .with("part_of", JobAnswers.visibleJoins(details.joins(), rights))
            .with("worker", JobAnswers.orNull(details.worker()))
            .with("attempts", details.attempts().stream().map(JobExplanations::attempt).toList());
    try {
      return withInput(answer, job, rights);
    } catch (StoreUnavailableException unreadablePage) {
      return answer.with("input_missing", "unavailable");
    }
  }

  private JsonAnswer withInput(JsonAnswer answer, Job job, NameChecks rights) {
    if (job.join().isPresent() || job.run().messageId().isEmpty()) {
      return answer.with("input_missing", "none");
    }
    return reader
        .input(job)
        .map(it ->
            rights.may(Right.LOOK, NameKind.QUEUE, it.queue())
                ? answer
                    .with("input", MessagesResource.describe(it.message(), Map.of()))
                    .with("input_queue", it.queue())
                : answer.with("input_missing", "forbidden"))
        .orElseGet(() -> answer.with("input_missing", "gone"));
  }

  private static JsonAnswer attempt(JobDetails.Attempt it) {
    return new JsonAnswer()
        .with("attempt", it.number())
        .with("started_at", it.started())
        .with("ended_at", it.ended())
        .with("worker", JobAnswers.orNull(it.worker()))
        .with("error", it.error())
        .with("stack_trace", JobAnswers.orNull(it.stackTrace()));
  }

  JsonAnswer statistics(String queue) {
    JsonAnswer answer = JsonAnswer.success().with("queue", queue);
    listing.totals(queue).forEach((state, count) -> answer.with(state.word(), count));
    JobTimings timings = JobTimings.of(listing, queue);
    answer.with("sampled", timings.sampled());
    return timings.sampled() == 0
        ? answer
        : answer
            .with("waited_ms", percentiles(timings.waited()))
            .with("ran_ms", percentiles(timings.ran()));
  }

  private static JsonAnswer percentiles(Map<Integer, Long> all) {
    JsonAnswer answer = new JsonAnswer();
    all.forEach((percentile, millis) -> answer.with("p" + percentile, millis));
    return answer;
  }
}
