package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.messaging.handler.annotation.SendTo;
import selaras.jms.SelarasConnectionFactory;
import selaras.testing.cluster.ScriptedCluster;

/**
 * A listener with the default settings books orders while a neighbour fails. The failure outlasts
 * the timeout of a call; {@code -Doutage.seconds=30} makes it longer.
 */
@Tag("release")
final class SpringBadMinuteIT {
  private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage.seconds", 11));
  private static final Duration BOUND = Duration.ofMinutes(3);
  private static final int ORDERS = 120;
  private static final int GROUPS = 6;

  private final ScriptedCluster cluster = ScriptedCluster.shared();
  private final String orders = "orders-" + UUID.randomUUID();
  private final String bills = orders + "-bills";

  /** Books an order by sending its bill, in the transaction that acknowledges the order. */
  static class Books {
    private final IntConsumer database;

    Books(IntConsumer database) {
      this.database = database;
    }

    @JmsListener(destination = "${orders}", concurrency = "3-3")
    @SendTo("${orders}-bills")
    String book(String order) {
      database.accept(Integer.parseInt(order));
      return order;
    }
  }

  private ApplicationContextRunner application(String nodes, IntConsumer database) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                SelarasAutoConfiguration.class,
                SelarasJmsAutoConfiguration.class,
                JmsAutoConfiguration.class))
        .withPropertyValues("orders=" + orders, "selaras.nodes=" + nodes)
        .withBean(Books.class, () -> new Books(database));
  }

  private JMSContext connect(int node) {
    return new SelarasConnectionFactory("http://localhost:" + cluster.httpPort(node))
        .createContext();
  }

  @BeforeEach
  void order() {
    try (JMSContext jms = connect(2)) {
      for (int i = 0; i < ORDERS; i++) {
        jms.createProducer()
            .setProperty("JMSXGroupID", "customer-" + i % GROUPS)
            .send(jms.createQueue(orders), "" + i);
      }
    }
  }

  private void assertAllAreBookedOnce_inTheOrderOfTheirGroups() {
    List<Integer> booked = new ArrayList<>();
    try (JMSContext jms = connect(2)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(bills));
      while (booked.size() < ORDERS) {
        String bill = consumer.receiveBody(String.class, BOUND.toMillis());
        assertThat(bill).as("the bill after %s", booked).isNotNull();
        booked.add(Integer.valueOf(bill));
      }
    }
    assertThat(booked).doesNotHaveDuplicates();
    assertThat(booked.stream().collect(Collectors.groupingBy(order -> order % GROUPS)).values())
        .allSatisfy(group -> assertThat(group).isSorted());
    JsonObject left = cluster.api().get(2, "/queue/stats/" + orders).ok().json();
    assertThat(left.getInt("acknowledged")).isEqualTo(ORDERS);
    // no order is left that could be booked again, so the count of the bills is final
    assertThat(left.getInt("depth") + left.getInt("in_flight")).isZero();
    assertThat(cluster.api().get(2, "/queue/stats/" + bills).ok().number("produced"))
        .isEqualTo(ORDERS);
  }

  @Test
  void databaseIsAway() {
    AtomicReference<Instant> back = new AtomicReference<>(Instant.MIN);
    IntConsumer database =
        order -> {
          if (order == ORDERS / 2) {
            back.compareAndSet(Instant.MIN, Instant.now().plus(OUTAGE));
          }
          if (Instant.now().isBefore(back.get())) {
            throw new IllegalStateException("the database is away on purpose");
          }
        };

    application(cluster.addresses(), database)
        .run(context -> assertAllAreBookedOnce_inTheOrderOfTheirGroups());
  }

  /** The orders have only one delivery, so a refusal that counted would make a dead letter. */
  @Test
  void queueOfTheBillsIsFull() {
    cluster
        .api()
        .send("PUT", 2, "/queue/" + orders, "application/json", "{\"max_deliveries\":1}")
        .ok();
    cluster.api().send("PUT", 2, "/queue/" + bills, "application/json", "{\"depth_max\":10}").ok();
    CountDownLatch isFull = new CountDownLatch(11);

    application(cluster.addresses(), order -> isFull.countDown())
        .run(context -> {
          assertThat(isFull.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
          Thread.sleep(OUTAGE);
          assertAllAreBookedOnce_inTheOrderOfTheirGroups();
        });
  }

  /** For the cluster, a program whose only node is killed has died. */
  @Test
  void nodeAndConsumerDie_whileTheyHoldOrders() {
    CompletableFuture<Void> halfWay = new CompletableFuture<>();
    CompletableFuture<Void> death = halfWay.thenRunAsync(() -> cluster.kill(1));
    IntConsumer database =
        order -> {
          if (order >= ORDERS / 2) {
            halfWay.complete(null);
            death.join();
          }
        };

    application("http://localhost:" + cluster.httpPort(1), database)
        .run(first -> {
          death.get(BOUND.toSeconds(), TimeUnit.SECONDS);
          try {
            application(cluster.addresses(), order -> {})
                .run(successor -> assertAllAreBookedOnce_inTheOrderOfTheirGroups());
          } finally {
            cluster.up();
          }
        });
  }
}
