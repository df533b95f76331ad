package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Eventually;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * Destroys all disks of a cluster that chooses its master of Redis, and restores it from a backup.
 */
@Tag("faults")
@Tag("own-nodes")
final class ClusterRestoreIT {
  @AutoClose
  private final ScriptedCluster cluster = ScriptedCluster.own("restored-cluster", Map.of());

  @TempDir Path directory;

  @Test
  void backupUnderLoad_returnsAsOfOneMoment() throws Exception {
    Path backup = directory.resolve("backup");
    cluster.up();
    Api api = cluster.api();
    Cli cli = Cli.at(cluster.httpPort(2));
    cli.run("queue", "define", "to", "--max-deliveries", "7").ok();
    cli.run("topic", "subscribe", "news", "readers").ok();
    cli.run("cache", "put", "old", "value").ok();
    api.send(
        "PUT",
        1,
        "/schedule/leap",
        "application/json",
        "{\"cron\":\"0 0 29 2 *\",\"queue\":\"to\",\"message\":1}");
    api.send("PUT", 1, "/queue/guarded", "application/json", "{\"rate\":5}");
    long kept = lock(api, "kept");
    fenced(api, kept).ok();
    List<String> numbers = cli.fill("from", 3_000);
    var join = new HalfDoneJoin(api);
    String definitions = cli.run("export").ok();

    saveWhileMessagesMove(cli, api, backup);
    long later = lock(api, "later");
    assertThat(cli.run("backup", "verify", backup.toString()).ok())
        .contains("6 queues, 1 topic, 3004 messages");
    cluster.wipe();
    cluster.restore(backup);

    assertThat(cli.run("export").ok()).isEqualTo(definitions).contains("leap:", "rate: 5");
    assertThat(cli.texts("to")).isNotEmpty().hasSizeLessThan(numbers.size());
    assertThat(Stream.concat(cli.texts("to").stream(), drained(api).stream()))
        .containsExactlyElementsOf(numbers);
    assertThat(api.get(3, "/lock/kept").ok().text()).contains("\"fencing_token\":" + kept);
    fenced(api, kept - 1).problem(409);
    assertThat(lock(api, "later")).isGreaterThan(later);
    join.finish();
    cli.run("cache", "get", "old").failure(3);
    cli.run("topic", "publish", "news", "again").ok();
    Eventually.holds("the copy", () -> cli.texts("readers").equals(List.of("again")));
    cli.run("wait-ready").ok();
    api.get(1, "/health/locks?with=own-redis").ok();
    Eventually.holds(
        "the restore is among the events",
        () -> {
          String events = cli.run("events").ok();
          return events.contains("node-2 has restored the locks from")
              && events.contains("the queues and topics were restored from");
        });
  }

  /** Each transaction moves one message, so a backup of two moments would lack or double some. */
  private static void saveWhileMessagesMove(Cli cli, Api api, Path backup) {
    AtomicBoolean isSaved = new AtomicBoolean();
    moveOne(api);
    var mover =
        CompletableFuture.runAsync(() -> {
          for (int i = 0; i < 2_000 && !isSaved.get(); i++) {
            moveOne(api);
          }
        });
    try {
      cli.run("backup", "save", backup.toString()).ok();
    } finally {
      isSaved.set(true);
      mover.join();
    }
  }

  private static void moveOne(Api api) {
    Answer next = api.get(1, "/queue/consume/from?visibility_ms=5000").ok();
    String work =
        "{\"messages\":[{\"queue\":\"to\",\"message\":\"%s\"}],\"receipts\":[{\"queue\":\"from\",\"receipt\":\"%s\"}]}";
    api.post(
            1,
            "/transactions/" + UUID.randomUUID(),
            work.formatted(next.string("message"), next.string("receipt")))
        .ok();
  }

  /** A message that was leased at the moment of the backup comes when its lease has ended. */
  private static List<String> drained(Api api) {
    Eventually.holds("no lease", () -> api.get(1, "/queue/stats/from").number("in_flight") == 0);
    List<String> texts = new ArrayList<>();
    for (int before = -1; texts.size() > before; ) {
      before = texts.size();
      api.get(1, "/queue/consume/from?max=100&ack=auto")
          .ok()
          .json()
          .getJsonArray("messages")
          .forEach(it -> texts.add(it.asJsonObject().getString("message")));
    }
    return texts;
  }

  private static long lock(Api api, String name) {
    api.post(1, "/lock", "{\"resource_id\":\"before-" + name + "\",\"holder_id\":\"h\"}").ok();
    return api.post(
            1, "/lock", "{\"resource_id\":\"" + name + "\",\"holder_id\":\"h\",\"ttl_ms\":1800000}")
        .ok()
        .number("fencing_token");
  }

  private static Answer fenced(Api api, long token) {
    return api.post(
        1,
        "/queue/produce/guarded",
        "{\"message\":1,\"fence\":{\"resource_id\":\"kept\",\"fencing_token\":" + token + "}}");
  }
}
