package selaras.queue.discard.notice;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.discard.DiscardCause.NO_SUBSCRIPTION;
import static selaras.queue.discard.DiscardCause.TTL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.discard.Discards;

/** What a node makes of the notices that it hears. */
class DiscardNoticesTest {
  private final AtomicLong nanos = new AtomicLong();
  private final List<String> lines = new ArrayList<>();
  private final DiscardLog log = new DiscardLog(lines::add, nanos::get);
  private final MissingTopics missing = new MissingTopics(nanos::get);

  private void expireIn(String queue, int partition) {
    log.note(new DiscardNotice(new Partition(queue, partition), TTL, 0));
  }

  private void publish(String topic, int uncounted) {
    missing.note(new DiscardNotice(HiddenQueue.partitionOf(topic), NO_SUBSCRIPTION, uncounted));
  }

  @Test
  void log_namesAQueueOncePerPeriod_andOnlySoManyQueues() {
    expireIn("events", 0);
    expireIn("events", 1);
    assertThat(lines).singleElement().asString().contains("queue events", "dead_letter_expired");

    IntStream.range(0, 100).forEach(it -> expireIn("q" + it, 0));
    assertThat(lines).hasSize(DiscardLog.MAX_LINES);

    nanos.addAndGet(DiscardLog.PERIOD.toNanos());
    expireIn("events", 0);
    assertThat(lines).hasSize(DiscardLog.MAX_LINES + 1);
  }

  @Test
  void missingTopics_keepTheLatest_whichAreRecentForAnHour() {
    publish("ordres", 2);
    IntStream.range(1, MissingTopics.MAX_TOPICS).forEach(it -> publish("t" + it, 1));
    publish("ordres", 3);
    publish("last", 1);
    publish("existing", 0);

    assertThat(missing.discards()).containsKey("t2").doesNotContainKeys("t1", "existing");
    assertThat(missing.discards().get("ordres").recent().byCause())
        .containsEntry(NO_SUBSCRIPTION, new Discards.Tally(5, 0));
    nanos.addAndGet(Duration.ofMinutes(61).toNanos());
    assertThat(missing.discards().get("ordres").recent().isEmpty()).isTrue();
  }
}
