package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.cluster.Installation;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.UnpackedRelease;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** An installed cluster without clients stores nothing, and still reacts to what comes next. */
@Tag("faults")
@Tag("own-nodes")
class IdleClusterIT {
  private static final List<Integer> NODES = List.of(1, 2, 3);

  /** Longer than the pause between two comparisons of the pages. */
  private static final Duration QUIET = Duration.ofSeconds(12);

  /** Sleeping tasks also wake every 30 seconds, which must not be what satisfies the test. */
  private static final Duration WOKEN = Duration.ofSeconds(15);

  private final UnpackedRelease release =
      UnpackedRelease.ofThisBuild()
          .onSharedServer()
          .with(Map.of("REDIS_OWN_PROGRAM", "" + RealRedis.binary()));
  private final Path site = Directories.fresh("idle").resolve("site");
  private final Installation installation = new Installation(release, site);
  private final Api api = installation.api(Duration.ofSeconds(15));
  private final Calls calls = new Calls(api);
  private final List<InstalledMachine> machines =
      NODES.stream()
          .map(node -> new InstalledMachine(installation.folder(node), release::selaras))
          .toList();

  @AfterEach
  void stop() {
    machines.forEach(InstalledMachine::switchOff);
  }

  @Test
  void withDefinitionsButNoWork_writesNothingToRedisOrRaft_andWakesUp() throws IOException {
    start();
    put("/queue/letters", "{}");
    put("/queue/ticks", "{}");
    put("/queue/orders", "{'max_deliveries':1,'dead_letter_queue':'letters'}");
    put("/topic/news/subscriptions/readers", "{}");
    put("/schedule/yearly", "{'every_ms':31536000000,'queue':'readers','message':1}");
    calls.unlock(1, calls.lock(2, "file", "ann").ok().string("lock_id")).ok();

    Eventually.holds(
        () -> "no log grows; the last one was " + lastWritten(),
        Duration.ofMinutes(3),
        () -> modifiedAt(lastWritten()).plus(QUIET).isBefore(Instant.now()));

    // only the sweep ends this lease, and only a task moves the dead letter
    calls.produce(1, "orders", "lost").ok();
    api.get(2, "/queue/consume/orders?visibility_ms=1000").ok();
    put("/schedule/soon", "{'every_ms':2000,'queue':'ticks','message':1}");
    awaitMessageIn("letters");
    awaitMessageIn("ticks");

    calls.put(3, "key", "value").ok();
    Eventually.holds(
        "the cache serves hits again",
        WOKEN,
        () -> calls.read(3, "key").ok().string("source").equals("cache"));
    assertThat(calls.read(1, "key").ok().string("value")).isEqualTo("value");
  }

  private void start() throws IOException {
    for (InstalledMachine machine : machines) {
      machine.switchOn();
    }
    for (int node : NODES) {
      Eventually.holds(
          "node " + node + " serves queues",
          Duration.ofMinutes(9),
          () -> api.get(node, "/queues").status() == 200);
    }
  }

  private void put(String path, String json) {
    var answer = api.send("PUT", 1, path, "application/json", json.replace('\'', '"'));
    assertThat(answer.status()).as(answer.text()).isIn(200, 201);
  }

  private void awaitMessageIn(String queue) {
    Eventually.holds(
        "a message arrives in " + queue,
        WOKEN,
        () -> api.get(3, "/queue/stats/" + queue).ok().number("depth") > 0);
  }

  /** Returns the append-only file or Raft log that was written last, on any machine. */
  private Path lastWritten() {
    return NODES.stream()
        .map(node -> installation.folder(node).resolve("data"))
        .flatMap(data -> Stream.of(data.resolve("raft"), data.resolve("redis/appendonlydir")))
        .flatMap(IdleClusterIT::filesIn)
        .filter(it -> it.getFileName().toString().matches("log_inprogress_\\d+|.*\\.incr\\.aof"))
        .max(Comparator.comparing(IdleClusterIT::modifiedAt))
        .orElseThrow();
  }

  /** Unlike a walk, this does not fail if a file is deleted meanwhile. */
  private static Stream<Path> filesIn(Path path) {
    File[] children = path.toFile().listFiles();
    return children == null
        ? Stream.of(path)
        : Stream.of(children).flatMap(it -> filesIn(it.toPath()));
  }

  private static Instant modifiedAt(Path file) {
    return Instant.ofEpochMilli(file.toFile().lastModified());
  }
}
