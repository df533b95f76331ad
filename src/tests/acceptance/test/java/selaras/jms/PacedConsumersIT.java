package selaras.jms;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.ManagedQueue;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.queue.HoldException;
import selaras.client.queue.QueuePace;
import selaras.client.queue.QueueSettings;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.web.sns.AwsClients;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Tests that consumers of JMS and SQS obey the pace of a queue, and can hold it. */
final class PacedConsumersIT {
  private static final long BOUND_MS = 60_000;
  private static final long SHORT_MS = 300;
  private static final Duration HOUR = Duration.ofHours(1);

  private final String name = "paced-" + UUID.randomUUID();
  private final Selaras client =
      TestCluster.shared().connect(TestCluster.shared().address(1), Options.defaults());
  private final ManagedQueue queue = client.queue(name);
  private final SelarasConnectionFactory factory = new SelarasConnectionFactory(client);

  @AfterEach
  void close() {
    client.close();
  }

  /** Sends messages whose keys are their first letters. */
  private void send(String... texts) {
    Stream.of(texts)
        .forEach(it -> client.send(name, it, SendOptions.defaults().withKey(it.substring(0, 1))));
  }

  @Test
  void jms_obeysAPauseAndTheRateOfAKey() {
    queue.setPace(QueuePace.unlimited().withKeyRate("1/d"));
    queue.pause();
    send("a1", "a2", "b1");
    try (JMSContext jms = factory.createContext()) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
      assertThat(consumer.receive(SHORT_MS)).isNull();

      queue.resume();
      assertThat(consumer.receiveBody(String.class, BOUND_MS)).isEqualTo("a1");
      assertThat(consumer.receiveBody(String.class, BOUND_MS)).isEqualTo("b1");
      assertThat(consumer.receive(SHORT_MS)).isNull();
    }
  }

  @Test
  void jms_rollsBackAfterAHold_onlyTheHeldKeyLosesNoDelivery() {
    queue.define(QueueSettings.defaults().withMaxDeliveries(1));
    send("a1", "b1");
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
      for (String expected : List.of("a1", "b1")) {
        assertThat(consumer.receiveBody(String.class, BOUND_MS)).isEqualTo(expected);
        queue.holdKey("a", HOUR);
        jms.rollback();
      }
      Eventually.holds(
          "b1 is dead", Duration.ofMillis(BOUND_MS), () -> queue.statistics().dead() == 1);

      queue.resumeKey("a");
      assertThat(consumer.receiveBody(String.class, BOUND_MS)).isEqualTo("a1");
    }
  }

  @Test
  void jmsListener_throwsAHold_losesNoDelivery() throws InterruptedException {
    queue.define(QueueSettings.defaults().withMaxDeliveries(1));
    send("a1");
    CountDownLatch deliveries = new CountDownLatch(3);
    try (JMSContext jms = factory.createContext()) {
      jms.createConsumer(jms.createQueue(name))
          .setMessageListener(message -> {
            deliveries.countDown();
            throw HoldException.ofQueue(Duration.ofMillis(50));
          });
      assertThat(deliveries.await(BOUND_MS, MILLISECONDS)).isTrue();
    }
  }

  @Test
  void sqs_obeysTheLimitsOfKeys_keepsThemInNewAttributes_andHoldsByItsReceipt() {
    try (SqsClient sqs = AwsClients.of(SqsClient.builder(), TestCluster.shared().httpPort(1))) {
      String url = sqs.createQueue(it -> it.queueName(name)).queueUrl();
      queue.setPace(QueuePace.unlimited().withMaxInFlightPerKey(1));
      sqs.createQueue(it -> it.queueName(name));
      sqs.setQueueAttributes(
          it -> it.queueUrl(url).attributesWithStrings(Map.of("VisibilityTimeout", "600")));
      for (String text : List.of("a1", "a2", "b1")) {
        sqs.sendMessage(
            it -> it.queueUrl(url).messageBody(text).messageGroupId(text.substring(0, 1)));
      }
      List<Message> first = receive(sqs, url);
      assertThat(first).extracting(Message::body).containsExactly("a1", "b1");

      String hold = "{\"hold_ms\":600000,\"receipt\":\"" + first.getFirst().receiptHandle() + "\"}";
      TestCluster.shared().api().post(1, "/queue/hold/" + name, hold).ok();
      assertThat(receive(sqs, url)).isEmpty();
      queue.resume();
      assertThat(receive(sqs, url)).extracting(Message::body).containsExactly("a1");
    }
  }

  private static List<Message> receive(SqsClient sqs, String url) {
    return sqs.receiveMessage(it -> it.queueUrl(url).maxNumberOfMessages(10)).messages();
  }
}
