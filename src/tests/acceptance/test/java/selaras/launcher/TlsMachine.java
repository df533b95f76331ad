package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.DoublePredicate;
import java.util.function.Supplier;
import selaras.client.http.Authority;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Processes;
import selaras.testing.TestCa;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.http.Api;

/** Changes the TLS files of an installed machine, and inspects it with an operator's tools. */
final class TlsMachine {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  final InstalledMachine service;
  final Path folder;
  private final String host;
  private final Map<String, Integer> ports;
  private TestCa.Issued latest;

  TlsMachine(Path folder, String host, int httpPort) {
    this.folder = folder;
    this.host = host;
    service = new InstalledMachine(folder);
    ports = Map.of("HTTPS", httpPort + 1, "Raft", httpPort + 2, "Redis", httpPort + 3);
  }

  static void await(String what, BooleanSupplier condition) {
    await(() -> what, condition);
  }

  /** Polls slowly, because most conditions start a program. */
  private static void await(Supplier<String> what, BooleanSupplier condition) {
    Eventually.holds(
        what,
        PATIENCE,
        () -> {
          Pause.of(Duration.ofSeconds(1));
          return condition.getAsBoolean();
        });
  }

  void renew(TestCa issuer, String keyType, Duration lifetime) throws Exception {
    latest = issuer.issue(keyType, host, lifetime);
    latest.writeTo(folder);
  }

  void awaitRenewal() {
    await(() -> "a new certificate for " + outdatedPorts(), () -> outdatedPorts().isEmpty());
  }

  /** Returns once the node has logged the reload. */
  void trust(String bundle) throws IOException {
    long before = reloads();
    Files.writeString(folder.resolve("ca.crt"), bundle);
    await(host + " reloads its bundle", () -> reloads() > before);
  }

  private long reloads() {
    return text("service.log")
        .lines()
        .filter(it -> it.contains("TLS files have been reloaded"))
        .count();
  }

  /** Lists the ports that do not present the latest certificate, with OpenSSL's verdict. */
  List<String> outdatedPorts() {
    List<String> outdated = new ArrayList<>();
    ports.forEach((name, port) -> {
      String shown =
          run("openssl s_client -CAfile ca.crt -connect %s:%d </dev/null".formatted(host, port));
      if (!shown.contains(latest.pem()) || !shown.contains("Verification: OK")) {
        outdated.add(
            name
                + " at "
                + host
                + " "
                + shown.lines().filter(it -> it.startsWith("Verification")).toList());
      }
    });
    return outdated;
  }

  /** Closes the connections of all nodes and replicas to this machine's Redis. */
  void closeRedisConnections() {
    for (String type : List.of("normal", "pubsub", "replica")) {
      assertThat(redis("CLIENT KILL TYPE " + type).strip()).containsOnlyDigits();
    }
  }

  boolean isReplicating() {
    return redis("INFO replication").contains("master_link_status:up");
  }

  private String redis(String command) {
    return run(
        "REDISCLI_AUTH=$(cat redis.password) redis-cli --tls --cacert ca.crt -h %s -p %d %s"
            .formatted(host, ports.get("Redis"), command));
  }

  void awaitMetric(String suffix, DoublePredicate condition) {
    String name = "selaras_certificate_" + suffix;
    Api api =
        new Api(
                any -> host + ":" + ports.get("HTTPS"),
                PATIENCE,
                Authority.read(folder.resolve("ca.crt")).context())
            .as(text("../operator.token").strip());
    await(
        name + " at " + host,
        () ->
            api.get(1, "/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .anyMatch(condition));
  }

  private String text(String file) {
    try {
      return Files.readString(folder.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String run(String command) {
    try {
      return Processes.output(
          new ProcessBuilder("sh", "-c", command).directory(folder.toFile()), PATIENCE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
