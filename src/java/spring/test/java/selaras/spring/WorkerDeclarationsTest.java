package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.testing.Eventually;

/** Tests the pace and the schedule beside a worker. A real schedule needs a real cluster. */
final class WorkerDeclarationsTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, new InMemoryCluster()::connect);

  static class Mailer {
    final List<String> sent = new CopyOnWriteArrayList<>();

    @QueueWorker(queue = "mails")
    @Paced(keyRate = "${rate:1/h}")
    @ScheduledMessage(cron = "${cron:-}", zone = "${zone:UTC}")
    void send(String mail) {
      sent.add(mail);
    }
  }

  static class SecondMailer {
    @QueueWorker(queue = "mails")
    @Paced(keyRate = "1/h")
    @ScheduledMessage(cron = "${second:-}")
    void send(String mail) {}
  }

  static class JobMailer {
    @QueueWorker(queue = "mails")
    @ScheduledMessage(cron = "@daily", job = true)
    void send(String mail) {}
  }

  static class WithoutWorker {
    @Paced(rate = "1/s")
    void send() {}
  }

  @Test
  void pace_holdsBeforeTheFirstMessage_andADashDeclaresNoSchedule() {
    application
        .withBean(Mailer.class)
        .run(context -> {
          context
              .getBean(Selaras.class)
              .sendAll(
                  "mails",
                  List.of("a1", "a2", "b1"),
                  mail -> SendOptions.defaults().withKey(mail.substring(0, 1)));
          List<String> sent = context.getBean(Mailer.class).sent;
          Eventually.holds("the other key is handled", () -> sent.contains("b1"));
          assertThat(sent).containsExactly("a1", "b1");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "rate=often, keyRate: \"often\" is no rate",
    "cron=, cron or every is required",
    "zone=Europe/Bonn, Europe/Bonn",
    "cron=@daily, schedule: is not supported by the in-memory cluster"
  })
  void wrongDeclaration_failsTheStart(String property, String cause) {
    application
        .withBean(Mailer.class)
        .withPropertyValues("cron=@hourly", property)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(cause));
  }

  @Test
  void twoDeclarations_failTheStart_onlyIfTheyDiffer() {
    var both = application.withBean(Mailer.class).withBean(SecondMailer.class);

    both.run(context -> assertThat(context).hasNotFailed());
    for (var differing :
        List.of(
            application
                .withBean(Mailer.class)
                .withBean(JobMailer.class)
                .withPropertyValues("cron=@daily"),
            both.withPropertyValues("rate=2/h"),
            both.withPropertyValues("cron=@daily", "second=@hourly"))) {
      differing.run(
          context -> assertThat(context).getFailure().hasStackTraceContaining("would overwrite"));
    }
  }

  @Test
  void declaration_withoutAWorker_failsTheStart() {
    application
        .withBean(WithoutWorker.class)
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("needs @QueueWorker"));
  }
}
