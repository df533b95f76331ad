package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.exceptions.JobFailedException;
import selaras.client.queue.RejectException;
import selaras.testing.Eventually;

/** Tests the retries and the time limit that a worker declares, and the log of its failures. */
@Isolated("changes the client's logger")
final class WorkerRetriesTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, new InMemoryCluster()::connect)
          .withBean(Workers.class);

  static class Workers {
    @QueueWorker(
        queue = "slow",
        maxDeliveries = "${attempts:2}",
        retryDelay = "${delay:10ms}",
        timeLimit = "100ms")
    void hang(String card) throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @QueueWorker(queue = "${other:cards}", maxDeliveries = "3")
    CompletableFuture<String> charge(String card) {
      return CompletableFuture.failedFuture(new RejectException("declined"));
    }

    @QueueWorker(queue = "nightly")
    @ScheduledMessage(cron = "-")
    String tidy() {
      return "tidied";
    }
  }

  @ParameterizedTest
  @CsvSource({"slow, time limit of 100 ms, 2", "cards, declined, 1"})
  void job_failsAsDeclared_andEachAttemptIsLogged(String queue, String error, int attempts) {
    List<LogRecord> lines = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger("selaras.client");
    Level usual = log.getLevel();
    log.setLevel(Level.WARNING);
    log.setFilter(line -> !lines.add(line));
    try {
      application.run(context -> {
        var job = context.getBean(Selaras.class).submit(queue, "card");
        assertThatThrownBy(() -> job.result(String.class, WAIT))
            .isInstanceOf(JobFailedException.class)
            .hasMessageContaining(error);
        // the cluster enforces the time limit too, so the job can fail before its handler ends
        Predicate<LogRecord> isOfJob = line -> line.getMessage().contains("job " + job.id());
        Eventually.holds("logged", WAIT, () -> lines.stream().filter(isOfJob).count() >= attempts);
        assertThat(lines)
            .filteredOn(isOfJob)
            .hasSize(attempts)
            .allMatch(line -> line.getThrown() != null);
      });
    } finally {
      log.setFilter(null);
      log.setLevel(usual);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "attempts=many, invalid declaration",
    "attempts=0, max_deliveries",
    "delay=soon, invalid declaration",
    "other=slow, would overwrite"
  })
  void wrongSetting_failsTheStart(String property, String cause) {
    application
        .withPropertyValues(property)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(cause));
  }

  @Test
  void scheduledWorker_needsNoParameter() {
    application.run(context -> {
      var job = context.getBean(Selaras.class).submit("nightly", 1);
      assertThat(job.result(String.class, WAIT)).isEqualTo("tidied");
    });
  }
}
