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
  void queueThatWasIdle_hasSavedUpNothing() {
    Queue busy = new Queue(0, 1);
    Queue returning = new Queue(0, 1);
    oneByOne(1_000, busy);

    assertThat(oneByOne(10, busy, returning)).isEqualTo(Map.of(busy, 5, returning, 5));
  }
}
