package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sending, with and without a completion listener. */
final class SendTest extends InMemoryFixture {
  private final List<String> outcomes = new CopyOnWriteArrayList<>();
  private Session session;
  private MessageProducer producer;

  @BeforeEach
  void createProducer() throws JMSException {
    session = connection.createSession();
    producer = session.createProducer(queue);
  }

  private CompletionListener completion(Listener onCompletion) {
    return new CompletionListener() {
      @Override
      public void onCompletion(Message message) {
        listener(onCompletion).onMessage(message);
      }

      @Override
      public void onException(Message message, Exception failure) {
        outcomes.add(failure.getClass().getSimpleName());
      }
    };
  }

  @Test
  void send_setsTheHeaders_whichTheReceiverSees() throws JMSException {
    Message sent = session.createTextMessage("a");
    producer.setDeliveryDelay(20);

    producer.send(sent, DeliveryMode.NON_PERSISTENT, 7, 600_000);

    for (Message message : List.of(sent, consumer().receive(WAIT_MS))) {
      assertThat(message.getJMSMessageID()).startsWith("ID:").isEqualTo(sent.getJMSMessageID());
      assertThat(message.getJMSDestination()).isEqualTo(queue);
      assertThat(message.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
      assertThat(message.getJMSPriority()).isEqualTo(7);
      assertThat(message.getJMSExpiration()).isEqualTo(sent.getJMSTimestamp() + 600_000);
      assertThat(message.getJMSDeliveryTime()).isEqualTo(sent.getJMSTimestamp() + 20);
    }
  }

  private Message textWith(String text, String name, Object value) throws JMSException {
    Message message = session.createTextMessage(text);
    message.setObjectProperty(name, value);
    return message;
  }

  @ParameterizedTest
  @ValueSource(strings = {"uber-trace-id", "X-Request-Id", "elastic.apm.traceparent"})
  void send_withAPropertyOfATracer_keepsItForSelectors(String name) throws JMSException {
    producer.send(textWith("other", name, "2"));
    producer.send(textWith("traced", name, "1"));

    Message got = session.createConsumer(queue, "\"" + name + "\" = '1'").receive(WAIT_MS);

    assertThat(got.getBody(String.class)).isEqualTo("traced");
    assertThat(got.getStringProperty(name)).isEqualTo("1");
  }

  @Test
  void send_withTheDelaysOfOtherBrokers_isOvertaken() throws JMSException {
    long later = System.currentTimeMillis() + 3_600_000;
    Message scheduled = textWith("Artemis", "_AMQ_SCHED_DELIVERY", later);
    producer.send(scheduled);
    producer.send(textWith("ActiveMQ", "AMQ_SCHEDULED_DELAY", "3600000"));
    producer.send(textWith("past", "_AMQ_SCHED_DELIVERY", 1L));
    producer.send(textWith("brief", "AMQ_SCHEDULED_DELAY", 1));

    MessageConsumer consumer = consumer();
    assertThat(scheduled.getJMSDeliveryTime()).isEqualTo(later);
    assertThat(consumer.receive(WAIT_MS).getBody(String.class)).isEqualTo("past");
    Message brief = consumer.receive(WAIT_MS);
    assertThat(brief.getBody(String.class)).isEqualTo("brief");
    assertThat(brief.propertyExists("AMQ_SCHEDULED_DELAY")).isFalse();
  }

  @Test
  void send_withTheDuplicateIdOfArtemis_storesTheMessageOnce() throws JMSException {
    producer.send(textWith("first", "_AMQ_DUPL_ID", "order-1"));
    producer.send(textWith("again", "_AMQ_DUPL_ID", "order-1"));
    producer.send(textWith("next", "_AMQ_DUPL_ID", "order-2"));

    assertThat(receive(consumer(), 2)).containsExactly("first", "next");
  }

  @ParameterizedTest
  @CsvSource({"AMQ_SCHEDULED_CRON,0 * * * *", "AMQ_SCHEDULED_REPEAT,3", "_AMQ_SCHED_DELIVERY,soon"})
  void send_withAScheduleThatItCannotFollow_isRefusedByName(String name, String value) {
    assertThatThrownBy(() -> producer.send(textWith("m", name, value)))
        .isInstanceOf(JMSException.class)
        .hasMessageContaining(name);
  }

  @Test
  void send_withAGroupThatCannotBeAKey_keepsTheGroup() throws JMSException {
    String group = "g\t".repeat(200);
    Session session = connection.createSession();
    Message message = session.createMessage();
    message.setStringProperty("JMSXGroupID", group);

    session.createProducer(queue).send(message);

    assertThat(consumer().receive(WAIT_MS).getStringProperty("JMSXGroupID")).isEqualTo(group);
  }

  @Test
  void send_ofAForeignMessageThatThrowsForWhatItLacks_succeeds() throws JMSException {
    Session session = connection.createSession();
    TextMessage content = session.createTextMessage("old");
    InvocationHandler old =
        (proxy, method, arguments) -> {
          if (method.getName().endsWith("JMSDeliveryTime")) {
            throw new UnsupportedOperationException();
          }
          if (method.getName().matches("get.+Property")
              && !content.propertyExists((String) arguments[0])) {
            throw new JMSException("no such property");
          }
          return method.invoke(content, arguments);
        };
    Class<?>[] types = {TextMessage.class};

    session
        .createProducer(queue)
        .send((Message) Proxy.newProxyInstance(getClass().getClassLoader(), types, old));

    assertThat(receive(consumer(), 1)).containsExactly("old");
  }

  @Test
  void send_withInvalidTerms_isRefusedBeforeAnyCall() throws JMSException {
    Message message = session.createMessage();

    assertThatThrownBy(() -> producer.send(message, 3, 4, 0)).hasMessageContaining("DeliveryMode");
    assertThatThrownBy(() -> producer.send(message, 2, 10, 0)).hasMessageContaining("priority");
    assertThatThrownBy(() -> producer.send(message, 2, 4, -1)).hasMessageContaining("time to live");
    assertThatThrownBy(() -> producer.send(queue, message))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> session.createProducer(null).send((Destination) null, message))
        .isInstanceOf(InvalidDestinationException.class);
  }

  @Test
  void asynchronousAndOtherSends_keepTheirOrder_andSoDoTheListeners() throws JMSException {
    Thread sender = Thread.currentThread();
    CompletionListener listener =
        completion(message -> outcomes.add(Thread.currentThread() == sender ? "" : text(message)));
    List<String> asynchronous = new ArrayList<>();
    for (String text : numbers(0, 1_500)) {
      if (text.endsWith("300")) {
        producer.send(session.createTextMessage(text));
      } else {
        producer.send(session.createTextMessage(text), listener);
        asynchronous.add(text);
      }
    }

    producer.close();

    assertThat(outcomes).isEqualTo(asynchronous);
    assertThat(receive(consumer(), 1_500)).isEqualTo(numbers(0, 1_500));
  }

  @Test
  void commit_waitsForCompletionListeners_whichMustNotEndAnything() throws JMSException {
    Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
    MessageProducer own = transacted.createProducer(queue);
    List<Throwable> refusals = new CopyOnWriteArrayList<>();
    own.send(
        transacted.createTextMessage("a"),
        completion(message -> {
          refusals.add(catchThrowable(transacted::commit));
          refusals.add(catchThrowable(transacted::rollback));
          refusals.add(catchThrowable(own::close));
          refusals.add(catchThrowable(transacted::close));
          refusals.add(catchThrowable(connection::close));
        }));

    transacted.commit();

    assertThat(refusals).hasSize(5).hasOnlyElementsOfType(IllegalStateException.class);
    assertThat(text(consumer().receiveNoWait())).isEqualTo("a");
  }

  @Test
  void manyThreads_eachKeepsItsOrder() throws Exception {
    List<Future<Object>> senders = new ArrayList<>();
    for (String name : numbers(0, 8)) {
      Session own = connection.createSession();
      senders.add(
          blocked(() -> {
            for (String text : numbers(0, 50)) {
              own.createProducer(queue).send(own.createTextMessage(name + ":" + text));
            }
            return null;
          }));
    }
    for (Future<Object> sender : senders) {
      sender.get();
    }

    Map<Character, List<String>> bySender =
        receive(consumer(), 400).stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.charAt(0),
                    Collectors.mapping(it -> it.substring(2), Collectors.toList())));
    assertThat(bySender.values()).hasSize(8).containsOnly(numbers(0, 50));
  }
}
