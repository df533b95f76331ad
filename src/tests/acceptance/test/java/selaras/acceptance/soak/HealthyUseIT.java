package selaras.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import selaras.acceptance.soak.UsageBounds.Usage;
import selaras.client.HeldLock;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.job.JobHandle;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.cluster.Scrape;
import selaras.testing.neighbour.RealRedis;

/**
 * Runs a {@link HealthyShop} whose results and cached values are larger than Redis. Nothing may be
 * refused, and memory has to level off. {@code -Dselaras.soak.jobs=1000000} selects the long form,
 * which has a Redis of 64 MB.
 */
@Tag("faults")
@Tag("own-nodes")
final class HealthyUseIT {
  private static final int JOBS = Integer.getInteger("selaras.soak.jobs", 14_400);
  private static final long REDIS_BYTES = JOBS < 100_000 ? 16 << 20 : 64 << 20;
  private static final int STAGES = UsageBounds.STAGES;
  private static final int ROUNDS_PER_STAGE =
      Math.ceilDiv(JOBS, STAGES * HealthyShop.JOBS_PER_ROUND);
  private static final UsageBounds BOUNDS = new UsageBounds(ROUNDS_PER_STAGE, REDIS_BYTES);

  private final Path home = Directories.fresh("healthy-use");
  private final RealRedis redis = RealRedis.with("--maxmemory", "" + REDIS_BYTES, "--save", "");
  private final Jedis direct = new Jedis(redis.uri(), 60_000);
  private final ExecutorService threads = Executors.newFixedThreadPool(3);
  private final int port = Ports.free(2);

  // Pages are on by default only with a Redis beside each node. The Raft settings purge the log
  // several times in each stage.
  private final NodeProcess node =
      new NodeProcess(
          Path.of(""),
          home,
          "node-1",
          port,
          "node-1=127.0.0.1:%d:%d".formatted(port, port + 1),
          redis.uri(),
          Map.of(
              "pages.mode",
              "on",
              "raft.segment.bytes",
              "" + BOUNDS.locksPerStage() * 100,
              "raft.snapshot.entries",
              "" + BOUNDS.locksPerStage() / 2));

  @AfterEach
  void stop() {
    threads.shutdownNow();
    node.close();
    direct.close();
    redis.close();
    Directories.delete(home.resolve("raft-pages"));
  }

  @Test
  void healthyUse_isNeverRefused_andLevelsOff() throws Exception {
    NodeProcess.awaitReady(List.of(node));
    Options options = Options.defaults().withTimeout(Duration.ofMinutes(1));
    try (Selaras selaras = Selaras.connect("http://127.0.0.1:" + port, options)) {
      selaras.values().put("kept", 1, Duration.ofDays(7));
      var shop = new HealthyShop(selaras);
      List<Usage> stages = new ArrayList<>();
      for (int stage = 0; stage < STAGES; stage++) {
        runStage(shop);
        stages.add(measure());
        assertThat(refusals()).isEmpty();
        assertAllKeysAreListed();
      }
      Eventually.holds(
          "all mails are handled", HealthyShop.PATIENCE, () -> shop.unhandledMails() <= 0);

      assertThat(BOUNDS.exceededBy(stages)).isEmpty();
      assertThat(stages.getLast().pages()).isPositive();
      assertThat(stages.getLast().raftLog()).isPositive();
      assertThat(Scrape.of(node.api(), 1).value("selaras_cache_evicted_values_total")).isPositive();
      assertThat(selaras.values().get("kept", Integer.class).value()).contains(1);
      assertFreedFencesStillProtect(selaras);
      assertPlantedFaultsAreFound(selaras);
    }
  }

  /** Each result must still be readable at the end of its stage. */
  private void runStage(HealthyShop shop) throws Exception {
    List<Future<JobHandle>> rounds =
        IntStream.range(0, ROUNDS_PER_STAGE)
            .mapToObj(i -> threads.submit(() -> shop.round(i)))
            .toList();
    for (Future<JobHandle> round : rounds) {
      round.get();
    }
    for (int i = 0; i < rounds.size(); i++) {
      assertThat(rounds.get(i).get().result(String.class, HealthyShop.PATIENCE))
          .isEqualTo(HealthyShop.resultOf(i));
    }
  }

  /** The client retries refusals, so only the node knows of them. */
  private List<String> refusals() {
    String calls =
        "selaras_requests_total.* /(queue|topic|job|join|cache|transaction|lock|schedule).*";
    return Scrape.of(node.api(), 1).series().stream()
        .filter(it -> it.matches(calls) && it.matches(".*status=\"(429|5..)\".*"))
        .toList();
  }

  private void assertAllKeysAreListed() throws Exception {
    KeyInventory inventory = KeyInventory.read();
    assertThat(direct.keys("*").stream().filter(key -> !inventory.lists(key)).limit(20))
        .as("keys without a bound in %s", KeyInventory.PAGE)
        .isEmpty();
  }

  /** {@link UsageBoundsTest} does this for the other checks. */
  private void assertPlantedFaultsAreFound(Selaras selaras) {
    direct.set("selaras:leaked", "1");
    assertThatThrownBy(this::assertAllKeysAreListed).hasMessageContaining("selaras:leaked");

    node.api()
        .send("PUT", 1, "/queue/full", "application/json", "{\"partitions\":1,\"depth_max\":1}")
        .ok();
    selaras.send("full", 1);
    node.api().post(1, "/queue/produce/full", "{\"message\":2}").problem(429);
    Eventually.holds("the refusal is found", HealthyShop.PATIENCE, () -> !refusals().isEmpty());
  }

  private void assertFreedFencesStillProtect(Selaras selaras) {
    SendOptions former;
    try (HeldLock lock = selaras.lock("leader", HealthyShop.PATIENCE)) {
      former = SendOptions.defaults().withFence(lock.fence());
    }
    try (HeldLock lock = selaras.lock("leader", HealthyShop.PATIENCE)) {
      SendOptions present = SendOptions.defaults().withFence(lock.fence());
      selaras.send("decisions", 1, present);
      addFencesOfAnEarlierRelease(lock.token() + 1);
      Eventually.holds(
          "the fence is freed", HealthyShop.PATIENCE, () -> !direct.exists("selaras:fence:leader"));

      assertThatThrownBy(() -> selaras.send("decisions", 2, former))
          .hasMessageContaining("stale fencing token");
      selaras.send("decisions", 3, present);
      assertThat(selaras.queue("decisions").browse("", Integer.class)).hasSize(2);
    }
  }

  private void addFencesOfAnEarlierRelease(long token) {
    try (var pipeline = direct.pipelined()) {
      for (int i = 0; i < REDIS_BYTES / 3000; i++) {
        pipeline.set(
            "selaras:fence:" + "-".repeat(200) + i,
            "" + token,
            new SetParams().px(Duration.ofDays(1).toMillis()));
      }
    }
  }

  private Usage measure() {
    long used =
        Long.parseLong(direct.info("memory").replaceAll("(?s).*?used_memory:(\\d+).*", "$1"));
    var usage =
        new Usage(
            used,
            node.liveHeapBytes(),
            sizeOf(home.resolve("raft-pages").toFile(), name -> true),
            sizeOf(home.resolve("raft").toFile(), name -> name.startsWith("log_")),
            sizeOf(home.resolve("raft").toFile(), name -> !name.startsWith("log_")));
    System.out.println("bytes after another " + JOBS / STAGES + " jobs: " + usage);
    return usage;
  }

  /** Unlike {@code Files.walk}, this tolerates files that disappear meanwhile. */
  private static long sizeOf(File file, Predicate<String> isCounted) {
    File[] children = file.listFiles();
    if (children == null) {
      return isCounted.test(file.getName()) ? file.length() : 0;
    }
    return Stream.of(children).mapToLong(it -> sizeOf(it, isCounted)).sum();
  }
}
