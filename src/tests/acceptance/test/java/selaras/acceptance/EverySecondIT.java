package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Answer;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests that Redis with {@code appendfsync everysec} loses no message that was acknowledged at
 * least two seconds before Redis is killed.
 *
 * <p>With this setting Redis syncs its file every second, so that it can lose the changes of one
 * second. While a sync takes long, Redis responds before it has written a change, for up to two
 * seconds ({@code flushAppendOnlyFile} in its aof.c). If only the process is killed, only the
 * changes that it has not written are lost: the kernel has the others, synced or not. Redis usually
 * writes a change before it responds, so that this test normally loses nothing, as the printed
 * numbers show. This test cannot show what is lost when the machine crashes.
 */
@Tag("release")
@Tag("own-nodes")
class EverySecondIT {
  private static final Duration MAY_BE_LOST = Duration.ofSeconds(2);

  private record Stored(String message, long askedAt, long answeredAt) {}

  private final RealRedis redis =
      RealRedis.with("--appendonly", "yes", "--appendfsync", "everysec");
  private final OwnNode node = new OwnNode(Map.of(), redis, directory -> {});
  private final String queue = fresh("every-second");
  private final Queue<Stored> stored = new ConcurrentLinkedQueue<>();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void redisKilled_whatWasAcknowledgedTwoSecondsBefore_arrives() {
    long killedAt;
    long backAt;
    try (Load producers = new Load()) {
      for (int i = 0; i < 3; i++) {
        producers.start("producer-" + i, this::produce);
      }
      producers.awaitSteps(20);
      Pause.of(MAY_BE_LOST.plusSeconds(1));
      killedAt = System.nanoTime(); // slightly too early, which makes the test slightly less strict
      redis.kill();
      redis.start();
      backAt = System.nanoTime();
      producers.awaitSteps(20);
    }
    check(killedAt - MAY_BE_LOST.toNanos(), backAt, arrived());
  }

  private void produce() {
    String message = fresh("m");
    String json = "{\"message\":\"%s\",\"request_id\":\"%s\"}".formatted(message, fresh("p"));
    long askedAt = System.nanoTime();
    Eventually.holds(
        "the message is stored",
        () -> node.api().post(1, "/queue/produce/" + queue, json).status() == 200);
    stored.add(new Stored(message, askedAt, System.nanoTime()));
  }

  private Set<String> arrived() {
    Set<String> all = new HashSet<>();
    List<JsonObject> batch;
    do {
      Answer answer =
          node.api()
              .get(
                  1,
                  "/queue/consume/%s?max=100&ack=auto&request_id=%s".formatted(queue, fresh("c")))
              .ok();
      batch = answer.json().getJsonArray("messages").getValuesAs(JsonObject.class);
      batch.forEach(one -> all.add(one.getString("message")));
    } while (!batch.isEmpty());
    return all;
  }

  /**
   * Fails if a message is missing that was acknowledged before {@code safeUntil} or sent after
   * {@code backAt}.
   */
  private void check(long safeUntil, long backAt, Set<String> arrived) {
    List<Stored> missing = stored.stream().filter(it -> !arrived.contains(it.message)).toList();
    List<Stored> before = stored.stream().filter(it -> it.answeredAt - safeUntil < 0).toList();
    List<Stored> after = stored.stream().filter(it -> it.askedAt - backAt > 0).toList();
    System.out.printf(
        "everysec: %d stored, %d of them %d s before the kill, %d after; %d lost%n",
        stored.size(), before.size(), MAY_BE_LOST.toSeconds(), after.size(), missing.size());
    assertThat(before).hasSizeGreaterThan(20);
    assertThat(after).hasSizeGreaterThan(20);
    assertThat(missing).doesNotContainAnyElementsOf(before).doesNotContainAnyElementsOf(after);
  }
}
