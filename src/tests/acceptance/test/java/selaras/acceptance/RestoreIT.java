package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.acceptance.Calls.fresh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** Tests that the cluster can be restored from a backup after all nodes were stopped. */
@Tag("release")
class RestoreIT {
  private static final long LONG_LEASE_MILLIS = 1_800_000;

  private final ScriptedCluster cluster = ScriptedCluster.shared();
  private final Api api = cluster.api();
  private final Calls calls = new Calls(api);
  private final String name = fresh("restored");

  @TempDir private Path dir;

  @Test
  void restore_allNodesStopped_keepsLocksAndMessagesAndRepeatsNoToken() throws Exception {
    Answer kept = lock(1, "-kept");
    Answer session =
        api.post(2, "/session", "{\"holder_id\":\"s\",\"ttl_ms\":" + LONG_LEASE_MILLIS + "}").ok();
    Path backup = dir.resolve("backup");
    cluster.backup(backup);
    Answer later = lock(3, "-later");
    put(1, later).ok();
    for (int i = 0; i < 10; i++) {
      calls.produce(1, name, "m" + i).ok();
    }
    allStopAtOnceAndNoneWaitsForASuccessor();

    refusesDamagedBackups(backup);
    cluster.restore(backup);

    for (int node : ScriptedCluster.NODES) {
      Answer shown = api.get(node, "/lock/" + name + "-kept").ok();
      assertThat(shown.text()).contains("\"fencing_token\":" + kept.number("fencing_token"));
      assertThat(api.get(node, "/lock/" + name + "-later").ok().text()).contains("\"holders\":[]");
      api.get(node, "/session/" + session.string("session_id")).ok();
    }
    api.post(2, "/lock/renew", "{\"lock_id\":\"" + later.string("lock_id") + "\"}").problem(409);
    Answer next = lock(2, "-later");
    assertThat(next.number("fencing_token")).isGreaterThan(later.number("fencing_token"));
    put(2, next).ok();
    assertThat(put(3, later).problem(409).string("title")).isEqualTo("stale fencing token");
    calls.unlock(3, kept.string("lock_id")).ok();
    for (int i = 0; i < 10; i++) {
      assertThat(calls.consume(2, name).ok().string("message")).isEqualTo("m" + i);
    }
  }

  private void allStopAtOnceAndNoneWaitsForASuccessor() {
    ScriptedCluster.NODES.stream()
        .map(n -> CompletableFuture.runAsync(() -> cluster.stop(n), Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
    for (int node : ScriptedCluster.NODES) {
      assertThat(cluster.log(node))
          .anyMatch(line -> line.endsWith("node-" + node + " stops"))
          .noneMatch(line -> line.contains("the handover has not ended"));
    }
  }

  private void refusesDamagedBackups(Path backup) throws IOException {
    byte[] whole = Files.readAllBytes(backup);
    Path part = Files.write(dir.resolve("part"), Arrays.copyOf(whole, whole.length - 1));
    Path other = Files.writeString(dir.resolve("other"), "not a backup");

    assertThatThrownBy(() -> cluster.restore(part)).hasMessageContaining("incomplete or damaged");
    assertThatThrownBy(() -> cluster.restore(other)).hasMessageContaining("is not a backup");
  }

  private Answer lock(int node, String suffix) {
    return calls.lock(node, name + suffix, "keeper", "exclusive", LONG_LEASE_MILLIS).ok();
  }

  /** Writes a cache value with the fencing token of a lock. */
  private Answer put(int node, Answer lock) {
    return api.post(
        node,
        "/cache",
        """
        {"key":"%s","value":1,"fence":{"resource_id":"%s","fencing_token":%d}}\
        """
            .formatted(name, lock.string("resource_id"), lock.number("fencing_token")));
  }
}
