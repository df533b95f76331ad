package selaras.container;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import selaras.testing.Directories;
import selaras.testing.Ports;
import selaras.testing.neighbour.RealRedis;

/**
 * Starts a Redis, and configures Arquillian's server as a cluster of one node. It has to come
 * before Arquillian's annotation.
 */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NodeSettings.Extension.class)
@interface NodeSettings {
  final class Extension implements BeforeAllCallback {
    private static final String ON_LOOPBACK =
        "set configs.config.server-config.network-config.network-listeners.network-listener"
            + ".http-listener.address=127.0.0.1";

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
      RealRedis redis = RealRedis.inMemory();
      context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put(RealRedis.class, redis);
      Path home = Directories.fresh("arquillian-node").toAbsolutePath();
      int port = Ports.free(2);
      List<String> settings =
          List.of(
              "node.id=node-1",
              "node.port=" + port,
              "cluster.nodes=node-1=127.0.0.1:%d:%d".formatted(port, port + 1),
              "raft.dir=" + home.resolve("raft"),
              "redis.uri=" + redis.uri());
      System.setProperty("payara.randomHttpPort", "false");
      System.setProperty("payara.autoBindHttp", "false");
      System.setProperty(
          "selaras.payara.options",
          "--nohazelcast --port %d --systemproperties %s --prebootcommandfile %s"
              .formatted(
                  port,
                  Files.write(home.resolve("node.properties"), settings),
                  Files.write(home.resolve("before-boot"), List.of(ON_LOOPBACK))));
    }
  }
}
