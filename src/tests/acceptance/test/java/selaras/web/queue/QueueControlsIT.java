package selaras.web.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** The calls and members that set the pace of a queue, stop it, and cancel its messages. */
final class QueueControlsIT {
  private final Api api = TestCluster.shared().api();
  private final String queue = "paced-" + UUID.randomUUID();

  private Answer put(String body) {
    return api.send("PUT", 1, "/queue/" + queue, "application/json", body.replace('\'', '"'));
  }

  private Answer post(String verb, String body) {
    return api.post(1, "/queue/" + verb + "/" + queue, body.replace('\'', '"'));
  }

  private Answer get(String verb) {
    return api.get(1, "/queue/" + verb + queue).ok();
  }

  @Test
  void wrongPace_isRefusedByName() {
    Map.of(
            "{'rate':0}", "rate",
            "{'rate':1.5}", "rate",
            "{'rate':1,'rate_window_ms':0}", "rate_window_ms",
            "{'key_rate':1,'key_rate_window_ms':86400000,'key_rate_burst':100000}",
                "key_rate_burst",
            "{'key_rate_window_ms':5}", "key_rate_window_ms",
            "{'key_in_flight_max':0}", "key_in_flight_max",
            "{'key_turns':'yes'}", "key_turns")
        .forEach((body, member) -> {
          assertThat(put(body).problem(400).string("member")).isEqualTo(member);
          assertThat(post("pace", body).problem(400).string("member")).isEqualTo(member);
        });
  }

  @Test
  void pace_changesOnlyItsOwnMembers_andThePauseOutlastsADefinition() {
    post("pause", "").ok();
    put("{'max_deliveries':9,'rate':7}").ok();
    post("pace", "{'key_rate':500}").ok();

    assertThat(get("").text())
        .contains("\"max_deliveries\":9", "\"key_rate_burst\":50", "\"key_turns\":true")
        .doesNotContain("\"rate\"");
    assertThat(get("stats/").flag("paused")).isTrue();
  }

  @Test
  void pause_withAKey_isRefused() {
    assertThat(post("pause", "{'key':'a'}").problem(400).string("member")).isEqualTo("key");
    post("resume", "{'key':'a'}").problem(400);
  }

  @Test
  void hold_withAReceipt_returnsTheMessageUncounted() {
    post("hold", "{'hold_ms':1}").problem(404);
    post("produce", "{'message':1}").ok();
    String receipt = get("consume/").string("receipt");

    assertThat(post("hold", "{'hold_ms':600000,'receipt':'" + receipt + "'}").flag("returned"))
        .isTrue();
    assertThat(get("consume/").string("status")).isEqualTo("empty");
    assertThat(get("stats/").number("held_ms")).isBetween(1L, 600_000L);

    post("resume", "").ok();
    assertThat(get("consume/").number("deliveries")).isOne();
  }

  @Test
  void cancel_saysWhyItHasNotCancelled() {
    String id = post("produce", "{'message':1,'name':'n'}").string("message_id");
    assertThat(get("consume/").string("name")).isEqualTo("n");

    assertThat(post("cancel", "{'message_id':'" + id + "'}").string("reason"))
        .isEqualTo("in_flight");
    assertThat(post("cancel", "{'name':'other'}").string("reason")).isEqualTo("not_found");
    post("cancel", "{}").problem(400);
    post("cancel", "{'message_id':'7'}").problem(400);
  }

  @Test
  void queueNamedWebhook_isReached_andQueueNamedPauseKeepsItsWebhook() {
    api.post(1, "/queue/pause/webhook", "").ok();
    assertThat(api.post(1, "/queue/resume/webhook", "").ok().string("queue")).isEqualTo("webhook");
    assertThat(api.get(1, "/queue/pause/webhook").problem(404).string("detail"))
        .contains("webhook");
  }
}
