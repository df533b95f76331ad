package selaras.connector;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import selaras.testing.neighbour.RealPostgres;

/** Follows the manual on Open Liberty, which then has neither MicroProfile nor OpenTelemetry. */
class OpenLibertyIT extends ServerCases {
  /** The port, the database, and the beans that the manual's file does not list. */
  private static final String LOCAL =
      """
      <server>
        <httpEndpoint id="defaultHttpEndpoint" httpPort="%d" httpsPort="-1"/>
        <dataSource id="DefaultDataSource" type="javax.sql.XADataSource">
          <jdbcDriver><library><file name="%s"/></library></jdbcDriver>
          <properties.postgresql serverName="127.0.0.1" portNumber="%d" databaseName="%s"
              user="shop" password="secret"/>
        </dataSource>
        <jmsQueue id="desk-echo" jndiName="jms/desk-echo"><properties.selaras name="desk-echo"/></jmsQueue>
        <jmsTopic id="desk-news" jndiName="jms/desk-news"><properties.selaras name="desk-news"/></jmsTopic>
        <jmsActivationSpec id="shop/Desk"><properties.selaras/></jmsActivationSpec>
        <jmsActivationSpec id="shop/Echo"><properties.selaras/></jmsActivationSpec>
        <jmsActivationSpec id="shop/Archive"><properties.selaras/></jmsActivationSpec>
        <jmsActivationSpec id="shop/Display"><properties.selaras/></jmsActivationSpec>
        <activationSpec id="shop/Importer"><properties.selaras.JobListener/></activationSpec>
        <activationSpec id="shop/ScriptedJobs"><properties.selaras.JobListener/></activationSpec>
      </server>\
      """;

  OpenLibertyIT() {
    super("openliberty");
  }

  @Override
  void followRecipe(InstalledServer server, RealPostgres database) throws IOException {
    Path directory = server.home().resolve("servers/defaultServer");
    Path overrides = Files.createDirectories(directory.resolve("configDropins/overrides"));
    new ShopArchive("queue/shop")
        .withDefinitions(printed("<!-- in WEB-INF/web.xml -->"))
        .writeTo(directory);
    Files.writeString(directory.resolve("server.xml"), printed("<!-- server.xml -->"));
    Files.writeString(
        overrides.resolve("local.xml"),
        LOCAL.formatted(port, ShopOnPostgres.DRIVER, database.port(), RealPostgres.DATABASE));

    server.start("env", "WLP_USER_DIR=" + server.home(), server.bin("server"), "run");
  }
}
