package selaras.localnode;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The files that a node needs, in a temporary directory that is deleted with the node. They are
 * copied from the class path.
 */
final class NodeFiles implements AutoCloseable {
  private static final List<String> OWN =
      List.of(
          "selaras.war",
          "payara/jvm.options",
          "payara/compiler.json",
          "payara/logging.properties",
          "payara/preboot.asadmin",
          "payara/postdeploy.asadmin");

  /** A class of Payara Micro, used to find its archive. */
  private static final String SERVER = "fish/payara/micro/PayaraMicro.class";

  private final Path home;

  NodeFiles() {
    try {
      home = Files.createTempDirectory("selaras-node-");
      Files.createDirectory(home.resolve("payara"));
      for (String name : OWN) {
        copy(found("selaras/localnode/" + name), home.resolve(name));
      }
      copy(found(redisName()), redisServer());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!redisServer().toFile().setExecutable(true)) {
      throw new IllegalStateException(redisServer() + " cannot be made executable");
    }
  }

  private static void copy(URL from, Path to) throws IOException {
    try (InputStream content = from.openStream()) {
      Files.copy(content, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static URL found(String name) {
    URL resource = NodeFiles.class.getClassLoader().getResource(name);
    if (resource == null) {
      throw new IllegalStateException(
          name + " is not on the class path; selaras-testing brings it as a dependency");
    }
    return resource;
  }

  /** Returns the file name that embedded-redis uses for the build of Redis for this platform. */
  private static String redisName() {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor = System.getProperty("os.arch");
    if (!system.contains("linux") && !system.contains("mac")) {
      throw new IllegalStateException(
          "no Redis for " + system + "; there is one for Linux and macOS");
    }
    return "redis-server-7.0.15-"
        + (system.contains("mac") ? "darwin" : "linux")
        + (processor.equals("aarch64") ? "-arm64" : "-amd64");
  }

  Path home() {
    return home;
  }

  Path redisServer() {
    return home.resolve("redis-server");
  }

  /**
   * Returns the archive of Payara Micro, which is not copied but used from its place on the class
   * path.
   */
  Path server() {
    String inside = found(SERVER).toString();
    String archive = inside.substring("jar:".length(), inside.indexOf("!/"));
    return Path.of(URI.create(archive));
  }

  /**
   * Deletes the directory. The shells of the processes may delete it at the same time, so a missing
   * file is no failure.
   */
  @Override
  public void close() {
    delete(home.toFile());
  }

  private static void delete(File file) {
    File[] inside = file.listFiles();
    if (inside != null) {
      Stream.of(inside).forEach(NodeFiles::delete);
    }
    if (!file.delete() && file.exists()) {
      file.deleteOnExit();
    }
  }
}
