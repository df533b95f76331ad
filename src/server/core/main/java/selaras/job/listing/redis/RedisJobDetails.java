package selaras.job.listing.redis;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.listing.JobDetails;
import selaras.job.redis.JobInputs;
import selaras.job.redis.RedisJobs;
import selaras.job.redis.StoredJobs;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.paging.ArchivedJob;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;

/** Reads the details of a job from its record, in Redis or in a page. */
public final class RedisJobDetails implements JobDetails.Reader {
  private static final LuaScript DETAILS =
      LuaScript.load("listing/details").alsoWhenFull().expendable();
  private static final Gson GSON = new Gson();

  /**
   * An attempt as {@code job/attempts.lua} stores it. The worker and the stack trace may be null.
   *
   * @param holder the mark of the consumer, which names a worker that has not named itself
   * @param hasTraceOfNext whether its stack trace is that of the following attempt
   */
  record StoredAttempt(
      int number,
      long started,
      long ended,
      String error,
      String worker,
      String holder,
      String stackTrace,
      boolean hasTraceOfNext) {
    boolean namesWorker() {
      return worker != null && !worker.isEmpty();
    }
  }

  private final RedisJobs jobs;
  private final PartitionCalls calls;
  private final RecentConsumers consumers;

  public RedisJobDetails(RedisJobs jobs, PartitionCalls calls, RecentConsumers consumers) {
    this.jobs = jobs;
    this.calls = calls;
    this.consumers = consumers;
  }

  @Override
  public Optional<JobDetails> read(JobName name) {
    String id = PartitionCalls.storedName(name.id());
    List<String> reply =
        Futures.await(
                jobs.find(
                    name,
                    (context, partition) ->
                        context
                            .begin(partition, DETAILS.call().data("id", id))
                            .thenApply(RedisJobDetails::texts)))
            .orElse(List.of());
    return switch (reply.size()) {
      case 0 -> Optional.empty();
      case 1 ->
          Futures.await(calls.archivePage(reply.getFirst()))
              .job(id)
              .map(ArchivedJob::more)
              .map(it ->
                  details(
                      name, it.getOrDefault("attempts", "[]"), it.getOrDefault("joins", ""), ""));
      default -> Optional.of(details(name, reply.get(0), reply.get(1), reply.get(2)));
    };
  }

  @Override
  public Optional<JobDetails.Input> input(Job job) {
    return new JobInputs(calls)
        .find(job)
        .map(it -> new JobDetails.Input(it.partition().queue(), it.inspected()));
  }

  private static Optional<List<String>> texts(Object reply) {
    return Optional.of(((List<?>) reply).stream().map(String.class::cast).toList())
        .filter(it -> !it.isEmpty());
  }

  private JobDetails details(JobName name, String json, String links, String holder) {
    List<StoredAttempt> stored = List.of(GSON.fromJson(json, StoredAttempt[].class));
    Map<String, String> workers = workersByMark(name.queue(), stored, holder);
    List<JobDetails.Attempt> attempts = new ArrayList<>();
    for (StoredAttempt it : stored) {
      String worker = it.namesWorker() ? it.worker() : workers.getOrDefault(it.holder(), "");
      String trace =
          it.hasTraceOfNext()
              ? attempts.getLast().stackTrace()
              : Objects.requireNonNullElse(it.stackTrace(), "");
      attempts.add(
          new JobDetails.Attempt(it.number(), it.started(), it.ended(), worker, it.error(), trace));
    }
    return new JobDetails(attempts, StoredJobs.namesIn(links), workers.getOrDefault(holder, ""));
  }

  private Map<String, String> workersByMark(
      String queue, List<StoredAttempt> attempts, String holder) {
    Set<String> marks =
        Stream.concat(
                Stream.of(holder),
                attempts.stream().filter(it -> !it.namesWorker()).map(StoredAttempt::holder))
            .filter(it -> !it.isEmpty())
            .collect(Collectors.toSet());
    return consumers.labels(queue, marks);
  }
}
