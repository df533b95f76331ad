package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.content.QueueOption;
import selaras.queue.Delivery;
import selaras.queue.MessageTerms;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.definition.OptionValues;

/**
 * Queues with {@code dead_letter_expired}. {@code QueueModelIT} combines it with other features.
 */
final class ExpiredLettersIT extends HistoryFixture {
  private static final Duration BRIEF = Duration.ofMillis(1);

  private void keepExpired(QueueDefinition base, Duration retention) {
    OptionValues values = OptionValues.of(base);
    values.set(QueueOption.DEAD_LETTER_EXPIRED, true);
    values.set(QueueOption.RETENTION_MS, retention.toMillis());
    paged.define(pages, values.toDefinition(base));
  }

  private void pageOutAndExpire() {
    paged.pages.pageOutAll(new Partition(pages, 0), 100);
    assertThat(redis.exists(key(pages, "body"))).isFalse();
    pass(BRIEF.multipliedBy(5));
    paged.tend(pages, 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pagedMessagesOfOneKey_reachTheDeadLetterQueue_andReturnInOrder(boolean hasTtl) {
    var base = JobNode.failingAtOnce(Ordering.KEY, 10, Optional.of(reports));
    keepExpired(base, hasTtl ? Duration.ZERO : BRIEF);
    List<String> bodies = List.of("1", "2", "3");
    bodies.forEach(it -> paged.send(pages, Sent.with(it, "k", 4, hasTtl ? BRIEF : Duration.ZERO)));

    pageOutAndExpire();
    paged.moveDeadLetters(pages);

    assertThat(paged.admin.stats(pages).expired()).isEqualTo(3);
    assertThat(paged.admin.peek(reports, 9))
        .map(it -> it.message().properties().get("selaras_reason").text())
        .containsOnly("expired");
    assertThat(paged.redriveToOrigins(reports)).isEqualTo(3);
    for (String body : bodies) {
      Delivery next = paged.take(pages);
      assertThat(next.message().body()).isEqualTo(body);
      paged.ack(pages, next, "");
    }
  }

  @Test
  void jobThatAConsumerFindsExpired_fails_andCanBeRerun() {
    keepExpired(JobNode.DEEP, Duration.ZERO);
    paged.send(pages, JobNode.with(MessageTerms.of(4, BRIEF), "a", Optional.empty()));
    pass(BRIEF.multipliedBy(5));

    assertThat(paged.take(pages, 1)).isEmpty();
    archive(10);

    assertThat(stateOf(pages, "a")).isEqualTo("failed expired");
    assertThat(paged.rerunAll(pages, Optional.empty(), () -> {})).containsExactly(1L, 0L, 0L);
    assertThat(paged.take(pages, 1)).hasSize(1);
  }

  @Test
  void pagedBacklog_expiresOnlyAsFarAsItsDeadLettersFit() {
    keepExpired(JobNode.DEEP, BRIEF);
    paged.send(pages, Collections.nCopies(900, RedisQueues.message("1", "k")));
    maxMemory = 1 << 20;

    pageOutAndExpire();

    long dead = paged.admin.stats(pages).dead();
    assertThat(dead).isBetween(1L, 600L);
    assertThat(paged.admin.stats(pages).depth()).isEqualTo(900 - dead);
  }
}
