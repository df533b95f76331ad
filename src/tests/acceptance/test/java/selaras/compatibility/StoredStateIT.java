package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests that a node of this build can continue with the data that a node of the release has stored.
 */
@Tag("faults")
@Tag("own-nodes")
class StoredStateIT {
  private static final String LOCK_ID = "13f21c5fe2586fbadca44b590ceed243";
  private static final String SESSION_ID = "13f21c5fa3b38d1f1099318286899a89";
  private static final long HOURS = 3_600_000;

  /** The last fencing token that was granted before the release wrote its last log entry. */
  private static final long LAST_TOKEN = 8;

  private static OwnNode node;
  private static Api api;

  @BeforeAll
  static void start() {
    node =
        new OwnNode(
            Map.of("queue.webhook.hosts", "127.0.0.1"),
            RealRedis.holding(Release.file("redis.rdb")),
            Release::unpackLog);
    api = node.api();
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void locks_areHeldAsBefore() {
    assertThat(holders(api, "kept-file")).containsExactly("one exclusive 1");
    assertThat(holders(api, "kept-doc")).containsExactly("one shared 2", "två shared 3");
    assertThat(holders(api, "kept-printers")).containsExactly("one semaphore 4");
    assertThat(holders(api, "kept-from")).containsExactly("one exclusive 5");
    assertThat(holders(api, "kept-to")).containsExactly("one shared 5");
    assertThat(holders(api, "kept-page")).containsExactly("session-holder exclusive 6");
    assertThat(holders(api, "kept-late")).containsExactly("late exclusive 7");
    assertThat(holders(api, "given-back")).isEmpty();
  }

  @Test
  void leases_andSessions_goOn() {
    Answer renewed =
        api.post(1, "/lock/renew", "{\"lock_id\":\"%s\",\"ttl_ms\":86400000}".formatted(LOCK_ID));
    Answer session = api.get(1, "/session/" + SESSION_ID).ok();

    assertThat(renewed.ok().number("fencing_token")).isEqualTo(1);
    assertThat(session.number("expires_in_ms")).isBetween(23 * HOURS, 24 * HOURS);
    api.post(1, "/session/" + SESSION_ID + "/heartbeat", "").ok();
  }

  @Test
  void nextToken_isAboveAllThatWereGiven() {
    Answer lock = api.post(1, "/lock", "{\"resource_id\":\"new\",\"holder_id\":\"one\"}").ok();

    assertThat(lock.number("fencing_token")).isGreaterThan(LAST_TOKEN);
  }

  @Test
  void repeatedRequest_getsTheAnswerOfTheRelease() {
    Answer again =
        api.post(
            1,
            "/lock",
            """
            {"resource_id":"kept-file","holder_id":"one","ttl_ms":86400000,"request_id":"kept-request"}
            """);

    assertThat(again.ok().string("lock_id")).isEqualTo(LOCK_ID);
  }

  @Test
  void messages_areAllThere() {
    assertThat(consumeAll("kept").values().stream().flatMap(List::stream))
        .containsExactlyInAnyOrder("{\"n\":1}", "\"zwei\"", "null", "\"later\"");
  }

  @Test
  void messagesWithKeys_keepTheirOrder() {
    assertThat(consumeAll("kept-keys"))
        .containsEntry("k0", List.of("3", "6"))
        .containsEntry("k1", List.of("1", "4", "7"))
        .containsEntry("k2", List.of("2", "5", "8"));

    api.post(1, "/queue/redrive/kept-keys", "{}").ok();
    assertThat(consumeAll("kept-keys")).containsEntry("k0", List.of("0"));
  }

  @Test
  void definitions_areAsBefore() {
    Answer keys = api.get(1, "/queue/kept-keys").ok();
    Answer hook = api.get(1, "/queue/kept-hook/webhook").ok();

    assertThat(keys.number("partitions")).isEqualTo(4);
    assertThat(keys.string("ordering")).isEqualTo("key");
    assertThat(keys.number("max_deliveries")).isEqualTo(3);
    assertThat(hook.string("url")).isEqualTo("http://127.0.0.1:9/hook");
  }

  @Test
  void cachedValues_keepTheirVersions() {
    Answer first = api.get(1, "/cache/kept:1").ok();
    Answer changed = api.post(1, "/cache", "{\"key\":\"kept:2\",\"value\":\"z\",\"if_version\":2}");

    assertThat(first.json().getJsonObject("value"))
        .hasToString("{\"name\":\"John Doe\",\"n\":[1,2.5,null]}");
    assertThat(changed.ok().number("version")).isEqualTo(3);
  }

  @Test
  void backup_isRestored() {
    Path file = Path.of("target", "release-restore").toAbsolutePath();
    try (OwnNode restored =
        new OwnNode(
            Map.of("raft.restore.file", file.toString()),
            RealRedis.inMemory(),
            home -> write(file, restoreOfNow()))) {
      assertThat(holders(restored.api(), "kept-file")).containsExactly("one exclusive 1");
      assertThat(holders(restored.api(), "kept-late")).isEmpty();
    }
  }

  private static byte[] restoreOfNow() {
    var all = new ByteArrayOutputStream();
    String line = "selaras-restore " + Instant.now().getEpochSecond() + "\n";
    all.writeBytes(line.getBytes(StandardCharsets.US_ASCII));
    all.writeBytes(Release.file("locks.backup"));
    return all.toByteArray();
  }

  private static void write(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> holders(Api of, String resource) {
    return of.get(1, "/lock/" + resource).ok().json().getJsonArray("holders").stream()
        .map(holder -> (JsonObject) holder)
        .map(holder ->
            holder.getString("holder_id")
                + " "
                + holder.getString("lock_type")
                + " "
                + holder.getInt("fencing_token"));
  }

  /**
   * Consumes and acknowledges messages until the queue is empty. Returns the messages by their
   * keys.
   */
  private static Map<String, List<String>> consumeAll(String queue) {
    Map<String, List<String>> messages = new TreeMap<>();
    while (true) {
      Answer answer = api.get(1, "/queue/consume/" + queue + "?wait_ms=2000").ok();
      if (!answer.json().containsKey("receipt")) {
        return messages;
      }
      String key = answer.json().getString("key", "");
      messages.merge(
          key,
          List.of(answer.json().get("message").toString()),
          (before, next) -> Stream.concat(before.stream(), next.stream()).toList());
      String receipt = "{\"receipt\":\"" + answer.string("receipt") + "\"}";
      api.post(1, "/queue/ack/" + queue, receipt).ok();
    }
  }
}
