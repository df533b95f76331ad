package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.GenericType;
import selaras.client.MessageHandler;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.WorkerPool;
import selaras.client.queue.PoolShare;
import selaras.client.queue.ReceivedMessage;
import selaras.testing.Eventually;
import selaras.testing.Gate;
import selaras.testing.cluster.Relay;
import selaras.testing.cluster.TestCluster;

/** The Java client's subscription on a real node, with a link and behind a gateway without. */
final class SubscriptionIT {
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final int QUEUES = 40;

  /** Three for the subscription, and four each for acknowledgements, sends and other calls. */
  private static final int WITHOUT_LINK = 15;

  /** Longer than the test, so that only a withdrawal brings a lost message back. */
  private static final Options LONG_LEASES = Options.defaults().withLease(Duration.ofMinutes(10));

  private final TestCluster cluster = TestCluster.shared();
  private final String name = "subscribed-" + UUID.randomUUID() + "-";
  private final List<String> got = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void manyQueues_needOnlyAFewConnections(boolean withLinks) {
    try (Gateway gateway = new Gateway(cluster.httpPort(1), withLinks);
        Selaras client = cluster.connect(gateway.address(), LONG_LEASES)) {
      IntStream.range(0, QUEUES).forEach(i -> client.listen(name + i, 1, String.class, got::add));
      IntStream.range(0, QUEUES).forEach(i -> client.sendAll(name + i, List.of("a" + i, "b" + i)));

      Eventually.holds("all have arrived", BOUND, () -> got.size() == 2 * QUEUES);

      assertThat(got).doesNotHaveDuplicates();
      assertThat(gateway.mostConnections()).isLessThanOrEqualTo(withLinks ? 2 : WITHOUT_LINK);
    }
  }

  @Test
  void poolWithoutALink_servesEveryQueue_evenOneAtItsOwnLimit() {
    try (Gateway gateway = new Gateway(cluster.httpPort(1), false);
        Selaras client = cluster.connect(gateway.address(), LONG_LEASES)) {
      List<String> numbers = IntStream.range(0, 40).mapToObj(i -> "" + i).toList();
      client.sendAll(name + "ordered", numbers);
      client.sendAll(name + "other", Collections.nCopies(10, "other"));
      WorkerPool pool = client.pool(4);
      pool.listen(name + "idle", String.class, got::add);
      pool.listen(name + "other", String.class, got::add);
      pool.listen(
          name + "ordered", PoolShare.defaults().withConcurrency(1), String.class, got::add);

      Eventually.holds("all have arrived", BOUND, () -> got.size() == 50);

      assertThat(got.stream().filter(it -> !it.equals("other"))).containsExactlyElementsOf(numbers);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pushThatIsLostWithItsLink_costsNoAttempt_andKeepsItsPlace(boolean isPooled) {
    Gate back = new Gate();
    Relay relay = new Relay(cluster.httpPort(1), new Gate(), back);
    var type = new GenericType<ReceivedMessage<String>>() {};
    MessageHandler<ReceivedMessage<String>> note = it -> got.add(it.content() + it.deliveries());
    try (Selaras sender = cluster.connect();
        Selaras client = cluster.connect("http://127.0.0.1:" + relay.port(), LONG_LEASES)) {
      if (isPooled) {
        WorkerPool pool = client.pool(1);
        pool.listen(name + "idle", String.class, got::add);
        pool.listen(name, PoolShare.defaults(), type, note);
      } else {
        client.listen(name, 1, type, note);
      }
      sender.send(name, "a");
      Eventually.holds("settled", BOUND, () -> statistic("acknowledged") == 1);

      back.shut();
      sender.sendAll(name, List.of("b", "c"));
      Eventually.holds("leased", BOUND, () -> statistic("in_flight") == 1);
      relay.drop();
      back.open();

      Eventually.holds("all have arrived", BOUND, () -> got.size() == 3);
      assertThat(got).containsExactly("a1", "b1", "c1");
    }
  }

  private long statistic(String field) {
    return cluster.api().get(1, "/queue/stats/" + name).ok().number(field);
  }
}
