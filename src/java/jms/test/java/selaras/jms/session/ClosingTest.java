package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.jms.SelarasConnectionFactory;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** Tests a close that comes while other threads wait, as that of a shutdown hook does. */
@Tag("faults")
final class ClosingTest extends InMemoryFixture {
  private final BlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();

  private final CompletionListener noted =
      new CompletionListener() {
        @Override
        public void onCompletion(Message message) {
          outcomes.add(message);
        }

        @Override
        public void onException(Message message, Exception cause) {
          outcomes.add(cause);
        }
      };

  private static Future<Boolean> closing(AutoCloseable closed) {
    return blocked(() -> {
      closed.close();
      return true;
    });
  }

  /** Returns a listener that notes its failures and those of its send. */
  private CompletionListener onCompletion(Listener action) {
    return new CompletionListener() {
      @Override
      public void onCompletion(Message message) {
        try {
          action.onMessage(message);
        } catch (Exception e) {
          outcomes.add(e);
        }
      }

      @Override
      public void onException(Message message, Exception cause) {
        outcomes.add(cause);
      }
    };
  }

  /** Returns when so many sessions are in a listener, which lasts until the latch opens. */
  private void keepInListeners(int sessions, CountDownLatch mayReturn) throws Exception {
    CountDownLatch entered = new CountDownLatch(sessions);
    for (int i = 0; i < sessions; i++) {
      Session session = connection.createSession();
      client.send("slow-" + i, "work");
      session
          .createConsumer(session.createQueue("slow-" + i))
          .setMessageListener(
              listener(message -> {
                entered.countDown();
                awaitDespiteInterrupt(mayReturn);
              }));
    }
    entered.await();
  }

  private static void awaitDespiteInterrupt(CountDownLatch latch) throws InterruptedException {
    try {
      latch.await();
    } catch (InterruptedException byTheClosingClient) {
      latch.await();
    }
  }

  /** Spring's exception listener closes the connection under a lock that a send needs. */
  @Test
  void client_isToldToTheExceptionListener_onlyWhenTheListenersHaveReturned() throws Exception {
    CountDownLatch mayReturn = new CountDownLatch(1);
    connection.setExceptionListener(outcomes::add);
    try {
      keepInListeners(1, mayReturn);
      client.close();
      assertThat(outcomes).isEmpty();
    } finally {
      mayReturn.countDown();
    }
    assertThat(outcomes.poll(WAIT_MS, TimeUnit.MILLISECONDS)).asString().contains("its client");
  }

  @Test
  void client_whileListenersAreSlow_returnsTheMessagesOfAnIdleSession() throws Exception {
    fill(1);
    CountDownLatch mayReturn = new CountDownLatch(1);
    receive(connection.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(queue), 1);
    try (Selaras next = cluster.connect();
        JMSContext context = new SelarasConnectionFactory(next).createContext()) {
      keepInListeners(12, mayReturn);
      client.close();
      assertThat(context.createConsumer(queue).receiveBodyNoWait(String.class)).isEqualTo("0");
    } finally {
      mayReturn.countDown();
    }
  }

  private void sendWithoutEnd(MessageProducer producer, Message message, CountDownLatch testEnded)
      throws JMSException {
    producer.send(
        message,
        onCompletion(sent -> {
          if (!testEnded.await(1, TimeUnit.MILLISECONDS)) {
            sendWithoutEnd(producer, sent, testEnded);
          }
        }));
  }

  @ParameterizedTest
  @ValueSource(strings = {"producer", "session", "connection"})
  void completionListenerThatAlwaysSendsAgain_isRefusedAfterTheTimeout(String what)
      throws Exception {
    CountDownLatch testEnded = new CountDownLatch(1);
    try (Selaras hasty = cluster.connect(Options.defaults().withTimeout(Duration.ofSeconds(1)))) {
      Connection own = new SelarasConnectionFactory(hasty).createConnection();
      Session session = own.createSession();
      MessageProducer producer = session.createProducer(queue);
      sendWithoutEnd(producer, session.createMessage(), testEnded);
      AutoCloseable closed =
          switch (what) {
            case "producer" -> producer;
            case "session" -> session;
            default -> own;
          };
      assertThat(closing(closed)).succeedsWithin(Duration.ofSeconds(10));
      assertThat(outcomes).singleElement().isInstanceOf(jakarta.jms.IllegalStateException.class);
    } finally {
      testEnded.countDown();
    }
  }

  private void forward(MessageProducer by, MessageProducer next, Message message, int times)
      throws JMSException {
    by.send(
        message,
        times == 0
            ? noted
            : onCompletion(sent -> {
              Pause.of(Duration.ofMillis(20));
              forward(next, by, sent, times - 1);
            }));
  }

  @Test
  void connection_letsCompletionListenersSendInItsOtherSessions_andWaitsForThat() throws Exception {
    Session one = connection.createSession();
    Session other = connection.createSession();
    forward(one.createProducer(queue), other.createProducer(queue), one.createMessage(), 8);
    connection.close();
    assertThat(outcomes).singleElement().isInstanceOf(Message.class);
  }

  @Test
  void client_whileASendWaitsForRoom_itsListenerIsTold_andTheSessionCloses() throws Exception {
    cluster.defineQueue("orders", "{\"depth_max\":1}");
    fill(1);
    Session session = connection.createSession();
    session.createProducer(queue).send(session.createMessage(), noted);
    Pause.of(Duration.ofMillis(300)); // it is refused, and pauses before its next attempt
    client.close();
    assertThat(closing(session)).succeedsWithin(WAIT);
    assertThat(outcomes).singleElement().isInstanceOf(JMSException.class);
  }

  @Test
  void client_endsAReceive_andIsToldToTheExceptionListener() throws Exception {
    connection.setExceptionListener(outcomes::add);
    MessageConsumer consumer = consumer();
    Future<Message> received = blocked(consumer::receive);
    client.close();
    assertThat(received).succeedsWithin(WAIT).isNull();
    assertThat(outcomes.poll(WAIT_MS, TimeUnit.MILLISECONDS)).asString().contains("its client");
    connection.close();
    assertThatThrownBy(consumer::receive).isInstanceOf(jakarta.jms.IllegalStateException.class);
    assertThatThrownBy(factory::createConnection).hasMessageContaining("the client is closed");
  }

  @Test
  void client_endsTheThreadOfTheListeners_andReturnsWhatIsNotAcknowledged() throws Exception {
    fill(1);
    CompletableFuture<Thread> listener = new CompletableFuture<>();
    connection
        .createSession(Session.CLIENT_ACKNOWLEDGE)
        .createConsumer(queue)
        .setMessageListener(message -> listener.complete(Thread.currentThread()));
    Thread thread = listener.get(WAIT_MS, TimeUnit.MILLISECONDS);
    client.close();
    thread.join(WAIT_MS);
    assertThat(thread.isAlive()).isFalse();
    try (Selaras next = cluster.connect();
        JMSContext context = new SelarasConnectionFactory(next).createContext()) {
      assertThat(context.createConsumer(queue).receiveBody(String.class, WAIT_MS)).isEqualTo("0");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sessionOrConnection_whileAThreadGoesOnSending_tellsEachSendAndReturns(boolean isSession)
      throws Exception {
    Session session = connection.createSession();
    MessageProducer producer = session.createProducer(queue);
    AtomicInteger sent = new AtomicInteger();
    AtomicInteger told = new AtomicInteger();
    CompletionListener slow =
        new CompletionListener() {
          @Override
          public void onCompletion(Message message) {
            Pause.of(Duration.ofMillis(1));
            told.incrementAndGet();
          }

          @Override
          public void onException(Message message, Exception cause) {}
        };
    Future<Void> sender =
        blocked(() -> {
          while (true) {
            producer.send(session.createMessage(), slow);
            sent.incrementAndGet();
          }
        });
    Eventually.holds("sends wait", WAIT, () -> sent.get() > 500);

    assertThat(closing(isSession ? session : connection)).succeedsWithin(WAIT);
    int toldBeforeTheClose = told.get();

    assertThat(sender)
        .failsWithin(WAIT)
        .withThrowableThat()
        .withCauseInstanceOf(jakarta.jms.IllegalStateException.class);
    assertThat(sent).hasValue(toldBeforeTheClose);
  }
}
