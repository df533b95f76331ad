package selaras.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/** Makes each kind of Redis key grow through the API until it reaches its bound. */
@Tag("release")
@Tag("own-nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KeyBoundsIT {
  private static final int MAX_ROUNDS = 2_048;
  private static final int BATCH = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Pattern ID = Pattern.compile("\\$id");
  private static final Pattern LIST = Pattern.compile("\\[\\*(.+?)\\*]");
  private static final Pattern RECEIPT = Pattern.compile("\"receipt\":(\".+?\")");
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("pages.mode", "on"),
          Map.entry("pages.budget.bytes", "65536"),
          Map.entry("queue.memory.percent", "1"),
          Map.entry("queue.request.remember_ms", "5000"),
          Map.entry("cache.request.memory_ms", "5000"),
          Map.entry("queue.queues.max", "60"),
          Map.entry("queue.temporaries.max", "20"),
          Map.entry("queue.transactions.max", "20"),
          Map.entry("queue.webhooks.max", "5"),
          Map.entry("queue.webhook.hosts", "127.0.0.1"),
          Map.entry("topic.topics.max", "20"),
          Map.entry("lock.max_locks", "50"));

  private final Path home = Directories.fresh("key-bounds");
  private final RealRedis redis = RealRedis.with("--maxmemory", "16mb", "--save", "");
  private final Jedis direct = new Jedis(redis.uri(), 60_000);
  private final int port = Ports.free(2);
  private final Api api = new Api(port, PATIENCE);
  private final NodeProcess node =
      new NodeProcess(
          Path.of(""),
          home,
          "node-1",
          port,
          "node-1=127.0.0.1:%d:%d".formatted(port, port + 1),
          redis.uri(),
          SETTINGS);
  private final Set<String> seenKinds = new HashSet<>();
  private long lastId;
  private String queue;
  private List<String> receipts = List.of();

  @BeforeAll
  void start() {
    NodeProcess.awaitReady(List.of(node));
  }

  @BeforeEach
  void awaitFullQuotas() {
    queue = "queue-" + ++lastId;
    seenKinds.clear();
    Eventually.holds(
        "the pressure has ended",
        PATIENCE,
        () -> !api.get(1, "/status/memory").flag("under_pressure"));
  }

  @AfterEach
  void freeMemory() {
    api.send("DELETE", 1, "/queue/" + queue, "application/json", "");
    Stream.of("selaras:q:{" + queue + "/*", "selaras:{c*}:entry:*")
        .map(it -> direct.keys(it).toArray(String[]::new))
        .filter(keys -> keys.length > 0)
        .forEach(direct::del);
  }

  @AfterAll
  void stop() {
    node.close();
    direct.close();
    redis.close();
    Directories.delete(home.resolve("raft-pages"));
  }

  static Stream<KeyBound> bounds() throws IOException {
    return KeyBound.readAll().stream().filter(it -> !it.values("repeat").isEmpty());
  }

  @ParameterizedTest
  @MethodSource("bounds")
  void keys_stopGrowing(KeyBound bound) {
    long maxBytes = Long.parseLong(bound.values("max-kb").getFirst()) << 10;
    bound.values("first").forEach(it -> call(it, 0).ok());
    if (bound.values("refusal").isEmpty()) {
      assertThat(repeat(bound, Integer.parseInt(bound.values("rounds").getFirst()))).isEmpty();
    } else {
      assertThat(repeat(bound, MAX_ROUNDS).orElse("never refused"))
          .contains(bound.values("refusal"));
    }
    Eventually.holds(
        () -> "all keys appear and fit their bound; " + seenKinds + " take " + measure(bound),
        PATIENCE,
        () -> measure(bound) <= maxBytes && seenKinds.containsAll(bound.kinds("keys")));
  }

  /** Returns the first refusal. */
  private Optional<String> repeat(KeyBound bound, int rounds) {
    for (int round = 1; round <= rounds; round++) {
      for (String request : bound.values("repeat")) {
        if (request.contains("$receipt") && receipts.isEmpty()) {
          continue;
        }
        Answer response = call(request, round);
        if (response.status() >= 400 && response.status() != 404) {
          return Optional.of(response.text());
        }
        if (Integer.bitCount(round) == 1) {
          measure(bound);
        }
      }
    }
    return Optional.empty();
  }

  private Answer call(String template, int round) {
    String lists =
        LIST.matcher(template)
            .replaceAll(
                it -> Matcher.quoteReplacement(Collections.nCopies(BATCH, it.group(1)).toString()));
    String[] words =
        ID.matcher(lists)
            .replaceAll(any -> Long.toString(++lastId))
            .replace("$queue", queue)
            .replace("$round", Integer.toString(round))
            .replace("$port", Integer.toString(port))
            .replace("$long", "x".repeat(200))
            .replace("$huge", "x".repeat(40_000))
            .replace("$receipts", receipts.toString())
            .replace("$receipt", receipts.isEmpty() ? "" : receipts.getFirst())
            .split(" ", 3);
    Answer response =
        api.send(words[0], 1, words[1], "application/json", words.length > 2 ? words[2] : "");
    if (words[1].startsWith("/queue/consume/")) {
      receipts = KeyInventory.groups(RECEIPT, response.text()).stream().distinct().toList();
    }
    return response;
  }

  /** Returns the bytes in the keys of a case, and notes which kinds exist. */
  private long measure(KeyBound bound) {
    String sum =
        """
        local bytes = 0
        for _, key in ipairs(redis.call('KEYS', ARGV[1])) do
          bytes = bytes + (redis.call('MEMORY', 'USAGE', key, 'SAMPLES', '0') or 0)
        end
        return bytes\
        """;
    long total = 0;
    for (String kind : bound.kinds("keys")) {
      long bytes =
          (Long)
              direct.eval(sum, 0, kind.replace("<queue>", "*" + queue).replaceAll("<\\w+>", "*"));
      if (bytes > 0) {
        seenKinds.add(kind);
      }
      total += bytes;
    }
    return total;
  }
}
