package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.connector.EndpointTest.fake;

import com.google.gson.JsonPrimitive;
import io.opentelemetry.api.trace.Span;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.exceptions.JobFailedException;
import selaras.client.lease.LossReason;
import selaras.client.messaging.CurrentTrace;
import selaras.client.messaging.MessageLease;
import selaras.connector.retry.DeliveryRejectException;
import selaras.connector.retry.DeliveryRetryLaterException;
import selaras.testing.Eventually;
import selaras.testing.Listening;

/** Tests how a bean without a transaction settles its job. */
class BeanDeliveryTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  /** Loses its first lease, as in an outage, and returns early when it is asked to stop. */
  private static final class StoppingBean extends BeanMethod {
    StoppingBean() {
      super(QueueListener.class, QueueMessage.class);
    }

    @Override
    protected void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease) {}

    @Override
    void invoke(
        MessageEndpoint endpoint,
        QueueMessage message,
        MessageLease lease,
        BooleanSupplier shouldStop) {
      if (lease.deliveries() == 1) {
        lease.lease().lose(LossReason.LEASE_EXPIRED);
      }
      lease.setResult(new JsonPrimitive(shouldStop.getAsBoolean() ? "half" : "all"));
    }
  }

  @Test
  void bean_returnsEarlyForALostLease_isRetried() {
    assertThat(resultOf(new StoppingBean())).isEqualTo("all");
  }

  @Test
  void bean_rejects_failsAtTheFirstDelivery() {
    BeanMethod bean = throwing(n -> new DeliveryRejectException("declined at " + n));
    assertThatThrownBy(() -> resultOf(bean))
        .isInstanceOf(JobFailedException.class)
        .hasMessageContaining("declined at 1");
  }

  @Test
  void bean_asksForRetries_waitsForEach_untilItsLastDelivery() {
    BeanMethod bean =
        throwing(n -> new DeliveryRetryLaterException("busy at " + n, Duration.ofMillis(200)));
    long start = System.nanoTime();
    assertThatThrownBy(() -> resultOf(bean))
        .isInstanceOf(JobFailedException.class)
        .hasMessageContaining("busy at 3");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(350));
  }

  @Test
  void bean_fails_isLoggedInTheTraceOfItsJob() {
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    Map<String, String> sender = Map.of("traceparent", "00-" + trace + "-00f067aa0ba902b7-01");
    List<String> logged = new CopyOnWriteArrayList<>();
    var log =
        new Listening(
            BeanDelivery.class, line -> logged.add(Span.current().getSpanContext().getTraceId()));
    try {
      BeanMethod bean = throwing(n -> new IllegalArgumentException("no stock"));
      assertThatThrownBy(() -> CurrentTrace.run(sender, () -> resultOf(bean)))
          .isInstanceOf(JobFailedException.class);
      Eventually.holds("a failure is logged", WAIT, () -> !logged.isEmpty());
    } finally {
      log.close();
    }

    assertThat(logged).containsOnly(trace);
  }

  private static BeanMethod throwing(IntFunction<RuntimeException> byDelivery) {
    return new BeanMethod(QueueListener.class, QueueMessage.class) {
      @Override
      protected void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease) {
        throw new IllegalStateException(
            "the container's wrapper", byDelivery.apply(lease.deliveries()));
      }
    };
  }

  private static String resultOf(BeanMethod method) {
    Object bean = fake("", null, MessageEndpoint.class, QueueListener.class);
    var endpoints =
        (MessageEndpointFactory)
            fake("createEndpoint", (any, called, all) -> bean, MessageEndpointFactory.class);
    Chance never = new Chance(0);
    never.end();
    var settings =
        new ActivationSettings(
            "imports",
            List.of(URI.create("http://unused")),
            1,
            WAIT,
            3,
            Optional.of(Duration.ZERO),
            Duration.ZERO,
            Duration.ofSeconds(1),
            WAIT);
    try (Selaras client = new InMemoryCluster().connect()) {
      var consumer =
          new QueueConsumer(
              new ContainerInMemory(never),
              endpoints,
              method,
              client.messaging().source("imports"),
              new TransactionsInMemory().calls(client.messaging().delayedTasks(), () -> true),
              settings);
      consumer.start();
      try {
        return client.submit("imports", 1).result(String.class, WAIT);
      } finally {
        consumer.stop();
      }
    }
  }
}
