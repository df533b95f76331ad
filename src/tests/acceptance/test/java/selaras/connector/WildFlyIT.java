package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.connector.desk.Archive;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.OwnNode;

/** Tests the resource adapter on WildFly, which is configured by the commands in the manual. */
@Tag("release")
@Tag("own-nodes")
class WildFlyIT {
  private static final Duration CONFIGURED = Duration.ofSeconds(60);

  private final int port = Ports.free(3);

  @Test
  void bean_onWildFly_receivesAndSendsInItsTransaction() throws Exception {
    try (OwnNode node = new OwnNode(Map.of());
        AnswerServer server = new AnswerServer("wildfly", node);
        JobApplication jobs =
            new JobApplication(Selaras.connect(server.nodes()), node.api(), port)) {
      String bin = server.installation().resolve("bin") + "/";
      String base = "-Djboss.server.base.dir=" + server.home();
      copyConfiguration(server);
      server.pack(server.home(), "java:/queue/shop", "# META-INF/MANIFEST.MF of shop.war");
      AnswerServer.writeFromManual("# selaras.cli", server.home().resolve("selaras.cli"));

      ProcessBuilder client = server.program(bin + "jboss-cli.sh", "--file=selaras.cli");
      client.environment().put("JAVA_OPTS", base);
      assertThat(Processes.output(client, CONFIGURED)).contains("success").doesNotContain("failed");
      server.start(
          bin + "standalone.sh",
          base,
          "-Djboss.http.port=" + port,
          "-Djboss.https.port=" + (port + 1),
          "-Djboss.management.http.port=" + (port + 2));

      new Questions(node.api()).areAnsweredByCommittedTransactions();
      new DeskApplication(node.api()).carriesOutAllCommands();
      new DeskApplication(node.api()).sendsOutsideOfTransactions();
      assertThat(node.api().get(1, "/subscriptions").ok().text())
          .as("each bean has a name of its own")
          .contains("shop.shop." + Archive.class.getName());
      jobs.passesAllChecks(server.log());
    }
  }

  /** Creates the directories of a new server, so that the installed one is not changed. */
  private static void copyConfiguration(AnswerServer server) throws IOException {
    Path source = server.installation().resolve("standalone").resolve("configuration");
    Path copy = Files.createDirectory(server.home().resolve("configuration"));
    Files.createDirectory(server.home().resolve("deployments"));
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
  }
}
