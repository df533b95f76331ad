package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import selaras.access.PrincipalShare;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.listing.redis.RedisJobListing;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.join.redis.RedisJoins;
import selaras.join.redis.RedisNotices;
import selaras.memory.MemoryPolicy;
import selaras.page.PageName;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.WorkQueue;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.consumer.redis.RedisRecentConsumers;
import selaras.queue.inspection.MessageInspector;
import selaras.queue.inspection.redis.RedisMessageInspector;
import selaras.queue.pace.QueueControls;
import selaras.queue.paging.LostPages;
import selaras.queue.policy.JobPolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.transaction.Transactions;
import selaras.rerun.BulkReruns;
import selaras.rerun.redis.RedisReruns;
import selaras.store.redis.RedisSettings;
import selaras.testing.neighbour.RealRedis;

/** The jobs and joins of a node, without its background tasks, and short names for the tests. */
public final class JobNode implements AutoCloseable {
  public static final Duration HOUR = Duration.ofHours(1);
  public static final QueueDefinition DEEP =
      new QueueDefinition(1, Ordering.FIFO, 2, HOUR, 1_000_000, 100_000, 1 << 20, HOUR);

  public final WorkQueue work;
  public final QueueCatalog catalog;
  public final QueueAdmin admin;
  public final QueueControls controls;
  public final MessageInspector inspector;
  public final Transactions transactions;
  public final PartitionCalls calls;
  public final TestPages pages;
  public final FormerQueues former;
  public final RedisJobs jobs;
  public final RecentConsumers consumers;
  public final RedisJoins joins;
  public final RedisNotices notices;
  public final RedisReruns reruns;
  public final JobListing listing;
  public final BulkReruns bulk;
  private final RedisQueues parts;

  /**
   * @param quiet see {@link RedisJoins}
   */
  public JobNode(RedisSettings redis, MemoryPolicy memory, Duration quiet) {
    this(redis, memory, quiet, HOUR);
  }

  public JobNode(RedisSettings redis, MemoryPolicy memory, Duration quiet, Duration remembersFor) {
    var limits =
        new QueueLimits(
            DEEP, HOUR, 8, 1_000, 1 << 20, 250, 10_000, remembersFor, Duration.ofMillis(50));
    parts = new RedisQueues(redis, limits, memory);
    work = parts.work;
    catalog = parts.catalog;
    admin = parts.admin;
    controls = parts.controls;
    calls = parts.calls;
    pages = parts.pages;
    inspector =
        new RedisMessageInspector(parts.catalog, calls, controls, admin, limits.batchBytes());
    transactions =
        new RedisTransactions(parts.store.scripts(), parts.work, 100, HOUR, PrincipalShare.WHOLE);
    former = new FormerQueues(parts.store, parts.catalog, parts.work);
    jobs = new RedisJobs(catalog, calls, former);
    joins = new RedisJoins(catalog, parts.work, calls, jobs, quiet);
    reruns = new RedisReruns(jobs, joins, calls, work, admin, controls);
    consumers = new RedisRecentConsumers(parts.store, System::nanoTime);
    notices = new RedisNotices(calls, joins, reruns);
    listing = new RedisJobListing(catalog, calls, jobs, JobListing.SEARCH_TIME);
    bulk = reruns.inBulk(listing, notices);
  }

  public static JobNode on(RealRedis redis, MemoryPolicy memory, Duration quiet) {
    return new JobNode(new RedisSettings(redis.uri(), Duration.ofSeconds(10), 4), memory, quiet);
  }

  public static NewMessage job(String id) {
    return with(MessageTerms.DEFAULT, id, Optional.empty());
  }

  public static NewMessage with(MessageTerms terms, String id, Optional<String> key) {
    return new NewMessage("1", key, Duration.ZERO, Optional.empty())
        .withTerms(terms.asJob(Optional.of(id)));
  }

  /** Returns a definition whose records live for so long. */
  public static QueueDefinition keeping(QueueDefinition definition, Duration retention) {
    return definition.withPolicy(
        definition.policy().withJobs(new JobPolicy(retention, JobPolicy.DEFAULT.resultBytes())));
  }

  /** Returns the definition of a queue with one attempt per message. */
  public static QueueDefinition failingAtOnce(
      Ordering ordering, int depthMax, Optional<String> deadLetterQueue) {
    return new QueueDefinition(
        1,
        ordering,
        1,
        HOUR,
        depthMax,
        100_000,
        1 << 20,
        HOUR,
        Duration.ZERO,
        deadLetterQueue,
        Map.of(),
        QueuePolicy.PLAIN);
  }

  public void define(String queue, QueueDefinition definition) {
    parts.define(queue, definition);
  }

  public ProduceOutcome send(String queue, NewMessage message) {
    return parts.produce(queue, message);
  }

  public List<ProduceOutcome> send(String queue, List<NewMessage> messages) {
    return parts.queue.produce(queue, new Produce(messages, Optional.empty(), Optional.empty()));
  }

  public List<Delivery> take(String queue, int max) {
    return parts.consume(queue, max, HOUR);
  }

  public Delivery take(String queue) {
    return take(queue, 1).getFirst();
  }

  public LeaseOutcome ack(String queue, Delivery delivery, String result) {
    String receipt = delivery.receipt().toString();
    return work.ackAll(queue, List.of(receipt), Map.of(receipt, result), Optional.empty())
        .join()
        .getFirst();
  }

  public LeaseOutcome fail(String queue, Delivery delivery, String error) {
    return settle(
        queue,
        new LeaseCommand.Nack(
            delivery.receipt().toString(), Optional.of(Duration.ZERO), error, Optional.empty()));
  }

  public LeaseOutcome reject(String queue, Delivery delivery, String error) {
    return settle(
        queue, new LeaseCommand.Reject(delivery.receipt().toString(), error, Optional.empty()));
  }

  public LeaseOutcome report(String queue, Delivery delivery, String progress) {
    return settle(
        queue,
        new LeaseCommand.Extend(
            delivery.receipt().toString(), Optional.empty(), progress, Optional.empty()));
  }

  public LeaseOutcome settle(String queue, LeaseCommand command) {
    return parts.queue.settle(queue, command);
  }

  public Optional<Job> find(String queue, String id) {
    return jobs.read(new JobName(queue, id), false).join();
  }

  public Job read(String queue, String id) {
    return find(queue, id).orElseThrow();
  }

  /** Does one step of the housekeeping of a partition. */
  public int sweep(Partition partition) {
    return parts.work.sweep(partition);
  }

  /** Does all housekeeping of a queue, and carries its notices. The queue may have been deleted. */
  public void tend(String queue, int partitions) {
    for (int index = 0; index < partitions; index++) {
      var partition = new Partition(queue, index);
      int rounds = 0;
      while (sweep(partition) > 0) {
        assertThat(++rounds).as("rounds of the sweep").isLessThan(100);
      }
      notices.carry(partition);
    }
  }

  /** Moves all ready messages as an operator's task does. */
  public void move(String from, String to) {
    parts.moves.step(parts.moves.start(from, Optional.of(to), 0).orElseThrow(), 100);
  }

  /**
   * Moves all texts of a queue into pages, and gives these up as an operator does with lost ones.
   */
  public void losePages(String queue) {
    var partition = new Partition(queue, 0);
    pages.pageOutAll(partition, 10);
    Set<PageName> names = Set.copyOf(pages.of(partition));
    names.forEach(TestPages.FILES::remove);
    new LostPages(pages.catalog, pages, () -> names, catalog::partitionsOf, Runnable::run, HOUR)
        .giveUp(queue, LostPages.Cursor.START);
  }

  /**
   * Reruns all failed jobs of a queue, and returns how many were rerun, had been before, and were
   * skipped.
   */
  public List<Long> rerunAll(String queue, Optional<String> requestId, Runnable afterTurn) {
    List<Long> sums = List.of(0L, 0L, 0L);
    for (var next = Optional.of(JobCursor.START); next.isPresent(); ) {
      BulkReruns.Turn turn =
          bulk.takeTurn(
              new BulkReruns.Request(
                  queue, JobFilter.of(JobState.FAILED), false, next.get(), requestId, any -> true));
      sums =
          List.of(
              sums.get(0) + turn.rerun(),
              sums.get(1) + turn.alreadyRerun(),
              sums.get(2) + turn.skipped());
      next = turn.next().map(it -> JobCursor.parse(it.text()).orElseThrow());
      afterTurn.run();
    }
    return sums;
  }

  /** Fixes the time at which the bulk rerun with this request ID has begun, and reruns nothing. */
  public void beginRerunAll(String queue, Optional<String> requestId) {
    JobFilter none = JobFilter.of(JobState.FAILED).within(0, 1);
    bulk.takeTurn(
        new BulkReruns.Request(queue, none, false, JobCursor.START, requestId, any -> true));
  }

  public int redriveToOrigins(String queue) {
    return parts.redriveToOrigins(queue);
  }

  public int redriveToOrigins(String queue, Predicate<String> isAllowed) {
    return parts.redriveToOrigins(queue, isAllowed);
  }

  public void moveDeadLetters(String queue) {
    parts.moves.moveAllDeadLetters(new Partition(queue, 0));
  }

  @Override
  public void close() {
    parts.close();
  }
}
