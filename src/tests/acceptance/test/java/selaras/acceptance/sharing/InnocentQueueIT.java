package selaras.acceptance.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.Seeds;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.cluster.Scrape;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/**
 * Lets some queues do their worst to a small Redis, while an innocent one has to be served all the
 * time. Properties:
 *
 * <ul>
 *   <li>{@code selaras.innocent.deeds}: how many random things each bad queue does.
 *   <li>{@code selaras.innocent.build}: the directory of another build to test.
 * </ul>
 */
@Tag("faults")
@Tag("own-nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class InnocentQueueIT {
  private static final int REDIS_BYTES = 40 << 20;
  private static final int DEEDS = Integer.getInteger("selaras.innocent.deeds", 4);
  private static final List<String> DEFINITIONS =
      List.of(
          "\"partitions\":1",
          "\"partitions\":64",
          "\"partitions\":4,\"ordering\":\"key\"",
          "\"depth_max_bytes\":10000000000",
          "\"partitions\":8,\"dead_letter_queue\":\"letters\"");
  private static final int USUAL_RESULT = 64 << 10;
  private static final int HUGE_RESULT = 900_000;

  private final Path home = Directories.fresh("innocent-queue");
  private final RealRedis redis = RealRedis.with("--maxmemory", "" + REDIS_BYTES, "--save", "");
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final int port = Ports.free(2);
  private final Api api = new Api(port, Duration.ofMinutes(1));
  private final List<String> names = new ArrayList<>();
  private final Hoarder hoarder = new Hoarder(api, REDIS_BYTES);
  private NodeProcess node;
  private int innocentJobs;

  @BeforeAll
  void start() {
    Path build = Path.of(System.getProperty("selaras.innocent.build", ""));
    String members = "node-1=127.0.0.1:%d:%d".formatted(port, port + 1);
    var settings = Map.of("pages.mode", "on");
    node = new NodeProcess(build, home, "node-1", port, members, redis.uri(), settings);
    NodeProcess.awaitReady(List.of(node));
    String definition = "{\"job_retention_ms\":5000,\"result_max_bytes\":8000}";
    api.send("PUT", 1, "/queue/innocent-jobs", "application/json", definition).ok();
    serveTheInnocent();
  }

  /** The remembered request ids of one test would crowd the next. */
  @AfterEach
  void emptyQueues() {
    names.forEach(it -> api.post(1, "/queue/purge/" + it, "{\"what\":\"all\"}").ok());
    try (Jedis client = new Jedis(redis.uri())) {
      // in one step, since the node would take half a partition for a damaged one
      names.stream()
          .map(it -> client.keys("selaras:q:{" + it + "/*").toArray(String[]::new))
          .filter(keys -> keys.length > 0)
          .forEach(client::unlink);
      hoarder.release(client);
    }
    names.clear();
  }

  @AfterAll
  void stop() {
    threads.shutdownNow();
    node.close();
    redis.close();
    Directories.delete(home.resolve("raft-pages"));
  }

  private BadQueue bad(String name, String definition) {
    return seeded(name, definition, 0);
  }

  private BadQueue seeded(String name, String definition, long seed) {
    names.add(name);
    return new BadQueue(api, name, definition, seed + names.size());
  }

  private static String definition(String members, int resultBytes) {
    return "{%s,\"result_max_bytes\":%d}".formatted(members, resultBytes);
  }

  private void serveAnInnocentJob() {
    String job = "{\"message\":1,\"job_id\":\"%d\"}".formatted(++innocentJobs);
    api.post(1, "/queue/produce/innocent-jobs", job).ok();
    String receipt = api.get(1, "/queue/consume/innocent-jobs").ok().string("receipt");
    api.post(1, "/queue/ack/innocent-jobs", "{\"receipt\":\"" + receipt + "\",\"result\":1}").ok();
  }

  private void serveTheInnocent() {
    api.post(1, "/queue/produce/innocent", "{\"message\":\"" + "-".repeat(1_000) + "\"}").ok();
    Answer taken = api.get(1, "/queue/consume/innocent").ok();
    api.post(1, "/queue/ack/innocent", "{\"receipt\":\"" + taken.string("receipt") + "\"}").ok();
  }

  /** Runs the deeds side by side, and serves the innocent queue until a while after them. */
  private void endure(List<Runnable> deeds) {
    var all =
        CompletableFuture.allOf(
            deeds.stream()
                .map(it -> CompletableFuture.runAsync(it, threads))
                .toArray(CompletableFuture[]::new));
    try {
      for (int round = 0, after = 0; after < 30; after += all.isDone() ? 1 : 0) {
        serveTheInnocent();
        if (++round % 10 == 0) {
          serveAnInnocentJob();
        }
        Pause.millis(50);
      }
    } finally {
      all.join();
    }
  }

  @Test
  void poison_inManyPartitions_becomesDeadLettersOfMoreThanRedis() {
    BadQueue poisoned = bad("poisoned", "{\"partitions\":32}");
    int count = REDIS_BYTES * 5 / 4 / 10_000;

    endure(
        List.of(() -> {
          int sent = poisoned.send(count, 10_000, n -> ",\"key\":\"" + n + "\"");
          assertThat(poisoned.fail(count, BadQueue.REJECT)).isEqualTo(sent).isEqualTo(count);
        }));
  }

  @Test
  void retries_ofMoreThanTheShare_leaveRoomForSenders() {
    BadQueue failing = bad("failing", "{}");
    int count = REDIS_BYTES / 2 / 10_000;
    assertThat(failing.send(count, 10_000, any -> "")).isEqualTo(count);

    endure(List.of(() -> assertThat(failing.fail(count, BadQueue.PUT_OFF)).isEqualTo(count)));

    assertThat(failing.send(100, 10_000, any -> "")).isEqualTo(100);
  }

  @Test
  void redrive_toAFullOrigin_movesWhatFits_andCanRunAgain() {
    BadQueue letters = bad("letters", "{}");
    BadQueue origin = bad("origin", "{\"dead_letter_queue\":\"letters\",\"depth_max\":100}");
    for (int bytes = 0; bytes < REDIS_BYTES * 5 / 4; bytes += 50 * 30_000) {
      origin.fail(origin.send(50, 30_000, any -> ""), BadQueue.REJECT);
    }
    String toOrigin = "{\"to\":\"origin\"}";

    endure(List.of(() -> IntStream.range(0, 3).forEach(any -> letters.call("redrive", toOrigin))));

    origin.call("purge", "{}").ok();
    assertThat(letters.call("redrive", toOrigin).ok().number("redriven")).isEqualTo(100);
  }

  @Test
  void manyQueues_thatTogetherExceedRedis_moveNoTextsOnceTheyAreIdle() {
    List<BadQueue> all = IntStream.range(0, 75).mapToObj(n -> bad("tenant-" + n, "{}")).toList();
    int each = REDIS_BYTES / all.size() / 5_000;

    endure(
        List.of(
            () -> all.forEach(it -> assertThat(it.send(each, 5_000, n -> "")).isEqualTo(each))));

    Eventually.holds(
        "no text goes into a page or back into Redis for five seconds",
        Duration.ofSeconds(30),
        () -> {
          double before = pagesWritten();
          long received = bytesThatRedisHasReceived();
          Pause.millis(5_000);
          return pagesWritten() == before && bytesThatRedisHasReceived() - received < 2 << 20;
        });
    assertThat(pagesWritten()).isPositive();
  }

  private long bytesThatRedisHasReceived() {
    try (Jedis client = new Jedis(redis.uri())) {
      return Long.parseLong(
          client.info("stats").replaceAll("(?s).*total_net_input_bytes:(\\d+).*", "$1"));
    }
  }

  private double pagesWritten() {
    return Scrape.of(api, 1).value("selaras_pages_written_total");
  }

  /** While the jobs run, Redis is nearly empty. */
  @Test
  void results_ofJobsThatRunInManyQueues_allFit() {
    List<BadQueue> queues = new ArrayList<>();
    List<String> firstIds = new ArrayList<>();
    List<Runnable> acknowledgements = new ArrayList<>();
    for (int n = 0; n < 8; n++) {
      boolean isWide = n == 2;
      int resultBytes = isWide ? HUGE_RESULT : USUAL_RESULT;
      queues.add(bad("results-" + n, definition(DEFINITIONS.get(isWide ? 1 : 0), resultBytes)));
      var jobs = new BadJobs(queues.getLast(), resultBytes);
      List<String> ids = jobs.submit(200);
      firstIds.add(ids.getFirst());
      jobs.joinEach(ids.subList(0, 20), n == 0 ? BadJobs.JOINS_OF_A_JOB : 0);
      List<String> receipts = jobs.lease(ids.size());
      acknowledgements.add(() -> jobs.succeed(receipts));
    }

    endure(acknowledgements);

    assertThat(api.get(1, "/job/results-1/" + firstIds.get(1)).ok().string("result"))
        .hasSizeGreaterThan(USUAL_RESULT / 2);
    queues.get(1).call("produce", "{\"message\":1,\"job_id\":\"more\"}").ok();
  }

  @Test
  void otherAccounts_stopAtTheirQuotas_andOperatorsSeeThem() {
    bad("stalled", "{\"depth_max\":1}");
    BadQueue deep = bad("deep", "{}");

    endure(
        List.of(() -> {
          hoarder.leaveFences(100);
          assertThat(hoarder.fillCache().text()).contains("quota for the cache");
          assertThat(hoarder.fillSchedules().problem(429).text()).contains("quota for schedules");
          assertThat(hoarder.fillTopic("stalled").problem(429).text()).contains("memory_share");
          assertThat(deep.send(2_000, 1_000, any -> "")).isEqualTo(2_000);
        }));

    Eventually.holds(
        () -> "nine tenths are explained: " + api.get(1, "/status/memory").text(),
        Duration.ofSeconds(60),
        this::areAccountsShown);
    assertThat(api.get(1, "/status/memory").ok().string("advice")).contains("Delete cached values");
    assertThat(api.get(1, "/topic/hoard").ok().number("memory_bytes")).isGreaterThan(1 << 20);
  }

  private boolean areAccountsShown() {
    Scrape metrics = Scrape.of(api, 1);
    List<Double> sizes =
        Stream.of("cache", "schedules", "topic", "queue", "fences", "overhead")
            .map(it -> metrics.value("selaras_memory_account_bytes{account=\"" + it + "\"}"))
            .toList();
    double sum = sizes.stream().mapToDouble(Double::doubleValue).sum();
    try (Jedis client = new Jedis(redis.uri())) {
      long used =
          Long.parseLong(client.info("memory").replaceAll("(?s).*used_memory:(\\d+).*", "$1"));
      return !sizes.contains(0.0) && sizes.get(2) > 1 << 20 && Math.abs(sum - used) < used / 10.0;
    }
  }

  @Tag("release")
  @Test
  void randomDeeds_withMoreSeeds_leaveTheInnocentOneServed() {
    Seeds.fresh(3).forEach(this::endureRandomDeeds);
  }

  @Test
  void randomDeeds_ofSeveralQueues_leaveTheInnocentOneServed() {
    Seeds.fresh(1).forEach(this::endureRandomDeeds);
  }

  private void endureRandomDeeds(long seed) {
    System.out.println("The seed is " + seed + ", and the log is in " + home);
    var random = new Random(seed);
    bad("letters", "{}");
    List<Runnable> deeds = new ArrayList<>();
    for (int n = 0; n < 6; n++) {
      int resultBytes = random.nextInt(3) == 0 ? HUGE_RESULT : USUAL_RESULT;
      String members = DEFINITIONS.get(random.nextInt(DEFINITIONS.size()));
      BadQueue queue = seeded("bad-" + seed + "-" + n, definition(members, resultBytes), seed);
      var jobs = new BadJobs(queue, resultBytes);
      List<Runnable> kinds =
          List.of(
              () -> queue.doAnything(REDIS_BYTES / 3, 6_000),
              () -> jobs.doAnything(REDIS_BYTES / 3, 6_000));
      deeds.add(() -> IntStream.range(0, DEEDS).forEach(any -> queue.any(kinds).run()));
    }

    deeds.add(random.nextBoolean() ? hoarder::fillCache : hoarder::fillSchedules);
    endure(deeds);
    emptyQueues(); // for the next seed
  }
}
