package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Options;
import selaras.client.Reservation;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;
import selaras.jms.SelarasConnectionFactory;
import selaras.jms.destination.SelarasQueue;
import selaras.jms.destination.SelarasTopic;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/**
 * Runs all kinds of calls of the client, of JMS and of the adapter together, against a node that
 * fails at random and with callbacks and executors that throw. At a random moment they are closed.
 * Then every call has to end, and no thread may be left. The seed decides the moment and the kind
 * of the close; the threads still race.
 *
 * <p>{@code -Dselaras.closing.rounds} runs more rounds, and {@code -Dselaras.closing.seed} names
 * the first seed.
 */
@Tag("faults")
final class EveryWaitEndsTest {
  private static final int ROUNDS = Integer.getInteger("selaras.closing.rounds", 8);
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final Duration FOREVER = Duration.ofHours(1);

  /** Is quiet here, since everything fails on purpose. */
  private static final Logger LOG = Logger.getLogger("selaras");

  /** What has to succeed at some time, or the test would show nothing. */
  private static final List<String> KINDS =
      List.of(
          "lock",
          "reserve",
          "leader",
          "change",
          "cached",
          "send",
          "transaction",
          "temporary",
          "handler",
          "result",
          "asynchronous result",
          "join",
          "JMS send",
          "JMS receive",
          "JMS transaction",
          "JMS connection",
          "JMS listener",
          "completion",
          "bean");

  @BeforeEach
  void logNothing() {
    LOG.setLevel(Level.OFF);
  }

  @AfterEach
  void logAgain() {
    LOG.setLevel(null);
  }

  @Test
  void closeAtARandomMoment_everyCallEnds_andNoThreadIsLeft() throws Exception {
    long first = Long.getLong("selaras.closing.seed", ThreadLocalRandom.current().nextLong());
    for (int round = 0; round < ROUNDS; round++) {
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      new Round(first + round).run(round == 0);
      Eventually.holds(
          () -> "seed " + first + ": threads are left: " + threadsSince(before),
          BOUND,
          () -> threadsSince(before).isEmpty());
    }
  }

  /** Leaves out the idle threads of the cluster in memory, which have the names of a client's. */
  private static List<String> threadsSince(Set<Thread> before) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(it -> !before.contains(it.getKey()) && it.getKey().getName().startsWith("selaras"))
        .map(it -> it.getKey().getName() + " " + Arrays.toString(it.getValue()))
        .filter(it -> !it.matches("selaras-client-\\d+ .*") || it.contains("selaras."))
        .toList();
  }

  private static final class Round {
    private final long seed;
    private final Chance chance;
    private final Callers callers;
    private final FlakyNode node;
    private final Selaras client;
    private final SelarasConnectionFactory factory;
    private final QueueResourceAdapter adapter = new QueueResourceAdapter();
    private final ContainerInMemory container;
    private final List<Connection> connections = new CopyOnWriteArrayList<>();

    /** The asynchronous sends whose listeners have not been called. */
    private final AtomicInteger untold = new AtomicInteger();

    Round(long seed) throws IOException {
      this.seed = seed;
      chance = new Chance(new Random(seed).nextLong());
      callers = new Callers(chance);
      container = new ContainerInMemory(chance);
      node = new FlakyNode(chance);
      node.cluster.defineQueue("full", "{\"depth_max\":1}");
      node.cluster.defineQueue("orders", "{\"depth_max\":200}");
      // by default, a job that fails four times waits for over a minute in all
      node.cluster.defineQueue("reports", "{\"retry_delay_ms\":10}");
      client =
          Selaras.connect(
              node.address(),
              Options.defaults()
                  .withLease(Duration.ofSeconds(1))
                  .withTimeout(FOREVER) // only the close ends a call in time
                  .withLocalCache(10)
                  .withToken(callers::token)
                  .withExecutor(callers.executor())
                  .withWorkers(callers.executor())
                  .withOnLost(lost -> callers.callback("loss")));
      factory = new SelarasConnectionFactory(client);
    }

    /**
     * @param awaitsAllKinds whether the close comes only when each kind of call has succeeded
     */
    void run(boolean awaitsAllKinds) throws Exception {
      try (node) {
        try {
          // a transaction waits a third of the client's timeout for a silent node
          node.fallsSilent = !awaitsAllKinds;
          useLocks();
          useQueues();
          useJobs();
          useJms();
          useAdapter();
          if (awaitsAllKinds) {
            Eventually.holds(
                () -> "seed " + seed + ": no success of " + missingKinds() + callers.faults,
                BOUND,
                () -> missingKinds().isEmpty());
            node.fallsSilent = true;
          }
          Pause.of(Duration.ofMillis(new Random(seed * 31).nextInt(800)));
        } finally {
          close();
        }
        Eventually.holds(
            () -> "seed " + seed + ": these calls do not end: " + callers.waiting(),
            BOUND,
            () -> callers.waiting().isEmpty());
        assertThat(callers.faults).as("seed " + seed).isEmpty();
        assertThat(untold).as("sends without an outcome, seed " + seed).hasValue(0);
        assertThat(container.endpoints).as("endpoints, seed " + seed).hasValue(0);
      }
    }

    private List<String> missingKinds() {
      if (!container.committed.isEmpty()) {
        callers.succeeded.add("bean");
      }
      return KINDS.stream().filter(kind -> !callers.succeeded.contains(kind)).toList();
    }

    /** Some connections are closed beside their client, and the others are left to it. */
    private void close() {
      connections.stream()
          .filter(any -> chance.of(0.3))
          .forEach(connection -> callers.once("close of a connection", connection::close));
      callers.once("stop of the adapter", adapter::stop);
      callers.once("second close", client::close);
      callers.once(
          "close",
          () -> {
            client.close();
            callers.stopRepeating();
            client.messaging().delayedTasks().threads().awaitEnd(FOREVER);
          });
    }

    private void useLocks() {
      for (int i = 0; i < 10; i++) { // more than may wait at a node
        callers.repeat(
            "lock", () -> client.withLock("shared", FOREVER, lock -> callers.callback("work")));
      }
      callers.repeat(
          "long work", () -> client.withLock("kept", FOREVER, lock -> Thread.sleep(FOREVER)));
      callers.repeat(
          "long wait", () -> client.lock("kept", FOREVER).onLost(why -> callers.callback("loss")));
      callers.repeat(
          "reserve",
          () -> client.reserve("task", Duration.ofSeconds(1)).ifPresent(Reservation::end));
      client.lead(
          "leader",
          lock -> {
            callers.callback("leader");
            Thread.sleep(FOREVER);
          });
      client.onChange(change -> callers.callback("change"));
      for (int i = 0; i < 2; i++) {
        callers.repeat(
            "cached",
            () -> {
              client.cached(
                  "key",
                  FOREVER,
                  String.class,
                  () -> {
                    callers.callback("loader");
                    return "value";
                  });
              client.evict("key");
            });
      }
    }

    private void useQueues() {
      for (int i = 0; i < 3; i++) {
        callers.repeat("send", () -> client.send("orders", "text"));
      }
      callers.repeat("send to a bean", () -> client.sendAll("beans", List.of("a", "b")));
      callers.repeat("send without room", () -> client.send("full", "text"));
      callers.repeat(
          "transaction", () -> client.transaction().send("jobs", 1).send("jobs", 2).commit());
      callers.repeat("temporary", () -> client.temporaryQueue().close());
      client.listen("orders", 3, String.class, message -> callers.callback("handler"));
      client.listenInTransaction(
          "jobs",
          2,
          Integer.class,
          (job, transaction) -> {
            transaction.publish("news", "text");
            callers.callback("handler");
          });
    }

    private void useJobs() {
      callers.repeat("result", () -> client.submit("reports", 0).result(String.class, FOREVER));
      callers.repeat("asynchronous result", () -> awaitAsynchronously("reports"));
      callers.repeat("result that never comes", () -> client.submit("idle", 0).await(FOREVER));
      callers.repeat("asynchronous result that never comes", () -> awaitAsynchronously("idle"));
      callers.repeat(
          "join",
          () -> client.join("reports", 0, parts -> parts.submit("reports", 1)).await(FOREVER));
      callers.repeat(
          "join without room",
          () ->
              client.join(
                  "idle", 0, parts -> List.of(1, 2).forEach(it -> parts.submit("full", it))));
      client.work(
          "reports",
          3,
          Integer.class,
          (moreParts, job) -> {
            job.progress("begun");
            if (moreParts > 0) {
              job.join().submit("reports", 0);
            }
            callers.callback("handler");
            job.progress("done");
            return "result";
          });
    }

    private void awaitAsynchronously(String queue) throws InterruptedException {
      try {
        client.submit(queue, 0).resultAsync(String.class, FOREVER).get();
      } catch (ExecutionException e) {
        throw e.getCause() instanceof SelarasException it ? it : new IllegalStateException(e);
      }
    }

    private Session session(SelarasConnectionFactory from, int mode) throws JMSException {
      Connection connection = from.createConnection();
      connections.add(connection);
      connection.setExceptionListener(problem -> callers.callback("exception listener"));
      connection.start();
      return connection.createSession(mode);
    }

    private void useJms() {
      Queue orders = new SelarasQueue("orders");
      for (Queue to : List.of(orders, new SelarasQueue("full"))) {
        callers.repeat("asynchronous sends", () -> sendAsynchronously(to));
      }
      callers.repeat(
          "JMS send",
          () -> {
            try (JMSContext context = factory.createContext()) {
              context.createProducer().send(orders, "text");
            }
          });
      for (int mode : List.of(Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE)) {
        callers.repeat("receives", () -> receive(session(factory, mode), orders));
      }
      callers.repeat(
          "receives of nothing",
          () -> receive(session(factory, Session.AUTO_ACKNOWLEDGE), new SelarasQueue("empty")));
      callers.repeat(
          "receives in transactions",
          () -> receive(session(factory, Session.SESSION_TRANSACTED), orders));
      callers.repeat("JMS connection", this::useConnectionBriefly);
      callers.once("listening", () -> listen(orders));
    }

    private void sendAsynchronously(Queue to) throws JMSException {
      CompletionListener listener =
          new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
              untold.decrementAndGet();
              callers.callback("completion");
            }

            @Override
            public void onException(Message message, Exception cause) {
              untold.decrementAndGet();
              callers.callback("failure");
            }
          };
      try (Session session = session(factory, Session.AUTO_ACKNOWLEDGE)) {
        MessageProducer producer = session.createProducer(to);
        for (int i = 0; i < 20; i++) {
          producer.send(session.createTextMessage("text"), listener);
          untold.incrementAndGet();
        }
      }
    }

    private void receive(Session session, Queue from) throws JMSException {
      try (session) {
        MessageConsumer consumer = session.createConsumer(from);
        for (Message message = consumer.receive(); message != null; message = consumer.receive()) {
          message.acknowledge();
          callers.succeeded.add("JMS receive");
          if (session.getTransacted() && chance.of(0.2)) {
            session.rollback();
          } else if (session.getTransacted()) {
            session.commit();
            callers.succeeded.add("JMS transaction");
          }
        }
      }
    }

    private void listen(Queue from) throws JMSException {
      session(factory, Session.DUPS_OK_ACKNOWLEDGE)
          .createConsumer(from)
          .setMessageListener(message -> callers.callback("JMS listener"));
    }

    private void useConnectionBriefly() throws JMSException {
      try (Connection connection = factory.createConnection()) {
        connection.setClientID("brief");
        connection.start();
        Session session = connection.createSession();
        session.createConsumer(new SelarasTopic("news")).receiveNoWait();
        session
            .createConsumer(new SelarasQueue("orders"))
            .setMessageListener(message -> callers.callback("JMS listener"));
        Pause.of(Duration.ofMillis(20));
        connection.stop();
      }
    }

    private void useAdapter() throws Exception {
      adapter.setNodes(node.address());
      adapter.start(container);
      QueueActivationSpec bean = new QueueActivationSpec();
      bean.setResourceAdapter(adapter);
      bean.setQueue("beans");
      bean.setVisibility("1000");
      adapter.endpointActivation(container, bean);
      Selaras ofPools =
          adapter
              .connections()
              .client(List.of(URI.create(node.address())), Optional.empty(), Optional.empty());
      var pool = new SelarasConnectionFactory(ofPools);
      callers.repeat(
          "receives in the container",
          () -> receive(session(pool, Session.AUTO_ACKNOWLEDGE), new SelarasQueue("empty")));
    }
  }
}
