package selaras.client.cdi;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.ServerProcess;
import selaras.testing.http.Api;

/** A Payara Micro with a sample application, which contains the client's jar. */
final class SampleServer implements AutoCloseable {
  private static final Duration START = Duration.ofSeconds(120);
  private static final String CLASSES = "selaras/client/cdi/sample/";

  private final int port = Ports.free(1);
  private final Path home = Directories.fresh("sample-server").toAbsolutePath();
  private final Process process;

  /**
   * @param probe a path that the application serves once it is ready
   * @param types the application's classes
   * @param libraries a class from each further jar that it needs
   */
  SampleServer(
      String probe, List<String> types, List<Class<?>> libraries, Map<String, String> environment)
      throws IOException {
    Path application = home.resolve("sample.war");
    pack(application, types, libraries);
    ProcessBuilder server =
        new ProcessBuilder(
            ServerProcess.command(
                home,
                "",
                List.of(
                    ServerProcess.MAIN,
                    "--port",
                    "" + port,
                    "--contextroot",
                    "/",
                    "--deploy",
                    application.toString())));
    server.environment().putAll(environment);
    process = server.redirectErrorStream(true).redirectOutput(home.resolve("log").toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    Eventually.holds("the application in " + home + " serves", START, () -> serves(probe));
  }

  private static void pack(Path application, List<String> types, List<Class<?>> libraries)
      throws IOException {
    try (var war = new JarOutputStream(Files.newOutputStream(application))) {
      for (String type : types) {
        war.putNextEntry(new ZipEntry("WEB-INF/classes/" + CLASSES + type + ".class"));
        try (InputStream bytes =
            SampleServer.class.getResourceAsStream("/" + CLASSES + type + ".class")) {
          bytes.transferTo(war);
        }
      }
      war.putNextEntry(new ZipEntry("WEB-INF/lib/selaras-client.jar"));
      Files.copy(Path.of("target", "selaras-client.jar"), war);
      for (Class<?> library : libraries) {
        war.putNextEntry(new ZipEntry("WEB-INF/lib/" + library.getSimpleName() + ".jar"));
        try (InputStream jar =
            library.getProtectionDomain().getCodeSource().getLocation().openStream()) {
          jar.transferTo(war);
        }
      }
    }
  }

  private boolean serves(String path) {
    try {
      return api().get(1, path).status() == 200;
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  /** Returns an HTTP client for the application. */
  Api api() {
    return new Api(port, Duration.ofMinutes(5));
  }

  @Override
  public void close() {
    Processes.kill(process);
  }
}
