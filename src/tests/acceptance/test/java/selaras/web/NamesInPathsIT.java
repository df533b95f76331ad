package selaras.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Credentials;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** Every name that a body may have works in a path too. */
final class NamesInPathsIT {
  private static final String JOINS = "joins/of names";

  private final Api api = TestCluster.shared().api();

  static Stream<String> names() {
    return Stream.of(
        "CORP\\ann",
        "\\..\\..\\g",
        ".",
        "..",
        "/",
        "a//b/",
        "../../../up",
        "../console/index.html",
        "../health",
        ";jsessionid=1",
        "50%off",
        "%25",
        "%00",
        "a+b c",
        "?q=1#top",
        "{i}",
        "x.jsp",
        "é日本\ud83d\ude00",
        "\uFFFD",
        "\uFEFFa",
        "renew",
        "get",
        "webhook",
        "cancel",
        "a:b;c",
        "events",
        "a/events",
        "a/token/1");
  }

  /** Deletes the queues side by side, since each deletion waits for the other nodes. */
  @AfterAll
  static void deleteQueues() {
    try (var threads = Executors.newFixedThreadPool(8)) {
      Stream.concat(names(), Stream.of(JOINS))
          .map(name -> runAsync(() -> deleteQueue(name), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static void deleteQueue(String name) {
    String path = "/queue/" + encoded(name);
    Eventually.holds("the deletion of " + name, () -> delete(path).status() != 429);
    TestCluster.shared().api().get(1, path).problem(404);
  }

  @ParameterizedTest
  @MethodSource("names")
  void key_isReadAndDeleted(String key) {
    String path = "/cache/" + encoded(key);
    put(key);

    assertThat(api.get(1, path).ok().string("key")).isEqualTo(key);
    assertThat(api.accepting(Api.ONLY_JAX_RS).get(1, path).ok().string("key")).isEqualTo(key);
    delete(path).ok();
    api.get(1, path).problem(404);
  }

  @ParameterizedTest
  @MethodSource("names")
  void lockAndSemaphore_areReadAndForced(String name) {
    String path = "/lock/" + encoded(name);
    String lock = "{\"resource_id\":%s,\"holder_id\":\"h\"}".formatted(Json.createValue(name));
    long token = api.post(1, "/lock", lock).ok().number("fencing_token");

    assertThat(api.get(1, path).ok().json().getJsonArray("holders")).hasSize(1);
    assertThat(api.get(1, path + "/token/" + token).ok().string("resource_id")).isEqualTo(name);
    assertThat(api.get(1, "/locks?prefix=" + encoded(name)).ok().text()).contains("" + token);
    delete(path).ok();

    Answer permit =
        api.post(1, "/semaphore/" + encoded(name), "{\"permits\":2,\"holder_id\":\"h\"}");
    assertThat(permit.ok().string("resource_id")).isEqualTo(name);
    delete(path).ok();
    assertThat(api.get(1, "/session/" + encoded(name)).problem(404).string("session_id"))
        .isEqualTo(name);
  }

  @ParameterizedTest
  @MethodSource("names")
  void queueAndTransaction_deliver(String name) {
    String queue = encoded(name);
    String messages = "{\"messages\":[{\"queue\":%s,\"message\":1}]}";
    api.send(
            "PUT",
            1,
            "/transactions/" + queue,
            "application/json",
            messages.formatted(Json.createValue(name)))
        .ok();
    api.post(1, "/transactions/" + queue + "/commit", "").ok();
    api.post(1, "/queue/produce/" + queue, "{\"message\":2}").ok();

    assertThat(api.get(1, "/queue/" + queue).ok().string("queue")).isEqualTo(name);
    String receipt = api.get(1, "/queue/consume/" + queue).ok().string("receipt");
    api.post(1, "/queue/ack/" + queue, "{\"receipt\":\"" + receipt + "\"}").ok();
    assertThat(api.post(1, "/queue/purge/" + queue, "{}").ok().number("purged")).isOne();
  }

  @ParameterizedTest
  @MethodSource("names")
  void jobAndJoin_areReadAndCancelled(String name) {
    String queue = encoded(name);
    String job = "/job/" + queue + "/" + queue;
    String join = "/join/" + encoded(JOINS) + "/" + queue;
    String parts = "{\"parts\":[{\"queue\":%s,\"job_id\":%1$s,\"message\":1}]}";
    api.send("PUT", 1, join, "application/json", "{}").ok();
    api.post(1, join + "/parts", parts.formatted(Json.createValue(name))).ok();
    api.post(1, join + "/seal", "").ok();

    Answer read = api.get(1, job).ok();
    assertThat(List.of(read.string("queue"), read.string("job_id"))).containsOnly(name);
    assertThat(read.json().getValue("/part_of/0/job_id")).isEqualTo(Json.createValue(name));
    assertThat(api.accepting(Api.ONLY_JAX_RS).get(1, job).text()).isEqualTo(read.text());
    assertThat(api.get(1, "/jobs/" + queue).ok().string("queue")).isEqualTo(name);
    assertThat(api.get(1, "/joins?queue=" + queue).ok().number("open")).isZero();

    assertThat(api.post(1, job + "/cancel", "").ok().string("state")).isEqualTo("cancelled");
    Answer ended = api.get(1, join.replaceFirst("/join", "/job") + "?wait_ms=10000").ok();
    assertThat(ended.string("state")).isEqualTo("failed");
    assertThat(api.get(1, join + "/parts").ok().json().getValue("/parts/0/job_id"))
        .isEqualTo(Json.createValue(name));
  }

  /** Such paths come from a shell, or from a program that only joins texts. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "stats",
        "entries",
        "CORP\\ann",
        "a;jsessionid=1",
        ";a",
        "a/../b",
        "{i}|[0]",
        "é日本"
      })
  void key_thatIsNotEncoded_isDeleted(String key) throws IOException {
    put(key);

    assertThat(raw("DELETE /cache/" + key))
        .startsWith("HTTP/1.1 200 ")
        .contains("\"key\":" + Json.createValue(key));
    assertThat(raw("DELETE /cache/" + key)).startsWith("HTTP/1.1 404 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"é日本", "a\\b;{c}"})
  void query_thatIsNotEncoded_isReadAsUtf8(String end) throws IOException {
    String name = UUID.randomUUID() + end;
    api.post(1, "/semaphore/" + encoded(name), "{\"permits\":1,\"holder_id\":\"h\"}").ok();

    assertThat(raw("GET /locks?prefix=" + name)).contains(Json.createValue(name).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /queue/produce/50%off",
        "POST /semaphore/100%",
        "DELETE /cache/%z",
        "GET /lock/a%/token/1",
        "GET /cache/a%00",
        "GET /job/a/50%off",
        "GET /cache/caf%E9",
        "GET /locks?prefix=50%off",
        "GET /cache/a?x=%",
        "GET /%",
        "GET /console/%zz"
      })
  void malformedEscape_isAProblem(String request) throws IOException {
    assertThat(raw(request))
        .startsWith("HTTP/1.1 400 ")
        .contains("application/problem+json")
        .containsAnyOf("percent-encoded", "control characters");
  }

  private void put(String key) {
    api.post(1, "/cache", "{\"key\":%s,\"value\":1}".formatted(Json.createValue(key))).ok();
  }

  private static Answer delete(String path) {
    return TestCluster.shared().api().send("DELETE", 1, path, "application/json", "");
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  /** Sends a request that no HTTP client of Java would send, and returns the whole response. */
  private static String raw(String request) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", TestCluster.shared().httpPort(1))) {
      socket.setSoTimeout(30_000);
      String head =
          request
              + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
              + Credentials.headerLineAt(socket.getPort())
              + "\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
