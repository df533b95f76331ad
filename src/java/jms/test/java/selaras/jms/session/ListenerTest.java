package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** Tests message listeners and connection consumers. */
final class ListenerTest extends InMemoryFixture {
  private final List<String> seen = new CopyOnWriteArrayList<>();

  private void awaitSeen(int count) {
    Eventually.reaches(() -> "seen: " + seen, WAIT, count, seen::size);
  }

  @Test
  void listener_getsAllInOrder_onAThreadThatKeepsTheProgramRunningUntilTheClose() throws Exception {
    fill(1_000);
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    consumer()
        .setMessageListener(
            listener(message -> {
              thread.complete(Thread.currentThread());
              seen.add(text(message));
            }));
    awaitSeen(1_000);
    assertThat(thread.get().isDaemon()).isFalse();

    connection.close();

    assertThat(seen).isEqualTo(numbers(0, 1_000));
    assertThat(statistics().acknowledged()).isEqualTo(1_000);
    thread.get().join();
  }

  @Test
  void quickListener_meetsLargeMessages_stopsPrefetching_andGetsThemInOrder() throws Exception {
    int small = 2_000;
    int large = 400;
    String padding = " ".repeat(200_000);
    fill(small);
    numbers(small, small + large).forEach(it -> client.send("orders", it + padding));
    AtomicLong mostLeased = new AtomicLong();
    consumer()
        .setMessageListener(
            listener(message -> {
              for (int i = 0; seen.size() == small - 1 && i < 50; i++) {
                Pause.millis(10);
                mostLeased.accumulateAndGet(large - statistics().depth(), Math::max);
              }
              seen.add(text(message).strip());
            }));

    awaitSeen(small + large);

    assertThat(seen).isEqualTo(numbers(0, small + large));
    assertThat(mostLeased.get() * padding.length()).isLessThan(4 * Pace.MAX_CHARS);
  }

  @Test
  void listener_throws_getsTheMessageAgainBeforeTheNext_untilItIsADeadLetter() throws JMSException {
    cluster.defineQueue("orders", "{\"max_deliveries\":3,\"retry_delay_ms\":0}");
    fill(200);
    consumer()
        .setMessageListener(
            listener(message -> {
              seen.add(counted(message));
              if (text(message).equals("100")) {
                throw new IOException("meant to fail");
              }
            }));

    awaitSeen(202);

    assertThat(seen.subList(99, 105))
        .containsExactly("99/1", "100/1", "100/2", "100/3", "101/1", "102/1");
    assertThat(cluster.deadLetters("orders")).containsExactly("\"100\"");
  }

  @Test
  void listener_throwsInClientAcknowledge_getsTheNextMessage() throws JMSException {
    fill(2);
    connection
        .createSession(Session.CLIENT_ACKNOWLEDGE)
        .createConsumer(queue)
        .setMessageListener(
            listener(message -> {
              seen.add(counted(message));
              throw new IOException("meant to fail");
            }));

    awaitSeen(2);

    assertThat(seen).containsExactly("0/1", "1/1");
    assertThat(statistics().inFlight()).isEqualTo(2);
  }

  @Test
  void listener_recoversInAutoAcknowledge_getsTheMessageAgain() throws JMSException {
    fill(2);
    Session session = connection.createSession();
    session
        .createConsumer(queue)
        .setMessageListener(
            listener(message -> {
              seen.add(counted(message));
              if (seen.size() == 1) {
                session.recover();
              }
            }));

    awaitSeen(3);

    assertThat(seen).containsExactly("0/1", "0/2", "1/1");
  }

  @Test
  void listener_becomesSlow_leavesTheOtherMessagesToOtherConsumers() throws Exception {
    fill(500);
    CountDownLatch release = new CountDownLatch(1);
    consumer()
        .setMessageListener(
            listener(message -> {
              seen.add(text(message));
              if (seen.size() == 200) {
                release.await();
              }
            }));
    awaitSeen(200);
    try {
      assertThat(receive(consumer(), 300)).containsExactlyInAnyOrderElementsOf(numbers(200, 500));
    } finally {
      release.countDown();
    }
  }

  @Test
  void listenersOfOneSession_takeTurns_evenIfOneIsSlowAndAlwaysHasWork() throws JMSException {
    fill(1_000);
    client.send("other", "x");
    AtomicInteger running = new AtomicInteger();
    connection.stop();
    Session session = connection.createSession();
    session
        .createConsumer(queue)
        .setMessageListener(message -> {
          running.incrementAndGet();
          Pause.millis(250);
          running.decrementAndGet();
        });
    session
        .createConsumer(session.createQueue("other"))
        .setMessageListener(listener(message -> seen.add(counted(message) + " beside " + running)));
    connection.start();

    awaitSeen(1);

    assertThat(seen).containsExactly("x/1 beside 0");
  }

  @Test
  void stopAndClose_waitForTheListener_whichCanStillUseItsSession() throws Exception {
    fill(2);
    CountDownLatch release = new CountDownLatch(1);
    Session session = connection.createSession();
    session
        .createConsumer(queue)
        .setMessageListener(
            listener(message -> {
              seen.add(text(message));
              release.await();
              session.createProducer(session.createQueue("replies")).send(session.createMessage());
            }));
    awaitSeen(1);

    Future<?> stop = blocked(() -> catchThrowable(connection::stop));
    Future<?> close = blocked(() -> catchThrowable(connection::close));
    boolean hasReturnedEarly = stop.isDone() || close.isDone();
    release.countDown();

    assertThat(hasReturnedEarly).isFalse();
    assertThat(stop.get()).isNull();
    assertThat(close.get()).isNull();
    assertThat(seen).containsExactly("0");
    assertThat(statistics().acknowledged()).isEqualTo(1);
    assertThat(client.queue("replies").statistics().produced()).isEqualTo(1);
  }

  @Test
  void listener_mayCloseItsConsumer_butNotItsSessionOrConnection() throws Exception {
    fill(2);
    Session session = connection.createSession();
    MessageConsumer consumer = session.createConsumer(queue);
    CompletableFuture<List<Throwable>> refusals = new CompletableFuture<>();
    consumer.setMessageListener(
        listener(message -> {
          consumer.close();
          refusals.complete(
              List.of(
                  catchThrowable(session::close),
                  catchThrowable(connection::stop),
                  catchThrowable(connection::close)));
        }));

    assertThat(refusals.get()).hasOnlyElementsOfType(IllegalStateException.class);
    session.close();

    assertThat(counted(consumer().receive(WAIT_MS))).isEqualTo("1/1");
  }

  @Test
  void connectionConsumer_runsTheListenerOfAPooledSession_whichAcknowledges() throws Exception {
    fill(30);
    Session pooled = connection.createSession();
    pooled.setMessageListener(listener(message -> seen.add(counted(message))));
    AtomicBoolean isFirst = new AtomicBoolean(true);
    CompletableFuture<JMSException> reported = new CompletableFuture<>();
    connection.setExceptionListener(reported::complete);
    ServerSession server =
        new ServerSession() {
          @Override
          public Session getSession() {
            return pooled;
          }

          @Override
          public void start() throws JMSException {
            if (isFirst.getAndSet(false)) {
              throw new JMSException("no thread");
            }
            pooled.run();
          }
        };

    ConnectionConsumer consumer = connection.createConnectionConsumer(queue, null, () -> server, 1);
    awaitSeen(30);
    consumer.close();

    assertThat(reported.get()).hasMessage("no thread");
    assertThat(seen).isEqualTo(numbers(0, 30).stream().map(text -> text + "/1").toList());
    assertThat(statistics().acknowledged()).isEqualTo(30);
  }
}
