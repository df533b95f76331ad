package selaras.credit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CreditSharesTest {
  private final CreditShares shares = new CreditShares();

  private final class Queue extends CreditShares.Share {
    Queue(int priority, int weight) {
      super(shares, priority, weight);
    }
  }

  private Map<Queue, Integer> oneByOne(int credit, Queue... busy) {
    Map<Queue, Integer> all = new HashMap<>();
    for (int i = 0; i < credit; i++) {
      shares.divide(1, List.of(busy), any -> 1).forEach((it, n) -> all.merge(it, n, Integer::sum));
    }
    return all;
  }

  @Test
  void higherPriority_getsAllUpToItsLimit() {
    Queue low = new Queue(0, 1_000);
    Queue high = new Queue(1, 1);

    assertThat(shares.divide(8, List.of(low, high), any -> 8)).isEqualTo(Map.of(high, 8));
    assertThat(shares.divide(8, List.of(low, high), any -> 5)).isEqualTo(Map.of(high, 5, low, 3));
    assertThat(shares.divide(8, List.of(low, high), any -> 0)).isEmpty();
  }

  @Test
  void equals_shareByWeight_acrossGrants() {
    Queue heavy = new Queue(0, 4);
    Queue light = new Queue(0, 1);

    assertThat(oneByOne(100, light, heavy)).isEqualTo(Map.of(heavy, 80, light, 20));
  }

  @Test
  void backlogs_getWholeGrants_andStillShareByWeight() {
    Queue heavy = new Queue(0, 3);
    Queue light = new Queue(0, 1);
    List<Queue> both = List.of(heavy, light);
    Map<Queue, Integer> all = new HashMap<>();
    for (int grant = 0; grant < 100; grant++) {
      shares
          .divide(8, both, any -> 8)
          .forEach((queue, credit) -> {
            queue.used(credit, credit, true);
            all.merge(queue, credit, Integer::sum);
          });
    }

    assertThat(all.get(light)).isBetween(200 - 8, 200 + 8);
    assertThat(shares.divide(8, both, any -> 8)).hasSize(1);
    assertThat(shares.divide(8, both, any -> 5).values()).containsExactly(5, 3);
  }

  @Test
  void queueThatRunsEmpty_paysOnlyForWhatItUsed_andTakesSingleTurnsAgain() {
    Queue drained = new Queue(0, 1);
    Queue other = new Queue(0, 1);
    List<Queue> both = List.of(drained, other);
    drained.used(1, 1, true);
    assertThat(shares.divide(5, both, any -> 5)).isEqualTo(Map.of(drained, 4, other, 1));

    drained.used(1, 4, false);

    assertThat(shares.divide(2, both, any -> 2)).isEqualTo(Map.of(drained, 1, other, 1));
  }

  @Test
  void queueThatWasIdle_hasSavedUpNothing() {
    Queue busy = new Queue(0, 1);
    Queue returning = new Queue(0, 1);
    oneByOne(1_000, busy);

    assertThat(oneByOne(10, busy, returning)).isEqualTo(Map.of(busy, 5, returning, 5));
  }
}
