package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.client.memory.listing.FilteredJobs;

/** The calls of the HTTP API that list, read, await, cancel and rerun jobs. Not thread-safe. */
final class JobCalls {
  private static final long HALF_A_DAY = 43_200_000;

  private record Waiter(String queue, JobRecord job, long until, CompletableFuture<Reply> answer) {}

  private final List<Waiter> waiters = new ArrayList<>();
  private final QueueCalls queues;
  private final JobReplies answers;
  private final JobReruns reruns;

  JobCalls(QueueCalls queues, JobReplies answers, JobReruns reruns) {
    this.reruns = reruns;
    this.queues = queues;
    this.answers = answers;
  }

  /** Carries out a call. The response to a read follows when {@link #serve} finds it due. */
  void call(CallArguments call, CompletableFuture<Reply> answer, long now) {
    JobKey asked = JobKey.inPath(call, "job_id");
    JobKey name =
        call.optionalName("latest").equals(Optional.of("true")) ? reruns.latestRun(asked) : asked;
    long until = now + call.number("wait_ms", 0, 0, HALF_A_DAY);
    JobRecord job =
        queues
            .job(name)
            .orElseThrow(() ->
                Refusal.notFound("no such job; a record ends job_retention_ms after its job"));
    if (call.method().equals("GET")) {
      waiters.add(new Waiter(name.queue(), job, until, answer));
    } else if (call.lastSegment("verb").equals("rerun")) {
      answer.complete(reruns.rerun(name, now));
    } else {
      JobRecord cancelled = reruns.cancel(name.queue(), job, now);
      answer.complete(Reply.success(JobReplies.state(name.queue(), cancelled)));
    }
  }

  Reply list(CallArguments call) {
    List<String> names = call.optionalName("queue").map(List::of).orElseGet(queues::names);
    return FilteredJobs.list(call, names.stream().flatMap(this::jobsOf));
  }

  Reply rerunAll(CallArguments call, long now) {
    if (call.path().size() != 3 || !call.path().get(2).equals("rerun")) {
      throw Refusal.notFound(call.path() + " is not a call");
    }
    String queue = call.segment(1, "queue");
    return FilteredJobs.rerun(
        call,
        jobsOf(queue),
        id -> reruns.isRepair(new JobKey(queue, id)),
        id -> reruns.rerun(new JobKey(queue, id), now));
  }

  private Stream<JsonObject> jobsOf(String queue) {
    return queues.find(queue).stream()
        .flatMap(it -> it.jobs().all().stream())
        .map(it -> answers.whole(queue, it));
  }

  /** Responds to those whose jobs have ended, or who have waited for long enough. */
  void serve(long now) {
    waiters.removeIf(it -> it.answer().isDone() || respond(it, now));
  }

  private boolean respond(Waiter it, long now) {
    return (it.job().hasEnded() || it.until() <= now)
        && it.answer().complete(Reply.success(answers.whole(it.queue(), it.job())));
  }

  long nextDue() {
    return waiters.stream().mapToLong(Waiter::until).min().orElse(Long.MAX_VALUE);
  }
}
