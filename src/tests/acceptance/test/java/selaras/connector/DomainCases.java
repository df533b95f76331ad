package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealPostgres;

/** Follows the recipe that Payara Server and GlassFish share, in a copy of the default domain. */
abstract class DomainCases extends ServerCases {
  /** HTTP, administration, HTTPS, the broker, three for IIOP, JMX, and the OSGi shell. */
  private static final List<Integer> DEFAULT_PORTS =
      List.of(8080, 4848, 8181, 7676, 3700, 3820, 3920, 8686, 6666);

  private static final String DATABASE =
      """
      create-jdbc-connection-pool --datasourceclassname org.postgresql.xa.PGXADataSource \
      --restype javax.sql.XADataSource \
      --property serverName=127.0.0.1:portNumber=%d:databaseName=%s:user=shop:password=secret shop
      set resources.jdbc-resource.jdbc/__default.pool-name=shop
      """;

  /**
   * Keeps the broker, which listens on all interfaces, from opening its port at the first start.
   */
  private static final String NO_BROKER =
      """
      <jms-service type="REMOTE" default-jms-host="default_JMS_host">
        <jms-host name="default_JMS_host" host="localhost" port="7676"/>
      </jms-service>
      """;

  /** What a server adds to its domain together with its own {@code jms-service}. */
  private static final String DEFAULT_FACTORY =
      """
      <connector-connection-pool name="built-in" resource-adapter-name="jmsra"
          connection-definition-name="jakarta.jms.ConnectionFactory"/>
      <connector-resource jndi-name="jms/__defaultConnectionFactory" pool-name="built-in"
          object-type="system-all-req"/>
      """;

  private final int adminPort = port + 1;

  DomainCases(String name) {
    super(name);
  }

  /** Returns a {@code domain.xml} that listens on this test's loopback ports only. */
  String isolated(String installed) {
    String domain =
        installed
            .replaceFirst("<connector-service", NO_BROKER + "$0")
            .replaceFirst("</resources>", DEFAULT_FACTORY + "$0")
            .replaceFirst("</server>", "<resource-ref ref=\"jms/__defaultConnectionFactory\"/>$0");
    for (int i = 0; i < DEFAULT_PORTS.size(); i++) {
      domain = domain.replaceAll("(?<=[\"=])" + DEFAULT_PORTS.get(i) + "\\b", "" + (port + i));
    }
    return domain
        .replace("0.0.0.0", "127.0.0.1")
        .replace("<network-listener port", "<network-listener address=\"127.0.0.1\" port")
        .replace("<jmx-connector ", "<jmx-connector enabled=\"false\" ")
        // on several threads, the server's services can wait for each other for ever as they start
        .replaceFirst(
            "<jvm-options>", "<jvm-options>-Dorg.glassfish.maxStartupThreads=1</jvm-options>$0");
  }

  @Override
  void followRecipe(InstalledServer server, RealPostgres database) throws Exception {
    server.copy("glassfish/domains/domain1", "domain1");
    Path domain = server.home().resolve("domain1/config/domain.xml");
    Files.writeString(domain, isolated(Files.readString(domain)));
    Files.copy(Path.of(ShopOnPostgres.DRIVER), server.home().resolve("domain1/lib/pg.jar"));
    new ShopArchive("queue/shop").withClasses(InterruptedCommits.CLASSES).writeTo(server.home());

    start(server);
    Eventually.holds("the domain has started", START, this::isStarted);
    run(server, DATABASE.formatted(database.port(), RealPostgres.DATABASE));
    run(server, printed("# selaras.asadmin"));
  }

  private static void start(InstalledServer server) {
    String domains = server.home().toString();
    server.start(server.bin("asadmin"), "start-domain", "--verbose", "--domaindir", domains);
  }

  private boolean isStarted() {
    try {
      return new Api(adminPort).get(1, "/__asadmin/version").status() == 200;
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  private void run(InstalledServer server, String commands) throws Exception {
    Path file = Files.writeString(server.home().resolve("commands"), commands);
    ProcessBuilder asadmin =
        server.program(
            server.bin("asadmin"), "--port", "" + adminPort, "multimode", "--file", "" + file);
    assertThat(Processes.run(asadmin)).doesNotContain("failed", "warnings");
  }

  @Override
  void checkMore(InstalledServer server, Api node, RealPostgres database) throws Exception {
    new DeskApplication(node).sendsOutsideOfTransactions();

    var commits = new InterruptedCommits(new Api(port, START), node, database);
    commits.surviveACrash(() -> {
      server.kill();
      start(server);
    });
    invoiceIsPublishedAsPaid(node, "invoice after a crash");

    run(server, "undeploy shop\ndeploy shop.war\n");
    invoiceIsPublishedAsPaid(node, "invoice after a redeployment");

    assertThat(Files.readAllLines(server.log()))
        .as("the adapter knows this server's internals")
        .filteredOn(line -> line.matches(".*WARNING.*selaras.connector.(payara|recovery).*"))
        .isEmpty();
    commits.surviveAnOutageOfTheDatabase();
  }
}
