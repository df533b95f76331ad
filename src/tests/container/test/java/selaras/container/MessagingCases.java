package selaras.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.Entity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.container.bank.Apart;
import selaras.container.bank.Deposit;
import selaras.testing.Eventually;

/** JMS and message-driven beans. Each case uses a queue of its own. */
abstract class MessagingCases extends InjectedClientCases {
  @Inject private JMSContext jms;
  @Inject private Apart apart;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  @Resource(lookup = "java:comp/DefaultJMSConnectionFactory")
  private ConnectionFactory factory;

  @Resource(lookup = "java:app/jms/outside")
  private ConnectionFactory outside;

  @Resource(lookup = "java:app/jms/classic")
  private QueueConnectionFactory classic;

  /** A step of a transaction. */
  private interface Step {
    void run(String outcome) throws Exception;
  }

  private void rollBackAndCommit(Step step) throws Exception {
    transaction.begin();
    step.run("rolled back");
    transaction.rollback();
    transaction.begin();
    step.run("committed");
    transaction.commit();
  }

  private static void send(JMSContext context, String queue, String text) {
    context.createProducer().send(context.createQueue(queue), text);
  }

  private static void send(ConnectionFactory from, String queue, String text) {
    try (JMSContext own = from.createContext()) {
      send(own, queue, text);
    }
  }

  /** Asserts that these texts arrive, and that no others were sent before. */
  private void assertReceived(String queue, String... texts) {
    List<String> received = new ArrayList<>();
    try (JMSContext own = outside.createContext();
        JMSConsumer consumer = own.createConsumer(own.createQueue(queue))) {
      while (received.size() < texts.length && !received.contains(null)) {
        received.add(consumer.receiveBody(String.class, WAIT.toMillis()));
      }
      assertThat(received).containsExactlyInAnyOrder(texts);
      assertThat(consumer.receiveNoWait()).isNull();
    }
  }

  @Test
  void bean_rollsBackItsFirstDelivery_changesTheRowAndRepliesOnce() throws Exception {
    accounts.open("ann");

    rollBackAndCommit(any ->
        jms.createProducer()
            .setJMSReplyTo(jms.createQueue("receipts"))
            .send(jms.createQueue("deposits"), new Deposit("ann", 7)));

    assertReceived("receipts", "7 at delivery 2");
    assertThat(accounts.balance("ann")).isEqualTo(7);
  }

  @Test
  void bean_throwsEachTime_makesADeadLetter_thatTheInjectedClientSees() {
    jms.createProducer().send(jms.createQueue("deposits"), new Deposit("bob", -1));

    Eventually.holds("it is dead", WAIT, () -> selaras.queue("deposits").statistics().dead() == 1);
  }

  @Test
  void injectedContext_sendsOnlyWithACommit() throws Exception {
    rollBackAndCommit(outcome -> send(jms, "injected", outcome));

    assertReceived("injected", "committed");
  }

  @Test
  void contextFromBeforeTheTransaction_sendsOnlyWithACommit() throws Exception {
    try (JMSContext kept = factory.createContext()) {
      rollBackAndCommit(outcome -> send(kept, "kept", outcome));
    }

    assertReceived("kept", "committed");
  }

  @Test
  void classicApi_sendsOnlyWithACommit_andHasItsClientId() throws Exception {
    rollBackAndCommit(outcome -> {
      try (QueueConnection connection = classic.createQueueConnection()) {
        assertThat(connection.getClientID()).isEqualTo("bank");
        QueueSession session = connection.createQueueSession(true, Session.SESSION_TRANSACTED);
        session
            .createSender(session.createQueue("classic"))
            .send(session.createTextMessage(outcome));
      }
    });

    assertReceived("classic", "committed");
  }

  @Test
  void factoryWithoutTransactions_sendsDespiteARollback() throws Exception {
    rollBackAndCommit(outcome -> send(outside, "outside", outcome));

    assertReceived("outside", "rolled back", "committed");
  }

  @Test
  void receive_onAConnectionThatClosesBeforeTheCommit_isUndoneByARollback() throws Exception {
    send(jms, "shelf", "book");
    List<Integer> deliveries = new ArrayList<>();

    rollBackAndCommit(any -> {
      try (Connection connection = factory.createConnection()) {
        Session session = connection.createSession();
        connection.start();
        Message taken =
            session.createConsumer(session.createQueue("shelf")).receive(WAIT.toMillis());
        deliveries.add(taken.getIntProperty("JMSXDeliveryCount"));
      }
    });

    assertThat(deliveries).containsExactly(1, 2);
    Eventually.holds(
        "it is acknowledged", WAIT, () -> selaras.queue("shelf").statistics().acknowledged() == 1);
  }

  @Test
  void send_inAFailedTransaction_isRefused_unlessItStaysOutside() throws Exception {
    transaction.begin();
    transaction.setRollbackOnly();
    send(outside, "failed", "outside");
    assertThatThrownBy(() -> send(factory, "failed", "inside"))
        .isInstanceOf(JMSRuntimeException.class);
    transaction.rollback();

    assertReceived("failed", "outside");
  }

  @Test
  void send_whileTheTransactionIsSuspended_isNotRolledBackWithIt() throws Exception {
    rollBackAndCommit(outcome -> {
      send(jms, "suspended", outcome + " before");
      apart.inNewTransaction("suspended", outcome + " new");
      apart.withoutTransaction("suspended", outcome + " none");
      send(jms, "suspended", outcome + " after");
    });

    assertReceived(
        "suspended",
        "rolled back new",
        "rolled back none",
        "committed new",
        "committed none",
        "committed before",
        "committed after");
  }

  @Test
  void send_whileTheTransactionEnds_isPartOfItOnlyBeforeCompletion() throws Exception {
    assertThatThrownBy(() -> commitSendingAtTheEnd("rolled back"))
        .isInstanceOf(RollbackException.class);
    commitSendingAtTheEnd("committed");

    assertReceived("ending", "committed before", "committed after");
  }

  private void commitSendingAtTheEnd(String outcome) throws Exception {
    transaction.begin();
    registry.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {
            send(factory, "ending", outcome + " before");
            if (!outcome.equals("committed")) {
              registry.setRollbackOnly();
            }
          }

          @Override
          public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
              send(factory, "ending", outcome + " after");
            }
          }
        });
    transaction.commit();
  }

  @Test
  void unshareableFactory_makesMoreProducersThanItsPoolHasConnections() throws Exception {
    rollBackAndCommit(outcome -> apart.sendUnshared("unshared", 20));

    assertThat(selaras.queue("unshared").statistics().depth()).isEqualTo(20);
  }

  @Test
  void beanOfGlassFish_namesItsQueueInMappedName_getsItsMessages() {
    send(jms, "bank.jms.mapped", "hello");

    assertReceived("forwarded", "hello");
  }

  @Test
  void beanAndInjectedWorker_areNamedAfterTheApplication() {
    var worker = selaras.listen("named", 1, String.class, text -> {});
    try (worker;
        Client http = ClientBuilder.newClient()) {
      Eventually.holds(
          "the bean",
          WAIT,
          () -> get(http, "/queues/deposits/consumers").contains("\"bank:Deposits@"));
      Eventually.holds(
          "the worker",
          WAIT,
          () -> get(http, "/queues/named/consumers").contains("\"bank:MessagingCases@"));
    }
  }

  @Test
  void bean_withARateLimitAndASchedule_hasDeclaredThem_andCanHoldItsQueue() {
    try (Client http = ClientBuilder.newClient()) {
      Eventually.holds(
          "the rate is declared", WAIT, () -> get(http, "/queue/timed").contains("\"rate\":7"));
      Eventually.holds(
          "the schedule is declared", WAIT, () -> get(http, "/schedule/timed").contains("tick"));
      post(http, "/schedule/run/timed");
      Eventually.holds(
          "the queue is held, and has the message back",
          WAIT,
          () ->
              get(http, "/queue/stats/timed").contains("held_ms")
                  && selaras.queue("timed").statistics().depth() == 1);
      assertThat(get(http, "/queue/peek/timed")).contains("\"deliveries\":0");
      post(http, "/queue/resume/timed");
    }

    assertReceived("ticks", "tick");
  }

  private static String get(Client http, String path) {
    return http.target(node(path)).request().get(String.class);
  }

  private static void post(Client http, String path) {
    http.target(node(path)).request().post(Entity.json("{}"), String.class);
  }
}
