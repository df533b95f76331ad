package selaras.connector;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import selaras.connector.sample.Transfers;
import selaras.testing.cluster.TestCluster;

/** Starts the sample application {@link Transfers}, with a database of H2 in a file. */
final class TransferServer {
  private static final String POOL =
      "create-jdbc-connection-pool --datasourceclassname org.h2.jdbcx.JdbcDataSource"
          + " --restype javax.sql.XADataSource"
          + " --property url=jdbc\\\\:h2\\\\:/var/lib/shop/data:user=sa:password=secret shop";

  /** Gives the adapter its credentials as its own properties. */
  private static final String LOGIN =
      "create-resource-adapter-config --property token=${ENV=BANK_TOKEN}:authority=${ENV=BANK_CA} selaras";

  private TransferServer() {}

  /**
   * Returns the running server.
   *
   * @param nodes the addresses of the shared cluster, or of a proxy in front of it
   * @param beans message-driven beans to add to the application
   */
  static RecipeServer start(String nodes, Class<?>... beans) throws IOException {
    List<Class<?>> classes =
        Stream.concat(Stream.of(Transfers.class, Transfers.Root.class), Stream.of(beans)).toList();
    var credentials = TestCluster.shared().credentials();
    Map<String, String> environment =
        Map.of(
            "SELARAS_NODES",
            nodes,
            "BANK_TOKEN",
            credentials.token(),
            "BANK_CA",
            "" + credentials.authority());
    return new RecipeServer(
        environment,
        new RecipeServer.Application(
            "bank", classes, List.of(), "", TransferServer::adjust, "/transfers"));
  }

  private static String adjust(String commands) {
    return commands
        .replaceFirst("create-jdbc-connection-pool .*", POOL)
        .replace("\ndeploy ", "\n" + LOGIN + "\ndeploy ")
        .replace("queue/shop", "queue/bank")
        .replace("jdbc/shop", "jdbc/bank");
  }
}
