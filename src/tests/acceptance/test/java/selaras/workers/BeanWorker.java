package selaras.workers;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import selaras.testing.Credentials;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.ServerProcess;

/** A Payara Micro with the resource adapter and a {@link ContractBean}. */
final class BeanWorker extends WorkerProgram {
  private static final Duration START = Duration.ofMinutes(4);

  private final int port = Ports.free(1);

  @Override
  ProcessBuilder program(String queue) {
    Path home = Directories.fresh(queue + "-server").toAbsolutePath();
    List<String> line = new ArrayList<>(List.of("-Djava.io.tmpdir=" + home, ServerProcess.MAIN));
    line.addAll(List.of("--port", "" + port));
    line.addAll(List.of("--deploy", "" + Path.of("target", "selaras.rar").toAbsolutePath()));
    line.addAll(List.of("--deploy", "" + pack(home.resolve("contract.war"))));
    return new ProcessBuilder(ServerProcess.command(home, "", line));
  }

  private static Path pack(Path archive) {
    try (var war = new JarOutputStream(Files.newOutputStream(archive))) {
      for (Class<?> type : List.of(ContractBean.class, RemoteControlled.class)) {
        String file = type.getName().replace('.', '/') + ".class";
        war.putNextEntry(new ZipEntry("WEB-INF/classes/" + file));
        try (InputStream bytes = type.getResourceAsStream("/" + file)) {
          bytes.transferTo(war);
        }
      }
      // Payara looks for health checks only in applications that contain one
      war.putNextEntry(new ZipEntry("WEB-INF/lib/selaras-client.jar"));
      Files.copy(Path.of("target", "selaras-client.jar"), war);
      return archive;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void start(String nodes, Credentials credentials, String queue) throws IOException {
    super.start(nodes, credentials, queue);
    Eventually.holds("the server has started", START, () -> log().contains(" ready in "));
  }

  @Override
  public Optional<Boolean> isHealthy() {
    try {
      var check =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + port + "/health/live").toURL().openConnection();
      check.setReadTimeout((int) WorkerContract.BOUND.toMillis());
      int status = check.getResponseCode();
      check.disconnect();
      return Optional.of(status == 200);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
