package selaras.connector;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.testing.Ports;
import selaras.testing.cluster.OwnNode;
import selaras.testing.neighbour.RealPostgres;

/** Tests the resource adapter on Open Liberty, which is configured by the file in the manual. */
@Tag("release")
@Tag("own-nodes")
class OpenLibertyIT {
  private static final String LOCAL =
      """
      <server>
        <httpEndpoint id="defaultHttpEndpoint" httpPort="%d" httpsPort="-1"/>
        <dataSource id="DefaultDataSource" type="javax.sql.XADataSource">
          <jdbcDriver><library><file name="%s"/></library></jdbcDriver>
          <properties.postgresql serverName="127.0.0.1" portNumber="%d" databaseName="%s"
              user="shop" password="secret"/>
        </dataSource>
      </server>\
      """;

  private final int port = Ports.free(1);

  @Test
  void bean_onOpenLiberty_receivesAndSendsInItsTransaction() throws IOException {
    try (OwnNode node = new OwnNode(Map.of());
        AnswerServer server = new AnswerServer("openliberty", node);
        RealPostgres database = new RealPostgres();
        JobApplication jobs =
            new JobApplication(Selaras.connect(server.nodes()), node.api(), port)) {
      Path directory = server.home().resolve("servers").resolve("defaultServer");
      Path overrides = directory.resolve("configDropins").resolve("overrides");
      server.pack(directory, "queue/shop", "");
      Files.writeString(directory.resolve("server.xml"), configuration());
      Files.createDirectories(overrides);
      Files.writeString(
          overrides.resolve("local.xml"),
          LOCAL.formatted(port, ShopOnPostgres.DRIVER, database.port(), RealPostgres.DATABASE));

      Path program = server.installation().resolve("wlp").resolve("bin").resolve("server");
      server.start("env", "WLP_USER_DIR=" + server.home(), program.toString(), "run");

      new Questions(node.api()).areAnsweredByCommittedTransactions();
      new DeskApplication(node.api()).carriesOutAllCommands();
      jobs.passesAllChecks(server.log());
    }
  }

  /** Returns the manual's file, with its entries for each bean of JMS and its destination. */
  private static String configuration() {
    String file = AnswerServer.fromManual("<!-- server.xml -->");
    String bean = element("jmsActivationSpec", file);
    String queue = element("jmsQueue", file);
    String beans =
        Stream.of("Desk", "Echo", "Archive", "Display")
            .map(name -> bean.replace("Invoices", name))
            .collect(Collectors.joining());
    String topic = queue.replace("invoices", "desk-news").replace("Queue", "Topic");
    String writer = element("activationSpec", file.substring(file.lastIndexOf("<activationSpec")));
    String jobBeans =
        writer
            + writer.replace("ReportWriter", "Importer")
            + writer.replace("ReportWriter", "ScriptedJobs");
    return file.replace(writer, jobBeans)
        .replace(bean, beans)
        .replace(queue, queue.replace("invoices", "desk-echo") + topic);
  }

  private static String element(String name, String file) {
    String end = "</" + name + ">";
    return file.substring(file.indexOf("<" + name + " "), file.indexOf(end) + end.length());
  }
}
