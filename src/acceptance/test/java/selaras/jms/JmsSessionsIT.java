package selaras.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import jakarta.jms.Connection;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSException;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import selaras.testing.SingleNode;
import selaras.jms.destination.SelarasQueue;

/** Tests what sessions leave to real nodes: TLS, batches and leases. */
@Timeout(180)
final class JmsSessionsIT {
  private static final long WAIT_MS = 60_000;

  private final String name = "jms-" + UUID.randomUUID();
  private final Queue queue = new SelarasQueue(name);

  private static SelarasConnectionFactory singleNode() {
    return new SelarasConnectionFactory("http://localhost:" + SingleNode.httpPort());
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  private void sendAsynchronously(Connection connection, List<String> texts) throws JMSException {
    List<Exception> failures = new CopyOnWriteArrayList<>();
    CompletionListener listener = new CompletionListener() {
      @Override
      public void onCompletion(Message message) {}

      @Override
      public void onException(Message message, Exception failure) {
        failures.add(failure);
      }
    };
    try (Session session = connection.createSession()) {
      MessageProducer producer = session.createProducer(queue);
      for (String text : texts) {
        producer.send(session.createTextMessage(text), listener);
      }
    }
    assertThat(failures).isEmpty();
  }

  @Test
  void connectionForEachReceive_overTls_getsEachMessageOnceAndInOrder() throws JMSException {
    SelarasConnectionFactory factory = new SelarasConnectionFactory("https://localhost:" + SingleNode.httpsPort());
    factory.setAuthority(SingleNode.certificate().pem().toString());
    try (Connection connection = factory.createConnection()) {
      sendAsynchronously(connection, numbers(20));
    }

    for (String text : numbers(20)) {
      try (JMSContext context = factory.createContext()) {
        Message message = context.createConsumer(queue).receive(WAIT_MS);
        assertThat(message.getBody(String.class)).isEqualTo(text);
        assertThat(message.getJMSRedelivered()).isFalse();
      }
    }
  }

  @Test
  void largeMessages_areSentInOrder_andOneAboveTheLimitIsRefused() throws JMSException {
    List<String> texts = numbers(8).stream().map(digit -> digit.repeat(900_000)).toList();
    try (Connection connection = singleNode().createConnection()) {
      sendAsynchronously(connection, texts);
      connection.start();
      Session session = connection.createSession();
      MessageConsumer consumer = session.createConsumer(queue);
      for (String text : texts) {
        assertThat(consumer.receive(WAIT_MS).getBody(String.class).equals(text)).isTrue();
      }
      Message tooLarge = session.createTextMessage("x".repeat(1_100_000));
      assertThatThrownBy(() -> session.createProducer(queue).send(tooLarge)).isInstanceOf(JMSException.class).hasMessageStartingWith("413");
    }
  }

  @Test
  @Tag("long")
  void thousandsOfUnacknowledgedMessages_outlastTheirLease_andAreRecoveredInOrder() throws JMSException {
    SelarasConnectionFactory factory = singleNode();
    factory.setLeaseMillis(6_000);
    try (Connection connection = factory.createConnection()) {
      sendAsynchronously(connection, numbers(2_000));
      connection.start();
      Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
      MessageConsumer consumer = session.createConsumer(queue);
      receiveAll(consumer, numbers(2_000), 1);

      assertThat(connection.createSession().createConsumer(queue).receive(7_000)).isNull();

      session.recover();
      receiveAll(consumer, numbers(2_000), 2).acknowledge();
      session.recover();
      assertThat(consumer.receiveNoWait()).isNull();
    }
  }

  private static Message receiveAll(MessageConsumer consumer, List<String> texts, int deliveries) throws JMSException {
    Message message = null;
    for (String text : texts) {
      message = consumer.receive(WAIT_MS);
      assertThat(message.getBody(String.class)).isEqualTo(text);
      assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(deliveries);
    }
    return message;
  }
}
