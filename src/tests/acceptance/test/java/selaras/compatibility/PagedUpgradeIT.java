package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/**
 * Upgrades two nodes of the release while a backlog in their pages is filled and consumed at both.
 * The first node is rolled back once. The consumer rejects every seventh message, and retries every
 * fifth once.
 */
@Tag("release")
@Tag("own-nodes")
final class PagedUpgradeIT {
  private static final int BACKLOG = 20_000;
  private static final int BATCH = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Map<String, String> SETTINGS =
      Map.of("pages.mode", "on", "pages.budget.bytes", "200000");

  private final Path home = Directories.fresh("paged-upgrade");
  private final int port = Ports.free(4);
  private final RealRedis redis = RealRedis.inMemory();
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private volatile boolean isUpgraded;
  private int sent;
  private int calls;

  @Test
  void backlogInPages_outlastsARollingUpgradeUnderLoad() throws Exception {
    Path release = ReleaseBuild.LAST.build();
    List.of(0, 1).forEach(node -> nodes.add(start(node, release)));
    NodeProcess.awaitReady(nodes);
    call(api -> api.send("PUT", 1, "/queue/deep", "application/json", "{\"partitions\":4}"));
    while (sent < BACKLOG) {
      send(100);
    }
    Eventually.holds("the release has written pages", PATIENCE, () -> count("paged") > BACKLOG / 2);

    var load = CompletableFuture.runAsync(this::loadUntilUpgraded);
    try {
      Path current = Path.of("");
      for (var step :
          List.of(
              Map.entry(0, current),
              Map.entry(0, release),
              Map.entry(0, current),
              Map.entry(1, current))) {
        int node = step.getKey();
        nodes.get(node).close();
        nodes.set(node, start(node, step.getValue()));
        NodeProcess.awaitReady(nodes);
        int before = acknowledged.size();
        Eventually.holds(
            "messages are consumed",
            PATIENCE,
            () -> load.isDone() || acknowledged.size() > before + 300);
      }
    } finally {
      isUpgraded = true;
      load.join();
    }

    assertThat(count("paged")).as("the rest of the backlog").isGreaterThan(BACKLOG / 2);
    List<Integer> sound = IntStream.range(0, sent).filter(it -> it % 7 != 0).boxed().toList();
    Eventually.holds("all is consumed", PATIENCE, () -> !consume(100) && isEmpty());
    assertThat(acknowledged.stream().sorted()).isEqualTo(sound);
    Eventually.holds("dead letters are paged", PATIENCE, () -> count("paged_dead") > BACKLOG / 8);
    assertThat(deadLetters())
        .isEqualTo(IntStream.range(0, sent).filter(it -> it % 7 == 0).boxed().toList());
  }

  private void loadUntilUpgraded() {
    while (!isUpgraded) {
      send(BATCH);
      consume(BATCH);
      Pause.millis(100);
    }
  }

  private static String text(int number) {
    return number + ":" + Integer.toHexString(number).repeat(200);
  }

  private void send(int count) {
    String message = "{\"message\":\"%s\",\"key\":\"k%d\",\"properties\":{\"n\":%2$d}}";
    String messages =
        IntStream.range(sent, sent + count)
            .mapToObj(it -> message.formatted(text(it), it))
            .collect(Collectors.joining(","));
    String body = "{\"messages\":[" + messages + "],\"request_id\":\"send-" + sent + "\"}";
    assertThat(objects(call(api -> api.post(1, "/queue/produce/deep", body)), "results"))
        .allMatch(it -> it.getBoolean("success"));
    sent += count;
  }

  /** Returns whether it has got messages. */
  private boolean consume(int max) {
    String path = "/queue/consume/deep?visibility_ms=20000&max=" + max;
    List<JsonObject> taken = objects(call(api -> api.get(1, path)), "messages");
    Map<String, List<JsonObject>> byOutcome =
        taken.stream().collect(Collectors.groupingBy(PagedUpgradeIT::outcomeOf));
    byOutcome.forEach(this::settle);
    return !taken.isEmpty();
  }

  private static String outcomeOf(JsonObject message) {
    int number = numberOf(message);
    if (number % 7 == 0) {
      return ",\"dead\":true";
    }
    return number % 5 == 0 && message.getInt("deliveries") == 1 ? ",\"delay_ms\":2000" : "";
  }

  private void settle(String failure, List<JsonObject> messages) {
    String receipts =
        messages.stream().map(it -> "" + it.get("receipt")).collect(Collectors.joining(","));
    String body =
        "{\"receipts\":[%s],\"request_id\":\"settle-%d\"%s}".formatted(receipts, calls, failure);
    call(api -> api.post(1, failure.isEmpty() ? "/queue/ack/deep" : "/queue/nack/deep", body));
    if (failure.isEmpty()) {
      messages.forEach(it -> acknowledged.add(numberOf(it)));
    }
  }

  private static int numberOf(JsonObject message) {
    int number = message.getJsonObject("properties").getInt("n");
    assertThat(message.getString("message")).isEqualTo(text(number));
    return number;
  }

  private boolean isEmpty() {
    Answer stats = call(api -> api.get(1, "/queue/stats/deep"));
    return stats.number("depth") + stats.number("in_flight") + stats.number("delayed") == 0;
  }

  private List<Integer> deadLetters() {
    List<JsonObject> all = new ArrayList<>();
    for (int before = -1; all.size() > before; ) {
      before = all.size();
      String after = all.isEmpty() ? "" : "&after=" + all.getLast().getString("message_id");
      all.addAll(objects(call(api -> api.get(1, "/queue/dead/deep?max=100" + after)), "messages"));
    }
    return all.stream().map(PagedUpgradeIT::numberOf).sorted().toList();
  }

  private static List<JsonObject> objects(Answer answer, String member) {
    return answer.json().getJsonArray(member).getValuesAs(JsonObject.class);
  }

  /** Asks the nodes in turn until one serves the call. */
  private Answer call(Function<Api, Answer> request) {
    return Eventually.found(
            "a node serves the call",
            PATIENCE,
            () -> {
              try {
                Answer answer = request.apply(new Api(port + 2 * (++calls % 2)));
                return Optional.of(answer).filter(it -> it.status() != 503 && it.status() != 404);
              } catch (UncheckedIOException isDown) {
                return Optional.empty();
              }
            })
        .ok();
  }

  /** Returns the sum of a field of the counts of all partitions. */
  private long count(String field) {
    try (Jedis client = new Jedis(redis.uri())) {
      return IntStream.range(0, 4)
          .mapToObj(it -> client.hget("selaras:q:{deep/" + it + "}:counts", field))
          .mapToLong(it -> it == null ? 0 : Long.parseLong(it))
          .sum();
    }
  }

  private NodeProcess start(int node, Path build) {
    String members =
        "node-1=127.0.0.1:%d:%d,node-2=127.0.0.1:%d:%d"
            .formatted(port, port + 1, port + 2, port + 3);
    String id = "node-" + (node + 1);
    return new NodeProcess(
        build, home.resolve(id), id, port + 2 * node, members, redis.uri(), SETTINGS);
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
    redis.close();
  }
}
