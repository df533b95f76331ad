package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import selaras.testing.Certificate;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.TestCluster;

/**
 * A usual server of Python applications, which runs {@code hosts/application.py} with the wheel.
 */
enum PythonHost {
  GUNICORN_SYNC(gunicorn("sync")),
  GUNICORN_SYNC_PRELOAD(gunicorn("sync --preload")),
  GUNICORN_THREADS(gunicorn("gthread --threads 4")),
  GUNICORN_THREADS_PRELOAD(gunicorn("gthread --threads 4 --preload")),
  GUNICORN_GEVENT(gunicorn("gevent")),
  GUNICORN_GEVENT_PRELOAD(gunicorn("gevent --preload")),
  UVICORN("uvicorn --lifespan off --host 127.0.0.1 --port PORT application:asgi"),
  UWSGI("uwsgi --master --threads 2 --http-socket 127.0.0.1:PORT --module application:wsgi");

  private static final Duration BOUND = Duration.ofSeconds(90);
  private static final int MESSAGES_PER_REQUEST = 68;

  private final String command;

  /** The supported versions at both ends, which {@code .ci/clients} installs. */
  enum Python {
    OLDEST("python-tools"),
    NEWEST("newest-python");

    private final Path programs;

    Python(String environment) {
      programs = Path.of("target", environment, "bin").toAbsolutePath();
    }
  }

  PythonHost(String command) {
    this.command = command;
  }

  private static String gunicorn(String worker) {
    return "gunicorn --bind 127.0.0.1:PORT --timeout 0 --worker-class %s application:wsgi"
        .formatted(worker);
  }

  /** conda-forge has no uWSGI for the newest Python. */
  Stream<Python> pythons() {
    return this == UWSGI ? Stream.of(Python.OLDEST) : Stream.of(Python.values());
  }

  /** Sends, locks and runs a job over TLS, before and after its node has stopped reading. */
  void survivesASilentNode(Python python, Path directory) throws Exception {
    TestCluster cluster = TestCluster.shared();
    Certificate certificate = Certificate.in(directory);
    String name = "host-" + UUID.randomUUID();
    int port = Ports.free(1);
    Path log = directory.resolve("host.log");
    try (var network = new FaultyNetwork(cluster, certificate.serving().getServerSocketFactory())) {
      ProcessBuilder program = program(python, port).redirectOutput(log.toFile());
      Map<String, String> variables = program.environment();
      variables.put("HOST_NAME", name);
      variables.put("SELARAS_NODES", network.addresses("https"));
      variables.put("SELARAS_TOKEN", cluster.credentials().token());
      variables.put("SELARAS_AUTHORITY", certificate.pem().toString());
      network.refuse(TestCluster.othersThan(1));
      Process host = program.start();
      try {
        Eventually.holds("the host listens", BOUND, () -> isListening(port) || !host.isAlive());
        get(port, "/small");
        assertThat(network.hasLinkCarriedAMessage()).isTrue();
        network.stopReading(1);
        network.refuse(List.of());
        get(port, "/large");
      } catch (IOException | AssertionError e) {
        throw new AssertionError(e + "\n" + Files.readString(log), e);
      } finally {
        List<ProcessHandle> workers = host.descendants().toList();
        Processes.kill(host);
        workers.forEach(ProcessHandle::destroyForcibly);
      }
    }
    assertThat(cluster.api().get(1, "/queue/stats/" + name).ok().number("produced"))
        .isEqualTo(2 * MESSAGES_PER_REQUEST);
    cluster.api().send("DELETE", 1, "/queue/" + name, "application/json", "").ok();
  }

  private ProcessBuilder program(Python python, int port) {
    List<String> words = new ArrayList<>(List.of(command.replace("PORT", "" + port).split(" ")));
    Path server = python.programs.resolve(words.getFirst());
    assumeTrue(Files.isExecutable(server), server + " is missing; .ci/clients installs it");
    words.set(0, server.toString());
    ProcessBuilder program =
        new ProcessBuilder(words).directory(Packages.place().toFile()).redirectErrorStream(true);
    program.environment().put("PYTHONPATH", Packages.place().toString());
    return program;
  }

  private static boolean isListening(int port) {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private static void get(int port, String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(BOUND)
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
    }
  }
}
