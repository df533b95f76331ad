package selaras.jms.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.jms.transaction.SessionsInMemory.consumer;
import static selaras.jms.transaction.SessionsInMemory.next;
import static selaras.jms.transaction.SessionsInMemory.send;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TransactionRolledBackException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.jms.session.SelarasConnection;

class TransactedSessionTest {
  private final SessionsInMemory cluster = new SessionsInMemory();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private Connection connection;
  private Session session;

  /** Runs before each call of a transaction; the call fails if it throws. */
  private Consumer<ApiCall> beforeCall = call -> {};

  private final class Watched implements Transport {
    @Override
    public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
      calls.add(call.toString().replaceAll("local-.*", "ID"));
      try {
        beforeCall.accept(call);
      } catch (NoAnswerException e) {
        return CompletableFuture.failedFuture(e);
      }
      return cluster.client.messaging().transport().send(call, timeouts);
    }

    @Override
    public Dialogue open(ApiCall call, Dialogue.Listener listener) {
      return new InMemorySubscription(this, listener);
    }

    @Override
    public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
      throw new UnsupportedOperationException("transactions have no events");
    }

    @Override
    public void close() {}
  }

  private final SessionTransactions transactions =
      new SessionTransactions(
          new TransactionalQueues(
              new Watched(), cluster.client.messaging().delayedTasks(), Duration.ofSeconds(1)),
          cluster.client.messaging().delayedTasks());

  @BeforeEach
  void connect() throws JMSException {
    connection = cluster.factory.createConnection();
    connection.start();
    session =
        ((SelarasConnection) connection)
            .createSession(Session.SESSION_TRANSACTED, transactions::local);
  }

  @AfterEach
  void close() throws JMSException {
    connection.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, ''",
    "1, 0, POST /queue/ack/in",
    "0, 1, POST /queue/produce/out",
    "1, 1, POST /transactions/ID",
    "3, 0, POST /transactions/ID",
    "2, 5, POST /transactions/ID"
  })
  void commit_isOneCallAtMost(int received, int sent, String call) throws JMSException {
    cluster.fill("a", "b", "c");
    MessageConsumer consumer = consumer(session);
    for (int i = 0; i < received; i++) {
      next(consumer);
    }
    for (int i = 0; i < sent; i++) {
      send(session, "" + i);
    }
    assertThat(cluster.sent()).isEmpty();
    assertThat(cluster.in().acknowledged()).isZero();

    session.commit();
    assertThat(String.join(",", calls)).isEqualTo(call);
    assertThat(cluster.sent()).hasSize(sent).isSorted();
    assertThat(cluster.in().acknowledged()).isEqualTo(received);
  }

  @Test
  void rollback_dropsWhatWasSent_andRedeliversInOrder() throws JMSException {
    cluster.fill("a", "b", "c");
    MessageConsumer consumer = consumer(session);
    assertThat(List.of(next(consumer), next(consumer))).containsExactly("a1", "b1");
    send(session, "dropped");
    session.rollback();

    assertThat(List.of(next(consumer), next(consumer), next(consumer)))
        .containsExactly("a2", "b2", "c1");
    send(session, "kept");
    session.commit();
    assertThat(cluster.sent()).containsExactly("kept");
  }

  @Test
  void commit_temporaryQueueHasEnded_succeeds() throws JMSException {
    TemporaryQueue replies = session.createTemporaryQueue();
    MessageProducer producer = session.createProducer(replies);
    producer.send(session.createTextMessage("a"));
    session.commit();
    try (MessageConsumer consumer = session.createConsumer(replies)) {
      assertThat(next(consumer)).isEqualTo("a1");
    }
    replies.delete();
    session.commit();

    producer.send(session.createTextMessage("late"));
    session.commit();
    producer.send(session.createTextMessage("late"));
    send(session, "kept");
    session.commit();
    assertThat(cluster.sent()).containsExactly("kept");
  }

  @Test
  void close_rollsBack() throws JMSException {
    cluster.fill("a");
    next(consumer(session));
    send(session, "dropped");
    session.close();
    assertThat(next(consumer(connection.createSession()))).isEqualTo("a2");
    assertThat(cluster.sent()).isEmpty();
  }

  @Test
  void commit_aMessageWasTakenAway_isRolledBack() throws JMSException {
    cluster.fill("a", "b");
    MessageConsumer consumer = consumer(session);
    next(consumer);
    next(consumer);
    send(session, "dropped");
    beforeCall = this::returnFirstMessage;
    assertThatThrownBy(session::commit)
        .isInstanceOf(TransactionRolledBackException.class)
        .hasMessageContaining("receipt not the latest");
    assertThat(cluster.sent()).isEmpty();
    assertThat(List.of(next(consumer), next(consumer))).containsExactly("a2", "b2");
  }

  private void returnFirstMessage(ApiCall commit) {
    String receipt = commit.payload().text().replaceAll(".*?(\"receipt\":\"[^\"]*\").*", "{$1}");
    cluster
        .client
        .messaging()
        .transport()
        .send(
            new ApiCall("POST", Route.NACK.of("in"), Payload.parse(receipt)),
            CallTimeouts.of(Duration.ofDays(1)))
        .join();
  }

  @ParameterizedTest
  @CsvSource({"true, outcome-unknown", "false,"})
  void commit_noResponse_saysWhetherItMayHaveHappened(boolean perhaps, String code)
      throws JMSException {
    cluster.fill("a");
    MessageConsumer consumer = consumer(session);
    next(consumer);
    send(session, "lost");
    beforeCall =
        call -> {
          throw new NoAnswerException("silence", perhaps);
        };
    Predicate<JMSException> isRollback = TransactionRolledBackException.class::isInstance;
    assertThatThrownBy(session::commit)
        .isInstanceOfSatisfying(
            JMSException.class,
            e -> {
              assertThat(e.getErrorCode()).isEqualTo(code);
              assertThat(isRollback.test(e)).isEqualTo(!perhaps);
            });
    assertThat(next(consumer)).isEqualTo("a2");
  }

  private static Outgoing outgoing(String json) {
    var options =
        new MessageOptions(
            Optional.empty(),
            Duration.ZERO,
            Optional.empty(),
            Map.of(),
            Map.of(),
            MessageOptions.DEFAULT_PRIORITY,
            Duration.ZERO,
            OptionalLong.empty(),
            Optional.empty());
    return new Outgoing("in", false, json, options);
  }

  @Test
  void send_tooLargeForATransaction_namesOnlyThatLimit() {
    var message = outgoing('"' + "A".repeat(16 << 20) + '"');
    assertThatThrownBy(() -> transactions.local(() -> {}).send(message))
        .hasMessageContaining("at most 16777216 characters");
  }

  @Test
  void send_transactionIsFull_refusesOnlyThatMessage() throws JMSException {
    SessionTransaction transaction = transactions.local(() -> {});
    var message = outgoing("1");
    for (int i = 0; i < 10_000; i++) {
      transaction.send(message);
    }
    assertThatThrownBy(() -> transaction.send(message))
        .isInstanceOf(ResourceAllocationException.class)
        .hasMessageContaining("at most 10000 messages");
    transaction.commit();
    assertThat(cluster.in().depth()).isEqualTo(10_000);
  }
}
