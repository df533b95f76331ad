package selaras.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.PrincipalShare;

final class MessageCountLimitTest {
  private static final List<String> PRINCIPALS = List.of("alice", "bob", "carol");
  private static final int MAX = 100;
  private static final Capacity MESSAGES =
      new Capacity("messages", "in all queues (queue.messages.max)", MAX, new PrincipalShare(40));

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final MessageCountLimit room = new MessageCountLimit(MAX, new PrincipalShare(40));

  @Test
  void refusal_randomCounts_isWhatARecountSays() {
    int refused = 0;
    for (int round = 0; round < 2_000; round++) {
      Map<String, Long> messages = new HashMap<>();
      Map<String, String> creators = new HashMap<>();
      for (int i = 0; i < 8; i++) {
        messages.put("q" + i, (long) random.nextInt(30));
        if (random.nextInt(4) > 0) {
          creators.put("q" + i, PRINCIPALS.get(random.nextInt(3)));
        }
      }
      room.counted(messages, creators);
      long all = messages.values().stream().mapToLong(Long::longValue).sum();
      for (String queue : messages.keySet()) {
        Optional<ProduceOutcome> refusal = room.refusal(queue, new Owner("bob"));
        String creator = creators.get(queue);
        LimitReached expected =
            all >= MAX
                ? MESSAGES.full()
                : creator != null && of(creator, messages, creators) >= 40
                    ? MESSAGES.overShare(new Owner(creator))
                    : null;
        assertThat(refusal)
            .as("%s of %s, %s, seed %d", queue, creators, messages, seed)
            .isEqualTo(Optional.ofNullable(expected).map(ProduceOutcome.OverLimit::new));
        refused += expected != null && expected.principal().isPresent() ? 1 : 0;
      }
    }
    assertThat(refused).isPositive();
  }

  private static long of(String creator, Map<String, Long> messages, Map<String, String> creators) {
    long sum = 0;
    for (Map.Entry<String, Long> entry : messages.entrySet()) {
      sum += creator.equals(creators.get(entry.getKey())) ? entry.getValue() : 0;
    }
    return sum;
  }

  @Test
  void refusal_newQueue_isThatOfItsProducer() {
    room.counted(Map.of("orders", 40L), Map.of("orders", "alice"));
    assertThat(room.refusal("new", new Owner("alice"))).isPresent();
    assertThat(room.refusal("new", new Owner("bob"))).isEmpty();
    assertThat(room.refusal("new", Owner.NOBODY)).isEmpty();
  }

  @Test
  void refusal_anonymousCallers_mayUseTheWholeLimit() {
    room.counted(Map.of("orders", 99L), Map.of());
    assertThat(room.refusal("orders", Owner.NOBODY)).isEmpty();
    room.counted(Map.of("orders", 100L), Map.of());
    assertThat(room.refusal("orders", Owner.NOBODY))
        .contains(new ProduceOutcome.OverLimit(MESSAGES.full()));
  }
}
