package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.cli.NumberedMessages.members;
import static selaras.cli.NumberedMessages.numbersIn;
import static selaras.cli.NumberedMessages.range;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.Jedis;
import selaras.testing.Certificate;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.DiskFiller;
import selaras.testing.cluster.Scrape;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * Takes one backlog through its life, on a cluster whose Redis and whose heaps are smaller than it.
 * No setting switches the pages on, and the nodes exchange them by TLS. Each test goes on where the
 * one before has ended.
 */
@Tag("release")
@Tag("own-nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PagedBacklogIT {
  private static final int MESSAGES = 24_000;
  private static final int REDIS_MB = 48;
  private static final int HEAP_MB = 144;
  private static final int GIGABYTES_FOR_PAGES = 3;
  private static final Duration KEEP = Duration.ofMinutes(2);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Path directory = Directories.own("paged-backlog-files");
  private final Path backup = directory.resolve("backup");
  private final Path tls = Directories.fresh("paged-backlog-tls");
  private final DiskFiller disk = new DiskFiller(directory);
  private final ScriptedCluster cluster = ScriptedCluster.own("paged-backlog", settings());
  private final Api api = cluster.api(PATIENCE);
  private final Cli cli = Cli.at(cluster.httpPort(1));
  private final NumberedMessages messages = new NumberedMessages(api);

  /** The numbers in the queue {@code deep}, in their order. */
  private final List<Integer> deep = new ArrayList<>(range(0, MESSAGES));

  private List<String> idsOfDeep;
  private List<Integer> saved;
  private Set<String> consumedPages;
  private String straggler;

  private Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(disk.settingFor(GIGABYTES_FOR_PAGES));
    settings.put("REDIS_OPTS", "--maxmemory " + REDIS_MB + "mb");
    settings.put("JAVA_OPTS", String.join(" ", Processes.jvmOptions()) + " -Xmx" + HEAP_MB + "m");
    settings.put("PAGES_BUDGET_BYTES", "" + (1 << 20));
    settings.put("PAGES_KEEP_MS", "" + KEEP.toMillis());
    Certificate certificate = Certificate.in(tls);
    settings.put("RAFT_TLS_KEY", certificate.key().toString());
    settings.put("RAFT_TLS_CERTIFICATE", certificate.pem().toString());
    settings.put("RAFT_TLS_AUTHORITY", certificate.pem().toString());
    return settings;
  }

  @BeforeAll
  void start() {
    cluster.up();
  }

  @AfterAll
  void stop() {
    cluster.close();
    ScriptedCluster.NODES.forEach(node -> Directories.delete(cluster.pages(node).path()));
    Directories.delete(directory);
  }

  /** It comes first, since its files stay for minutes. */
  @Test
  @Order(1)
  void queue_withADelayedMessageInAPage_isConsumedAroundIt() {
    messages.send("brief", 0, 400);
    straggler = produce("brief", 400, "\"delay_ms\":3600000").string("message_id");
    messages.send("brief", 401, 800);
    consumedPages = awaitPages("brief", 4);

    assertThat(messages.drain("brief")).hasSize(799).isSorted().doesNotContain(400);
  }

  @Test
  @Order(2)
  void backlog_ofSeveralTimesRedis_isTakenAndShown() {
    idsOfDeep = messages.send("deep", 0, MESSAGES);

    Answer stats = api.get(2, "/queue/stats/deep").ok();
    assertThat(stats.number("bytes")).isGreaterThan((3L * REDIS_MB) << 20);
    assertThat(stats.json().getInt("full_percent")).isLessThan(100);
    awaitPages("deep", 150);
    await("status", "Deep queues have");
    await("doctor", "Deep queues have", "No queue or topic is near a limit");
    Eventually.holds("the metric", PATIENCE, () -> Scrape.of(api, 2).value("selaras_pages") >= 150);
    assertThat(Scrape.of(api, 2).value("selaras_pages_room_bytes")).isPositive();
  }

  @Test
  @Order(3)
  void selectorBrowserAndSearch_reachAnyDepth() {
    String consume = "/queue/consume/deep?ack=auto&max=1&wait_ms=30000&selector=n%3D20000";
    assertThat(numbersIn(api.get(2, consume))).containsExactly(20_000);
    deep.remove(Integer.valueOf(20_000));

    assertThat(shown("queue", "peek", "deep", "--count", "1500")).isEqualTo(range(0, 1_500));
    assertThat(shown("queue", "peek", "deep", "--selector", "n BETWEEN 19999 AND 20001"))
        .containsExactly(19_999, 20_001);
    assertThat(shown("queue", "find", "deep", "number 15000 ", "--count", "1"))
        .containsExactly(15_000);
  }

  @Test
  @Order(4)
  void cancelPriorityMoveAndPurge_workAtAnyDepth() {
    assertThat(cancel("deep", idsOfDeep.get(12_345))).isTrue();
    deep.remove(Integer.valueOf(12_345));

    produce("deep", MESSAGES, "\"priority\":9");
    assertThat(messages.take("deep", 1)).containsExactly(MESSAGES);

    cli.run("queue", "define", "moved").ok();
    cli.run("queue", "move", "deep", "moved", "--selector", "n >= 5000", "--count", "600").ok();
    deep.removeAll(range(5_000, 5_600));
    assertThat(messages.take("moved", 100)).isEqualTo(range(5_000, 5_100));

    awaitPages("moved", 1);
    assertThat(api.post(1, "/queue/purge/moved", "{}").ok().number("purged")).isEqualTo(500);
    assertThat(messages.drain("moved")).isEmpty();
    assertThat(catalogOf("moved")).isEmpty();
  }

  @Test
  @Order(5)
  void backup_isLargerThanTheHeap_andHasEveryMessage() throws IOException {
    saved = List.copyOf(deep);

    assertThat(cli.run("backup", "save", backup.toString()).ok())
        .contains(saved.size() + 1 + " messages");
    assertThat(Files.size(backup)).isGreaterThan((long) HEAP_MB << 20);
  }

  @Test
  @Order(6)
  void replacedMachine_fetchesAllPages_andOneWithoutASoundCopyHoldsUpItsQueue() {
    messages.send("stuck", 0, 1_000);
    awaitPages("stuck", 5);
    cli.run("wait-ready").ok();
    catalogOf("stuck").forEach(cluster.pages(3)::delete);
    cli.run("wait-ready").ok();
    assertThat(cluster.pages(3).names()).containsAll(catalogOf("stuck"));
    // A small page could be read ahead whole once it is sound, and no node would need it any more.
    String page =
        catalogOf("stuck").stream()
            .skip(3)
            .max(Comparator.comparingLong(it -> cluster.pages(1).file(it).toFile().length()))
            .orElseThrow();
    cluster.loseMachine(3);
    List.of(1, 2).forEach(node -> cluster.pages(node).flipBit(page));
    cluster.up();

    Eventually.holds(
        "only one page is missing",
        PATIENCE,
        () -> cli.run("wait-ready", "--timeout", "1s", "node-3").err().contains("lacks 1 of"));
    assertThat(cluster.pages(3).names()).containsAll(catalogOf("deep"));
    assertThat(
            api.send("DELETE", 2, "/cluster/members/node-1", "application/json", "")
                .problem(409)
                .string("title"))
        .isEqualTo("pages not copied");
    List<Integer> before = takeUntilRefused("stuck", page);
    assertThat(before).isNotEmpty().hasSizeLessThan(1_000).isEqualTo(range(0, before.size()));
    await("status", "unreadable-pages", "node-3 lacks 1 page");
    await("doctor", "change pages", "unreadable-pages");
    assertThat(Scrape.of(api, 3).value("selaras_redis_warnings{setting=\"unreadable-pages\"}"))
        .isEqualTo(1);
    assertThat(cluster.log(3)).anyMatch(line -> line.contains(page));

    cluster.pages(2).flipBit(page);
    cli.run("wait-ready").ok();
    assertThat(catalogOf("stuck")).contains(page);
    assertThat(cluster.pages(3).file(page)).hasSameBinaryContentAs(cluster.pages(2).file(page));
    assertThat(messages.drain("stuck")).isEqualTo(range(before.size(), 1_000));
  }

  @Test
  @Order(7)
  void lostPage_isGivenUpOnlyByTheOperator() {
    messages.send("holed", 0, 1_000);
    awaitPages("holed", 5);
    String page = List.copyOf(catalogOf("holed")).get(3);
    Eventually.holds(
        "all nodes have the page",
        PATIENCE,
        () ->
            ScriptedCluster.NODES.stream()
                .allMatch(it -> cluster.pages(it).names().contains(page)));
    assertThat(cli.run("queue", "purge", "holed", "--lost", "--yes").ok()).contains("no page");
    ScriptedCluster.NODES.forEach(node -> cluster.pages(node).delete(page));
    int before = takeUntilRefused("holed", page).size();

    var answer = cli.run("queue", "purge", "holed", "--lost", "--yes", "--json").json().getFirst();

    int lost = answer.get("purged").getAsInt();
    assertThat(lost * NumberedMessages.BYTES).isBetween(1, 1_100_000);
    assertThat(messages.drain("holed")).isEqualTo(range(before + lost, 1_000));
    cli.run("wait-ready").ok();
  }

  @Test
  @Order(8)
  void fullDisks_refuseSendersByName_whileConsumersGoOn() {
    disk.fill(GIGABYTES_FOR_PAGES);
    int taken = 0;
    try {
      while (messages.offer("crowded", taken, taken + 10, 0).status() == 200) {
        taken += 10;
        assertThat(taken * NumberedMessages.BYTES).isLessThan(REDIS_MB << 20);
      }
      await(
          "status",
          "unwritable-pages",
          "The queue crowded refuses",
          "the disks have room for",
          "room for 0 MB");
      Answer refusal = api.post(1, "/queue/produce/crowded", "{" + members(0) + "}").problem(429);
      assertThat(refusal.string("detail")).contains("free space on the disks");
      assertThat(refusal.string("limit_kind")).isEqualTo("disk");
      assertThat(refusal.string("limit_setting")).isEqualTo("pages.disk.reserve.mb");

      assertThat(messages.take("deep", 2_000)).isEqualTo(deep.subList(0, 2_000));
      api.post(1, "/lock", "{\"resource_id\":\"free\",\"holder_id\":\"h\"}").ok();
    } finally {
      disk.free();
    }

    messages.send("crowded", taken, taken + 100);
    assertThat(messages.drain("crowded")).isEqualTo(range(0, taken + 100));
  }

  @Test
  @Order(9)
  void files_goWhenTheirMessagesHaveGone_thoughOneIsLeft() {
    for (int node : ScriptedCluster.NODES) {
      Eventually.holds(
          "node-" + node + " deletes the pages",
          KEEP.plus(PATIENCE),
          () -> Collections.disjoint(cluster.pages(node).names(), consumedPages));
      assertThat(cluster.pages(node).names()).containsAll(catalogOf("deep"));
    }
    assertThat(cancel("brief", straggler)).isTrue();
  }

  @Test
  @Order(10)
  void backup_onEmptyMachines_givesEveryMessageInOrder() {
    cluster.wipe();
    cluster.restore(backup);
    cli.run("wait-ready").ok();

    Set<String> pages = catalogOf("deep");
    ScriptedCluster.NODES.forEach(
        node -> assertThat(cluster.pages(node).names()).containsAll(pages));
    assertThat(messages.drain("deep")).isEqualTo(saved);
    assertThat(catalogOf("deep")).isEmpty();
  }

  private Answer produce(String queue, int number, String option) {
    String body = "{%s,%s,\"wait_ms\":20000}".formatted(members(number), option);
    return api.post(1, "/queue/produce/" + queue, body).ok();
  }

  private boolean cancel(String queue, String id) {
    String body = "{\"message_id\":\"" + id + "\"}";
    return api.post(2, "/queue/cancel/" + queue, body).ok().flag("cancelled");
  }

  /** Returns the numbers of the messages that a command lists. */
  private List<Integer> shown(String... command) {
    String[] line = Stream.concat(Stream.of(command), Stream.of("--json")).toArray(String[]::new);
    return cli.run(line).json().stream()
        .map(it -> NumberedMessages.numberOf(it.get("message").getAsString()))
        .toList();
  }

  /** Consumes until a call is refused for a page, and checks that no node passes that page. */
  private List<Integer> takeUntilRefused(String queue, String page) {
    List<Integer> numbers = new ArrayList<>();
    for (Answer next; (next = messages.consume(1, queue, 100)).status() == 200; ) {
      assertThat(numbersIn(next)).as("after %d messages", numbers.size()).isNotEmpty();
      numbers.addAll(numbersIn(next));
    }
    for (int node : ScriptedCluster.NODES) {
      assertThat(messages.consume(node, queue, 100).problem(503).text()).contains(page);
    }
    return numbers;
  }

  /** Waits until a command says all of these words. */
  private void await(String command, String... words) {
    Eventually.holds(
        () -> List.of(words) + " in " + cli.run(command).out(),
        PATIENCE,
        () -> Stream.of(words).allMatch(cli.run(command).out().replaceAll(" +", " ")::contains));
  }

  private Set<String> awaitPages(String queue, int count) {
    return Eventually.found(
        count + " pages of " + queue,
        PATIENCE,
        () -> Optional.of(catalogOf(queue)).filter(pages -> pages.size() >= count));
  }

  /** Returns the pages of a queue in the order of their messages. */
  private Set<String> catalogOf(String queue) {
    try (Jedis redis = new Jedis(cluster.redisUri())) {
      return new LinkedHashSet<>(redis.zrange("selaras:q:{" + queue + "/0}:pages", 0, -1));
    }
  }
}
