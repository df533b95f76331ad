package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.SingleNode;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.BodyForm;
import selaras.testing.http.RawClient;

/** Checks that the fast path returns the same responses as JAX-RS. */
class FastPathIT {
  private final Api direct = TestCluster.shared().api();
  private final Api byJaxRs = direct.accepting(Api.ONLY_JAX_RS);
  private final String name = "n-" + UUID.randomUUID();

  @Test
  void locks() {
    // with this lock both of the compared requests find that their holder already has the lock
    direct.post(1, "/lock", "{\"resource_id\":\"%s\",\"holder_id\":\"c\"}".formatted(name)).ok();
    post("/lock", "{\"resource_id\":\"%s\",\"holder_id\":\"c\"}");
    post("/lock", "{\"resource_id\":\"%s\",\"holder_id\":\"other\"}");
    post("/lock", "{\"resource_id\":\"%s\",\"holder_id\":\"other\",\"wait_ms\":50}");
    post("/lock", "{\"resource_id\":7}");
    post("/lock", "{\"resource_id\":");
    post("/lock", "");
    post("/lock/renew", "{\"lock_id\":\"%s\"}");
    get("/lock/" + name);
    get("/lock/" + name + "?consistency=local&nobody=asks%%20this");
    get("/lock/" + name + "?consistency=none");
    post("/unlock", "{\"lock_id\":\"%s\"}");
  }

  /** Checks that a request whose body arrives slowly does not delay other requests. */
  @Test
  void lockWhoseRequestComesSlowly_keepsNobodyWaiting() {
    String json = "{\"resource_id\":\"%s\",\"holder_id\":\"slow\"}".formatted(name);
    String begin = json.substring(0, 20);
    try (RawClient slow = new RawClient(TestCluster.shared().httpPort(1))) {
      slow.post("/lock", begin, json.length());
      direct.post(1, "/lock", json.replace("slow", "quick")).ok();
      slow.send(json.substring(20));
      assertThat(slow.answer()).contains("409", "quick");
    }
  }

  /** Checks that requests for queues do not delay those for locks. */
  @Test
  @Tag("faults")
  void queueCalls_redisStandsStill_keepNoLockWaiting() {
    Api node = SingleNode.api();
    String queue = "/queue/produce/" + name;
    String message = "{\"message\":1}";
    String lock = "{\"resource_id\":\"%s\",\"holder_id\":\"a\"}";
    node.post(1, queue, message).ok();
    List<RawClient> producers =
        Stream.generate(() -> new RawClient(SingleNode.httpPort())).limit(20).toList();
    SingleNode.redis().pause();
    try {
      producers.forEach(producer -> producer.post(queue, message));
      for (int i = 0; i < 5; i++) {
        String json = lock.formatted(name + i);
        // a lock behind a producer would wait until the call to Redis has failed
        assertTimeout(
            SingleNode.REDIS_TIMEOUT.minusSeconds(1), () -> node.post(1, "/lock", json).ok());
      }
    } finally {
      SingleNode.redis().resume();
      producers.forEach(RawClient::close);
    }
  }

  @Test
  void queues() {
    post("/queue/produce/" + name, "{\"message\":{\"a\":[1,\"ä\"]}}");
    post("/queue/produce/" + name, "{\"messages\":[{\"message\":1}]}");
    post("/queue/produce/" + name, "{\"messages\":[]}");
    get("/queue/consume/" + name + "-empty");
    get("/queue/consume/" + name + "-empty?wait_ms=50");
    get("/queue/consume/" + name + "?max=0");
    post("/queue/ack/" + name, "{\"receipt\":\"0-1-a.1.a\"}");
  }

  @Test
  void cache() {
    post("/cache", "{\"key\":\"%s\",\"value\":\"" + "long".repeat(5_000) + "\",\"if_version\":9}");
    post("/cache", "{\"key\":\"%s\",\"value\":\"ä\"}");
    get("/cache/" + name);
    get("/cache/" + name + "?consistency=strict");
    get("/cache/" + name + "?fence.fencing_token=1");
    get("/cache/get");
    get("/cache/" + name + "-absent%%2F%%C3%%A4");
  }

  @Test
  void deletionsFromTheCache() {
    delete("", "", 200);
    delete("?consistency=strict", "", 200);
    delete("?consistency=none", "", 400);
    delete("?fence.fencing_token=1", "", 400);
    delete("", "{\"consistency\":\"strict\"}", 400);
  }

  private void delete(String query, String body, int status) {
    Answer fast = putAndDelete(direct, query, body);
    assertThat(fast.status()).as(fast.text()).isEqualTo(status);
    assertThat(direct.get(1, "/cache/" + name).status()).isEqualTo(status == 200 ? 404 : 200);
    compare(fast, putAndDelete(byJaxRs, query, body));
  }

  private Answer putAndDelete(Api api, String query, String body) {
    direct.post(1, "/cache", "{\"key\":\"%s\",\"value\":1}".formatted(name)).ok();
    return api.send("DELETE", 1, "/cache/" + name + query, "application/json", body);
  }

  private void post(String path, String body) {
    String json = body.replace("%s", name);
    for (BodyForm form : BodyForm.values()) {
      compare(direct.sending(form).post(1, path, json), byJaxRs.sending(form).post(1, path, json));
    }
  }

  private void get(String path) {
    compare(direct.get(1, path.formatted()), byJaxRs.get(1, path.formatted()));
  }

  private static void compare(Answer one, Answer other) {
    assertThat(one.status()).isEqualTo(other.status());
    assertThat(one.headers().map().keySet()).isEqualTo(other.headers().map().keySet());
    assertThat(one.contentType()).isEqualTo(other.contentType());
    assertThat(withoutVariableValues(one.text())).isEqualTo(withoutVariableValues(other.text()));
  }

  /** Removes times, versions and random ids, which differ between two requests. */
  private static String withoutVariableValues(String text) {
    return text.replaceAll("(_ms\":|version\":)\\d+", "$1").replaceAll("message_id\":\"[^\"]*", "");
  }
}
