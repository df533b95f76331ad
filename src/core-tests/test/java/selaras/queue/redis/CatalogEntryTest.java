package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import selaras.queue.Ordering;
import selaras.queue.QueueDefinition;
import selaras.queue.definition.redis.CatalogEntry;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;

class CatalogEntryTest {
  private static final QueueDefinition DEFAULTS =
      new QueueDefinition(1, Ordering.FIFO, 5, Duration.ofSeconds(1), 2, 3, 4, Duration.ofHours(1));

  @Test
  void parse_ownText_sameDefinition() {
    QueueDefinition definition =
        new QueueDefinition(8, Ordering.KEY, 9, Duration.ofDays(1), 7, 6, 5, Duration.ofMillis(1));

    CatalogEntry entry = CatalogEntry.parse(CatalogEntry.text(definition, DEFAULTS), DEFAULTS);

    assertThat(entry).isEqualTo(new CatalogEntry(definition, false));
  }

  @Test
  void parse_moreSettings_areThereAndHiddenFromTheFirstRelease() {
    QueueDefinition definition =
        new QueueDefinition(
            1,
            Ordering.FIFO,
            5,
            Duration.ofSeconds(1),
            2,
            3,
            4,
            Duration.ofHours(1),
            Duration.ofDays(4),
            Optional.of("dead letters/é"),
            Map.of("sqs.a=b", "1 = 2", "tag.x", ""),
            QueuePolicy.PLAIN);

    String text = CatalogEntry.text(definition, DEFAULTS);

    assertThat(text).startsWith("1 fifo 5 1000 2 3 4 3600000 ");
    assertThat(CatalogEntry.parse(text, DEFAULTS)).isEqualTo(new CatalogEntry(definition, false));
  }

  @Test
  void parse_nobodyDefinedIt_asConfigured() {
    String text = CatalogEntry.placement(DEFAULTS);

    assertThat(CatalogEntry.parse(text, DEFAULTS).definition()).isEqualTo(DEFAULTS);
  }

  @Test
  void parse_beingDeleted_saysSo() {
    assertThat(CatalogEntry.parse("deleting 8 key", DEFAULTS).deleting()).isTrue();
  }

  @Test
  void parse_policy_isThere_andAnEntryOfAnEarlierReleaseHasThePlainOne() {
    var retry = new RetryPolicy(2, Duration.ofMillis(3), 4, Duration.ofMillis(5), 6);
    var pace = new PacePolicy(Paces.budget(8), Paces.budget(9), 10, true);
    QueueDefinition definition = DEFAULTS.withPolicy(new QueuePolicy(retry, true, true, 7, pace));

    assertThat(CatalogEntry.parse(CatalogEntry.text(definition, DEFAULTS), DEFAULTS).definition())
        .isEqualTo(definition);
    assertThat(CatalogEntry.parse("1 fifo 5 1000 2 3 4 3600000", definition).definition().policy())
        .isEqualTo(new QueuePolicy(retry, false, false, 0, PacePolicy.FREE));
  }
}
