package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import selaras.connector.desk.Archive;
import selaras.testing.Processes;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealPostgres;

/** Follows the manual on WildFly, which has no OpenTelemetry, and a database of its own. */
class WildFlyIT extends ServerCases {
  WildFlyIT() {
    super("wildfly");
  }

  @Override
  void followRecipe(InstalledServer server, RealPostgres unused) throws Exception {
    String base = "-Djboss.server.base.dir=" + server.home();
    server.copy("standalone/configuration", "configuration");
    Files.createDirectory(server.home().resolve("deployments"));
    new ShopArchive("java:/queue/shop")
        .withDefinitions(printed("<!-- in WEB-INF/web.xml -->"))
        .withManifest(printed("# META-INF/MANIFEST.MF of shop.war"))
        .writeTo(server.home());
    Files.writeString(server.home().resolve("selaras.cli"), printed("# selaras.cli"));

    ProcessBuilder client = server.program(server.bin("jboss-cli.sh"), "--file=selaras.cli");
    client.environment().put("JAVA_OPTS", base);
    assertThat(Processes.output(client, START)).contains("success").doesNotContain("failed");
    server.start(
        server.bin("standalone.sh"),
        base,
        "-Djboss.http.port=" + port,
        "-Djboss.https.port=" + (port + 1),
        "-Djboss.management.http.port=" + (port + 2));
  }

  @Override
  void checkMore(InstalledServer server, Api node, RealPostgres unused) {
    new DeskApplication(node).sendsOutsideOfTransactions();
    assertThat(node.get(1, "/subscriptions").ok().text())
        .as("each bean has a name of its own")
        .contains("shop.shop." + Archive.class.getName());
  }
}
