package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.Selaras;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo;
import selaras.client.queue.RejectException;

/** Tests how listeners are interrupted, and which errors their messages get. */
final class ListenerStopTest extends InMemoryFixture {
  private final CountDownLatch entered = new CountDownLatch(1);

  /** Closing only the connection would wait for a listener that was never interrupted. */
  @AfterEach
  void closeClient() {
    client.close();
  }

  private JobHandle submit(int timeLimitMs) {
    cluster.defineQueue("orders", "{\"max_deliveries\":1,\"time_limit_ms\":" + timeLimitMs + "}");
    return client.submit("orders", "work");
  }

  private void swallowInterrupt(Message message) {
    entered.countDown();
    while (!Thread.interrupted()) {
      LockSupport.park();
    }
  }

  @ParameterizedTest
  @ValueSource(
      ints = {Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
  void timeLimit_failsTheAttempt_evenIfTheListenerReturns(int mode) throws JMSException {
    JobHandle job = submit(100);
    connection.createSession(mode).createConsumer(queue).setMessageListener(this::swallowInterrupt);

    assertThat(job.await(WAIT).error().orElseThrow()).contains("time limit");
  }

  @Test
  void closeOfTheClient_interruptsTheListener_andCostsNoAttempt() throws Exception {
    String id = submit(0).id();
    consumer().setMessageListener(this::swallowInterrupt);
    entered.await();

    client.close();

    try (Selaras other = cluster.connect()) {
      assertThat(other.job("orders", id).status().state()).isEqualTo(JobInfo.State.WAITING);
    }
  }

  @Test
  void exceptionInATransaction_isTheErrorOfItsRollback() throws Exception {
    JobHandle job = submit(0);
    Session session = connection.createSession(Session.SESSION_TRANSACTED);
    session
        .createConsumer(queue)
        .setMessageListener(
            listener(message -> {
              entered.countDown();
              throw new IOException("disk full");
            }));
    entered.await();
    connection.stop();

    session.rollback();

    assertThat(job.await(WAIT).error().orElseThrow()).contains("disk full");
  }

  @ParameterizedTest
  @ValueSource(
      ints = {Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
  void rejection_failsTheJob_whenTheSessionReturnsIt(int mode) throws Exception {
    JobHandle job = client.submit("orders", "work");
    Session session = connection.createSession(mode);
    session
        .createConsumer(queue)
        .setMessageListener(message -> {
          entered.countDown();
          throw new RejectException("declined");
        });
    entered.await();
    connection.stop();
    if (session.getTransacted()) {
      session.rollback();
    }
    session.close();

    assertThat(job.await(WAIT).state()).isEqualTo(JobInfo.State.FAILED);
  }
}
