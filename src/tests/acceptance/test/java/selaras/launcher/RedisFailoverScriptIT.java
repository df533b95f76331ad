package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.InstalledMachine;

/** Tests the servers of {@code REDIS_FAILOVER=yes payara/cluster.sh}, without nodes. */
@Tag("release")
@Tag("own-nodes")
final class RedisFailoverScriptIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final int port = Ports.free(3);

  @TempDir private Path home;

  @AfterEach
  void down() throws Exception {
    assertThat(cluster("down")).isEqualTo("down\n");
  }

  @Test
  void servers_startSealed_andAKilledOneStaysDown() throws Exception {
    InstalledMachine.assumeRedisIsInstalled();
    assertThat(cluster("redis", "start")).contains("127.0.0.1:" + (port + 2));
    assertThat(cluster("redis", "kill", "1")).isEmpty();
    assertThat(cluster("redis", "stop", "2")).isEmpty();
    assertThat(cluster("redis", "kill", "4")).contains("there are: 1 2 3");
    cluster("redis", "start", "2");
    assertThat(cluster("status"))
        .containsPattern("redis-1 +- +down")
        .containsPattern("redis-2 +\\d+ +sealed")
        .containsPattern("redis-3 +\\d+ +sealed");
  }

  @Test
  void stateWithSentinels_keepsOnlyTheDataOfTheLastMaster() throws Exception {
    InstalledMachine.assumeRedisIsInstalled();
    cluster("redis", "start");
    for (int n = 1; n <= 3; n++) {
      try (Jedis redis = new Jedis("127.0.0.1", port + n - 1)) {
        redis.replicaofNoOne();
        redis.set("server", "" + n);
      }
    }
    writeSentinel(1, port, 9);
    writeSentinel(2, port + 1, 10);
    writeSentinel(3, port, 9);
    assertThat(cluster("rolling-restart")).contains("still has sentinels");

    assertThat(cluster("redis", "start")).contains("with the data of redis-2");

    assertThat(List.of(keysAt(port), keysAt(port + 1), keysAt(port + 2)))
        .containsExactly(0L, 1L, 0L);
    assertThat(home.resolve("with-sentinels/redis-1/appendonlydir")).isNotEmptyDirectory();
  }

  @Test
  void clusterWithOneRedis_isNotChanged() throws Exception {
    Files.createDirectory(home.resolve("redis"));
    assertThat(cluster("redis", "start")).contains("this cluster has a single Redis");
  }

  private void writeSentinel(int number, int master, int epoch) throws Exception {
    Files.writeString(
        Files.createDirectory(home.resolve("sentinel-" + number)).resolve("sentinel.conf"),
        "sentinel monitor selaras 127.0.0.1 %d 2\nsentinel config-epoch selaras %d\n"
            .formatted(master, epoch));
  }

  private static long keysAt(int server) {
    try (Jedis redis = new Jedis("127.0.0.1", server)) {
      return redis.dbSize();
    }
  }

  private String cluster(String... command) throws Exception {
    ProcessBuilder script = new ProcessBuilder("payara/cluster.sh");
    script.command().addAll(List.of(command));
    Map<String, String> environment = script.environment();
    environment.keySet().retainAll(List.of("PATH", "HOME"));
    environment.put("SELARAS_HOME", home.toString());
    environment.put("REDIS_FAILOVER", "yes");
    environment.put("REDIS_PORT", "" + port);
    return Processes.output(script, PATIENCE);
  }
}
