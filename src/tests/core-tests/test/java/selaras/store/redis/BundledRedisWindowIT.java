package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Processes;
import selaras.testing.neighbour.RealRedis;

/**
 * The bundled server is linked statically, so {@link SyncWindowCases} cannot control its syncs. The
 * benchmarks' simulated disk can count them.
 */
@Tag("release")
final class BundledRedisWindowIT {
  @Test
  void eachWindow_isSyncedBeforeItsCallReturns(@TempDir Path home) throws Exception {
    assumeTrue(Processes.onPath("gcc").isPresent(), "gcc is not installed");
    String disk = "" + home.resolve("disk");
    Processes.run(new ProcessBuilder("gcc", "-pthread", "-o", disk, "jmeter/cloud/disk.c"));

    try (var world =
        new WindowServers(List.of(disk, "0", "" + home, "" + RealRedis.binary()), home)) {
      world.replicate();
      RedisStore node = world.opener();
      long pid = ServerInfo.parse(world.connect(WindowServers.MASTER).info()).number("process_id");
      Path syncs = home.resolve("" + pid);
      long windows = world.windows();
      for (int call = 1; call <= 100; call++) {
        long before = Files.size(syncs);
        node.scripts().runAndWait(WindowServers.COUNT);
        assertThat(Files.size(syncs)).isEqualTo(before + 1);
      }
      assertThat(world.windows()).isEqualTo(windows + 100);
    }
  }
}
