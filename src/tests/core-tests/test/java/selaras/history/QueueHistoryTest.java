package selaras.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueHistoryTest {
  private static final long MINUTE = 60_000;

  private static QueueSample sample(long minute, long depth, long produced) {
    return new QueueSample(minute * MINUTE, depth, 0, 0, 0, 0, produced, 0);
  }

  /** Returns the minute, the depth and the messages a minute of each point. */
  private static List<String> points(long nowMinute, QueueSample... samples) {
    FakeHistoryStore store = new FakeHistoryStore();
    store.samples = new HistoryStore.Samples(List.of(samples), nowMinute * MINUTE);
    return new QueueHistory(store, Duration.ofMinutes(1))
        .of("q").stream()
            .map(it ->
                (it.isAfterGap() ? "gap " : "")
                    + it.sample().atMillis() / MINUTE
                    + " "
                    + it.sample().depth()
                    + it.rates().map(of -> " " + Math.round(of.produced() * 60)).orElse(""))
            .toList();
  }

  @Test
  void idleTime_isFlat_andDoesNotThinOutTheNextRate() {
    assertThat(points(100, sample(1, 0, 10), sample(100, 6, 16)))
        .containsExactly("1 0", "2 0 0", "99 0 0", "100 6 6");
  }

  @Test
  void missingSamplesOfAQueueWithMessages_areAGap() {
    assertThat(points(50, sample(1, 5, 10), sample(2, 7, 12), sample(50, 9, 14)))
        .containsExactly("1 5", "2 7 2", "gap 50 9");
  }

  @Test
  void queueThatIsIdleNow_isShownUntilNow_butOnlyForADay() {
    assertThat(points(1_500, sample(1, 3, 3), sample(100, 0, 3)))
        .containsExactly("gap 100 0", "101 0 0", "1500 0 0");
  }

  @Test
  void queueThatWasDeletedAndUsedAgain_hasNoNegativeRate() {
    assertThat(points(2, sample(1, 5, 10), sample(2, 1, 1))).containsExactly("1 5", "2 1");
  }
}
