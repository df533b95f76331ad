package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.queue.ProduceOutcome;
import selaras.queue.unused.ImplicitNames;
import selaras.queue.unused.UnusedNames;
import selaras.testing.neighbour.RealRedis;

/** The removal of queues that nobody has defined. The cluster has eight places. */
final class UnusedQueuesIT {
  private final RealRedis redis = RealRedis.inMemory();
  private final RedisQueues queues = new RedisQueues(redis.uri());
  private final Set<String> subscribed = new HashSet<>();
  private final RedisUnusedQueues names =
      new RedisUnusedQueues(queues.store, queues.catalog, queues.scripts, () -> subscribed);

  @AfterEach
  void close() {
    queues.close();
    redis.close();
  }

  private UnusedNames keptFor(Duration keep) {
    return new UnusedNames(names, keep, System::nanoTime);
  }

  private void useOnce(String queue) {
    queues.produce(queue, "1");
    queues.ack(queue, queues.take(queue));
  }

  private boolean exists(String queue) {
    return queues.catalog.latest(queue).isPresent();
  }

  private void backdate(String key, String field, UnaryOperator<String> change) {
    String before = queues.store.call(client -> client.hget(key, field));
    queues.store.call(client -> client.hset(key, field, change.apply(before)));
  }

  /** Lets a queue look as if it had been seen without a new message since 1970. */
  private void age(String queue) {
    backdate("selaras:q:{" + queue + "/0}:counts", "quiet", it -> it.replaceAll(" .*", " 1"));
  }

  @Test
  void sweep_removesAQueueAfterItsTime_whichEachMessageRestarts() {
    UnusedNames unused = keptFor(Duration.ofHours(1));
    List<String> all = List.of("idle", "young", "used again");
    all.forEach(this::useOnce);
    unused.sweep();
    age("idle");
    age("used again");
    useOnce("used again");

    unused.sweep();

    assertThat(all).filteredOn(this::exists).containsExactly("young", "used again");
  }

  @Test
  void noPlaceLeft_onlyQueuesThatNothingNeedsMakeRoom() {
    queues.catalog.whenFull(keptFor(Duration.ofHours(1))::makeRoom);
    queues.define("defined", RedisQueues.DEFAULTS);
    queues.produce("waiting", "1");
    queues.produce("dead", "1");
    queues.reject("dead", queues.take("dead"));
    subscribed.add("subscribed");
    List.of("subscribed", "a", "b", "c", "d").forEach(this::useOnce);

    assertThat(queues.produce("new", "1")).isInstanceOf(ProduceOutcome.Produced.class);

    assertThat(List.of("defined", "waiting", "dead", "subscribed", "new")).allMatch(this::exists);
    assertThat(List.of("a", "b", "c", "d")).noneMatch(this::exists);
  }

  @Test
  void roomThatOtherQueuesTakeFirst_isMadeAgain() {
    UnusedNames unused = keptFor(Duration.ofHours(1));
    Deque<String> rivals = new ArrayDeque<>(List.of("a", "b", "c"));
    Consumer<String> takeAllPlaces = name -> IntStream.range(0, 8).forEach(i -> useOnce(name + i));
    takeAllPlaces.accept("first");
    queues.catalog.whenFull(principal -> {
      boolean hasRoom = unused.makeRoom(principal);
      Optional.ofNullable(rivals.poll()).ifPresent(takeAllPlaces);
      return hasRoom;
    });

    assertThat(queues.produce("new", "1")).isInstanceOf(ProduceOutcome.Produced.class);
    assertThat(rivals).isEmpty();
  }

  @Test
  void search_asksForManyQueuesTogether() {
    List<CompletableFuture<Long>> asked = new ArrayList<>();
    List<String> many = IntStream.range(0, 50).mapToObj(Integer::toString).toList();

    var unused =
        ImplicitNames.timesOf(
            many,
            name -> {
              asked.add(new CompletableFuture<Long>().orTimeout(5, TimeUnit.SECONDS));
              if (asked.size() == many.size()) {
                asked.forEach(it -> it.complete(it == asked.getFirst() ? 7L : -1L));
              }
              return asked.getLast();
            });

    assertThat(unused).isEqualTo(Map.of("0", Duration.ofMillis(7)));
  }

  @Test
  void timeOfZero_keepsAllQueues() {
    useOnce("idle");

    assertThat(keptFor(Duration.ZERO).makeRoom(Optional.empty())).isFalse();
  }

  @Test
  void messageArrivesDuringTheRemoval_queueComesBackWithIt() {
    useOnce("orders");
    assertThat(names.unused(Optional.empty())).containsOnlyKeys("orders");
    queues.produce("orders", "2");
    names.remove("orders");

    names.checkRetired();

    assertThat(queues.takeBodies("orders")).containsExactly("2");
  }

  @Test
  void removedQueue_leavesNoLastingKey() {
    useOnce("orders");
    keptFor(Duration.ofHours(1)).makeRoom(Optional.empty());
    age("orders");
    backdate(RedisQueueCatalog.RETIRED, "orders", it -> it.replaceFirst("\\d+", "1"));

    names.checkRetired();

    Set<String> keys = queues.store.call(client -> client.keys("selaras:q:*"));
    assertThat(keys).allMatch(key -> queues.store.call(client -> client.pttl(key)) != -1);
  }
}
