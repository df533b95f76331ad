package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.FlowAdapters;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo;
import selaras.client.job.RunningJob;
import selaras.client.queue.ReceivedMessage;
import selaras.testing.Eventually;

final class WorkerMethodsTest {
  private static final long BOUND_SECONDS = 10;
  private static final Duration WAIT = Duration.ofSeconds(BOUND_SECONDS);

  record Mail(String account) {}

  static class Mailer {
    final BlockingQueue<Mail> sent = new LinkedBlockingQueue<>();
    final CountDownLatch begun = new CountDownLatch(1);
    volatile long workMillis;

    @QueueWorker(queue = "${mails.queue}", threads = 2)
    void send(Mail mail) throws InterruptedException {
      begun.countDown();
      Thread.sleep(workMillis);
      sent.add(mail);
    }
  }

  static class Ledger {
    final BlockingQueue<ReceivedMessage<Mail>> got = new LinkedBlockingQueue<>();

    @QueueWorker(queue = "mails")
    void add(ReceivedMessage<Mail> mail) {
      got.add(mail);
    }
  }

  static class Wrong {
    @QueueWorker(queue = "mails")
    void send(Mail mail, String more) {}
  }

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, cluster::connect)
          .withPropertyValues("mails.queue=mails");

  @Test
  void method_getsTheMessagesOfItsQueue() {
    application
        .withBean(Mailer.class)
        .run(context -> {
          context.getBean(Selaras.class).send("mails", new Mail("ann"));
          assertThat(context.getBean(Mailer.class).sent.poll(BOUND_SECONDS, TimeUnit.SECONDS))
              .isEqualTo(new Mail("ann"));
        });
  }

  @Test
  void method_ofReceivedMessages_getsTheirIds() {
    application
        .withBean(Ledger.class)
        .run(context -> {
          String id = context.getBean(Selaras.class).send("mails", new Mail("ann"));
          assertThat(context.getBean(Ledger.class).got.poll(BOUND_SECONDS, TimeUnit.SECONDS))
              .isEqualTo(new ReceivedMessage<>(new Mail("ann"), id, Optional.empty(), 1));
        });
  }

  @Test
  void stoppingApplication_letsMethodsEnd() {
    Mailer mailer = new Mailer();
    mailer.workMillis = 2_500; // longer than the client alone would wait
    application
        .withBean(Mailer.class, () -> mailer)
        .run(context -> {
          context.getBean(Selaras.class).send("mails", new Mail("ann"));
          assertThat(mailer.begun.await(BOUND_SECONDS, TimeUnit.SECONDS)).isTrue();
        });
    assertThat(mailer.sent).containsExactly(new Mail("ann"));
  }

  /** Fails for the first delivery, and only after it has returned. */
  static class Deferred {
    final AtomicInteger calls = new AtomicInteger();
    final Function<CompletableFuture<String>, Object> asResult;

    Deferred(Function<CompletableFuture<String>, Object> asResult) {
      this.asResult = asResult;
    }

    @QueueWorker(queue = "mails")
    Object send(Mail mail) {
      boolean isFirst = calls.incrementAndGet() == 1;
      return asResult.apply(
          CompletableFuture.supplyAsync(() -> {
            Assert.state(!isFirst, "meant to fail");
            return "sent";
          }));
    }
  }

  static Stream<Function<CompletableFuture<String>, Object>> results() {
    return Stream.of(
        CompletableFuture::minimalCompletionStage,
        work -> ForkJoinPool.commonPool().submit(work::join),
        Mono::fromFuture,
        work -> Flux.just("begun").concatWith(Mono.fromFuture(work)),
        work -> FlowAdapters.toFlowPublisher(Mono.fromFuture(work)));
  }

  @ParameterizedTest
  @MethodSource("results")
  void resultThatComesLater_decidesOnMessageAndJob(
      Function<CompletableFuture<String>, Object> result) {
    Deferred worker = new Deferred(result);
    application
        .withBean(Deferred.class, () -> worker)
        .run(context -> {
          Selaras selaras = context.getBean(Selaras.class);
          selaras.send("mails", new Mail("ann"));
          Eventually.holds(
              "acknowledged", () -> selaras.queue("mails").statistics().acknowledged() == 1);
          assertThat(worker.calls).hasValue(2);
          assertThat(selaras.submit("mails", new Mail("bob")).result(String.class, WAIT))
              .isEqualTo("sent");
        });
  }

  static class Reporter {
    @QueueWorker(queue = "reports")
    Mail write(String account, RunningJob job) throws InterruptedException {
      job.progress(new Mail(account));
      if (account.isEmpty()) {
        new CountDownLatch(1).await();
      }
      return new Mail(account);
    }
  }

  @Test
  void method_withAJob_reportsProgress_isCancelled_andReturnsTheResult() {
    application
        .withBean(Reporter.class)
        .run(context -> {
          JobHandle endless = context.getBean(Selaras.class).submit("reports", "");
          JobHandle next = context.getBean(Selaras.class).submit("reports", "ann");
          Eventually.holds("it reports", () -> endless.status().progress().isPresent());
          endless.cancel();

          assertThat(next.result(Mail.class, WAIT)).isEqualTo(new Mail("ann"));
          assertThat(endless.await(WAIT).state()).isEqualTo(JobInfo.State.CANCELLED);
        });
  }

  static class Forgetful {
    @Async
    @QueueWorker(queue = "mails")
    void send(Mail mail) {}
  }

  @Test
  void asyncMethodWithoutFuture_stopsTheStart() {
    application
        .withBean(Forgetful.class)
        .run(context ->
            assertThat(context).getFailure().rootCause().hasMessageContaining("is @Async"));
  }

  abstract static class Inbox<T> {
    static final BlockingQueue<Object> GOT = new LinkedBlockingQueue<>();

    @QueueWorker(queue = "mails")
    void add(ReceivedMessage<List<T>> message) {
      GOT.add(message.content());
    }
  }

  static class MailInbox extends Inbox<Mail> {}

  @Test
  void inheritedMethodOfLazyBean_getsTheTypeThatTheBeanNames() {
    application
        .withBean(
            MailInbox.class,
            MailInbox::new,
            (BeanDefinitionCustomizer) bean -> bean.setLazyInit(true))
        .run(context -> {
          context.getBean(Selaras.class).send("mails", List.of(new Mail("ann")));
          assertThat(Inbox.GOT.poll(BOUND_SECONDS, TimeUnit.SECONDS))
              .isEqualTo(List.of(new Mail("ann")));
        });
  }

  @Test
  void beanThatIsCreatedAfterTheStart_getsMessages_alsoAfterARestart() {
    application.run(context -> {
      Ledger late = context.getAutowireCapableBeanFactory().createBean(Ledger.class);
      context.getBean(Selaras.class).send("mails", new Mail("ann"));
      assertThat(late.got.poll(BOUND_SECONDS, TimeUnit.SECONDS)).isNotNull();
      context.getSourceApplicationContext().stop();
      context.getSourceApplicationContext().start();
      context.getBean(Selaras.class).send("mails", new Mail("bob"));
      assertThat(late.got.poll(4 * BOUND_SECONDS, TimeUnit.SECONDS)).isNotNull();
    });
  }

  @Test
  void disabledWorkers_getNothing() {
    application
        .withBean(Mailer.class)
        .withPropertyValues("selaras.workers.enabled=false")
        .run(context -> assertThat(context.getBean(WorkerMethods.class).isRunning()).isFalse());
  }

  @Test
  void methodThatCannotHandleMessages_stopsTheStart() {
    application
        .withBean(Wrong.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("needs one parameter, the message"));
  }

  static class Exporter {
    final BlockingQueue<Mail> got = new LinkedBlockingQueue<>();

    @QueueWorker(queue = "export", topic = "${topic:mails}", filter = "country <> 'ID'")
    void export(Mail mail) {
      got.add(mail);
    }
  }

  @Test
  void method_withATopic_getsTheMessagesThatMatchItsFilter() {
    application
        .withBean(Exporter.class)
        .run(context -> {
          Selaras selaras = context.getBean(Selaras.class);
          selaras.publish(
              "mails", new Mail("ann"), SendOptions.defaults().withProperty("country", "ID"));
          selaras.publish(
              "mails", new Mail("bob"), SendOptions.defaults().withProperty("country", "DE"));
          assertThat(context.getBean(Exporter.class).got.poll(BOUND_SECONDS, TimeUnit.SECONDS))
              .isEqualTo(new Mail("bob"));
        });
  }
}
