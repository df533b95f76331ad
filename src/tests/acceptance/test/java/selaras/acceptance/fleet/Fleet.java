package selaras.acceptance.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import selaras.testing.Processes;
import selaras.testing.cluster.TestCluster;

/** Runs a {@link FleetProgram} in a JVM of its own. */
final class Fleet {
  static final int INSTANCES = 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  private Fleet() {}

  /**
   * Asserts that every confirmed message arrives, and that there is no election or failover.
   *
   * @param wrapper the command that starts the JVM, if any
   * @param build the root directory of the project whose client is used
   * @param addresses those of the nodes, for each instance
   */
  static void run(TestCluster cluster, List<String> wrapper, Path build, List<String> addresses)
      throws IOException, InterruptedException, URISyntaxException {
    String prefix = "fleet-" + UUID.randomUUID() + "-";
    Path tests = Path.of(Fleet.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>(wrapper);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-cp", build.resolve("target/selaras-client.jar") + File.pathSeparator + tests));
    command.addAll(List.of(FleetProgram.class.getName(), prefix));
    command.addAll(addresses);
    var program = new ProcessBuilder(command);
    program.environment().putAll(cluster.applicationCredentials().environment());
    cluster.master();
    String leadership = leadershipOf(cluster);

    String output = Processes.output(program, TIMEOUT);

    assertThat(leadershipOf(cluster)).as(cluster::describe).isEqualTo(leadership);
    assertThat(output.lines().filter(it -> it.startsWith("result: ")))
        .as(() -> output.substring(0, Math.min(output.length(), 20_000)))
        .singleElement()
        .asString()
        .contains("all confirmed messages were handled");
    IntStream.range(0, FleetProgram.QUEUES)
        .forEach(it ->
            cluster.api().send("DELETE", 1, "/queue/" + prefix + it, "application/json", "").ok());
  }

  static String leadershipOf(TestCluster cluster) {
    JsonObject status = cluster.api().get(cluster.leader(), "/status").ok().json();
    JsonObject failover = status.getJsonObject("redis").getJsonObject("failover");
    return "Raft term " + status.getInt("term") + ", Redis epoch " + failover.getInt("epoch");
  }
}
