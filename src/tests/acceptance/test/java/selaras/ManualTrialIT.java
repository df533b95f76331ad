package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.ReleaseArchive;
import selaras.testing.cluster.ServerProcess;

/**
 * Starts the three nodes of a trial from the archive of the release, kills the leader and stops the
 * others, with the commands of the manual.
 */
@Tag("release")
@Tag("own-nodes")
final class ManualTrialIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final ManualPage INSTALL = ManualPage.of("docs/start/install.md");

  /** As in a terminal, each job has a process group, which is killed if the script ends early. */
  private static final String TERMINAL =
      """
      set -emuo pipefail
      trap 'for job in $(jobs -p); do kill -9 -- -$job; done' EXIT
      """;

  private final int port = Ports.free(12);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void leaderIsKilled_lockAndMessageAreStillThere() throws Exception {
    InstalledMachine.assumeRedisIsInstalled();
    ReleaseArchive.copyInto(directory);

    String output =
        run(
            TERMINAL,
            withOwnPorts(INSTALL.code("--nodes 127.0.0.1"))
                .replace("wait-ready", "wait-ready --timeout 5m"),
            "selaras doctor || true",
            "selaras queue send mails hello",
            "selaras lock report -- sh -c 'touch held; sleep 900' & holder=$!",
            "until [ -e held ]; do kill -0 $holder; sleep 0.2; done",
            "leader=$(selaras wait-ready | sed 's/.*node-\\(.\\) leads/\\1/')",
            INSTALL.code("kill -9").replace("%2", "%$leader"),
            "echo message: && selaras queue receive mails --count 1 --wait 2m --timeout 2m",
            "selaras lock report --timeout 2m -- true || echo rival: $?",
            "selaras status | sed \"s/^node-$leader /killed /\" || true",
            "kill $holder; wait $holder || echo holder: $?",
            INSTALL.code("jobs -p") + " && wait",
            "echo left: $(find selaras-cluster -name '*.pid' | wc -l)");

    assertThat(output)
        .contains("but not that of the machine", "all nodes are ready")
        .containsPattern("change +machines +Several nodes have the same host")
        .containsPattern("ok +tokens")
        .containsPattern("ok +https")
        .containsPattern("ok +raft-tls")
        .containsPattern("ok +fail-over .* 2 of 3 servers")
        .containsPattern("message:\n(.*\n)*hello\n")
        .contains("rival: 75", "holder: 143")
        .containsPattern("killed .*Connection refused")
        .as("only the killed machine's node, Redis and keeper have left their process IDs")
        .containsPattern("left: +3\n");
  }

  private String withOwnPorts(String commands) {
    String options =
        "--http-port %d --https-port %d --raft-port %d --redis-port %d"
            .formatted(port, port + 3, port + 6, port + 9);
    return commands.replace("selaras init", "selaras init " + options);
  }

  private String run(String... lines) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", String.join("\n", lines)).directory(directory.toFile());
    Map<String, String> environment = shell.environment();
    environment.putAll(ServerProcess.sharedServer()); // ReleaseIT runs the release's own
    environment.put("SELARAS_WAR", "" + directory.resolve("release/server/selaras"));
    return Processes.output(shell, TIMEOUT);
  }
}
