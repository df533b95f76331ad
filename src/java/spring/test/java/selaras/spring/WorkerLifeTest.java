package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.Subscription;
import selaras.testing.Eventually;

/** Tests which beans become workers, and when they begin and end. */
final class WorkerLifeTest {
  private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, new InMemoryCluster()::connect);

  @BeforeEach
  void forgetEvents() {
    EVENTS.clear();
  }

  public interface Inbox {
    void accept(String mail);
  }

  /** Has a bridge method too, which must not become a second worker. */
  static class Mailer implements Consumer<String>, Inbox {
    @Override
    @QueueWorker(queue = "mails")
    public void accept(String mail) {
      EVENTS.add(mail);
    }
  }

  static class ScopedByClass {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Mailer mailer() {
      return new Mailer();
    }
  }

  static class ScopedByInterface {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
    Mailer mailer() {
      return new Mailer();
    }
  }

  static class MailerFactory implements FactoryBean<Mailer> {
    @Override
    public Mailer getObject() {
      return new Mailer();
    }

    @Override
    public Class<?> getObjectType() {
      return Mailer.class;
    }
  }

  static class NamedByExpression {
    @QueueWorker(queue = "#{'${queue:MAILS}'.toLowerCase()}")
    void send(String mail) {
      EVENTS.add(mail);
    }
  }

  private static void deliver(ApplicationContext context, String mail) {
    context.getBean(Selaras.class).send("mails", mail);
    Eventually.holds(mail + " is handled", () -> EVENTS.contains(mail));
  }

  /**
   * Checks that no worker handles a further message. A worker that is left would ask for messages
   * before a new listener does, and again while that is busy, so the listener would miss some.
   */
  private static void assertNoneIsLeft(ApplicationContext context) throws InterruptedException {
    Selaras selaras = context.getBean(Selaras.class);
    BlockingQueue<String> got = new LinkedBlockingQueue<>();
    Subscription listener = selaras.listen("mails", 1, String.class, got::add);
    for (int number = 0; number < 20; number++) {
      selaras.send("mails", "late " + number);
      assertThat(got.poll(30, TimeUnit.SECONDS))
          .as("workers got %s", EVENTS)
          .isEqualTo("late " + number);
    }
    listener.close();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Mailer.class,
        ScopedByClass.class,
        ScopedByInterface.class,
        MailerFactory.class,
        NamedByExpression.class
      })
  void beanThatNobodyInjects_getsMessages(Class<?> bean) {
    application.withUserConfiguration(bean).run(context -> deliver(context, "ann"));
  }

  @Test
  void destroyedBean_getsNoMoreMessages_alsoAfterARestart() {
    application.run(context -> {
      var beans = context.getAutowireCapableBeanFactory();
      Mailer mailer = beans.createBean(Mailer.class);
      deliver(context, "ann");
      beans.destroyBean(mailer);
      context.getSourceApplicationContext().restart();
      assertNoneIsLeft(context);
    });
  }

  @Test
  void secondStart_addsNoWorker() {
    application
        .withBean(Mailer.class)
        .run(context -> {
          context.getBean(WorkerMethods.class).start();
          context.getBean(WorkerMethods.class).stop();
          assertNoneIsLeft(context);
        });
  }

  @Test
  void closeOfAChildContext_leavesTheWorkersRunning() {
    application
        .withBean(Mailer.class)
        .run(context -> {
          try (var child = new AnnotationConfigApplicationContext()) {
            child.setParent(context.getSourceApplicationContext());
            child.refresh();
          }
          deliver(context, "ann");
        });
  }

  /** Has the default phase, which is the highest. */
  static class Connection implements SmartLifecycle {
    final CountDownLatch stopped = new CountDownLatch(1);

    @Override
    public void start() {}

    @Override
    public void stop() {
      EVENTS.add("stopped");
      stopped.countDown();
    }

    @Override
    public boolean isRunning() {
      return stopped.getCount() > 0;
    }
  }

  record SlowMailer(Connection connection) {
    @QueueWorker(queue = "mails")
    void send(String mail) throws InterruptedException {
      EVENTS.add(mail);
      EVENTS.add(connection.stopped.await(1, TimeUnit.SECONDS) ? "failed" : "sent");
    }
  }

  @Test
  void beanWithALifecycle_isStoppedAfterTheWorkers() {
    application
        .withBean(Connection.class)
        .withBean(SlowMailer.class)
        .run(context -> deliver(context, "ann"));
    assertThat(EVENTS).containsExactly("ann", "sent", "stopped");
  }

  static class Final {
    @QueueWorker(queue = "mails")
    final void send(String mail) {}
  }

  @Test
  void finalMethodOfAProxy_stopsTheStart() {
    application
        .withBean(Final.class, () -> (Final) new ProxyFactory(new Final()).getProxy())
        .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("final"));
  }
}
