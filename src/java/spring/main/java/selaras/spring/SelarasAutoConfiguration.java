package selaras.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;
import selaras.client.JsonFormat;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.micrometer.LocalCacheMetrics;
import selaras.client.shedlock.SelarasLockProvider;
import selaras.spring.context.InterceptorBeans;
import selaras.spring.context.SelarasContextProperties;
import selaras.spring.outbox.PlainSendWarning;
import tools.jackson.databind.json.JsonMapper;

/**
 * Configures a client and what connects it to Spring. An application replaces a bean by defining
 * its own, for example a {@link Selaras} of an in-memory cluster in a test.
 */
@AutoConfiguration(
    afterName = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
    beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@EnableConfigurationProperties({SelarasProperties.class, SelarasContextProperties.class})
public class SelarasAutoConfiguration {
  /** Creates the options of the client from the properties. */
  @Bean
  @ConditionalOnMissingBean
  Options selarasOptions(SelarasProperties properties, ObjectProvider<JsonFormat> json) {
    Options options = properties.options();
    return json.stream().findFirst().map(options::withJson).orElse(options);
  }

  /** Creates the client, which is closed after all other beans. */
  @Bean
  @ConditionalOnMissingBean
  Selaras selaras(SelarasProperties properties, Options options) {
    return Selaras.connect(String.join(",", properties.nodes()), options);
  }

  /** Creates the post-processor that closes the clients last. */
  @Bean
  static ClientShutdown selarasClientShutdown(ConfigurableListableBeanFactory beans) {
    return new ClientShutdown(beans);
  }

  /** Creates the bean that stops the clients' workers before other beans are destroyed. */
  @Bean
  ListenerShutdown selarasListenerShutdown(
      ConfigurableApplicationContext context,
      ClientShutdown clients,
      SelarasProperties properties) {
    return new ListenerShutdown(context, clients, properties.workers().stopTimeout());
  }

  /** Creates the registrar that starts and stops the methods with {@link QueueWorker}. */
  @Bean
  static WorkerMethods selarasWorkerMethods(ConfigurableListableBeanFactory beans) {
    return new WorkerMethods(beans);
  }

  /** Creates the post-processor that connects the cache to transactions and annotations. */
  @Bean
  static CacheSetup selarasCacheSetup(ConfigurableListableBeanFactory beans) {
    return new CacheSetup(beans);
  }

  /** Creates the post-processor that adds the interceptors to the clients. */
  @Bean
  static InterceptorBeans selarasInterceptorBeans(ConfigurableListableBeanFactory beans) {
    return new InterceptorBeans(beans);
  }

  /** For applications with Jackson: messages and cached values are written by their own mapper. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JsonMapper.class)
  static class Json {
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(JsonMapper.class)
    JsonFormat selarasJson(JsonMapper mapper) {
      return new MapperFormat(mapper);
    }
  }

  /** For applications with ShedLock. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(LockProvider.class)
  static class ScheduledTasks {
    @Bean
    @ConditionalOnMissingBean
    LockProvider selarasLockProvider(Selaras selaras) {
      return new SelarasLockProvider(selaras);
    }
  }

  /** For applications that cache values in the cluster, which takes a time to live. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty("selaras.cache.time-to-live")
  @ConditionalOnExpression("!'${spring.cache.type:}'.equalsIgnoreCase('none')")
  @ConditionalOnMissingBean(CacheManager.class)
  static class Caches {
    @Bean
    SelarasCacheManager selarasCacheManager(Selaras selaras, SelarasProperties properties) {
      return new SelarasCacheManager(selaras, properties.cache().timeToLive());
    }

    /** Exists only during the ahead-of-time processing. */
    @Bean
    static CacheHints selarasCacheHints() {
      return new CacheHints();
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class Metrics {
    @Bean
    @ConditionalOnMissingBean(name = "selarasLocalCacheMetrics")
    MeterBinder selarasLocalCacheMetrics(ObjectProvider<Selaras> client) {
      // the keys that Spring Boot gives the meters of its caches, since Prometheus needs the same
      Tags tags = Tags.of("cache.manager", "selaras", "name", "selaras");
      return registry ->
          client.ifUnique(its -> {
            new LocalCacheMetrics(its, "selaras", tags).bindTo(registry);
            Gauge.builder("selaras.cache.evictions.pending", its, Selaras::pendingEvictions)
                .description("Evictions that are being retried in the background")
                .register(registry);
          });
    }
  }

  /** For applications with Spring Integration. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(LockRegistry.class)
  static class Integration {
    @Bean
    @ConditionalOnMissingBean(LockRegistry.class)
    SelarasLockRegistry selarasLockRegistry(Selaras selaras) {
      return new SelarasLockRegistry(selaras);
    }
  }

  /** For applications with database transactions, whether or not they configure an outbox. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.jdbc.datasource.DataSourceTransactionManager")
  static class Transactions {
    @Bean
    static PlainSendWarning selarasPlainSendWarning() {
      return new PlainSendWarning();
    }
  }

  /** For applications with the health checks of Spring Boot. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
  static class Health {
    @Bean
    @ConditionalOnMissingBean(name = "selarasHealthIndicator")
    @ConditionalOnEnabledHealthIndicator("selaras")
    HealthIndicator selarasHealthIndicator(
        Selaras selaras, WorkerMethods workers, SelarasProperties properties) {
      return new SelarasHealthIndicator(selaras, workers, properties.health().requireCluster());
    }
  }
}
