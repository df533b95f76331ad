package selaras.job.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.memory.MemoryPolicy;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Ordering;
import selaras.queue.redis.JobFixture;
import selaras.queue.redis.JobNode;
import selaras.store.MasterUsage;

/** Workers that fail jobs while Redis is short of memory. No pager runs, so it is always behind. */
class FailureBackpressureIT extends JobFixture {
  private static final String ERROR = "stack ".repeat(160);
  private static final List<MasterUsage> NEARLY_FULL =
      List.of(
          new MasterUsage(
              "redis",
              OptionalLong.of(89 << 20),
              OptionalLong.of(100 << 20),
              OptionalLong.empty()));

  private static LeaseCommand failure(Delivery job, boolean rejects) {
    String receipt = job.receipt().toString();
    return rejects
        ? new LeaseCommand.Reject(receipt, ERROR, Optional.empty())
        : new LeaseCommand.Nack(receipt, Optional.empty(), ERROR, Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void errorsBeyondTheQuota_areStored_butTheResponseWaitsForThePager(boolean rejects) {
    node.define(pages, JobNode.failingAtOnce(Ordering.FIFO, 100, Optional.empty()));
    node.send(pages, IntStream.range(0, 100).mapToObj(i -> JobNode.job("j" + i)).toList());
    var failures = node.take(pages, 100).stream().map(it -> failure(it, rejects)).toList();
    var memory = new MemoryPolicy(() -> NEARLY_FULL, 25, 10, () -> OptionalLong.of(1 << 30));
    try (JobNode full = JobNode.on(server, memory, JobNode.HOUR)) {
      long start = System.nanoTime();

      assertThat(full.work.settleAll(pages, failures).join()).containsOnly(LeaseOutcome.DONE);

      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
      assertThat(node.admin.stats(pages).dead()).isEqualTo(100);
    }
  }
}
