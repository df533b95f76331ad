package selaras.spring.outbox;

import io.micrometer.core.instrument.binder.MeterBinder;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import selaras.client.Selaras;
import selaras.client.micrometer.OutboxMetrics;
import selaras.client.outbox.Outbox;

/** Configures an {@link Outbox} for an application with a database. */
@AutoConfiguration(
    afterName = {
      "selaras.spring.SelarasAutoConfiguration",
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration"
    })
@ConditionalOnClass(DataSourceTransactionManager.class)
public class SelarasOutboxAutoConfiguration {
  /** Lazy, so that the database of an application that does not inject it is never touched. */
  @Bean
  @Lazy
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(DataSource.class)
  Outbox selarasOutbox(Selaras selaras, DataSource database) {
    return SpringOutbox.start(selaras, database);
  }

  @Bean
  static StartedOutboxes selarasStartedOutboxes() {
    return new StartedOutboxes();
  }

  @Bean
  static StartupHold selarasOutboxStartupHold(ApplicationContext context) {
    return new StartupHold(context);
  }

  @Bean
  static EndedTransactions selarasEndedTransactions() {
    return new EndedTransactions();
  }

  /** For applications with JMS listeners. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.springframework.jms.core.JmsTemplate",
        "jakarta.jms.Topic",
        "selaras.jms.SelarasConnectionFactory"
      })
  @ConditionalOnBean(DataSource.class)
  static class Jms {
    @Bean
    DurableListenerHold selarasOutboxDurableListenerHold(ApplicationContext context) {
      return new DurableListenerHold(context);
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  @ConditionalOnBean(DataSource.class)
  static class Metrics {
    @Bean
    @ConditionalOnMissingBean(name = "selarasOutboxMetrics")
    MeterBinder selarasOutboxMetrics(StartedOutboxes outboxes) {
      return registry ->
          outboxes.subscribe((name, outbox) -> new OutboxMetrics(outbox, name).bindTo(registry));
    }
  }

  /** For applications with the health checks of Spring Boot. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
  @ConditionalOnBean(DataSource.class)
  static class Health {
    @Bean
    @ConditionalOnMissingBean(name = "selarasOutboxHealthIndicator")
    @ConditionalOnEnabledHealthIndicator("selaras-outbox")
    HealthIndicator selarasOutboxHealthIndicator(StartedOutboxes outboxes) {
      return new OutboxHealthIndicator(outboxes);
    }
  }
}
