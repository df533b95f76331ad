package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.ConnectionFactory;
import java.io.File;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.opentest4j.ValueWrapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jms.XAConnectionFactoryWrapper;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.core.JmsClient;
import org.springframework.jms.core.JmsTemplate;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;

final class SelarasJmsAutoConfigurationTest {
  private final ApplicationContextRunner springJmsAlone =
      new ApplicationContextRunner()
          .withBean(Selaras.class, () -> new InMemoryCluster().connect())
          .withConfiguration(
              AutoConfigurations.of(
                  SelarasAutoConfiguration.class, SelarasJmsAutoConfiguration.class));

  private final ApplicationContextRunner application =
      springJmsAlone.withConfiguration(AutoConfigurations.of(JmsAutoConfiguration.class));

  static class FailsOnce {
    final AtomicInteger calls = new AtomicInteger();
    final CompletableFuture<String> received = new CompletableFuture<>();

    @JmsListener(destination = "mails")
    void deliver(String mail) {
      if (calls.incrementAndGet() == 1) {
        throw new IllegalStateException("fails on purpose");
      }
      received.complete(mail);
    }
  }

  @Test
  void springJmsAlone_getsATemplateAClientAndTransactedListeners() {
    springJmsAlone
        .withClassLoader(new FilteredClassLoader("org.springframework.boot.jms"))
        .withUserConfiguration(FailsOnce.class)
        .run(context -> {
          assertThat(context).hasSingleBean(JmsTemplate.class);
          context.getBean(JmsClient.class).destination("mails").send("hello");
          assertThat(context.getBean(FailsOnce.class).received.get(60, TimeUnit.SECONDS))
              .isEqualTo("hello");
        });
  }

  @Test
  void applicationWithoutSpringJms_getsNoFactory() {
    springJmsAlone
        .withClassLoader(
            new FilteredClassLoader("org.springframework.jms", "org.springframework.boot.jms"))
        .run(
            context -> assertThat(context).hasNotFailed().doesNotHaveBean(ConnectionFactory.class));
  }

  @Test
  void property_turnsItOff() {
    application
        .withPropertyValues("selaras.jms.enabled=false")
        .run(
            context -> assertThat(context).hasNotFailed().doesNotHaveBean(ConnectionFactory.class));
  }

  /** Its name comes after that of the starter's configuration, by which Spring would order them. */
  @AutoConfiguration(before = JmsAutoConfiguration.class)
  static class OtherProvider {
    @Bean
    @ConditionalOnMissingBean
    ConnectionFactory otherFactory() {
      return new SingleConnectionFactory(new UserCredentialsConnectionFactoryAdapter());
    }
  }

  @Test
  void factoryOfAnotherProvider_wins() {
    application
        .withConfiguration(AutoConfigurations.of(OtherProvider.class))
        .run(context ->
            assertThat(context).hasSingleBean(ConnectionFactory.class).hasBean("otherFactory"));
  }

  @Test
  void transactionManager_getsToWrapTheFactory() {
    application
        .withBean(
            XAConnectionFactoryWrapper.class,
            () -> factory -> new SingleConnectionFactory((ConnectionFactory) factory))
        .run(context ->
            assertThat(context)
                .getBean(ConnectionFactory.class)
                .isInstanceOf(SingleConnectionFactory.class));
  }

  @AutoConfigurationPackage(basePackages = "org.opentest4j.shop")
  static class ShopOfThatOrganization {}

  @Test
  void objects_mayBeOfTheApplicationsOrganizationOrNamedInTheProperty() {
    Object inAJar = ValueWrapper.create("x");
    application.run(context ->
        assertThatThrownBy(() -> echo(context.getBean(JmsTemplate.class), inAJar))
            .hasMessageContaining("allowedClasses"));
    application
        .withUserConfiguration(ShopOfThatOrganization.class)
        .withPropertyValues("selaras.jms.allowed-classes=a.B,java.io.File")
        .run(context -> {
          JmsTemplate jms = context.getBean(JmsTemplate.class);
          assertThat(echo(jms, inAJar)).hasSameClassAs(inAJar);
          assertThat(echo(jms, new File("x"))).isEqualTo(new File("x"));
        });
  }

  private static Object echo(JmsTemplate jms, Object object) {
    jms.setReceiveTimeout(60_000);
    jms.convertAndSend("objects", object);
    return jms.receiveAndConvert("objects");
  }
}
