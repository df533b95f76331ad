package selaras.job.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static selaras.queue.redis.PartitionCalls.storedName;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.Jobs;
import selaras.job.RerunLinks;
import selaras.queue.JobIds;
import selaras.queue.Partition;
import selaras.queue.QueueCatalog;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.RunNotes;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionContext;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/** The jobs on Redis. Each script works on one partition. Thread-safe. */
public final class RedisJobs implements Jobs {
  private static final LuaScript READ = LuaScript.load("job/read").alsoWhenFull().expendable();
  private static final LuaScript READ_LINKS =
      LuaScript.load("rerun/read-links").alsoWhenFull().expendable();
  private static final LuaScript CANCEL = LuaScript.load("job/cancel").alsoWhenFull();

  private static final LuaScript LIST_RUNNING =
      LuaScript.load("job/list-running").alsoWhenFull().expendable();

  private final QueueCatalog catalog;
  private final PartitionCalls calls;
  private final FormerQueues former;

  public RedisJobs(QueueCatalog catalog, PartitionCalls calls, FormerQueues former) {
    this.catalog = catalog;
    this.calls = calls;
    this.former = former;
  }

  @Override
  public CompletableFuture<Optional<Job>> read(JobName name, boolean isAwaited) {
    var ids = List.of(storedName(name.id()));
    return run(
        name,
        (context, home) -> READ.call().with("is_awaited", isAwaited).data("ids", ids).combinable());
  }

  @Override
  public Optional<Job> cancel(JobName name) {
    ScriptCall call = CANCEL.call().data("id", storedName(name.id()));
    return Futures.await(run(name, (it, home) -> it.forStoring(home, call)));
  }

  /** Runs a script that describes a job, in the partition of its record. */
  public CompletableFuture<Optional<Job>> run(
      JobName name, BiFunction<PartitionContext, Partition, ScriptCall> call) {
    return find(
        name,
        (context, partition) ->
            context
                .begin(partition, call.apply(context, partition))
                .thenCompose(it -> jobIn((List<?>) it, partition, name)));
  }

  /** A reply with one value names the page to which the job has moved. */
  private CompletableFuture<Optional<Job>> jobIn(List<?> reply, Partition partition, JobName name) {
    return reply.size() == 1
        ? calls
            .archivePage((String) reply.getFirst())
            .thenApply(
                page -> StoredJobs.parse(partition, description(page, storedName(name.id()))))
            .thenCombine(links(partition, name), (job, links) -> job.map(it -> it.with(links)))
        : completedFuture(StoredJobs.parse(partition, reply));
  }

  private CompletableFuture<RerunLinks> links(Partition partition, JobName name) {
    return calls
        .begin(partition, READ_LINKS.call().data("ids", List.of(storedName(name.id()))))
        .thenApply(reply -> StoredJobs.links(partition, ((List<?>) reply).getFirst()));
  }

  /** Adds the current links to up to a thousand jobs of a partition. */
  public List<Job> withLinks(Partition partition, List<Job> archived) {
    ScriptCall call = READ_LINKS.call().data("ids", archived, it -> storedName(it.name().id()));
    List<?> links = archived.isEmpty() ? List.of() : (List<?>) calls.run(partition, call);
    return IntStream.range(0, archived.size())
        .mapToObj(i -> archived.get(i).with(StoredJobs.links(partition, links.get(i))))
        .toList();
  }

  /**
   * Returns the newest run of a job, which may be the job itself. Its own record may have expired.
   */
  public CompletableFuture<JobName> latestRun(JobName name) {
    return links(name)
        .thenApply(it -> it.hasNext() ? new JobName(name.queue(), it.latest()) : name);
  }

  /** Returns the links of a job without reading its record. */
  public CompletableFuture<RerunLinks> links(JobName name) {
    ScriptCall call = READ_LINKS.call().data("ids", List.of(storedName(name.id())));
    return find(
            name,
            (context, partition) ->
                context
                    .begin(partition, call)
                    .thenApply(reply ->
                        Optional.of(StoredJobs.links(partition, ((List<?>) reply).getFirst()))))
        .thenApply(it -> it.orElse(RerunLinks.NONE));
  }

  /** Returns the job with an escaped id in a page, as a listing shows it. */
  public static Optional<Job> withoutResult(Partition partition, ArchivePage page, String id) {
    return StoredJobs.parse(partition, description(page, id)).map(Job::withoutResult);
  }

  /** Returns what {@code jobs.describe} did while the job was in Redis, or an empty list. */
  private static List<?> description(ArchivePage page, String id) {
    List<Object> join = ArchivedJoin.in(page, id).map(ArchivedJoin::progress).orElse(List.of());
    RunNotes notes = page.notes(id);
    return page.job(id)
        .<List<?>>map(it ->
            List.of(
                id,
                it.head().state(),
                it.reason(),
                it.value(),
                it.progress(),
                it.head().message(),
                it.head().owner(),
                "",
                it.head().created(),
                it.head().started(),
                it.head().ended(),
                it.head().deliveries(),
                0L,
                join,
                List.of(notes.previous(), "", "", notes.origin()),
                Long.parseLong(it.more().getOrDefault("last_started", "0"))))
        .orElse(List.of());
  }

  /**
   * Makes a call in the partition that has the record of a job. If it finds none, the record may be
   * that of a deleted queue, which may have had other partitions.
   */
  public <T> CompletableFuture<Optional<T>> find(
      JobName name, BiFunction<PartitionContext, Partition, CompletableFuture<Optional<T>>> call) {
    return calls.withQueue(
        name.queue(), context -> find(context, name, it -> call.apply(context, it)));
  }

  private <T> CompletableFuture<Optional<T>> find(
      PartitionContext context,
      JobName name,
      Function<Partition, CompletableFuture<Optional<T>>> call) {
    List<Integer> present =
        context.exists() ? List.of(context.definition().partitions()) : List.of();
    return findIn(present, name, call)
        .thenCompose(found ->
            found.isPresent()
                ? completedFuture(found)
                : former
                    .partitionCounts(name.queue())
                    .thenCompose(all -> findIn(without(all, present), name, call)));
  }

  private static List<Integer> without(List<Integer> all, List<Integer> some) {
    return all.stream().filter(it -> !some.contains(it)).toList();
  }

  private static <T> CompletableFuture<Optional<T>> findIn(
      List<Integer> partitionCounts,
      JobName name,
      Function<Partition, CompletableFuture<Optional<T>>> call) {
    CompletableFuture<Optional<T>> result = completedFuture(Optional.empty());
    for (int count : partitionCounts) {
      Partition partition = Partition.among(count, name.queue(), JobIds.routingKey(name.id()));
      result =
          result.thenCompose(it -> it.isPresent() ? completedFuture(it) : call.apply(partition));
    }
    return result;
  }

  @Override
  public List<Job> running(String queue, int max) {
    List<Job> all = new ArrayList<>();
    for (Partition partition : catalog.partitionsOf(queue)) {
      if (all.size() < max) {
        ScriptCall call = LIST_RUNNING.call().with("max", max - all.size());
        all.addAll(StoredJobs.parseAll(partition, calls.run(partition, call)));
      }
    }
    return all;
  }
}
