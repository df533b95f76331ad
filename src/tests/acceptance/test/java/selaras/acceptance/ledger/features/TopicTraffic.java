package selaras.acceptance.ledger.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import selaras.acceptance.ledger.Clients;
import selaras.client.GenericType;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.queue.QueueSettings;
import selaras.client.queue.ReceivedMessage;
import selaras.testing.Eventually;

/** Publishes to five subscriptions. No copy may be lost, stored twice or out of order. */
final class TopicTraffic implements FeatureTraffic {
  private static final String TOPIC = "counts";

  private static final List<String> KEYS = List.of("a", "b", "c", "d");
  private static final List<String> QUEUES =
      IntStream.range(0, 5).mapToObj(i -> TOPIC + "-" + i).toList();

  private final Selaras selaras;

  /** The number of acknowledged messages by key. Each message is its number. */
  private final Map<String, Integer> published = new ConcurrentHashMap<>();

  /** The messages by queue and key, and then by the position of the copy in its queue. */
  private final Map<String, Map<Long, Integer>> received = new ConcurrentHashMap<>();

  TopicTraffic(Selaras selaras) {
    this.selaras = selaras;
  }

  @Override
  public void start(Clients producers, Clients consumers) {
    QUEUES.forEach(this::subscribe);
    KEYS.forEach(key ->
        producers.repeat(
            800,
            round -> {
              // two in a row, so that they are forwarded together or could overtake each other
              publish(key);
              publish(key);
            }));
  }

  private void subscribe(String queue) {
    var settings =
        QueueSettings.defaults().withMaxDeliveries(1_000).withVisibility(Duration.ofSeconds(5));
    selaras.queue(queue).define(settings);
    selaras.topic(TOPIC).subscribe(queue, "number >= 0");
    selaras.listen(
        queue,
        4,
        new GenericType<ReceivedMessage<Integer>>() {},
        it ->
            copies(queue, it.key().orElseThrow()).put(FeatureTraffic.sequenceOf(it), it.content()));
  }

  /** Repeats a message until it is acknowledged, so that the count is exact. */
  private void publish(String key) {
    int number = published.getOrDefault(key, 0);
    var options =
        SendOptions.defaults().withKey(key).withDedupId("" + number).withProperty("number", number);
    Eventually.holds(
        "a message is published",
        PATIENCE,
        () -> {
          selaras.publish(TOPIC, number, options);
          return true;
        });
    published.put(key, number + 1);
  }

  private Map<Long, Integer> copies(String queue, String key) {
    return received.computeIfAbsent(queue + key, any -> new ConcurrentSkipListMap<>());
  }

  private boolean haveArrived(String key, int count) {
    return QUEUES.stream().allMatch(queue -> copies(queue, key).size() >= count);
  }

  @Override
  public BooleanSupplier progress() {
    int later = published.getOrDefault("a", 0) + 2;
    return () -> haveArrived("a", later);
  }

  @Override
  public void drain() {
    Eventually.holds(
        "the topic is empty",
        PATIENCE,
        () -> selaras.topic(TOPIC).subscriptions().stream().allMatch(it -> it.backlog() == 0));
    published.forEach((key, count) ->
        Eventually.holds("all copies are consumed", PATIENCE, () -> haveArrived(key, count)));
  }

  @Override
  public void check() {
    int all = KEYS.stream().mapToInt(published::get).sum();
    System.out.println("topic: " + all + " published");
    for (String queue : QUEUES) {
      assertThat(selaras.queue(queue).statistics().produced()).as(queue).isEqualTo(all);
      for (String key : KEYS) {
        assertThat(List.copyOf(copies(queue, key).values()))
            .as("key %s in %s", key, queue)
            .isEqualTo(IntStream.range(0, published.get(key)).boxed().toList());
      }
    }
  }
}
