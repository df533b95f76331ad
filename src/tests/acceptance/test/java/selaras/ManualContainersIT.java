package selaras;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.ManualContainersTest.commandsInTheHead;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.launcher.NodeImage;
import selaras.testing.Ports;
import selaras.testing.Processes;

/**
 * Runs the commands of the manual for containers with a Docker engine: it starts nodes, upgrades,
 * disconnects, restores and encrypts them. All containers, volumes and networks have names of their
 * own.
 */
@Tag("release")
@Tag("own-nodes")
final class ManualContainersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final Path FILES = Path.of("docker");
  private static final String COMPOSE = "docker-compose.yml";
  private static final String COMPOSE_TLS = "docker-compose.tls.yml";
  private static final ManualPage INSTALL = ManualPage.of("docs/start/install.md");
  private static final ManualPage BACKUP = ManualPage.of("docs/operating/backup.md");
  private static final ManualPage SECURITY = ManualPage.of("docs/operating/security.md");

  /**
   * Functions for the commands. A build only adds a label to the image, which is enough for an
   * upgrade. Compose is a part of Docker or a program of its own.
   */
  private static final String FUNCTIONS =
      """
      set -euo pipefail
      docker() {
        case " $* " in
          ' compose '*' build '*) command docker build -qt $NAME - <<<"FROM $NAME"$'\\nLABEL new=1' ;;
          ' compose '*) compose "${@:2}" ;;
          *) command docker "$@" ;;
        esac
      }
      compose() {
        if command docker compose version >/dev/null 2>&1; then
          command docker compose "${@/--build/--no-build}"
        else
          docker-compose "${@/--build/--no-build}"
        fi
      }
      await() { # STATE CONTAINER...
        local container
        for container in "${@:2}"; do
          until [ "$(docker inspect -f '{{.State.Health.Status}}' $container)" = $1 ]; do sleep 1; done
        done
      }
      lock() { # HOLDER
        curl -s -H 'Content-Type: application/json' 127.0.0.1:$HTTP_PORT_2/lock \
          -d '{"resource_id":"file1","holder_id":"'$1'","ttl_ms":3600000}'
      }
      nodes="$NAME-node-1 $NAME-node-2 $NAME-node-3"
      remove() {
        set +e
        docker rm -fv $nodes $NAME-redis $NAME $NAME-test
        docker volume rm $nodes $NAME-redis $NAME
        docker network rm $NAME
        docker rmi $NAME:before $NAME
      }
      trap 'remove >/dev/null 2>&1' EXIT
      """;

  private final String name = "selaras-it-" + ProcessHandle.current().pid();
  private final int port = Ports.free(8);

  @TempDir private Path directory;

  @Test
  void nodesInContainers_keptAsTheManualSays_serveTheirLocks() throws Exception {
    String image = NodeImage.build();
    Path copies = Files.createDirectory(directory.resolve(FILES));
    for (String file : List.of(COMPOSE, COMPOSE_TLS)) {
      Files.writeString(copies.resolve(file), withNames(Files.readString(FILES.resolve(file))));
    }

    String output =
        run(
            FUNCTIONS
                + "docker tag "
                + image
                + " $NAME\n"
                + withNames(withCompose() + withoutCompose()));

    assertThat(output)
        .containsPattern("upgraded: 1\n.*\"holder_id\":\"ann\"")
        .containsPattern("restored:\n.*\"holder_id\":\"ann\"")
        .containsPattern("encrypted:\n.*\"status\":\"UP\"")
        .containsPattern("configured:\n.*\"holder_id\":\"bob\"")
        .containsPattern("alone:\n.*\"role\":\"leader\"");
  }

  private static String withCompose() throws IOException {
    return String.join(
        "\n",
        INSTALL.code("docker compose"),
        "await healthy $nodes && lock ann",
        onThisMachine(BACKUP.code("backup save")),
        onThisMachine(BACKUP.code("backup restore")),
        commandsInTheHead(FILES.resolve(COMPOSE), "Upgrade"),
        "await healthy $nodes",
        "echo && echo upgraded: $(docker inspect -f '{{.Config.Labels.new}}' $NAME-node-1)",
        "curl -s localhost:8003/lock/file1",
        commandsInTheHead(FILES.resolve(COMPOSE), "Cut a node off")
            .replace("\n", "\nawait unhealthy $NAME-node-1\n"),
        "await healthy $nodes && docker stop $nodes",
        commandsInTheHead(FILES.resolve(COMPOSE), "Restore"),
        "await healthy $nodes",
        "echo && echo restored: && curl -s localhost:8003/lock/file1",
        "mkdir tls && cd tls",
        SECURITY.code("openssl req").replaceAll("10\\.0\\.0\\.11.*; do", "127.0.0.1; do"),
        "mv 127.0.0.1.key node.key && mv 127.0.0.1.crt node.crt && chmod a+r * && cd ..",
        commandsInTheHead(FILES.resolve(COMPOSE_TLS), "HTTPS"),
        "await healthy $nodes",
        "echo && echo encrypted: && curl -s --cacert tls/ca.crt https://127.0.0.1:8443/health",
        "docker stop $nodes\n");
  }

  private static String onThisMachine(String commands) {
    return commands.replace("selaras backup", "SELARAS_NODES=localhost:8001 \"$CLI\" backup");
  }

  private static String withoutCompose() {
    return String.join(
        "\n",
        INSTALL.code("openssl rand"),
        "mkdir conf && cp tokens tls/ca.crt tls/node.* conf && cat >conf/selaras.conf <<END",
        withOneNode(INSTALL.code("node.id=") + SECURITY.code("raft.tls.key=")) + "END",
        "chmod a+r conf/*",
        withOwnPorts(INSTALL.code("docker run -d").replaceFirst("docker build.*\n", "")),
        withOwnPorts(INSTALL.code("docker run -p").replace(" run", " run -d --name $NAME-test")),
        "await healthy $NAME $NAME-test",
        "curl() { command curl -H \"Authorization: Bearer $app\" \"$@\"; }",
        "echo && echo configured: && lock bob",
        "echo && echo alone: && curl -s localhost:8001/status");
  }

  /** Makes settings for three machines those of a single node beside the Redis of Compose. */
  private static String withOneNode(String settings) {
    return settings
        .replaceAll("(?<=\ncluster.nodes=node-1=).*", "127.0.0.1:8001:9001")
        .replace("10.0.0.9", "redis");
  }

  /** Publishes the ports of a container to this machine, where the nodes of Compose had theirs. */
  private static String withOwnPorts(String command) {
    return command
        .replace("run -d --name selaras", "run -d --name selaras --network selaras")
        .replace("/opt/selaras/conf:/", "$PWD/conf:/")
        .replace("-p 8001:", "-p localhost:8002:")
        .replace("-p 127.0.0.1:8001:", "-p localhost:8001:")
        .replaceAll("-p (8443|9001):", "-p 127.0.0.1::");
  }

  /** Replaces the names and ports in a file or command by those of this test. */
  private String withNames(String text) {
    String own = text.replaceAll("(?<=\\s)selaras\\b", name);
    for (int node = 1; node <= 3; node++) {
      own = own.replace("localhost:800" + node, "127.0.0.1:" + (port + node - 1));
    }
    return own.replace("127.0.0.1:8443", "127.0.0.1:" + (port + 3));
  }

  private String run(String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).directory(directory.toFile());
    Map<String, String> environment = shell.environment();
    environment.put("NAME", name);
    environment.put("CLI", Path.of("payara", "selaras.sh").toAbsolutePath().toString());
    environment.put("COMPOSE_PROJECT_NAME", name);
    for (int node = 1; node <= 3; node++) {
      environment.put("HTTP_PORT_" + node, "" + (port + node - 1));
      environment.put("HTTPS_PORT_" + node, "" + (port + 2 + node));
    }
    return Processes.output(shell, TIMEOUT);
  }
}
