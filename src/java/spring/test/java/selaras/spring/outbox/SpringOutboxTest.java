package selaras.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.NoAnswerException;
import selaras.client.outbox.Outbox;
import selaras.client.queue.ReceivedMessage;
import selaras.spring.QueueWorker;
import selaras.spring.SelarasAutoConfiguration;
import selaras.spring.SelarasJmsAutoConfiguration;
import selaras.testing.Eventually;
import selaras.testing.Listening;

/** The outbox in Spring's transactions, and its auto-configuration. */
@Tag("faults")
final class SpringOutboxTest {
  private static final Duration BOUND = Duration.ofMinutes(1);

  @Entity(name = "purchase")
  static class Purchase {
    @Id long id = 1;
  }

  @AutoClose private final Selaras selaras = new InMemoryCluster().connect();
  private final DataSource database = newDatabase("");
  private final TransactionTemplate required =
      transaction(TransactionDefinition.PROPAGATION_REQUIRED);
  private final ApplicationContextRunner application = applicationWith(selaras);

  private ApplicationContextRunner applicationWith(Selaras client) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                SelarasAutoConfiguration.class, SelarasOutboxAutoConfiguration.class))
        .withBean(Selaras.class, () -> client)
        .withBean(DataSource.class, () -> database)
        .withBean(PlatformTransactionManager.class, required::getTransactionManager);
  }

  @Test
  void message_followsTheInnermostTransaction() {
    Outbox outbox = SpringOutbox.start(selaras, database);
    required.executeWithoutResult(outer -> {
      outbox.send("q", "undone");
      transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
          .executeWithoutResult(inner -> outbox.send("q", "new"));
      outbox.send("q", "also undone");
      outer.setRollbackOnly();
    });
    required.executeWithoutResult(outer -> {
      transaction(TransactionDefinition.PROPAGATION_NESTED)
          .executeWithoutResult(inner -> {
            outbox.send("q", "nested");
            inner.setRollbackOnly();
          });
      outbox.send("q", "outer");
    });

    assertThat(relayed(outbox)).containsExactly("new", "outer");
  }

  @Test
  void context_isThatOfTheInsert() {
    application
        .withPropertyValues("selaras.context.mdc-keys=tenant")
        .run(context -> {
          Outbox outbox = SpringOutbox.start(selaras, database);
          required.executeWithoutResult(any -> {
            MDC.put("tenant", "acme");
            outbox.submit("q", "with");
            MDC.remove("tenant");
            outbox.send("q", "without");
          });

          assertThat(relayed(outbox)).containsExactly("with", "without");
          assertThat(selaras.queue("q").browse("tenant = 'acme'", String.class))
              .extracting(ReceivedMessage::content)
              .containsExactly("with");
        });
  }

  @Test
  void sendAfterTheCommit_ofAManagerThatIsNoBean_isCommitted() {
    DataSource manual = newDatabase(";AUTOCOMMIT=OFF");
    Outbox outbox = SpringOutbox.start(selaras, manual);
    var callbacks =
        new TransactionSynchronization() {
          @Override
          public void beforeCompletion() {
            outbox.send("q", "just in time");
          }

          @Override
          public void afterCommit() {
            outbox.send("q", "late");
          }
        };
    new TransactionTemplate(new DataSourceTransactionManager(manual))
        .executeWithoutResult(
            any -> TransactionSynchronizationManager.registerSynchronization(callbacks));

    assertThat(relayed(outbox)).containsExactly("just in time", "late");
  }

  /** A {@code @TransactionalEventListener} runs in afterCompletion. */
  @ParameterizedTest
  @CsvSource({"false, 2", "true, 1"})
  void sendAfterTheEnd_throws_unlessItHasANewTransaction(boolean rollsBack, int callbacks) {
    application.run(context -> {
      Outbox outbox = context.getBean(Outbox.class);
      var separate = new TransactionTemplate(required.getTransactionManager());
      separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
      List<Throwable> failures = new ArrayList<>();
      Runnable sends =
          () -> {
            failures.add(catchThrowable(() -> outbox.send("q", "direct")));
            separate.executeWithoutResult(any -> outbox.send("q", "new"));
            required.executeWithoutResult(
                any -> failures.add(catchThrowable(() -> outbox.send("q", "joined"))));
          };
      required.executeWithoutResult(status -> {
        TransactionSynchronizationManager.registerSynchronization(new Late(sends));
        if (rollsBack) {
          status.setRollbackOnly();
        }
      });
      required.executeWithoutResult(any -> outbox.send("q", "new"));

      assertThat(failures)
          .hasSize(2 * callbacks)
          .allSatisfy(it -> assertThat(it).hasMessageContaining("already ended"));
      assertThat(relayed(outbox)).hasSize(callbacks + 1).containsOnly("new");
    });
  }

  private record Late(Runnable action) implements TransactionSynchronization {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      action.run();
    }

    @Override
    public void afterCompletion(int status) {
      action.run();
    }
  }

  @Test
  void withoutAWritableTransaction_sendFails() {
    Outbox outbox = SpringOutbox.start(selaras, database);
    var suspended = transaction(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    assertThatThrownBy(() -> outbox.send("q", "")).hasMessageContaining("@Transactional");
    assertThatThrownBy(
            () -> required.execute(outer -> suspended.execute(inner -> outbox.submit("q", ""))))
        .hasMessageContaining("@Transactional");
    required.setReadOnly(true);
    assertThatThrownBy(() -> required.execute(any -> outbox.submit("q", "")))
        .hasMessageContaining("read-only");
  }

  @Test
  void transactionOfAnotherDatabase_isRefused_evenWithABoundConnection() {
    DataSource second = newDatabase(";AUTOCOMMIT=OFF");
    Outbox outbox = SpringOutbox.start(selaras, second);
    required.executeWithoutResult(any -> {
      new JdbcTemplate(second).execute("select 1");
      assertThatThrownBy(() -> outbox.send("q", "")).hasMessageContaining("outbox's DataSource");
    });
  }

  @Test
  void jpaCommitThatFailsAtTheFlush_sendsNothing() {
    var adapter = new HibernateJpaVendorAdapter();
    adapter.setGenerateDdl(true);
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(database);
    factory.setJpaVendorAdapter(adapter);
    factory.setManagedTypes(PersistenceManagedTypes.of(Purchase.class.getName()));
    factory.afterPropertiesSet();
    try (var entities = factory.getObject()) {
      Outbox outbox = SpringOutbox.start(selaras, database);
      var jpa = new TransactionTemplate(new JpaTransactionManager(entities));
      Consumer<String> purchase =
          text ->
              jpa.executeWithoutResult(any -> {
                SharedEntityManagerCreator.createSharedEntityManager(entities)
                    .persist(new Purchase());
                new JdbcTemplate(database).execute("select 1");
                outbox.send("q", text);
              });

      purchase.accept("first");
      assertThatThrownBy(() -> purchase.accept("duplicate")).hasMessageContaining("primary key");
      assertThat(relayed(outbox)).containsExactly("first");
    }
  }

  static class News {
    final List<String> received = new CopyOnWriteArrayList<>();

    News(Outbox outbox, PlatformTransactionManager manager) {
      new TransactionTemplate(manager)
          .executeWithoutResult(any -> {
            outbox.publish("news", "at startup");
            outbox.send("q", "relayed");
          });
      Eventually.holds("the relay is at work", BOUND, () -> outbox.status().waiting() < 2);
    }

    @QueueWorker(queue = "copies", topic = "news")
    void receive(String text) {
      received.add(text);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eventAtStartup_waitsForTheWorkersSubscription(boolean hasOutage) {
    AtomicBoolean cannotSubscribe = new AtomicBoolean(hasOutage);
    Selaras client =
        InterceptedTransport.connect(
            new InMemoryCluster(),
            Options.defaults(),
            (call, passOn) ->
                cannotSubscribe.get() && call.method().equals("PUT")
                    ? CompletableFuture.failedFuture(new NoAnswerException("meant to fail", false))
                    : passOn.get());
    applicationWith(client)
        .withUserConfiguration(News.class)
        .run(context -> {
          Outbox outbox = context.getBean(Outbox.class);
          required.executeWithoutResult(any -> {
            outbox.publish("news", "later");
            outbox.publish("other", "not held");
          });
          Eventually.holds("the other topic is served", BOUND, () -> outbox.unrouted() > 0);
          cannotSubscribe.set(false);

          List<String> received = context.getBean(News.class).received;
          Eventually.holds("both have arrived", BOUND, () -> received.size() == 2);
          assertThat(outbox.unrouted()).isOne();
        });
  }

  static class Archive {
    final CompletableFuture<String> received = new CompletableFuture<>();

    @JmsListener(destination = "minutes", subscription = "archive")
    void receive(String text) {
      received.complete(text);
    }
  }

  @Test
  void event_waitsForADurableJmsListener() {
    CompletableFuture<Void> maySubscribe = new CompletableFuture<>();
    Selaras client =
        InterceptedTransport.connect(
            new InMemoryCluster(),
            Options.defaults(),
            (call, passOn) ->
                call.target().names().contains("shop:archive")
                    ? maySubscribe.thenCompose(any -> passOn.get())
                    : passOn.get());
    applicationWith(client)
        .withConfiguration(
            AutoConfigurations.of(SelarasJmsAutoConfiguration.class, JmsAutoConfiguration.class))
        .withPropertyValues(
            "spring.jms.pub-sub-domain=true",
            "spring.jms.subscription-durable=true",
            "spring.jms.client-id=shop")
        .withUserConfiguration(Archive.class)
        .run(context -> {
          Outbox outbox = context.getBean(Outbox.class);
          required.executeWithoutResult(
              any -> List.of("minutes", "other").forEach(topic -> outbox.publish(topic, "early")));
          Eventually.holds("the other topic is served", BOUND, () -> outbox.unrouted() > 0);
          maySubscribe.complete(null);

          assertThat(context.getBean(Archive.class).received)
              .succeedsWithin(BOUND)
              .isEqualTo("early");
          assertThat(outbox.unrouted()).isOne();
        });
  }

  @Test
  void routingDataSource_isWarnedOf() {
    var routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return "shop";
          }
        };
    routing.setTargetDataSources(Map.of("shop", database));
    routing.initialize();
    List<String> warnings = new CopyOnWriteArrayList<>();
    Listening log = new Listening("selaras.spring.outbox", warnings::add);
    try {
      SpringOutbox.start(selaras, routing, database);
      assertThat(warnings).isEmpty();
      SpringOutbox.start(selaras, new LazyConnectionDataSourceProxy(routing));
      assertThat(warnings).singleElement().asString().contains("routing DataSource");
    } finally {
      log.close();
    }
  }

  @Test
  void applicationThatDoesNotInjectIt_startsNoOutbox() {
    new JdbcTemplate(database).execute("drop all objects");
    application.run(context -> {
      var meters = new SimpleMeterRegistry();
      context.getBean("selarasOutboxMetrics", MeterBinder.class).bindTo(meters);
      assertThat(context.getBean(OutboxHealthIndicator.class).health().getStatus())
          .hasToString("UP");
      assertThat(meters.getMeters()).isEmpty();
      assertThat(context.getBeanFactory().containsSingleton("selarasOutbox")).isFalse();
    });
  }

  @Test
  void severalDataSourcesWithoutAPrimary_getNoOutbox() {
    application
        .withBean("second", DataSource.class, () -> newDatabase(""))
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Outbox.class));
  }

  @Test
  void refusedRow_showsInHealthAndMetrics() {
    new JdbcTemplate(database)
        .execute(
            "insert into selaras_outbox (destination, message_id, entry) values ('queue:q', 'a', '{')");
    application.run(context -> {
      var meters = new SimpleMeterRegistry();
      context.getBean("selarasOutboxMetrics", MeterBinder.class).bindTo(meters);
      Outbox outbox = context.getBean(Outbox.class);
      Eventually.holds("the row is refused", BOUND, () -> outbox.refused().size() == 1);

      assertThat(context.getBean(OutboxHealthIndicator.class).health().getStatus())
          .hasToString("STUCK");
      assertThat(meters.get("selaras.outbox.refused").gauge().value()).isOne();
      assertThat(meters.get("selaras.outbox.waiting").gauge().value()).isZero();
    });
  }

  @Test
  void plainSendInATransaction_isSentAtOnce_andWarnsOnce() {
    List<String> warnings = new CopyOnWriteArrayList<>();
    Listening log = new Listening("selaras.spring.outbox", warnings::add);
    try {
      application.run(context -> {
        selaras.send("q", "outside");
        var late = new Late(() -> selaras.send("other", "after the commit"));
        required.executeWithoutResult(
            any -> TransactionSynchronizationManager.registerSynchronization(late));
        required.execute(any -> context.getBean(Outbox.class).submit("other", ""));
        assertThat(warnings).isEmpty();
        required.executeWithoutResult(status -> {
          selaras.send("q", "inside");
          assertThat(warnings).hasSize(1);
          selaras.submit("q", "inside");
          status.setRollbackOnly();
        });
        assertThat(warnings).singleElement().asString().contains("Outbox");
        assertThat(selaras.queue("q").statistics().depth()).isEqualTo(3);
      });
    } finally {
      log.close();
    }
  }

  private List<String> relayed(Outbox outbox) {
    Eventually.holds("the outbox is empty", BOUND, () -> outbox.status().waiting() == 0);
    return selaras.queue("q").browse("", String.class).map(ReceivedMessage::content).toList();
  }

  private TransactionTemplate transaction(int propagation) {
    var template = new TransactionTemplate(new DataSourceTransactionManager(database));
    template.setPropagationBehavior(propagation);
    return template;
  }

  private static DataSource newDatabase(String settings) {
    var created =
        new DriverManagerDataSource(
            "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1" + settings);
    new ResourceDatabasePopulator(new ClassPathResource("selaras/client/outbox/h2.sql"))
        .execute(created);
    return created;
  }
}
