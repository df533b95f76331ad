package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.ReleaseArchive;
import selaras.testing.cluster.ServerProcess;
import selaras.testing.neighbour.RealRedis;

/**
 * Installs three nodes, restores their locks, upgrades them, turns on TLS, adds a node and removes
 * everything, with the commands of the manual. All nodes run on this machine, so they have other
 * addresses than in the manual.
 */
@Tag("release")
@Tag("own-nodes")
final class ManualInstallIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final ManualPage INSTALL = ManualPage.of("docs/start/install.md");
  private static final ManualPage CLUSTER = ManualPage.of("docs/operating/cluster.md");
  private static final ManualPage BACKUP = ManualPage.of("docs/operating/backup.md");
  private static final ManualPage SECURITY = ManualPage.of("docs/operating/security.md");
  private static final ManualPage HELP = ManualPage.of("docs/operating/troubleshooting.md");

  /** Functions in place of systemd, which start and stop all nodes. */
  private static final String FUNCTIONS =
      """
      set -euo pipefail
      mkdir systemd commands
      PATH=$PWD/commands:$PATH
      run() {
        NODE_ID=node-$1 SELARAS_DATA=$PWD/data-$1 API_TLS_PORT=$((FIRST_PORT + 3 * $1 - 1)) \\
          "${@:2}" selaras/bin/selaras >>node-$1.log 2>&1 &
      }
      start() {
        for n in 1 2 3; do run $n "$@"; done
        for node in 10.0.0.11:8001 10.0.0.12:8001 10.0.0.13:8001; do
          until curl -fso /dev/null $node/health/ready; do sleep 1; done
        done
      }
      stop() { kill $(jobs -p) && wait || true; }
      systemctl() {
        case $1 in
          restart) stop && start env ;;
          enable | start) start env ;;
          stop | disable) stop ;;
        esac
      }
      useradd() { :; }
      userdel() { :; }
      lock() {
        echo && echo "$1:"
        curl -s -H 'Content-Type: application/json' 10.0.0.13:8001/lock \
          -d '{"resource_id":"'$1'","holder_id":"client1","ttl_ms":3600000}'
      }
      trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
      """;

  private final int port = Ports.free(12);

  @TempDir private Path directory;

  @Test
  void nodes_keptAsTheManualSays_serveTheirLocks() throws Exception {
    ReleaseArchive.copyInto(directory);
    List<String> steps =
        List.of(
            FUNCTIONS,
            INSTALL.code("openssl rand"),
            INSTALL.code("mkdir /opt/selaras"),
            INSTALL.code("cp tokens"),
            settings(">>", INSTALL.code("node.id=")),
            INSTALL.code("useradd"),
            "echo installed:",
            INSTALL.code("/health/ready"),
            "echo && echo anonymous: && curl -s 10.0.0.11:8001/lock/file1",
            "curl() { command curl -H \"Authorization: Bearer $ops\" \"$@\"; }",
            "export SELARAS_TOKEN=$ops",
            "selaras config check && selaras wait-ready",
            SECURITY.code("token create") + " >new.token",
            "echo anonymous command: && { SELARAS_TOKEN= selaras locks list || echo $?; }",
            "lock saved",
            BACKUP.code("backup save"),
            BACKUP.code("backup restore"),
            "stop && rm -r data-*/raft && start env RAFT_RESTORE_FILE=$PWD/restore",
            "echo && echo restored: && curl -s 10.0.0.13:8001/lock/saved",
            "lock file2",
            "echo && echo freed: && " + HELP.code("locks revoke").replace("file1", "file2"),
            "selaras queue send mails hello --token-file new.token",
            "(set +e\n" + HELP.code("selaras doctor") + "true)",
            HELP.code("queue stats"),
            HELP.code("queue list"),
            HELP.code("queue peek"),
            HELP.code("cache stats"),
            HELP.code("leader transfer"),
            HELP.code("locks watch") + " >watched & watcher=$!",
            "until grep -q granted watched; do selaras lock file1 --wait 2m -- true; done",
            "kill $watcher; wait $watcher || true",
            ManualPage.of("docs/operating/upgrade.md").code("selaras.upgrade"),
            "lock upgraded",
            SECURITY.code("openssl req"),
            "cp ca.crt selaras/conf/",
            "for end in key crt; do cp 10.0.0.11.$end selaras/conf/node.$end; done",
            settings(">>", SECURITY.code("raft.tls.key=")),
            "export SELARAS_NODES=https://10.0.0.11:8443,https://10.0.0.12:8443 SELARAS_AUTHORITY=ca.crt",
            CLUSTER.code("systemctl restart"),
            "lock encrypted",
            "echo && echo secured: && " + SECURITY.code("--cacert"),
            "all=$(sed -n 's/^cluster.nodes=//p' selaras/conf/selaras.conf),node-4=10.0.0.14:8001:9001",
            "run 4 env CLUSTER_JOIN=true CLUSTER_NODES=$all",
            "until curl -fso /dev/null 10.0.0.14:8001/health/live; do sleep 1; done",
            "echo && echo members: && " + CLUSTER.code("member add"),
            INSTALL.code("userdel"),
            "echo && echo left: && ls . systemd");

    String output = run(withAddresses(String.join("\n", steps)));

    for (String step : List.of("installed", "restored", "upgraded", "encrypted")) {
      assertThat(output).containsPattern(step + ":\n.*\"success\":true.*client1");
    }
    assertThat(output).containsPattern("anonymous:\n.*\"status\":401");
    assertThat(output).contains("the settings are valid");
    assertThat(output).containsPattern("freed:\n(.*\n)+revoked file2 from client1");
    assertThat(output).containsPattern("anonymous command:\n.*SELARAS_TOKEN.*\n77");
    assertThat(output)
        .containsPattern("ok +tokens")
        .containsPattern("mails +1 ")
        .contains("hit_rate");
    assertThat(output).containsPattern("secured:\n.*\"status\":\"UP\"");
    assertThat(output.split("members:")[1].lines().map(line -> line.split(" ")[0]))
        .filteredOn(Set.of("NODE", "node-4")::contains)
        .containsExactly("NODE", "node-4", "NODE", "node-4", "NODE");
    assertThat(output.split("left:")[1].lines())
        .doesNotContain("selaras", "data-1", "selaras.service");
  }

  private static String settings(String redirection, String lines) {
    return "cat %sselaras/conf/selaras.conf <<'END'\n%sEND".formatted(redirection, lines);
  }

  /** Replaces the addresses and directories of the manual by those of this test. */
  private String withAddresses(String script) {
    String text =
        script
            .replace("/opt/selaras", directory.resolve("selaras").toString())
            .replace("/usr/local/bin", directory.resolve("commands").toString())
            .replace("/var/lib/selaras", directory.resolve("data-1").toString())
            .replace("/etc/systemd/system", directory.resolve("systemd").toString());
    for (int node = 1; node <= 4; node++) {
      int http = port + 3 * (node - 1);
      String host = "10.0.0.1" + node;
      text =
          text.replace(host + ":8001:9001", "127.0.0.1:" + http + ":" + (http + 1))
              .replace(host + ":8001", "127.0.0.1:" + http)
              .replace(host + ":8443", "127.0.0.1:" + (http + 2))
              .replace(host, "127.0.0.1");
    }
    return text;
  }

  private String run(String script) throws Exception {
    try (RealRedis redis = RealRedis.inMemory()) {
      String text = script.replace("redis://10.0.0.9:6379", "" + redis.uri());
      ProcessBuilder shell = new ProcessBuilder("bash", "-c", text).directory(directory.toFile());
      Map<String, String> environment = shell.environment();
      environment.putAll(ServerProcess.sharedServer()); // ReleaseIT runs the release's own
      environment.put("SELARAS_WAR", "" + directory.resolve("selaras/server/selaras"));
      environment.put("FIRST_PORT", "" + port);
      return Processes.output(shell, TIMEOUT);
    }
  }
}
