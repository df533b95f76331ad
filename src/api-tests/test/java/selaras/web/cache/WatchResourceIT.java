package selaras.web.cache;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import selaras.testing.Answer;
import selaras.testing.Api;
import selaras.testing.Eventually;
import selaras.testing.SingleNode;

class WatchResourceIT {
  private final Api api = SingleNode.api();
  private final String key = "watched:" + UUID.randomUUID();

  private Answer post(String path, String json) {
    return api.post(1, path, json.replace('\'', '"'));
  }

  private String open() {
    return Eventually.found(
        "a watch",
        Duration.ofSeconds(30),
        () ->
            Optional.of(post("/cache-watch", "{'capacity':10}"))
                .filter(answer -> answer.status() == 200)
                .map(answer -> answer.string("watch_id")));
  }

  private JsonObject read(String watch) {
    Answer found = post("/cache/get", "{'keys':['%s'],'watch_id':'%s'}".formatted(key, watch));
    return found.ok().json().getJsonArray("entries").getJsonObject(0);
  }

  @Test
  void strictWrite_ofAKeyThatASilentProgramHolds_returnsAfterItsLease() {
    String watch = open();
    post("/cache", "{'key':'%s','value':1,'ttl_ms':60000}".formatted(key)).ok();
    assertThat(read(watch).getInt("keep_ms")).isBetween(1, 60_000);
    long sent = System.nanoTime();
    long lease = post("/cache-watch/" + watch, "{}").ok().number("lease_ms");

    post("/cache", "{'key':'%s','value':2,'consistency':'strict'}".formatted(key)).ok();

    assertThat(Duration.ofNanos(System.nanoTime() - sent).toMillis()).isGreaterThanOrEqualTo(lease);
    Answer news = post("/cache-watch/" + watch, "{'wait_ms':5000}").ok();
    assertThat(news.text()).containsAnyOf(key, "\"all\"");
    assertThat(news.number("position")).isPositive();
  }

  @Test
  void closedWatch_isUnknown_andItsReadsMayNotBeKept() {
    String watch = open();
    post("/cache", "{'key':'%s','value':1}".formatted(key)).ok();

    api.send("DELETE", 1, "/cache-watch/" + watch, "application/json", "").ok();

    post("/cache-watch/" + watch, "{}").problem(404);
    assertThat(read(watch)).containsKey("value").doesNotContainKey("keep_ms");
  }

  @Test
  void invalidMembers_areRefused() {
    post("/cache-watch", "{}").problem(400);
    post("/cache-watch", "{'capacity':0}").problem(400);
    post("/cache-watch/any", "{'after':-1}").problem(400);
    post("/cache-watch/any", "{'wait_ms':5001}").problem(400);
  }
}
