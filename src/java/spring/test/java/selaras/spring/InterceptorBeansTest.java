package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.annotation.Order;
import selaras.client.InMemoryCluster;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.queue.MessageInterceptor;
import selaras.client.queue.RejectException;
import selaras.testing.Listening;

final class InterceptorBeansTest {
  static class Jobs {
    @QueueWorker(queue = "jobs")
    String describeMdc(String key) {
      MDC.put(key, "own");
      return new TreeMap<>(MDC.getCopyOfContextMap()).toString();
    }
  }

  static class FailingJobs {
    @QueueWorker(queue = "failing")
    void reject(String reason) {
      throw new RejectException(reason);
    }
  }

  @Order(1)
  record Outer(Selaras dependency) implements MessageInterceptor {
    @Override
    public Map<String, ?> onSend(String destination) {
      return Map.of("to", destination);
    }

    @Override
    public void around(Delivery delivery) throws Exception {
      MDC.put("path", delivery.properties().get("to") + " outer");
      delivery.proceed();
    }
  }

  @Order(2)
  record Inner() implements MessageInterceptor {
    @Override
    public void around(Delivery delivery) throws Exception {
      MDC.put("path", MDC.get("path") + " inner");
      delivery.proceed();
    }
  }

  @AutoClose private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Selaras selaras =
      new InMemoryCluster().connect(Options.defaults().withWorkers(thread));
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
          .withBean(Selaras.class, () -> selaras)
          .withBean(Jobs.class);

  @AfterEach
  void clearMdc() {
    MDC.clear();
  }

  @Test
  void configuredMdcKeys_reachTheirJob_andNotTheNextOnItsThread() {
    application
        .withPropertyValues("selaras.context.mdc-keys=tenant,request")
        .run(context -> {
          MDC.setContextMap(Map.of("tenant", "acme", "secret", "stays"));
          assertThat(mdcOfJob("first")).isEqualTo("{first=own, tenant=acme}");

          MDC.clear();
          assertThat(mdcOfJob("second")).isEqualTo("{second=own}");
        });
  }

  @Test
  void failure_isLoggedWithTheMdcOfItsJob() {
    List<String> lines = new CopyOnWriteArrayList<>();
    var log = new Listening("selaras.client", line -> lines.add(MDC.get("request") + ": " + line));
    try {
      application
          .withBean(FailingJobs.class)
          .withPropertyValues("selaras.context.mdc-keys=request")
          .run(context -> {
            MDC.put("request", "r-17");
            selaras.submit("failing", "no stock").await(Duration.ofMinutes(1));
          });
    } finally {
      log.close();
    }

    assertThat(lines)
        .filteredOn(it -> it.contains("no stock"))
        .singleElement()
        .asString()
        .startsWith("r-17");
  }

  @Test
  void beans_applyInTheirOrder_andMayDependOnTheClient() {
    application
        .withBean(Inner.class)
        .withBean(Outer.class)
        .run(context -> assertThat(mdcOfJob("job")).isEqualTo("{job=own, path=jobs outer inner}"));
  }

  private String mdcOfJob(String key) {
    return selaras.submit("jobs", key).result(String.class, Duration.ofMinutes(1));
  }
}
