package selaras.job.listing.redis;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import selaras.job.JobState;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobMerge;
import selaras.job.listing.JobPage;
import selaras.job.listing.JobSource;
import selaras.job.redis.RedisJobs;
import selaras.queue.Partition;
import selaras.queue.QueueCatalog;
import selaras.queue.redis.PartitionCalls;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;

/** Lists jobs by merging what the partitions of their queues have in Redis and in pages. */
public final class RedisJobListing implements JobListing {
  private static final LuaScript HORIZON =
      LuaScript.load("listing/horizon").alsoWhenFull().expendable();

  private final QueueCatalog catalog;
  private final PartitionCalls calls;
  private final RedisJobs jobs;
  private final Duration searchTime;
  private final Gaps gaps;

  public RedisJobListing(
      QueueCatalog catalog, PartitionCalls calls, RedisJobs jobs, Duration searchTime) {
    this(catalog, calls, jobs, searchTime, Gaps.REFUSED);
  }

  private RedisJobListing(
      QueueCatalog catalog, PartitionCalls calls, RedisJobs jobs, Duration searchTime, Gaps gaps) {
    this.catalog = catalog;
    this.calls = calls;
    this.jobs = jobs;
    this.searchTime = searchTime;
    this.gaps = gaps;
  }

  @Override
  public JobListing with(Gaps others) {
    return new RedisJobListing(catalog, calls, jobs, searchTime, others);
  }

  @Override
  public JobPage list(List<String> queues, JobFilter filter, JobCursor after, int max) {
    JobMerge merge = new JobMerge(filter, after, max);
    List<JobSource> sources =
        partitionsOf(queues).stream()
            .map(it -> new ListingScope(calls, it, filter, merge.newest()))
            .map(it ->
                new ResidentSources(it, new ArchiveSources(it, jobs))
                    .all()
                    .with(gaps, it.partition().queue()))
            .toList();
    return merge.run(sources, searchTime);
  }

  @Override
  public long horizon(String queue, JobFilter filter) {
    long to = filter.until();
    for (Partition partition : catalog.partitionsOf(queue)) {
      var scope = new ListingScope(calls, partition, filter, to);
      List<?> reply = scope.search(HORIZON.call(), scope.finishedStates(), filter.since(), to);
      to =
          Math.min(
              (Long) reply.get(0),
              new ArchiveSources(scope, jobs).endOfFirstPage((Long) reply.get(1)));
    }
    return to;
  }

  private List<Partition> partitionsOf(List<String> queues) {
    return queues.size() == 1
        ? catalog.partitionsOf(queues.getFirst())
        : catalog.partitionsOfAll(queues);
  }

  @Override
  public Map<JobState, Long> totals(String queue) {
    Map<JobState, Long> sums = new EnumMap<>(JobState.class);
    Stream.of(JobState.values()).filter(JobState::hasEnded).forEach(it -> sums.put(it, 0L));
    for (Partition partition : catalog.partitionsOf(queue)) {
      JobOverview.read(calls, partition)
          .totals()
          .forEach((state, count) -> sums.merge(state, count, Long::sum));
    }
    return sums;
  }
}
