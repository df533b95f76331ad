package selaras.join.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.job.JobName;
import selaras.memory.MemoryPolicy;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.paging.PagingRules;
import selaras.queue.redis.JobNode;
import selaras.store.MasterUsage;
import selaras.store.redis.RedisSettings;
import selaras.testing.neighbour.RealRedis;

/**
 * Jobs fail into a dead-letter queue, and one bulk rerun then runs them all, in a Redis with 256 MB
 * for each million. {@code selaras.rerun.jobs} sets their number.
 */
@Tag("faults")
class MassFailureIT {
  private static final int JOBS = Integer.getInteger("selaras.rerun.jobs", 6_000);
  private static final long REDIS_BYTES = (256L << 20) * JOBS / 1_000_000;

  /** A smaller Redis is mostly overhead, so only its quotas are applied. */
  private static final boolean IS_LIMITED = REDIS_BYTES >= 32 << 20;

  /** Shorter than the default, as if the failures were spread over a longer outage. */
  private static final Duration MOVES_REMEMBERED = Duration.ofSeconds(10);

  private static final int BATCH = IS_LIMITED ? 500 : 100;
  private static final String QUEUE = "invoices";
  private static final String DEAD = "invoices-dead";

  private final RealRedis server =
      RealRedis.with(
          "--maxmemory", IS_LIMITED ? "" + REDIS_BYTES : "0", "--save", "", "--appendonly", "no");
  private final Jedis redis = new Jedis(server.uri(), 60_000);
  private final AtomicLong used = new AtomicLong();
  private final MemoryPolicy memory =
      new MemoryPolicy(this::usage, 25, 10, () -> OptionalLong.of(Long.MAX_VALUE));
  private final JobNode node =
      new JobNode(
          new RedisSettings(server.uri(), Duration.ofSeconds(30), 4),
          memory,
          JobNode.HOUR,
          MOVES_REMEMBERED);
  private long peak;
  private int succeeded;

  private List<MasterUsage> usage() {
    return List.of(
        new MasterUsage(
            "redis",
            OptionalLong.of(IS_LIMITED ? used.get() : 0),
            OptionalLong.of(REDIS_BYTES),
            OptionalLong.empty()));
  }

  @AfterEach
  void stop() {
    node.close();
    redis.close();
    server.close();
  }

  @Test
  void everyFailure_isRerunOnce_inOrder_andTheQueueKeepsWorking() {
    node.define(DEAD, JobNode.failingAtOnce(Ordering.FIFO, JOBS, Optional.empty()));
    node.define(QUEUE, JobNode.failingAtOnce(Ordering.FIFO, JOBS, Optional.of(DEAD)));
    for (int from = 0; from < JOBS; from += BATCH) {
      fail(from, Math.min(JOBS, from + BATCH));
    }

    long start = System.nanoTime();
    var rerun =
        CompletableFuture.supplyAsync(
            () -> node.rerunAll(QUEUE, Optional.empty(), () -> {}), Thread::startVirtualThread);
    while (!rerun.isDone() || node.admin.stats(QUEUE).depth() > 0) {
      work();
    }
    System.out.printf(
        "%d reruns in %d s; Redis peaked at %d MB, and now uses %d MB%n",
        succeeded,
        Duration.ofNanos(System.nanoTime() - start).toSeconds(),
        peak >> 20,
        used.get() >> 20);

    assertThat(rerun.join()).containsExactly((long) JOBS, 0L, 0L);
    assertThat(succeeded).isEqualTo(JOBS);
    assertThat(node.admin.stats(DEAD).depth()).isZero();
    assertThat(node.send(QUEUE, JobNode.job("new"))).isInstanceOf(ProduceOutcome.Produced.class);
    JobName latest = node.reruns.latestRun(new JobName(QUEUE, idOf(JOBS / 2))).join();
    assertThat(node.read(QUEUE, latest.id()).links().previous()).isEqualTo(idOf(JOBS / 2));
  }

  private static String idOf(int number) {
    return "invoice-%024d".formatted(number);
  }

  private void fail(int from, int to) {
    List<NewMessage> jobs = IntStream.range(from, to).mapToObj(i -> JobNode.job(idOf(i))).toList();
    assertThat(node.send(QUEUE, jobs)).allMatch(ProduceOutcome.Produced.class::isInstance);
    node.work
        .settleAll(
            QUEUE,
            node.take(QUEUE, BATCH).stream()
                .<LeaseCommand>map(it ->
                    new LeaseCommand.Reject(
                        it.receipt().toString(), "the bank is down", Optional.empty()))
                .toList())
        .join();
    node.moveDeadLetters(QUEUE);
    keepHouse();
  }

  private void work() {
    List<Delivery> jobs = node.take(QUEUE, BATCH);
    for (Delivery job : jobs) {
      assertThat(job.message().terms().jobId()).contains("{" + idOf(succeeded++) + "}~rerun-1");
    }
    node.work
        .ackAll(
            QUEUE,
            jobs.stream().map(it -> it.receipt().toString()).toList(),
            Map.of(),
            Optional.empty())
        .join();
    keepHouse();
    LockSupport.parkNanos(jobs.size() < BATCH ? Duration.ofMillis(50).toNanos() : 0);
  }

  private void keepHouse() {
    used.set(Long.parseLong(redis.info("memory").replaceAll("(?s).*?used_memory:(\\d+).*", "$1")));
    peak = Math.max(peak, used.get());
    var rules =
        PagingRules.of(
            memory, 64 << 20, any -> memory.on("").partitionQuota(1).bytes(), node.calls::masterOf);
    node.pages.keepWithin(rules, new Partition(QUEUE, 0), new Partition(DEAD, 0));
    node.sweep(new Partition(QUEUE, 0));
  }
}
