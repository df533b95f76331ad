package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.Collections;
import java.util.Enumeration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the groups of a queue that nobody has defined. */
final class GroupsTest extends InMemoryFixture {
  @BeforeEach
  void oneGroup() throws JMSException {
    Session session = connection.createSession();
    for (String text : numbers(0, 3)) {
      Message message = session.createTextMessage(text);
      message.setStringProperty("JMSXGroupID", "a");
      session.createProducer(queue).send(message);
    }
  }

  @Test
  void consumersOfOneSession_readAGroupInOneTransaction_whileOtherSessionsGetNone()
      throws JMSException {
    Session session = connection.createSession(Session.SESSION_TRANSACTED);
    MessageConsumer other = connection.createSession().createConsumer(queue);

    for (String text : numbers(0, 3)) {
      try (MessageConsumer consumer = session.createConsumer(queue)) {
        assertThat(text(consumer.receive(WAIT_MS))).isEqualTo(text);
      }
      assertThat(other.receiveNoWait()).isNull();
    }
  }

  /** A selector sees only those messages of a group that no other consumer has made wait. */
  @Test
  void consumersWithASelector_readAGroupInOneTransaction() throws JMSException {
    Session session = connection.createSession(Session.SESSION_TRANSACTED);

    for (String text : numbers(0, 3)) {
      try (MessageConsumer consumer = session.createConsumer(queue, "JMSXGroupID = 'a'")) {
        assertThat(text(consumer.receive(WAIT_MS))).isEqualTo(text);
      }
    }
  }

  @Test
  void browser_seesAllOfAGroup() throws JMSException {
    Enumeration<?> all = connection.createSession().createBrowser(queue).getEnumeration();

    assertThat(Collections.list(all)).hasSize(3);
  }
}
