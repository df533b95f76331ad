package selaras.client.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigBuilder;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.health.Readiness;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import selaras.client.InMemoryCluster;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.exceptions.JobTimeoutException;
import selaras.connector.InMemoryQueues;
import selaras.connector.QueueConnectionFactory;
import selaras.connector.QueueInjection;
import selaras.testing.Eventually;

/** Tests applications whose configuration does not have the addresses of the nodes. */
class ClientExtensionTest {
  private static final Logger WELD = Logger.getLogger("org.jboss.weld");
  private static final Logger JOBS = Logger.getLogger(OnOneNode.class.getName());

  private static final Map<String, Object> PROPERTIES = new ConcurrentHashMap<>();

  /** A configuration that is empty unless a test sets a property. */
  private static final class TestConfig extends ConfigProviderResolver {
    @Override
    public Config getConfig() {
      return (Config)
          Proxy.newProxyInstance(
              Config.class.getClassLoader(),
              new Class<?>[] {Config.class},
              (config, method, name) -> Optional.ofNullable(PROPERTIES.get((String) name[0])));
    }

    @Override
    public Config getConfig(ClassLoader loader) {
      return getConfig();
    }

    @Override
    public ConfigBuilder getBuilder() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void registerConfig(Config config, ClassLoader loader) {}

    @Override
    public void releaseConfig(Config config) {}
  }

  @BeforeAll
  static void configure() {
    WELD.setLevel(Level.OFF);
    JOBS.setLevel(Level.OFF);
    ConfigProviderResolver.setInstance(new TestConfig());
  }

  @AfterAll
  static void restore() {
    ConfigProviderResolver.setInstance(null);
    WELD.setLevel(null);
    JOBS.setLevel(null);
  }

  private static SeContainer deploy(Class<?>... beans) {
    return SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new ClientExtension(), new QueueInjection())
        .addBeanClasses(
            LockedInterceptor.class,
            LockedTransactionInterceptor.class,
            OnOneNodeInterceptor.class,
            OnOneNodeTransactionInterceptor.class)
        .addBeanClasses(beans)
        .initialize();
  }

  @ApplicationScoped
  static class Injected {
    @Inject Selaras selaras;
  }

  @ApplicationScoped
  static class Sender {
    @Inject QueueConnectionFactory queues;

    void send() {
      queues.send("orders", "1");
    }
  }

  @ApplicationScoped
  static class OwnQueues {
    @Produces @Singleton InMemoryQueues queues = new InMemoryQueues();
  }

  @ApplicationScoped
  static class Plain {}

  @ApplicationScoped
  static class Hidden {
    @SuppressWarnings("UnusedMethod") // only the extension sees it
    @Locked("x")
    private void work() {}
  }

  @ApplicationScoped
  static class OwnClient {
    @Produces
    @Singleton
    Selaras connect() {
      return new InMemoryCluster().connect();
    }
  }

  @ApplicationScoped
  static class Unreachable {
    @Produces
    @Singleton
    Selaras connect() {
      return Selaras.connect(
          "http://127.0.0.1:1", Options.defaults().withTimeout(Duration.ofMillis(100)));
    }

    void close(@Disposes Selaras client) {
      client.close();
    }
  }

  @ApplicationScoped
  static class Outer {
    @Inject Inner inner;

    @Locked(value = "x", atMost = "PT0.1S")
    int work() {
      return inner.work();
    }
  }

  @ApplicationScoped
  static class Inner {
    @Locked(value = "x", atMost = "PT0.1S")
    int work() {
      return 7;
    }
  }

  @ApplicationScoped
  static class Job {
    int runs;

    @OnOneNode(atLeast = "PT1S")
    void run() {
      runs++;
    }

    int runs() {
      return runs;
    }
  }

  @Test
  void clientInjected_noAddress_refusedWithTheKey() {
    assertThatThrownBy(() -> deploy(Injected.class))
        .hasStackTraceContaining("Injected")
        .hasStackTraceContaining("selaras.nodes");
  }

  @Test
  void queuesInjected_noName_refusedWithTheKey() {
    assertThatThrownBy(() -> deploy(Sender.class))
        .hasStackTraceContaining("Sender")
        .hasStackTraceContaining("selaras.queues");
  }

  @Test
  void queuesInjected_ownProducer_isUsed() {
    try (SeContainer application = deploy(Sender.class, OwnQueues.class)) {
      application.select(Sender.class).get().send();
      assertThat(application.select(InMemoryQueues.class).get().messages("orders")).hasSize(1);
    }
  }

  @Test
  void clientNotInjected_noAddress_deployed() {
    try (SeContainer application = deploy(Plain.class)) {
      assertThat(application.select(Plain.class).isResolvable()).isTrue();
    }
  }

  @Test
  void ownProducer_isUsed() {
    try (SeContainer application = deploy(Injected.class, OwnClient.class)) {
      Eventually.holds("the client works", application.select(Selaras.class).get()::isReachable);
    }
  }

  @Test
  void lockedMethod_private_refused() {
    assertThatThrownBy(() -> deploy(OwnClient.class, Hidden.class))
        .hasStackTraceContaining("Hidden.work()");
  }

  @Test
  void lockedMethod_calledUnderTheSameLock_sharesIt() {
    try (SeContainer application = deploy(OwnClient.class, Outer.class, Inner.class)) {
      assertThat(application.select(Outer.class).get().work()).isEqualTo(7);
    }
  }

  @Test
  void readiness_noNodeResponds_isUpOnlyIfTheClusterIsOptional() {
    try (SeContainer application = deploy(Unreachable.class, ServiceCheck.class)) {
      ServiceCheck check = application.select(ServiceCheck.class, Readiness.Literal.INSTANCE).get();
      assertThat(check.isUp()).isFalse();
      PROPERTIES.put("selaras.health.require-cluster", false);
      assertThat(check.isUp()).isTrue();
    } finally {
      PROPERTIES.clear();
    }
  }

  @Test
  void job_noNodeResponds_isSkipped() {
    try (SeContainer application = deploy(Unreachable.class, Job.class)) {
      Job job = application.select(Job.class).get();
      job.run();
      assertThat(job.runs()).isZero();
    }
  }

  @Test
  void ownProducer_workersStopWithTheApplication() {
    Selaras client;
    try (SeContainer application = deploy(OwnClient.class)) {
      client = application.select(Selaras.class).get();
      client.listen("orders", 1, String.class, order -> {});
    }
    try (client) {
      var job = client.submit("orders", "late");
      assertThatThrownBy(() -> job.await(Duration.ofMillis(300)))
          .isInstanceOf(JobTimeoutException.class);
    }
  }
}
