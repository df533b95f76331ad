package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import selaras.connector.config.ServerConfig;
import selaras.testing.Listening;

/**
 * Where the adapter finds its cluster. This JVM has the API of MicroProfile Config, but no more.
 */
@Isolated
final class ServerConfigTest {
  private static final Map<String, String> SECURED =
      Map.of(
          "selaras.nodes", "https://a:1, https://b:1",
          "selaras.token", "secret",
          "selaras.authority", "ca.pem");

  private final QueueResourceAdapter adapter = new QueueResourceAdapter();
  private final QueueActivationSpec bean = new QueueActivationSpec();

  @Test
  void bean_usesTheSystemProperties_afterThoseOfTheAdapter() throws Exception {
    bean.setResourceAdapter(adapter);
    SECURED.forEach(System::setProperty);
    try {
      assertThat(bean.nodesOrDefault()).isEqualTo("https://a:1, https://b:1");
    } finally {
      SECURED.keySet().forEach(System::clearProperty);
    }
    assertThat(bean.tokenOrDefault()).contains("secret");
    assertThat(bean.authorityOrDefault()).contains("ca.pem");

    adapter.setNodes("https://b:1");
    adapter.setToken("own");
    assertThat(bean.nodesOrDefault()).isEqualTo("https://b:1");
    assertThat(bean.tokenOrDefault()).contains("own");
    assertThat(bean.authorityOrDefault()).contains("ca.pem");
  }

  @Test
  void credentials_areNotUsedForAnotherCluster() {
    var config = new ServerConfig(key -> Optional.of(SECURED.get(key)));

    assertThat(config.tokenFor("https://c:1", Optional.empty())).isEmpty();
    assertThat(config.authorityFor("https://c:1", Optional.empty())).isEmpty();
  }

  @Test
  void credentialsWithoutNodes_areOnlyForThoseOfTheAdapter() {
    var config =
        new ServerConfig(key -> Optional.of("secret").filter(any -> key.endsWith("token")));
    Optional<String> own = Optional.of("https://a:1");

    assertThat(config.tokenFor("https://a:1", own)).contains("secret");
    assertThat(config.tokenFor("https://c:1", own)).isEmpty();
    assertThat(config.tokenFor("https://c:1", Optional.empty())).isEmpty();
  }

  @Test
  void localNodes_areWarnedOfOnce_whenTheyAreUsed() {
    List<String> warnings = new CopyOnWriteArrayList<>();
    var log = new Listening(ServerConfig.class, warnings::add);
    try {
      var config = new ServerConfig(key -> Optional.empty());
      new ServerConfig(key -> Optional.of(SECURED.get(key))).nodes();
      assertThat(warnings).isEmpty();

      assertThat(config.nodes()).contains("127.0.0.1:8001").isEqualTo(config.nodes());
    } finally {
      log.close();
    }
    assertThat(warnings).singleElement().asString().contains("8001", "selaras.nodes");
  }
}
