package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.support.locks.LockRegistry;
import selaras.client.InMemoryCluster;
import selaras.client.JsonFormat;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.shedlock.SelarasLockProvider;
import selaras.spring.context.SelarasContextProperties;
import selaras.spring.outbox.SelarasOutboxAutoConfiguration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class SelarasAutoConfigurationTest {
  private static final Path RESOURCES = Path.of("src/java/spring/main/resources/META-INF");

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  SelarasAutoConfiguration.class, JacksonAutoConfiguration.class));

  @Test
  void application_getsWhatItsLibrariesNeed() {
    application.run(context ->
        assertThat(context)
            .hasSingleBean(Selaras.class)
            .hasSingleBean(SelarasLockRegistry.class)
            .hasSingleBean(SelarasLockProvider.class)
            .hasBean("selarasHealthIndicator"));
  }

  @Test
  void applicationWithoutOtherLibraries_getsTheClient() {
    application
        .withClassLoader(
            new FilteredClassLoader(
                LockProvider.class,
                LockRegistry.class,
                JsonMapper.class,
                org.springframework.boot.health.contributor.HealthIndicator.class))
        .run(context -> assertThat(context).hasSingleBean(Selaras.class).hasNotFailed());
  }

  @Test
  void properties_reachTheClient() {
    application
        .withPropertyValues(
            "selaras.nodes=http://a:1,http://b:2", "selaras.lease=1m", "selaras.name=shop")
        .run(context -> {
          SelarasProperties properties = context.getBean(SelarasProperties.class);
          assertThat(properties.nodes()).containsExactly("http://a:1", "http://b:2");
          assertThat(properties.lease()).isEqualTo(Duration.ofMinutes(1));
          assertThat(properties.name()).isEqualTo("shop");
          assertThat(properties.workers().stopTimeout()).isEqualTo(Duration.ofSeconds(30));
        });
  }

  @Test
  void wrongValue_stopsTheApplicationWithItsReason() {
    application
        .withPropertyValues("selaras.lease=1ms")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessage("lease: PT0.001S; at least PT0.1S"));
  }

  @Test
  void ownClient_replacesTheConfiguredOne() {
    Selaras own = new InMemoryCluster().connect();
    application
        .withBean(Selaras.class, () -> own)
        .run(context -> assertThat(context).getBean(Selaras.class).isSameAs(own));
  }

  record Seat(int row, Duration free) {}

  @Test
  void json_isWrittenByTheMapperOfTheApplication() {
    application
        .withPropertyValues("spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE")
        .run(context -> {
          JsonFormat json = context.getBean(JsonFormat.class);
          Seat seat = new Seat(7, Duration.ofSeconds(90));
          assertThat(json.write(seat)).contains("\"Row\":7");
          assertThat(json.read(json.write(seat), Seat.class)).isEqualTo(seat);
        });
  }

  record Ship(String order, boolean express) {}

  private static Ship readOldPayload(Selaras selaras) {
    selaras.values().put("old", Map.of("order", "1"), Duration.ofHours(1));
    return selaras.values().get("old", Ship.class).value().orElseThrow();
  }

  @Test
  void testClient_readsLikeProduction_unlessItHasItsOwnOptions() {
    InMemoryCluster cluster = new InMemoryCluster();
    var strict =
        application.withPropertyValues(
            "spring.jackson.deserialization.fail-on-missing-creator-properties=true");
    strict
        .withBean(Selaras.class, () -> cluster.connect())
        .run(context ->
            assertThatThrownBy(() -> readOldPayload(context.getBean(Selaras.class)))
                .hasMessageContaining("express"));
    strict
        .withBean(Selaras.class, () -> cluster.connect(Options.defaults()))
        .run(context ->
            assertThat(readOldPayload(context.getBean(Selaras.class)))
                .isEqualTo(new Ship("1", false)));
  }

  @Test
  void metadata_describesAllProperties() throws Exception {
    Set<String> described = new HashSet<>();
    JsonNode file =
        JsonMapper.shared()
            .readTree(Files.readString(RESOURCES.resolve("spring-configuration-metadata.json")));
    for (JsonNode property : file.get("properties")) {
      described.add(property.get("name").asString());
    }
    Set<String> existing = names("selaras", SelarasProperties.class);
    existing.addAll(names("selaras.jms", SelarasJmsProperties.class));
    existing.addAll(names("selaras.context", SelarasContextProperties.class));
    assertThat(described).isEqualTo(existing).allMatch(ConfigurationPropertyName::isValid);
  }

  private static Set<String> names(String prefix, Class<?> type) {
    Set<String> names = new HashSet<>();
    for (var component : type.getRecordComponents()) {
      String dashed = component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
      String name = prefix + "." + dashed;
      if (component.getType().isRecord()) {
        names.addAll(names(name, component.getType()));
      } else {
        names.add(name);
      }
    }
    return names;
  }

  @Test
  void configuration_isRegistered() throws Exception {
    assertThat(
            Files.readString(
                    RESOURCES.resolve(
                        "spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports"))
                .lines())
        .containsExactly(
            SelarasAutoConfiguration.class.getName(),
            SelarasJmsAutoConfiguration.class.getName(),
            SelarasOutboxAutoConfiguration.class.getName());
  }
}
