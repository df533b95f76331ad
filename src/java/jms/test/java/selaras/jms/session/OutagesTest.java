package selaras.jms.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.FaultyNetwork;
import selaras.client.FaultyNetwork.Fault;
import selaras.client.HeldLock;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Route;
import selaras.client.http.wire.Payload;
import selaras.jms.SelarasConnectionFactory;
import selaras.jms.destination.SelarasQueue;
import selaras.jms.destination.SelarasTopic;
import selaras.testing.Eventually;

/** Tests a connection whose calls are lost or refused, or that loses what it holds. */
@Tag("faults")
final class OutagesTest extends InMemoryFixture {
  private static final Topic NEWS = new SelarasTopic("news");
  private static final Options BRIEF = Options.defaults().withLease(Duration.ofSeconds(3));

  /** Is renewed soon, and yet outlasts a pause of two seconds. */
  private static final Options RENEWED = Options.defaults().withLease(Duration.ofMillis(3_300));

  private final FaultyNetwork network = new FaultyNetwork();
  private final List<JMSException> told = new CopyOnWriteArrayList<>();
  private Selaras remote;
  private Connection faulty;

  private void open(Options options, String clientId) throws JMSException {
    remote = network.connect(cluster, options);
    SelarasConnectionFactory its = new SelarasConnectionFactory(remote);
    its.setClientID(clientId);
    faulty = its.createConnection();
    faulty.setExceptionListener(told::add);
    faulty.start();
  }

  private void open() throws JMSException {
    open(Options.defaults(), null);
  }

  @AfterEach
  void closeFaulty() throws JMSException {
    network.repair();
    faulty.close();
    remote.close();
  }

  /** Ends the temporaries that the connection renews, as the end of their leases does. */
  private void endLeases() {
    network.fail("/temporaries/renew", Fault.UNREACHABLE);
    Eventually.holds("a renewal fails", WAIT, () -> network.affected().size() > 1);
    String names = network.affected().get(1).payload().text().replaceAll(",?\"ttl_ms\":\\d+", "");
    ApiCall delete = new ApiCall("POST", Route.DELETE_TEMPORARIES.of(), Payload.parse(names));
    client.messaging().transport().send(delete, CallTimeouts.of(WAIT)).join();
    network.repair();
  }

  @Test
  void close_duringAPollThatNoNodeAnswers_namesThePollBeforeItReturns() throws JMSException {
    open();
    network.fail("/queue/", Fault.SILENCE);
    MessageConsumer consumer = faulty.createSession().createConsumer(new SelarasQueue("orders"));
    consumer.setMessageListener(message -> {});
    Eventually.holds("it polls", WAIT, () -> !network.affected().isEmpty());

    consumer.close();

    assertThat(network.affected())
        .anySatisfy(
            call -> assertThat(call.payload().text()).contains("\"closed\":true", "poll_id"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/unlock", "/temporaries/delete"})
  void close_atASlowNode_waitsUntilItsClientIdAndSubscriptionAreFree(String slow) throws Exception {
    open(Options.defaults().withTimeout(WAIT.multipliedBy(2)), "billing");
    faulty.createSession().createDurableConsumer(NEWS, "export");
    network.fail(slow, Fault.LATE_RESPONSE);
    Future<Boolean> closed =
        blocked(() -> {
          faulty.close();
          return true;
        });

    assertThatThrownBy(() -> closed.get(3500, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    network.repair();
    assertThat(closed.get(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();
  }

  /** Camel takes each reply of its shared queue like this. */
  @Test
  void consumersWithLongSelectors_doNotWaitForAcknowledgements_butTheirSessionDoes()
      throws Exception {
    open(Options.defaults().withTimeout(WAIT.multipliedBy(2)), null);
    fill(3);
    Session session = faulty.createSession();
    String callers = "JMSCorrelationID='a' OR ".repeat(200) + "JMSCorrelationID IS NULL";
    network.fail("/queue/ack", Fault.LATE_RESPONSE);

    for (String expected : numbers(0, 3)) {
      MessageConsumer consumer = session.createConsumer(queue, callers);
      Future<Message> reply =
          blocked(() -> {
            try (consumer) {
              return consumer.receive();
            }
          });
      assertThat(text(reply.get(WAIT_MS, TimeUnit.MILLISECONDS))).isEqualTo(expected);
    }
    Future<Boolean> closed =
        blocked(() -> {
          session.close();
          return true;
        });

    assertThat(closed).isNotDone();
    network.repair();
    assertThat(closed.get(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();
  }

  @Test
  void receive_subscriptionOrTemporaryQueueIsLost_throwsInsteadOfWaitingForever() throws Exception {
    open(RENEWED, null);
    MessageConsumer subscriber = faulty.createSession().createConsumer(NEWS);
    Session session = faulty.createSession();
    TemporaryQueue replies = session.createTemporaryQueue();
    MessageConsumer requester = session.createConsumer(replies);
    Future<Message> news = blocked(subscriber::receive);
    Future<Message> reply = blocked(requester::receive);

    endLeases();

    for (Future<Message> waiting : List.of(news, reply)) {
      assertThatThrownBy(() -> waiting.get(WAIT_MS, TimeUnit.MILLISECONDS))
          .hasCauseInstanceOf(InvalidDestinationException.class);
    }
    assertThatThrownBy(() -> subscriber.receive(1)).isInstanceOf(InvalidDestinationException.class);
    assertThatThrownBy(() -> subscriber.setMessageListener(message -> {}))
        .isInstanceOf(InvalidDestinationException.class);
  }

  @Test
  void durableListener_goesOnWithoutItsLease_butNotWhenAnotherHasItsClientId() throws Exception {
    open(RENEWED.withName("faulty"), "shop");
    List<Message> seen = new CopyOnWriteArrayList<>();
    faulty.createSession().createDurableConsumer(NEWS, "all").setMessageListener(seen::add);
    endLeases();
    Eventually.holds("the loss is told", WAIT, () -> !told.isEmpty());
    client.publish("news", "first");
    Eventually.holds("the listener goes on", WAIT, () -> !seen.isEmpty());

    String lock = "jms.client-id:shop";
    network.fail("/lock", Fault.UNREACHABLE);
    if (cluster.holders().containsKey(lock)) {
      cluster.revoke(lock);
    }
    try (HeldLock rival = client.lock(lock, WAIT)) {
      network.repair();
      Eventually.holds(
          "the id is lost to " + rival,
          WAIT,
          () -> told.stream().anyMatch(InvalidClientIDException.class::isInstance));
    }
    client.publish("news", "second");

    // a listener that went on would wait for the message already, and so get it first
    try (Connection next = factory.createConnection()) {
      next.setClientID("shop");
      next.start();
      MessageConsumer successor = next.createSession().createDurableConsumer(NEWS, "all");
      Message message = successor.receive(WAIT_MS);
      if (message != null && text(message).equals("first")) { // its lease ended in a stall
        message = successor.receive(WAIT_MS);
      }
      assertThat(message).as("the listener has seen %s", seen).isNotNull();
      assertThat(text(message)).isEqualTo("second");
    }
  }

  @Test
  void failureThatAReceiveThrows_isNotAlsoToldToTheExceptionListener() throws JMSException {
    open();
    Session session = faulty.createSession();
    network.fail("/queue/consume", Fault.REFUSAL);
    assertThatThrownBy(session.createConsumer(queue)::receive).isInstanceOf(JMSException.class);
    network.fail("/queue/consume", Fault.UNREACHABLE);
    assertThatThrownBy(session.createConsumer(queue)::receiveNoWait)
        .isInstanceOf(JMSException.class);

    network.fail("/queue/consume/mails", Fault.REFUSAL);
    session.createConsumer(new SelarasQueue("mails")).setMessageListener(message -> {});

    Eventually.holds("the listener's failure is told", WAIT, () -> !told.isEmpty());
    assertThat(told).singleElement().asString().contains("400");
  }

  @Test
  void outage_isNotToldToTheExceptionListener_sinceAPoolWouldCloseTheConnection()
      throws JMSException {
    open();
    fill(1);
    List<Message> seen = new CopyOnWriteArrayList<>();
    network.fail("/", Fault.UNREACHABLE);
    faulty.createSession().createConsumer(queue).setMessageListener(seen::add);
    Eventually.holds("polls fail", WAIT, () -> network.affected().size() > 2);

    network.repair();

    Eventually.holds("the listener goes on", WAIT, () -> !seen.isEmpty());
    assertThat(told).isEmpty();
  }

  @Test
  void shortReceive_ofATopicWithoutAResponse_doesNotAlsoWaitForCopies() throws JMSException {
    open();
    MessageConsumer subscriber = faulty.createSession().createConsumer(NEWS);
    network.fail("/", Fault.UNREACHABLE);

    assertThat(subscriber.receive(10)).isNull();

    assertThat(network.affected()).noneMatch(call -> call.target().template().endsWith("/copied"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void close_whileAReceiveWaitsForCopies_returnsAfterIt(int which) throws Exception {
    open();
    Session session = faulty.createSession();
    MessageConsumer subscriber = session.createConsumer(NEWS);
    AutoCloseable closed = List.of(subscriber, session, faulty).get(which);
    network.fail("/topic/news/subscriptions/", Fault.LATE_RESPONSE);
    Future<Message> received = blocked(subscriber::receiveNoWait);
    Eventually.holds("it waits for copies", WAIT, () -> !network.affected().isEmpty());
    Future<Boolean> closing =
        blocked(() -> {
          closed.close();
          return true;
        });
    assertThatThrownBy(() -> closing.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    network.repair();
    assertThat(received).succeedsWithin(WAIT).isNull();
    assertThat(closing).succeedsWithin(WAIT);
  }

  @Test
  void exceptionListener_mayCloseItsConnection() throws Exception {
    open();
    CompletableFuture<Void> closed = new CompletableFuture<>();
    faulty.setExceptionListener(problem -> {
      try {
        faulty.close();
        closed.complete(null);
      } catch (JMSException e) {
        closed.completeExceptionally(e);
      }
    });
    MessageConsumer consumer = faulty.createSession().createConsumer(queue);
    network.fail("/", Fault.REFUSAL);
    consumer.setMessageListener(message -> {});

    closed.get(WAIT_MS, TimeUnit.MILLISECONDS);
  }

  @Test
  void close_whileNoNodeResponds_waitsForAllSessionsAtOnce() throws JMSException {
    int sessions = 20;
    Duration timeout = Duration.ofSeconds(1);
    open(Options.defaults().withTimeout(timeout), null);
    fill(sessions);
    for (int i = 0; i < sessions; i++) {
      receive(faulty.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(queue), 1);
    }
    network.fail("/", Fault.SILENCE);

    long begun = System.nanoTime();
    faulty.close();

    assertThat(Duration.ofNanos(System.nanoTime() - begun))
        .isLessThan(timeout.multipliedBy(sessions - 1));
  }

  @Test
  void close_afterTheClientIsClosed_returns() throws JMSException {
    open(Options.defaults(), "shop");
    fill(1);
    Session session = faulty.createSession(Session.SESSION_TRANSACTED);
    receive(session.createConsumer(queue), 1);
    session.createConsumer(NEWS);
    remote.close();

    faulty.close();

    assertThatThrownBy(session::commit).isInstanceOf(jakarta.jms.IllegalStateException.class);
  }

  @Test
  void acknowledge_reachesNoNode_throws_andTheConsumerGoesOn() throws JMSException {
    open();
    fill(2);
    MessageConsumer consumer =
        faulty.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(queue);
    Message first = consumer.receive(WAIT_MS);
    network.fail("/queue/ack", Fault.UNREACHABLE);
    assertThatThrownBy(first::acknowledge).isInstanceOf(JMSException.class);
    network.repair();

    consumer.receive(WAIT_MS).acknowledge();

    assertThat(statistics().acknowledged()).isOne();
  }

  @Test
  void acknowledge_isRefused_theSameConsumerGetsTheMessageAgain() throws JMSException {
    open(BRIEF, null);
    fill(1);
    MessageConsumer consumer =
        faulty.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(queue);
    Message first = consumer.receive(WAIT_MS);
    network.fail("/queue/ack", Fault.REFUSAL);
    assertThatThrownBy(first::acknowledge).isInstanceOf(JMSException.class);
    network.repair();

    Message again = consumer.receive(WAIT_MS);

    assertThat(again).isNotNull();
    assertThat(counted(again)).isEqualTo("0/" + (deliveries(first) + 1));
  }

  @Test
  void commit_reachesNoNode_redeliversInOrder_andCountsOnlyWhatWasSeen() throws JMSException {
    open();
    fill(300);
    Session session = faulty.createSession(Session.SESSION_TRANSACTED);
    MessageConsumer consumer = session.createConsumer(queue);
    receive(consumer, 100);
    network.fail("/transactions", Fault.UNREACHABLE);
    assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
    network.repair();

    for (int i = 0; i < 300; i++) {
      assertThat(counted(consumer.receive(WAIT_MS))).isEqualTo(i + (i < 100 ? "/2" : "/1"));
    }
  }

  @Test
  void commit_whoseResponseIsLost_saysSo_andNothingComesTwice() throws JMSException {
    open();
    fill(3);
    Session session = faulty.createSession(Session.SESSION_TRANSACTED);
    MessageConsumer consumer = session.createConsumer(queue);
    receive(consumer, 2);
    session.createProducer(queue).send(session.createTextMessage("3"));
    network.fail("/transactions", Fault.LOST_RESPONSE);
    assertThatThrownBy(session::commit)
        .hasFieldOrPropertyWithValue("errorCode", Failures.OUTCOME_UNKNOWN);
    network.repair();

    assertThat(receive(consumer, 2)).containsExactly("2", "3");
    assertThat(consumer.receiveNoWait()).isNull();
  }

  @Test
  void pollsWhoseResponsesAreLost_costNoDeliveryAndNoPlace() throws Exception {
    open();
    fill(3);
    MessageConsumer consumer = faulty.createSession().createConsumer(queue);
    network.fail("/queue/consume", Fault.LOST_RESPONSE);
    Future<Message> first = blocked(consumer::receive);
    Eventually.holds("two polls are lost", WAIT, () -> network.affected().size() > 1);
    network.repair();

    assertThat(counted(first.get())).isEqualTo("0/1");
  }
}
