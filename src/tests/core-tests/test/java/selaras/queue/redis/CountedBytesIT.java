package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import selaras.queue.Delivery;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.policy.QueuePolicy;

/** The bytes of a partition are counted, also those that release 0.5 has stored or removed. */
final class CountedBytesIT extends QueueOnOneNode {
  private static final Duration HOUR = Duration.ofHours(1);

  private final Jedis operator = new Jedis(redis.uri());

  @AfterEach
  void close() {
    operator.close();
  }

  private static String text(int length) {
    return "\"" + "-".repeat(length) + "\"";
  }

  private static NewMessage message(int length) {
    return Sent.colored(text(length), "k", "red");
  }

  private String key(String part) {
    return PartitionKeys.part(new Partition(orders, 0), part);
  }

  private void define(long bytesMax) {
    var policy = QueuePolicy.PLAIN.withBytesMax(bytesMax);
    queues.define(orders, Sent.roomy(1, Ordering.FIFO).withPolicy(policy));
  }

  private long sizeOf(String hash, int headParts) {
    Map<String, String> extras = operator.hgetAll(key("traces"));
    return operator.hgetAll(key(hash)).entrySet().stream()
        .mapToLong(it ->
            100
                + it.getValue().split(":", headParts + 1)[headParts].length()
                + extras.getOrDefault(it.getKey(), "").length())
        .sum();
  }

  private void assertExact() {
    long dead = sizeOf("grave", 5);
    assertThat(operator.hgetAll(key("counts")))
        .containsEntry("bytes", "" + (sizeOf("body", 0) + dead))
        .containsEntry("dead_bytes", "" + dead)
        .doesNotContainKey("recount");
    assertThat(operator.exists(key("counted"))).isFalse();
  }

  private void forgetTheCount() {
    operator.hdel(key("counts"), "bytes", "counted", "counted_to", "dead_bytes", "dead_counted");
  }

  private int sweep() {
    return queues.work.sweep(new Partition(orders, 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void largeDeadLettersArePurged_theirBytesAreFreeAtOnce(boolean isOfRelease05) {
    define(3_000);
    queues.produce(orders, Sent.delayed(message(1), HOUR));
    while (queues.produce(orders, text(800)) instanceof Produced) {
      queues.reject(orders, queues.take(orders));
    }
    if (isOfRelease05) {
      forgetTheCount();
    }

    assertThat(queues.admin.purge(orders, false, true, Optional.empty())).isEqualTo(4);

    assertExact();
    assertThat(queues.produce(orders, text(800))).isInstanceOf(Produced.class);
  }

  @Test
  void smallMessagesArePurged_largeDeadLettersStillFillTheQueue() {
    define(6_000);
    queues.produce(orders, text(800));
    Delivery large = queues.take(orders);
    Paces.produce(queues, orders, 30, i -> message(1));
    queues.reject(orders, large);

    queues.admin.purge(orders, true, false, Optional.empty());
    define(900);

    assertExact();
    assertThat(queues.produce(orders, "1")).isInstanceOf(QueueFull.class);
  }

  @Test
  void everyWayInAndOut_keepsTheCount() {
    define(0);
    Paces.produce(queues, orders, 6, i -> message(10 * i));
    queues.produce(orders, Paces.named(Sent.with(text(5), "k", 9, HOUR), "replaced"));
    queues.produce(orders, Paces.named(Sent.with(text(50), "k", 9, HOUR), "replaced"));
    assertExact();

    List<Delivery> taken = queues.consume(orders, 4, HOUR);
    taken.subList(0, 3).forEach(it -> queues.reject(orders, it));
    queues.ack(orders, taken.get(3));
    assertExact();

    queues.admin.deleteDeadLetter(orders, taken.get(1).message().id(), Optional.empty());
    assertExact();
    assertThat(queues.admin.redrive(orders, Optional.empty(), Optional.empty())).hasSize(2);
    assertExact();
    assertThat(queues.takeBodies(orders)).hasSize(5);
    assertExact();
  }

  @Test
  void backlogOfRelease05_isCountedInSteps_whileItChanges() {
    define(0);
    Paces.produce(queues, orders, 3_500, i -> message(i % 50));
    forgetTheCount();

    int steps = 0;
    do {
      sweep();
      List<Delivery> taken = queues.consume(orders, 6, HOUR);
      taken.subList(0, 3).forEach(it -> queues.ack(orders, it));
      taken.subList(3, 6).forEach(it -> queues.reject(orders, it));
      queues.admin.deleteDeadLetter(orders, taken.get(3).message().id(), Optional.empty());
      queues.produce(orders, message(77));
    } while (operator.hexists(key("counts"), "recount") && ++steps < 10);

    assertThat(steps).isBetween(2, 5);
    assertExact();
  }

  @Test
  void nodeOfRelease05StoresAndRemoves_theCountFollows() {
    define(0);
    Paces.produce(queues, orders, 3, i -> message(100 * i));

    operator.hdel(key("body"), operator.lpop(key("fresh")));
    sweep();
    assertExact();

    String sequence = "" + operator.hincrBy(key("counts"), "sequence", 1);
    operator.hset(key("body"), sequence, "0123456789abcdef:1:0:" + text(500));
    operator.rpush(key("fresh"), sequence);
    queues.ack(orders, queues.take(orders));
    queues.produce(orders, message(1));
    operator.hdel(key("counts"), "newer"); // ten seconds later
    sweep();
    assertExact();
  }

  @Test
  void nodeOfRelease05HasRemovedLargeMessages_itsMeanIsKept() {
    define(0);
    Paces.produce(queues, orders, 10, i -> message(1));
    String mean = operator.hget(key("counts"), "size");
    Paces.produce(queues, orders, 10, i -> Sent.colored(text(800), "", ""));
    operator.rpop(key("fresh"), 10).forEach(it -> operator.hdel(key("body"), it));
    operator.hset(key("counts"), "size", mean + ".000000");

    queues.ack(orders, queues.take(orders));

    assertThat(operator.hget(key("counts"), "size")).isEqualTo(mean);
  }

  @Test
  void estimateOfRelease05IsTooHigh_aSendIsNotRefused() {
    define(3_000);
    queues.produce(orders, "1");
    forgetTheCount();
    operator.hset(key("counts"), "size", "5000.000000");

    assertThat(queues.produce(orders, "2")).isInstanceOf(Produced.class);
    assertExact();
  }
}
