package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.history.ClusterEvent;
import selaras.history.ClusterEvent.Kind;
import selaras.history.HistoryStore;
import selaras.history.QueueSample;
import selaras.history.redis.RedisHistoryStore;
import selaras.memory.Account;
import selaras.memory.MemoryCensus;
import selaras.memory.MemoryPolicy;
import selaras.store.MasterUsage;

/** The history in Redis stays within its limits. */
class HistoryStoreIT extends QueueOnOneNode {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final HistoryStore store = new RedisHistoryStore(queues.store, MemoryPolicy.unlimited());

  private String key() {
    return "selaras:history:queue:" + orders;
  }

  private void storeOldSamples(int count, String numbers) {
    String[] old =
        IntStream.range(0, count).mapToObj(i -> i + " " + numbers).toArray(String[]::new);
    queues.store.call(client -> client.rpush(key(), old));
  }

  @Test
  void samples_areLimited_expire_andASecondNodeAddsNone() {
    storeOldSamples(HistoryStore.MAX_SAMPLES, "1 0 0 0 0 1 0");

    store.add(orders, new QueueSample(0, 7, 6, 5, 4, 3, 2, 1), MINUTE).join();
    store.add(orders, new QueueSample(0, 8, 0, 0, 0, 0, 0, 0), MINUTE).join();

    var all = store.samples(orders).all();
    assertThat(all).hasSize(HistoryStore.MAX_SAMPLES);
    assertThat(all.getLast())
        .isEqualTo(new QueueSample(all.getLast().atMillis(), 7, 6, 5, 4, 3, 2, 1));
    assertThat(queues.store.<Long>call(client -> client.ttl(key()))).isBetween(80_000L, 86_400L);
  }

  @Test
  void samples_stopGrowingWhenMetadataTakesTooMuchMemory() {
    var usage =
        List.of(
            new MasterUsage(
                "redis", OptionalLong.of(100), OptionalLong.of(1000), OptionalLong.empty()));
    var memory = new MemoryPolicy(() -> usage, 25, 10);
    memory.measured(Map.of("", new MemoryCensus(100, Map.of(Account.METADATA, 100L), Map.of())));
    storeOldSamples(100, "1 0 0 0 0 1 0");

    new RedisHistoryStore(queues.store, memory)
        .add(orders, new QueueSample(0, 7, 6, 5, 4, 3, 2, 1), MINUTE)
        .join();

    assertThat(store.samples(orders).all()).hasSize(100).last().matches(it -> it.depth() == 7);
  }

  @Test
  void idleQueue_addsNoSample() {
    storeOldSamples(1, "0 0 0 2 0 9 7");

    store.add(orders, new QueueSample(0, 0, 0, 0, 2, 0, 9, 7), MINUTE).join();

    assertThat(store.samples(orders).all()).hasSize(1);
  }

  @Test
  void eventsOfOperators_pushOutOnlyTheirOwnKind_andNoneIsStoredTwice() {
    long now = System.currentTimeMillis();
    var leader = new ClusterEvent(now - 1, Kind.CLUSTER, "node-1", "node-1 leads in term 2");
    store.add(leader);
    store.add(leader);

    IntStream.range(0, 1_010)
        .forEach(i -> store.add(new ClusterEvent(now + i, Kind.OPERATOR, "node-1", "" + i)));

    assertThat(store.events(Kind.CLUSTER)).containsExactly(leader);
    assertThat(store.events(Kind.OPERATOR))
        .extracting(ClusterEvent::text)
        .hasSize(HistoryStore.MAX_EVENTS)
        .startsWith("1009");
  }
}
