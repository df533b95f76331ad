package selaras.web.queue;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

class QueueResourceIT {
  private static final String TRACEPARENT =
      "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private final Api api = TestCluster.shared().api();
  private final String queue = "orders-" + UUID.randomUUID();

  private Answer produce(String message) {
    return api.post(1, "/queue/produce/" + queue, "{\"message\":" + message + "}").ok();
  }

  private Answer consume(String options) {
    return api.get(1, "/queue/consume/" + queue + options).ok();
  }

  private Answer settle(String verb, Answer delivery, String more) {
    String body = "{\"receipt\":\"%s\"%s}".formatted(delivery.string("receipt"), more);
    return api.post(1, "/queue/" + verb + "/" + queue, body);
  }

  @Test
  void selectorPriorityAndTimeToLive_areShownAndChecked() {
    long before = System.currentTimeMillis();
    produce("1");
    produce("2,\"priority\":9,\"ttl_ms\":3600000");
    produce("3,\"priority\":0");
    String peek = "/queue/peek/" + queue + "?max=2";
    String cursor = api.get(1, peek).ok().string("cursor");
    var last = api.get(1, peek + "&cursor=" + cursor).ok().json();
    assertThat(last.getJsonArray("messages").getJsonObject(0).getInt("message")).isEqualTo(3);
    assertThat(last).doesNotContainKey("cursor");

    assertThat(consume("?selector=JMSPriority%3D4").json())
        .doesNotContainKeys("priority", "expires_at", "status");
    Answer urgent = consume("?selector=+");
    assertThat(urgent.number("priority")).isEqualTo(9);
    assertThat(urgent.number("expires_at") - 3_600_000)
        .isBetween(before, System.currentTimeMillis());

    for (String query :
        List.of("selector=a%3D", "selector=a&per_key=2", "selector=a&back_after=1")) {
      assertThat(api.get(1, "/queue/consume/" + queue + "?" + query).problem(400).string("member"))
          .isEqualTo("selector");
    }
    api.get(1, peek + "&cursor=0-7ff8000000000000").problem(400);
    for (String member : List.of("\"priority\":10", "\"ttl_ms\":-1", "\"delay_ms\":31622400001")) {
      post("produce", "{\"message\":1," + member + "}").problem(400);
    }
  }

  @Test
  void nack_ofAPoll_returnsItsMessagesButThoseExcepted() {
    List.of("1", "2", "3").forEach(this::produce);
    String poll = UUID.randomUUID().toString();
    Answer first = consume("?max=3&poll_id=" + poll);
    String path = "/queue/nack/" + queue;
    String body = "{\"poll_id\":\"" + poll + "\",%s}";

    api.post(1, path, body.formatted("\"dead\":true")).problem(400);
    api.post(1, path, body.formatted("\"except\":[\"no receipt\"]")).problem(400);
    String except = "\"except\":[\"" + first.string("receipt") + "\"]";
    assertThat(api.post(1, path, body.formatted(except)).ok().number("returned")).isEqualTo(2);

    settle("ack", first, "").ok();
    assertThat(consume("").number("deliveries")).isEqualTo(1);
  }

  private static JsonValue parse(String text) {
    try (var parser = Json.createParser(new StringReader(text))) {
      parser.next();
      return parser.getValue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "\"text \\u00e9 \\\" \\n\"",
        "true",
        "[1,[2],{}]",
        "{\"a\":{\"b\":[1.5,null]}}"
      })
  void produce_anyJson_comesBackAsItIs(String message) {
    Answer stored = produce(message);
    Answer received = consume("");

    assertThat(stored.json()).containsOnlyKeys("success", "queue", "message", "message_id");
    assertThat(received.json())
        .containsOnlyKeys("success", "queue", "message", "message_id", "receipt", "deliveries");
    assertThat(stored.json().get("message")).isEqualTo(parse(message));
    assertThat(received.json().get("message")).isEqualTo(parse(message));
    assertThat(received.string("message_id")).isEqualTo(stored.string("message_id"));
  }

  @Test
  void traceContext_comesBackWithItsMessage_withoutItsInvalidParts() {
    String trace = "\"traceparent\":\"" + TRACEPARENT + "\"";
    String path = "/queue/produce/" + queue;
    api.post(1, path, "{\"message\":1,\"tracestate\":\"sentry.url=x,a=1\"," + trace + "}").ok();
    String list = "{\"messages\":[{\"message\":2," + trace + "},{\"message\":3,%s}]}";
    api.post(1, path, list.formatted("\"traceparent\":\"00-1-2-01\"")).ok();

    Answer first = consume("");
    assertThat(first.string("traceparent")).isEqualTo(TRACEPARENT);
    assertThat(first.string("tracestate")).isEqualTo("a=1");
    var rest = consume("?max=3").json().getJsonArray("messages");
    assertThat(rest.getJsonObject(0).getString("traceparent")).isEqualTo(TRACEPARENT);
    assertThat(rest.getJsonObject(0)).doesNotContainKey("tracestate");
    assertThat(rest.getJsonObject(1)).doesNotContainKeys("traceparent", "tracestate");
  }

  @ParameterizedTest
  @CsvSource({"traceparent, '\"traceparent\":7'", "tracestate, '\"tracestate\":7'"})
  void produce_traceContextThatIsNoString_namesTheMember(String member, String more) {
    String body = "{\"message\":1," + more + "}";
    Answer refused = api.post(1, "/queue/produce/" + queue, body).problem(400);
    assertThat(refused.string("member")).isEqualTo(member);
  }

  @Test
  void consume_neverUsedQueue_emptyAndNotListed() {
    String page = "/queues?max=1&after=" + queue.substring(0, queue.length() - 1);
    assertThat(consume("").json()).containsOnlyKeys("success", "queue", "message", "status");
    assertThat(api.get(1, page).ok().text()).doesNotContain(queue);
    produce("1");
    assertThat(api.get(1, page).ok().text()).contains(queue);
  }

  @Test
  void consume_batch_allInOrder() {
    for (int i = 0; i < 3; i++) {
      produce("" + i);
    }
    var messages = consume("?max=10").json().getJsonArray("messages");

    assertThat(messages).hasSize(3);
    for (int i = 0; i < 3; i++) {
      assertThat(messages.getJsonObject(i).getInt("message")).isEqualTo(i);
    }
  }

  @Test
  void ack_twice_secondRefused() {
    produce("1");
    Answer delivery = consume("");

    settle("ack", delivery, "").ok();
    assertThat(settle("ack", delivery, "").problem(409).string("title"))
        .isEqualTo("receipt not the latest");
  }

  @Test
  void nack_beforeYounger_deliveredAgainAndOldReceiptRefused() {
    produce("1");
    produce("2");
    Answer first = consume("");
    settle("nack", first, "").ok();
    Answer again = consume("");

    assertThat(again.number("message")).isEqualTo(1);
    assertThat(again.number("deliveries")).isEqualTo(2);
    settle("ack", first, "").problem(409);
    settle("extend", again, ",\"visibility_ms\":60000").ok();
  }

  @Test
  void nack_fiveTimes_deadLetter() {
    String id = produce("\"poison\"").string("message_id");
    for (int i = 0; i < 5; i++) {
      settle("nack", consume(""), ",\"delay_ms\":0").ok();
    }

    assertThat(consume("").string("status")).isEqualTo("empty");
    var dead = api.get(1, "/queue/dead/" + queue).ok().json().getJsonArray("messages");
    assertThat(dead).hasSize(1);
    assertThat(dead.getJsonObject(0).getString("message_id")).isEqualTo(id);
    assertThat(dead.getJsonObject(0).getInt("deliveries")).isEqualTo(5);
  }

  private Answer produceUnder(long token, String more) {
    String fence = "{\"resource_id\":\"lock-%s\",\"fencing_token\":%d}".formatted(queue, token);
    return api.post(
        1,
        "/queue/produce/" + queue,
        "{\"message\":%d,\"fence\":%s%s}".formatted(token, fence, more));
  }

  @Test
  void produce_staleFence_refusedAndNothingStored() {
    produceUnder(18, "").ok();
    Answer refused = produceUnder(17, "").problem(409);

    assertThat(refused.string("title")).isEqualTo("stale fencing token");
    assertThat(refused.string("resource_id")).isEqualTo("lock-" + queue);
    assertThat(refused.number("fencing_token")).isEqualTo(17);
    assertThat(refused.number("newest_token")).isEqualTo(18);
    assertThat(api.get(1, "/queue/stats/" + queue).ok().number("produced")).isEqualTo(1);
  }

  @Test
  void produce_sameRequestIdAfterANewerFence_firstAnswer() {
    Answer first = produceUnder(17, ",\"request_id\":\"r\"").ok();
    produceUnder(18, "").ok();

    assertThat(produceUnder(17, ",\"request_id\":\"r\"").ok().json()).isEqualTo(first.json());
    assertThat(api.get(1, "/queue/stats/" + queue).ok().number("produced")).isEqualTo(2);
  }

  @Test
  void stats_oneOfEach_counted() {
    produce("1");
    produce("2");
    settle("ack", consume(""), "").ok();
    produce("3");
    consume("");
    Answer stats = api.get(1, "/queue/stats/" + queue).ok();

    assertThat(stats.number("produced")).isEqualTo(3);
    assertThat(stats.number("delivered")).isEqualTo(2);
    assertThat(stats.number("acknowledged")).isEqualTo(1);
    assertThat(stats.number("demand")).isEqualTo(2);
    assertThat(stats.number("in_flight")).isEqualTo(1);
  }

  private Answer post(String verb, String json) {
    return api.post(1, "/queue/" + verb + "/" + queue, json);
  }

  private Answer define(String json) {
    return api.send("PUT", 1, "/queue/" + queue, "application/json", json);
  }

  @Test
  void definition_createdShownChangedDeleted() {
    api.get(1, "/queue/" + queue).problem(404);
    Answer created = define("{\"partitions\":4,\"ordering\":\"key\",\"max_deliveries\":2}");
    assertThat(created.status()).isEqualTo(201);
    assertThat(api.get(1, "/queue/" + queue).ok().json()).isEqualTo(created.json());
    assertThat(created.number("visibility_ms")).isEqualTo(30_000);

    define("{\"partitions\":4,\"ordering\":\"key\",\"visibility_ms\":1000}").ok();
    assertThat(api.get(1, "/queue/" + queue).ok().number("visibility_ms")).isEqualTo(1000);
    Answer refused = define("{\"partitions\":5,\"ordering\":\"key\"}").problem(409);
    assertThat(refused.string("title")).isEqualTo("queue exists otherwise");
    assertThat(refused.number("partitions")).isEqualTo(4);

    api.send("DELETE", 1, "/queue/" + queue, "application/json", "").ok();
    api.get(1, "/queue/" + queue).problem(404);
    assertThat(define("{\"partitions\":5}").status()).isEqualTo(201);
  }

  @Test
  void definition_wrongMember_refusedNamingIt() {
    for (String wrong :
        new String[] {
          "{\"partitions\":0}", "{\"ordering\":\"lifo\"}", "{\"visibility_ms\":\"1\"}"
        }) {
      String member = wrong.substring(2, wrong.indexOf('"', 2));
      assertThat(define(wrong).problem(400).string("member")).isEqualTo(member);
    }
  }

  @Test
  void produceAndAck_batches_resultOfEach() {
    define("{\"depth_max\":2}").ok();
    String one = "{\"message\":1,\"key\":\"a\",\"dedup_id\":\"d\"}";
    Answer stored =
        post(
                "produce",
                "{\"messages\":[%s,%s,{\"message\":2},{\"message\":3}]}".formatted(one, one))
            .ok();

    var results = stored.json().getJsonArray("results");
    assertThat(stored.flag("success")).isFalse();
    assertThat(results).hasSize(4);
    assertThat(results.getJsonObject(1).getBoolean("duplicate")).isTrue();
    assertThat(results.getJsonObject(1).getString("message_id"))
        .isEqualTo(results.getJsonObject(0).getString("message_id"));
    assertThat(results.getJsonObject(3).getInt("status")).isEqualTo(429);
    assertThat(results.getJsonObject(3).getString("limit_kind")).isEqualTo("messages");
    assertThat(post("produce", "{\"messages\":[{\"message\":4}]}").problem(429).retryAfter())
        .isPresent();

    var messages = consume("?max=5").json().getJsonArray("messages");
    assertThat(messages.getJsonObject(0).getString("key")).isEqualTo("a");
    String receipt = messages.getJsonObject(0).getString("receipt");
    Answer settled = post("ack", "{\"receipts\":[\"%s\",\"0-7-aa.1.bb\"]}".formatted(receipt)).ok();
    var acks = settled.json().getJsonArray("results");
    assertThat(acks.getJsonObject(0).getBoolean("success")).isTrue();
    assertThat(acks.getJsonObject(1).getInt("status")).isEqualTo(409);
    post("ack", "{\"receipts\":[\"0-7-aa.1.bb\",\"0-8-aa.1.bb\"]}").problem(409);
  }

  @Test
  void batch_ofReceipts_isExtendedAndReturned() {
    post("produce", "{\"messages\":[{\"message\":1},{\"message\":2},{\"message\":3}]}").ok();
    List<String> receipts =
        consume("?max=3").json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
            .map(message -> message.getString("receipt"))
            .toList();
    String firstTwo = "{\"receipts\":[\"%s\",\"%s\"],".formatted(receipts.get(0), receipts.get(1));
    String lastTwo = "{\"receipts\":[\"%s\",\"%s\"],".formatted(receipts.get(1), receipts.get(2));

    assertThat(statuses("extend", firstTwo + "\"visibility_ms\":60000}")).containsExactly(200, 200);
    assertThat(statuses("nack", firstTwo + "\"request_id\":\"r\"}")).containsExactly(200, 200);
    assertThat(statuses("nack", firstTwo + "\"request_id\":\"r\"}")).containsExactly(200, 200);
    assertThat(statuses("nack", lastTwo + "\"untried\":true}")).containsExactly(409, 200);

    assertThat(consume("?max=3").json().getJsonArray("messages").getValuesAs(JsonObject.class))
        .extracting(message -> message.getInt("deliveries"))
        .containsExactly(2, 2, 1);
  }

  private List<Integer> statuses(String verb, String body) {
    return post(verb, body)
        .ok()
        .json()
        .getJsonArray("results")
        .getValuesAs(JsonObject.class)
        .stream()
        .map(result -> result.getInt("status", 200))
        .toList();
  }

  @Test
  void batch_wrongEntry_refusedNamingIt() {
    String body = "{\"messages\":[{\"message\":1},{\"message\":2,\"delay_ms\":-1}]}";
    assertThat(post("produce", body).problem(400).string("member"))
        .isEqualTo("messages[1].delay_ms");
    assertThat(post("produce", "{\"messages\":[]}").problem(400).string("member"))
        .isEqualTo("messages");
    assertThat(post("ack", "{\"receipts\":[1]}").problem(400).string("member"))
        .isEqualTo("receipts[0]");
  }

  @Test
  void batch_someEntriesCannotBeStored_theOthersAre() {
    String longName = "x".repeat(257);
    String large = "-".repeat(1_048_600);
    String messages =
        "{'message':1},{'message':2,'key':''},{'message':3,'key':'%s'},{'message':4,'dedup_id':''},"
            + "{'message':'%s'},{'key':'k'},{'message':5,'key':'k'}";
    Answer stored =
        post(
                "produce",
                "{'messages':[%s]}"
                    .formatted(messages)
                    .formatted(longName, large)
                    .replace('\'', '"'))
            .ok();

    assertThat(stored.flag("success")).isFalse();
    assertThat(stored.json().getJsonArray("results").getValuesAs(JsonObject.class))
        .extracting(result -> result.getInt("status", 200))
        .containsExactly(200, 400, 400, 400, 413, 400, 200);
    var received = consume("?max=10").json().getJsonArray("messages");
    assertThat(received.getValuesAs(JsonObject.class))
        .extracting(message -> message.getInt("message"))
        .containsExactly(1, 5);

    String receipt = received.getJsonObject(0).getString("receipt");
    String receipts = "{\"receipts\":[\"\",\"%s\",\"%s\"]}".formatted(longName, receipt);
    assertThat(
            post("ack", receipts).ok().json().getJsonArray("results").getValuesAs(JsonObject.class))
        .extracting(result -> result.getInt("status", 200))
        .containsExactly(400, 400, 200);
  }

  @Test
  void batch_sentAgainWithACorrectedEntry_storesOnlyThatOne() {
    String batch =
        "{\"request_id\":\"r\",\"messages\":[{\"message\":1,\"key\":\"%s\"},{\"message\":2,\"key\":\"b\"}]}";
    var first = post("produce", batch.formatted("")).ok().json().getJsonArray("results");
    var second = post("produce", batch.formatted("a")).ok().json().getJsonArray("results");
    assertThat(first.getJsonObject(0).getInt("status")).isEqualTo(400);
    assertThat(second.getJsonObject(0).getBoolean("success")).isTrue();
    assertThat(second.getJsonObject(1).getString("message_id"))
        .isEqualTo(first.getJsonObject(1).getString("message_id"));
    assertThat(consume("?max=10").json().getJsonArray("messages")).hasSize(2);
  }

  /** Checks that such a member is refused, since it would be ignored. */
  @Test
  void batch_aMemberOfOneMessageBesideIt_refused() {
    for (String member : List.of("message", "key", "delay_ms", "dedup_id")) {
      String body = "{\"messages\":[{\"message\":1}],\"%s\":1}".formatted(member);
      assertThat(post("produce", body).problem(400).string("member")).isEqualTo(member);
    }
    assertThat(
            post("ack", "{\"receipts\":[\"a\"],\"receipt\":\"b\"}").problem(400).string("member"))
        .isEqualTo("receipt");
  }

  /** Checks a request with an empty list beside the single entry, as generated clients send it. */
  @Test
  void message_besideAnEmptyList_isAccepted() {
    post("produce", "{\"message\":1,\"messages\":[]}").ok();
    String receipt = api.get(1, "/queue/consume/" + queue).ok().string("receipt");
    post("ack", "{\"receipt\":\"%s\",\"receipts\":[]}".formatted(receipt)).ok();
    assertThat(post("produce", "{\"messages\":[]}").problem(400).string("member"))
        .isEqualTo("messages");
  }

  @Test
  void deadLetter_rejectedShownRedrivenPurged() {
    produce("\"poison\"");
    settle("nack", consume(""), ",\"dead\":true").ok();
    var letter = api.get(1, "/queue/dead/" + queue + "?max=1").ok().json().getJsonArray("messages");
    String id = letter.getJsonObject(0).getString("message_id");
    assertThat(letter.getJsonObject(0).getString("reason")).isEqualTo("rejected");
    assertThat(letter.getJsonObject(0).keySet())
        .contains("deliveries", "dead_for_ms", "first_delivery_ago_ms", "last_delivery_ago_ms");
    assertThat(
            api.get(1, "/queue/dead/" + queue + "?after=" + id)
                .ok()
                .json()
                .getJsonArray("messages"))
        .isEmpty();

    Answer redriven = post("redrive", "{\"message_id\":\"" + id + "\"}").ok();
    post("redrive", "{\"message_id\":\"" + id + "\"}").problem(404);
    var seen = api.get(1, "/queue/peek/" + queue).ok().json().getJsonArray("messages");
    assertThat(seen.getJsonObject(0).getString("message_id"))
        .isEqualTo(redriven.string("message_id"));
    assertThat(seen.getJsonObject(0).getInt("deliveries")).isZero();
    assertThat(post("purge", "{\"what\":\"all\"}").ok().number("purged")).isEqualTo(1);
    assertThat(consume("").string("status")).isEqualTo("empty");
  }

  @Test
  void consume_tooManyInFlight_busyWithRetryAfter() {
    define("{\"in_flight_max\":1}").ok();
    produce("1");
    produce("2");
    consume("");
    assertThat(api.get(1, "/queue/consume/" + queue).problem(429).retryAfter()).isPresent();
  }

  @Test
  void consume_wrongOption_refusedNamingIt() {
    for (String option : new String[] {"max=0", "visibility_ms=x", "ack=maybe"}) {
      Answer refused = api.get(1, "/queue/consume/" + queue + "?" + option).problem(400);
      assertThat(refused.string("member")).isEqualTo(option.substring(0, option.indexOf('=')));
    }
    Answer refused = api.post(1, "/queue/ack/" + queue, "{\"receipt\":\"no receipt\"}");
    assertThat(refused.status()).isIn(400, 409);
    refused.problem(refused.status());
  }

  @Test
  void properties_ofEachType_comeBackAsTheyWereSent() {
    String properties =
        """
        {"country":"ID","rush":true,"amount":9007199254740993,"price":1.0,\
        "n":{"type":"int","value":3},"f":{"type":"float","value":"NaN"},\
        "d":{"type":"double","value":1.2345678E7},"x":{"type":"number","value":"1.50"},\
        "photo":{"type":"binary","value":"AQI=","label":"png"}}\
        """;
    produce("1,\"properties\":" + properties);

    assertThat(api.get(1, "/queue/peek/" + queue).ok().text()).contains(properties);
    assertThat(consume("").text()).contains("\"properties\":" + properties);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "{\"\":1}",
        "{\"a\":[]}",
        "{\"a\":{}}",
        "{\"a\":1e999}",
        "{\"a\":99999999999999999999}",
        "{\"a\":\"\\ud800\"}",
        "{\"a\":{\"type\":\"byte\",\"value\":128}}",
        "{\"a\":{\"type\":\"binary\",\"value\":\"?\"}}",
        "{\"a\":{\"type\":\"int\",\"value\":1,\"lable\":\"x\"}}"
      })
  void properties_thatAreInvalid_areRefused(String properties) {
    String body = "{\"message\":1,\"properties\":" + properties + "}";
    assertThat(api.post(1, "/queue/produce/" + queue, body).problem(400).string("member"))
        .startsWith("properties");
  }
}
