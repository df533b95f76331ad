package selaras.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import selaras.ManualPage;
import selaras.testing.Processes;

/** Checks what the chart renders, which needs Helm but no cluster. */
final class HelmChartTest {
  private static final String CHART = "docker/helm/selaras";
  private static final String TEMPLATE = "helm template jobs " + CHART;
  private static final Path SETTINGS =
      Path.of("src/server/main/resources/META-INF/microprofile-config.properties");

  @BeforeAll
  static void needsHelm() {
    assumeTrue(Processes.onPath("helm").isPresent(), "Helm is missing");
  }

  @Test
  void manifest_isTheOutputOfTheChart() throws Exception {
    assertThat(Path.of("docker/kubernetes.yaml"))
        .as("run docker/manifest.sh >docker/kubernetes.yaml")
        .hasContent(run("docker/manifest.sh 2>/dev/null"));
  }

  @Test
  void version_isThatOfTheProject() throws Exception {
    String version =
        Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*<revision>(.+?)<.*", "$1");
    assertThat(Files.readAllLines(Path.of(CHART, "Chart.yaml")))
        .contains("version: " + version, "appVersion: " + version);
  }

  @Test
  void valuesOfTheManual_passTheLinter_andIncludeAllAlerts(@TempDir Path dir) throws Exception {
    String example = ManualPage.of("docs/operating/kubernetes.md").code("registry.example.com");
    String values = " -f '" + Files.writeString(dir.resolve("values.yaml"), example) + "'";
    Object alerts = new Yaml().load(Files.readString(Path.of("docker/prometheus/alerts.yml")));

    String output = run(TEMPLATE + values + " 2>/dev/null");

    assertThat(run("helm lint --strict " + CHART + values)).contains(" 0 chart(s) failed");
    assertThat(output).contains("replacement: selaras-jobs}", "scheme: https", "minDomains: 3");
    assertThat(new Yaml().loadAll(output))
        .anyMatch(object -> alerts.equals(((Map<?, ?>) object).get("spec")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bucket.url=https://b,bucket.prefix=p/,bucket.secret=s,bucket.region=r,tls.secret=t | PAGES_S3_URL | https://b
          redis.external.clusterNodes={a:1,b:2},redis.external.user=u | REDIS_CLUSTER_NODES | a:1,b:2
          redis.external.sentinelNodes={a:1},redis.external.sentinelMaster=m | REDIS_SENTINEL_MASTER | m
          heap=256m,settings.java\\.opts=-Xss1m | JAVA_OPTS | -Xmx256m -Xss1m
          tls.secret=t,settings.api\\.tls\\.required=false | API_TLS_REQUIRED | false
          """)
  void values_becomeSettingsThatExist(String values, String name, String value) throws Exception {
    String output = run(TEMPLATE + " --skip-tests --set '" + values + "'");

    assertThat(output).contains("{name: %s, value: \"%s\"}".formatted(name, value));
    String known = Files.readString(SETTINGS).toUpperCase(Locale.ROOT).replace('.', '_');
    assertThat(
            Pattern.compile("name: (\\w+), value").matcher(output).results().map(it -> it.group(1)))
        .filteredOn(it -> !List.of("JAVA_OPTS", "LOG_FORMAT", "REDIS_OWN_CONFIG_FILE").contains(it))
        .allMatch(it -> known.contains("\n" + it + "="));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes=4 | must be one of
          replicas=5 | replicas
          redis.maxmemory=1gb | resources.limits.memory must be at least 3072Mi
          storage.size=2Gi | storage.size must be at least 3072Mi
          backup.schedule=@daily | needs auth.operatorTokenSecret
          bucket.url=https://b | needs a bucket.prefix
          monitoring.enabled=true | needs monitoring.tokenSecret
          redis.external.uri=redis://a,redis.external.clusterNodes={a:1} | only one of
          """)
  void wrongValues_areRejected(String values, String reason) throws Exception {
    assertThat(run(TEMPLATE + " --set '" + values + "'")).containsSubsequence("Error:", reason);
  }

  private static String run(String command) throws Exception {
    return Processes.output(new ProcessBuilder("bash", "-c", command), Duration.ofMinutes(1));
  }
}
