package selaras.localnode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The arguments for a Payara Micro that tests an application, and the files that they name. */
final class PayaraOptions {
  /** A system property of the server. */
  static final String IN_CONTAINER = "selaras.test.container";

  private PayaraOptions() {}

  /** Returns the command that binds Payara's HTTP port to one address. */
  static String listeningOn(String host) {
    return "set configs.config.server-config.network-config.network-listeners.network-listener"
        + ".http-listener.address="
        + host;
  }

  static String forNode(String address) {
    try {
      // Arquillian splits the options at spaces, and so does Payara its commands
      String usual = System.getProperty("java.io.tmpdir");
      Path parent = Path.of(usual.contains(" ") ? "/tmp" : usual);
      Path home = Files.createTempDirectory(parent, "selaras-payara-").toAbsolutePath();
      home.toFile().deleteOnExit();
      Path adapter = file(home, "selaras.rar");
      ClassPathPrograms.copy(ClassPathPrograms.found("selaras/localnode/selaras.rar"), adapter);
      return String.join(
          " ",
          "--nohazelcast",
          "--systemproperties "
              + write(
                  home,
                  "system.properties",
                  "selaras.nodes=" + address + "\n" + IN_CONTAINER + "=true"),
          "--prebootcommandfile " + write(home, "before-boot", listeningOn("127.0.0.1")),
          // with --deploy, the adapter would come after the application that needs it
          "--postbootcommandfile " + write(home, "after-boot", "deploy " + adapter));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path write(Path home, String name, String line) throws IOException {
    return Files.writeString(file(home, name), line + "\n");
  }

  private static Path file(Path home, String name) {
    Path file = home.resolve(name);
    file.toFile().deleteOnExit();
    return file;
  }
}
