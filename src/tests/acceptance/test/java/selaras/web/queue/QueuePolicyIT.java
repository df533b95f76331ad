package selaras.web.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** The members and calls for retries, full queues and consumers with names. */
final class QueuePolicyIT {
  private final Api api = TestCluster.shared().api();
  private final String queue = "orders-" + UUID.randomUUID();

  private Answer put(String path, String body) {
    return api.send("PUT", 1, path, "application/json", body.replace('\'', '"'));
  }

  private Answer post(String verb, String body) {
    return api.post(1, "/queue/" + verb + "/" + queue, body.replace('\'', '"'));
  }

  private Answer consume(String query) {
    return api.get(1, "/queue/consume/" + queue + "?" + query).ok();
  }

  private Answer nack(Answer delivery, String more) {
    return post("nack", "{'receipt':'" + delivery.string("receipt") + "'" + more + "}");
  }

  @Test
  void definition_withAWrongPolicy_isRefusedByName() {
    Map.of(
            "{'retry_factor':0}", "retry_factor",
            "{'retry_delay_ms':5,'retry_delay_max_ms':4}", "retry_delay_max_ms",
            "{'retry_jitter_percent':101}", "retry_jitter_percent",
            "{'depth_max_bytes':-1}", "depth_max_bytes",
            "{'single_active_consumer':true,'partitions':2}", "single_active_consumer")
        .forEach((body, member) ->
            assertThat(put("/queue/" + queue, body).problem(400).string("member"))
                .isEqualTo(member));
  }

  @Test
  void nack_followsThePolicy_unlessItHasADelayOrIsExcused() {
    put("/queue/" + queue, "{'retry_delay_ms':3600000,'max_deliveries':3}").ok();
    post("produce", "{'message':1}").ok();

    nack(consume(""), ",'delay_ms':0").ok();
    nack(consume(""), ",'excused':true").ok();
    Answer third = consume("");
    nack(third, ",'excused':true,'dead':true").problem(400);
    nack(third, "").ok();

    assertThat(api.get(1, "/queue/stats/" + queue).ok().number("delayed")).isEqualTo(1);
  }

  @Test
  void produce_withAWait_isStoredWhenThereIsRoom() throws Exception {
    put("/queue/" + queue, "{'depth_max':1}").ok();
    post("produce", "{'message':1}").ok();
    post("produce", "{'message':2,'wait_ms':200}").problem(429);

    var waiting =
        CompletableFuture.supplyAsync(
            () -> post("produce", "{'message':3,'wait_ms':20000,'request_id':'" + queue + "'}"));
    post("produce", "{'message':4,'wait_ms':200}").problem(429);
    consume("ack=auto");

    waiting.get(1, TimeUnit.MINUTES).ok();
    assertThat(consume("").number("message")).isEqualTo(3);
  }

  @Test
  void singleActiveConsumer_passesItsTurnOnWhenItCloses() {
    put("/queue/" + queue, "{'single_active_consumer':true}").ok();
    assertThat(consume("consumer=one").json()).containsKeys("active", "heartbeat_ms");
    post("produce", "{'message':1}").ok();
    assertThat(consume("consumer=two&wait_ms=20000").string("standby")).isEqualTo("inactive");

    post("heartbeat", "{'consumer':'one','closed':true}").ok();

    assertThat(consume("consumer=two").number("message")).isEqualTo(1);
  }

  @Test
  void selectorOfAThousandCallers_fitsIntoABody() {
    List<String> ids = Stream.generate(() -> "Camel-" + UUID.randomUUID()).limit(1_000).toList();
    String selector =
        ids.stream().map(id -> "JMSCorrelationID='" + id + "'").collect(Collectors.joining(" OR "));
    post("produce", "{'message':1,'properties':{'JMSCorrelationID':'other'}}").ok();
    post("produce", "{'message':2,'properties':{'JMSCorrelationID':'" + ids.getLast() + "'}}").ok();

    Answer reply =
        api.post(1, "/queue/consume/" + queue, "{\"selector\":\"" + selector + "\"}").ok();

    assertThat(reply.number("message")).isEqualTo(2);
  }

  @Test
  void subscription_keepsItsChoiceToDrop_untilThatIsChanged() {
    String path = "/topic/" + queue + "/subscriptions/" + queue;
    put(path, "{'when_full':'drop'}").problem(400);
    put(path, "{'when_full':'drop_oldest'}").ok();

    assertThat(put(path, "{}").ok().string("when_full")).isEqualTo("drop_oldest");
    assertThat(put(path, "{'when_full':'wait'}").ok().json()).doesNotContainKey("when_full");
  }

  @Test
  void transactionThatIsLargerThanItsQueue_isToldNotToWait() {
    put("/queue/" + queue, "{'depth_max':1}").ok();
    String message = "{\"queue\":\"" + queue + "\",\"message\":1}";

    Answer refusal =
        api.post(1, "/transactions/" + queue, "{\"messages\":[" + message + "," + message + "]}");

    assertThat(refusal.problem(429).json()).containsKey("never_fits");
  }

  @Test
  void transactionThatIsLargerThanItsTopic_isToldNotToWait() {
    put("/topic/" + queue, "{'depth_max':1}").ok();
    put("/topic/" + queue + "/subscriptions/" + queue, "{}").ok();
    String message = "{\"topic\":\"" + queue + "\",\"message\":1}";
    String work = "{\"messages\":[" + message + "," + message + "]}";

    Answer commit = api.post(1, "/transactions/" + queue, work);
    Answer preparation = put("/transactions/xa-" + queue, work);

    assertThat(commit.problem(429).json()).containsKey("never_fits");
    assertThat(preparation.problem(429).json()).containsKey("never_fits");
  }
}
