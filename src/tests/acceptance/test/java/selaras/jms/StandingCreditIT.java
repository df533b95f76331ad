package selaras.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import selaras.jms.destination.SelarasQueue;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;

/** A listener is interrupted in a steady flow of messages, while its credit stands. */
@Timeout(300)
final class StandingCreditIT {
  private static final int COUNT = 400;

  /** More than a listener takes before it prefetches. */
  private static final int BETWEEN_INTERRUPTIONS = 50;

  private final SelarasConnectionFactory factory = JmsFactories.at(TestCluster.shared().address(1));
  private final Queue queue = new SelarasQueue("standing-" + UUID.randomUUID());
  private final List<Integer> handled = new CopyOnWriteArrayList<>();
  private final Set<Integer> redelivered = ConcurrentHashMap.newKeySet();

  private interface Listener {
    void take(int number) throws JMSException;
  }

  private void listen(Session session, Listener listener) throws JMSException {
    session.createConsumer(queue).setMessageListener(message -> take(message, listener));
  }

  private void take(Message message, Listener listener) {
    try {
      int number = message.getIntProperty("number");
      if (message.getJMSRedelivered()) {
        redelivered.add(number);
      }
      listener.take(number);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private FutureTask<?> sendMeanwhile() {
    Callable<?> sending =
        () -> {
          try (Connection connection = factory.createConnection();
              Session session = connection.createSession()) {
            MessageProducer producer = session.createProducer(queue);
            for (int number = 0; number < COUNT; number++) {
              Message message = session.createMessage();
              message.setIntProperty("number", number);
              producer.send(message);
            }
          }
          return null;
        };
    FutureTask<?> task = new FutureTask<>(sending);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private void awaitHandled(int count) {
    Eventually.holds(count + " messages are handled", () -> handled.size() >= count);
  }

  private void assertAllInOrder(FutureTask<?> sending) throws Exception {
    sending.get();
    awaitHandled(COUNT);
    assertThat(handled).isEqualTo(IntStream.range(0, COUNT).boxed().toList());
  }

  @Test
  void stopsAndNewConsumers_keepTheOrder_andCostNoAttempt() throws Exception {
    FutureTask<?> sending = sendMeanwhile();
    try (Connection connection = factory.createConnection()) {
      while (handled.size() < COUNT) {
        try (Session session = connection.createSession()) {
          listen(session, handled::add);
          for (int stops = 0; stops < 2; stops++) {
            connection.start();
            awaitHandled(Math.min(COUNT, handled.size() + BETWEEN_INTERRUPTIONS));
            connection.stop();
          }
        }
      }
    }

    assertAllInOrder(sending);
    assertThat(redelivered).isEmpty();
  }

  @Test
  void slowListener_getsWhatHasArrivedMeanwhileInOrder() throws Exception {
    try (Connection connection = factory.createConnection()) {
      listen(
          connection.createSession(),
          number -> {
            handled.add(number);
            if (number % (2 * BETWEEN_INTERRUPTIONS) == BETWEEN_INTERRUPTIONS) {
              Pause.millis(400); // longer than a fetched message waits for the application
            }
          });
      connection.start();

      assertAllInOrder(sendMeanwhile());
    }
    assertThat(redelivered).isEmpty();
  }

  @Test
  void recoveredMessage_isNotOvertaken() throws Exception {
    try (Connection connection = factory.createConnection()) {
      Session session = connection.createSession();
      listen(
          session,
          number -> {
            if (number % BETWEEN_INTERRUPTIONS == BETWEEN_INTERRUPTIONS - 1
                && !redelivered.contains(number)) {
              session.recover();
            } else {
              handled.add(number);
            }
          });
      connection.start();

      assertAllInOrder(sendMeanwhile());
    }
    assertThat(redelivered).hasSize(COUNT / BETWEEN_INTERRUPTIONS);
  }
}
