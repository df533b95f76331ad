package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import selaras.client.ManagedQueue;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.cluster.ScriptedCluster;

/** Tests a Spring application whose worker books orders while all nodes are down. */
@Tag("release")
final class SpringOutageIT {
  private static final Duration BOUND = Duration.ofMinutes(2);
  private static final int THREADS = 4;

  /** The lease of a message, which is shorter than the outage. */
  private static final String LEASE = "5s";

  private final ScriptedCluster cluster = ScriptedCluster.shared();

  record Order(int number) {}

  /** Needs half a second for an order, so that some are unfinished when the nodes go down. */
  static class Books {
    private final List<Integer> booked = new CopyOnWriteArrayList<>();

    @QueueWorker(queue = "outage-orders", threads = THREADS)
    void book(Order order) throws InterruptedException {
      Thread.sleep(500);
      booked.add(order.number());
    }
  }

  @Test
  void allNodesAreDown_forLongerThanALease_eachOrderIsBookedOnce() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
        .withBean(Books.class)
        .withPropertyValues("selaras.nodes=" + cluster.addresses(), "selaras.lease=" + LEASE)
        .run(application -> {
          List<Integer> booked = application.getBean(Books.class).booked;
          List<Order> orders = IntStream.range(0, 40).mapToObj(Order::new).toList();
          application.getBean(Selaras.class).sendAll("outage-orders", orders);
          Eventually.holds("some are booked", BOUND, () -> booked.size() > THREADS);
          cluster.killAll();
          cluster.up();
          ManagedQueue queue = application.getBean(Selaras.class).queue("outage-orders");
          Eventually.holds(
              "all are acknowledged",
              BOUND,
              () -> queue.statistics().acknowledged() >= orders.size());
          assertThat(queue.statistics().produced()).isEqualTo(orders.size());
          assertThat(booked)
              .containsExactlyInAnyOrderElementsOf(orders.stream().map(Order::number).toList());
        });
  }
}
