package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.ManualPage;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealPostgres;

/**
 * What a {@link ShopArchive} must do on each application server, once a subclass has followed that
 * server's recipe in docs/reference/jakarta-ee.md.
 */
@Tag("release")
@Tag("own-nodes")
abstract class ServerCases {
  static final Duration START = Duration.ofMinutes(3);

  private static final ManualPage REFERENCE = ManualPage.of("docs/reference/jakarta-ee.md");

  /** How servers report a class that needs an API which they lack. */
  private static final String MISSING_CLASS =
      ".*(NoClassDefFoundError|ClassNotFoundException|Failed to define class|WELD-000119).*";

  /** The HTTP port. The server may use the next nine as well. */
  final int port = Ports.free(10);

  private final String name;

  /**
   * @param name the name of the {@link InstalledServer}
   */
  ServerCases(String name) {
    this.name = name;
  }

  /** Returns a file that the manual shows, without the comment in its first line. */
  static String printed(String comment) {
    return REFERENCE.code(comment + "\n").replace(comment + "\n", "");
  }

  Path javaHome() {
    return Path.of(System.getProperty("java.home"));
  }

  /** Starts the server with the adapter and the application. */
  abstract void followRecipe(InstalledServer server, RealPostgres database) throws Exception;

  /** Checks what does not hold on all servers. */
  void checkMore(InstalledServer server, Api node, RealPostgres database) throws Exception {}

  @Test
  void recipe_runsTheGuidesExamples() throws Exception {
    Path javaHome = javaHome();
    try (OwnNode node = new OwnNode(Map.of("api.bind.host", "127.0.0.1"));
        RealPostgres database = new RealPostgres();
        InstalledServer server = new InstalledServer(name, javaHome, address(node));
        JobApplication jobs =
            new JobApplication(Selaras.connect(address(node)), node.api(), port)) {
      followRecipe(server, database);

      invoiceIsPublishedAsPaid(node.api(), "invoice 1");
      new Questions(node.api()).areAnsweredByCommittedTransactions();
      new DeskApplication(node.api()).carriesOutAllCommands();
      jobs.passesAllChecks(server.log());
      checkMore(server, node.api(), database);
      logsNoMissingClass(server);
    }
  }

  private static String address(OwnNode node) {
    return "http://127.0.0.1:" + node.httpPort();
  }

  static void invoiceIsPublishedAsPaid(Api node, String invoice) {
    node.send("PUT", 1, "/topic/paid/subscriptions/books", "application/json", "{}").ok();
    node.post(1, "/queue/produce/invoices", "{\"message\":\"%s\"}".formatted(invoice)).ok();
    Eventually.holds(
        invoice + " is published", START, () -> Questions.take(node, "books").contains(invoice));
  }

  private static void logsNoMissingClass(InstalledServer server) throws IOException {
    assertThat(Files.readAllLines(server.log()))
        .filteredOn(line -> line.matches(MISSING_CLASS))
        .isEmpty();
  }
}
