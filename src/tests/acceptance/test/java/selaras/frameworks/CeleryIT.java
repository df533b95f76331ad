package selaras.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.ManualPage;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Certificate;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.OwnNode;

/** Runs the manual's Celery recipe with the prefork pool, TLS and a limited token. */
@Tag("release")
@Tag("own-nodes")
final class CeleryIT {
  private static final ManualPage GUIDE = ManualPage.of("docs/programming/celery.md");
  private static final Path PYTHON = Path.of("target/celery/bin/python").toAbsolutePath();
  private static final String TOKEN = "celery-token-0123456789abcdef0123456789";
  private static final int PORT = Ports.free(1);

  @TempDir private static Path secrets;
  private static Certificate certificate;
  private static OwnNode node;

  @TempDir private Path directory;

  private final String prefix = "shop-" + System.nanoTime() + "-";
  private String recipe = GUIDE.code("app = Celery").replace("1800", "10");
  private String variables = GUIDE.code("export CELERY_BROKER_URL");

  @BeforeAll
  static void startNode() throws Exception {
    assumeTrue(Files.exists(PYTHON), "Celery is not installed in target/celery");
    certificate = Certificate.in(secrets);
    String hash =
        HexFormat.of()
            .formatHex(MessageDigest.getInstance("SHA-256").digest(TOKEN.getBytes(UTF_8)));
    String rule = GUIDE.code("token create").split("'")[1];
    Path tokens =
        Files.writeString(
            secrets.resolve("tokens"), "shop limited %s\nshop may %s\n".formatted(hash, rule));
    node =
        new OwnNode(
            Map.of(
                "security.mode", "token",
                "security.tokens.file", tokens.toString(),
                "api.tls.key", certificate.key().toString(),
                "api.tls.certificate", certificate.pem().toString(),
                "api.tls.port", "" + PORT));
  }

  @AfterAll
  static void stopNode() {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void copyApplication() throws IOException {
    Files.copy(
        Path.of("src/tests/acceptance/test/sqs/recipe_tasks.py"), directory.resolve("tasks.py"));
    Files.writeString(directory.resolve("shop.token"), TOKEN);
  }

  @Test
  void tasks_surviveRetriesAndKilledProcesses_andTheTokenIsNotLogged() throws Exception {
    try (var killed = startWorker()) {
      assertThat(send("plain retry crash")).isEmpty();
      List.of("plain", "retry", "crash")
          .forEach(task -> killed.awaitOutput("finished " + task + ";"));
      assertThat(send("hang")).isEmpty();
      killed.awaitOutput("hanging");
      assertThat(killed.log()).contains("ForkPoolWorker").doesNotContain(TOKEN);
    }
    try (var replacement = startWorker()) {
      replacement.awaitOutput("finished hang;");
      awaitEmptyQueue();
    }
  }

  @Test
  void predefinedQueues_leaveTheVariablesToAws() throws Exception {
    assertThat(send("first")).isEmpty();
    recipe += GUIDE.code("predefined_queues");
    variables += "export AWS_SESSION_TOKEN=for-aws SELARAS_TOKEN=$(cat shop.token)\n";

    try (var worker = startWorker()) {
      assertThat(send("retry")).isEmpty();
      worker.awaitOutput("finished retry;");
      awaitEmptyQueue();
      assertThat(worker.log()).doesNotContain(TOKEN);
    }
  }

  @Test
  void otherTeamsQueue_isRefused() throws Exception {
    recipe = recipe.replace("shop-", "billing-");

    assertThat(send("plain")).contains("AccessDenied");
  }

  @Test
  void workerThatDoesNotTrustTheNode_appearsInTheNodesLog() throws IOException {
    recipe = recipe.replaceAll(".*get_cert_path.*", "");

    try (var worker = startWorker()) {
      worker.awaitOutput("ready");
      Eventually.holds(
          node::log,
          LoggedApplication.WAIT,
          () -> node.log().contains("trusts this node's CA certificate"));
    }
  }

  private void awaitEmptyQueue() {
    try (Selaras client =
        Selaras.connect(
            "http://127.0.0.1:" + node.httpPort(), Options.defaults().withToken(TOKEN))) {
      Eventually.holds(
          "all tasks are acknowledged",
          LoggedApplication.WAIT,
          () -> {
            var counts = client.queue(prefix + "celery").statistics();
            return counts.acknowledged() == counts.produced();
          });
    }
  }

  private LoggedApplication startWorker() throws IOException {
    return new LoggedApplication(python("-m celery -A tasks worker -c 2 -l info"));
  }

  private String send(String tasks) throws IOException, InterruptedException {
    return Processes.output(
        python("-c 'import sys, tasks; list(map(tasks.work.delay, sys.argv[1:]))' " + tasks),
        LoggedApplication.WAIT);
  }

  private ProcessBuilder python(String arguments) throws IOException {
    // replaced atomically, because a worker may be importing it
    Path next = Files.writeString(directory.resolve("recipe.new"), forThisNode(recipe));
    Files.move(next, directory.resolve("recipe.py"), StandardCopyOption.ATOMIC_MOVE);
    var shell =
        new ProcessBuilder(
            "bash",
            "-c",
            forThisNode(variables) + "exec \"$0\" -B -u " + arguments,
            PYTHON.toString());
    Map<String, String> environment = shell.environment();
    environment.keySet().retainAll(List.of("PATH"));
    environment.put("HOME", directory.toString());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_ENDPOINT_URL", "https://127.0.0.1:" + PORT); // never fall back to AWS
    environment.put("SELARAS_AUTHORITY", certificate.pem().toString());
    return shell.directory(directory.toFile());
  }

  private String forThisNode(String code) {
    return code.replace("selaras.example.com:8443", "127.0.0.1:" + PORT).replace("shop-", prefix);
  }
}
