package selaras.web.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Following;

/** An operator finds messages in every state, sees who holds them, and frees or deletes them. */
final class MessagesIT {
  private final Api api = TestCluster.shared().api();
  private final String queue = "found-" + UUID.randomUUID();
  private final String path = "/queues/" + queue + "/messages";

  private Answer post(String verb, String body) {
    return api.post(1, "/queue/" + verb + "/" + queue, body.replace('\'', '"'));
  }

  private String produce(String members) {
    return post("produce", "{'message':1" + members + "}").ok().string("message_id");
  }

  private void define(String body) {
    api.send("PUT", 1, "/queue/" + queue, "application/json", body.replace('\'', '"')).ok();
  }

  private Answer consume(String query) {
    return api.get(1, "/queue/consume/" + queue + "?visibility_ms=600000" + query).ok();
  }

  private static List<JsonObject> entries(Answer answer, String member) {
    return answer.ok().json().getJsonArray(member).getValuesAs(JsonObject.class);
  }

  private List<JsonObject> list(String query) {
    return entries(api.get(1, path + "?" + query), "messages");
  }

  private List<String> ids(String state) {
    return list("state=" + state).stream().map(it -> it.getString("message_id")).toList();
  }

  private String stateOf(String id) {
    return list("message_id=" + id).stream().map(it -> it.getString("state")).findAny().orElse("");
  }

  private Answer giveBack(String id, String requestId) {
    String body = "{\"message_id\":\"%s\",\"request_id\":\"%s\"}".formatted(id, requestId);
    return api.post(1, path + "/give-back", body);
  }

  private Answer delete(String id, String requestId) {
    String query = "?message_id=" + id + "&request_id=" + requestId;
    return api.send("DELETE", 1, path + query, "application/json", "");
  }

  /** Returns the ids of a message that is dead, in flight, waiting, ready and delayed. */
  private List<String> oneInEachState() {
    define("{'ordering':'key'}");
    String dead = produce("");
    post("nack", "{'receipt':'" + consume("").string("receipt") + "','dead':true}").ok();
    String leased = produce(",'key':'a'");
    consume("");
    return List.of(
        dead, leased, produce(",'key':'a'"), produce(",'key':'b'"), produce(",'delay_ms':600000"));
  }

  @Test
  void message_inEachState_isFoundByItsIdAndInItsList() {
    List<String> ids = oneInEachState();

    assertThat(ids.stream().map(this::stateOf))
        .containsExactly("dead", "in_flight", "waiting", "ready", "delayed");
    ids.forEach(id -> assertThat(ids(stateOf(id))).containsExactly(id));
    assertThat(stateOf(ids.get(1) + "0")).isEmpty();
  }

  @Test
  void search_findsMessagesInEachState_andOneByItsId() {
    List<String> ids = oneInEachState();

    Answer all = api.get(1, path + "/search?text=1").ok();

    assertThat(entries(all, "messages"))
        .extracting(it -> it.getString("message_id"))
        .containsExactlyInAnyOrderElementsOf(ids);
    assertThat(List.of("searched", "total")).allMatch(member -> all.json().getInt(member) == 5);
    assertThat(all.json()).doesNotContainKey("cursor");
    assertThat(statesFound("key=a")).containsExactly("waiting", "in_flight");
    assertThat(statesFound("key=a&state=waiting")).containsExactly("waiting");
    assertThat(statesFound("text=" + ids.getFirst())).containsExactly("dead");
    assertThat(statesFound("key=a&text=" + ids.getFirst())).isEmpty();
    assertThat(statesFound("state=ready&text=" + ids.getFirst())).isEmpty();
  }

  private List<String> statesFound(String query) {
    return entries(api.get(1, path + "/search?" + query), "messages").stream()
        .map(it -> it.getString("state"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "max=1,text",
    "key=,key",
    "key=a&cursor=x,cursor",
    "key=a&cursor=ready.x,cursor",
    "key=a&state=dead&cursor=ready.,cursor"
  })
  void wrongSearch_isRefusedByName(String query, String member) {
    assertThat(api.get(1, path + "/search?" + query).problem(400).string("member"))
        .isEqualTo(member);
  }

  @Test
  void delete_removesAMessageInEachState_andCanBeRepeated() {
    for (String id : oneInEachState().reversed()) {
      delete(id, id).ok();
      delete(id, id).ok();
      delete(id, id + "-other").problem(404);
    }

    JsonObject stats = api.get(1, "/queue/stats/" + queue).ok().json();
    assertThat(List.of("depth", "in_flight", "delayed", "waiting", "dead"))
        .allMatch(member -> stats.getInt(member) == 0);
  }

  @Test
  void delete_ofAMessageInFlight_releasesTheNextOneOfItsKey() {
    List<String> ids = oneInEachState();

    delete(ids.get(1), "r").ok();

    assertThat(stateOf(ids.get(2))).isEqualTo("ready");
  }

  @Test
  void holders_areNamed_withWhatEachHolds_alsoInABatch() {
    define("{}");
    consume("&consumer=mail@a:2%23y/1"); // a newcomer would wait for a heartbeat of the other one
    IntStream.range(0, 4).forEach(i -> produce(""));
    String receipt = consume("&consumer=mail@a:1%23x/1").string("receipt");
    post("nack", "{'receipt':'" + receipt + "','delay_ms':0,'error':'no route'}").ok();
    consume("&consumer=mail@a:1%23x/1");
    consume("&max=3&consumer=mail@a:2%23y/1");

    assertThat(list(""))
        .extracting(
            it -> it.getString("holder"),
            it -> it.getInt("deliveries"),
            it -> it.getString("error", ""))
        .containsExactly(
            tuple("mail@a:1", 2, "no route"),
            tuple("mail@a:2", 1, ""),
            tuple("mail@a:2", 1, ""),
            tuple("mail@a:2", 1, ""));
    assertThat(consumers())
        .extracting(it -> it.getString("name"), it -> it.getInt("in_flight"))
        .containsExactlyInAnyOrder(tuple("mail@a:1", 1), tuple("mail@a:2", 3));
    assertThat(api.get(1, path).text()).doesNotContain("receipt");
  }

  @Test
  void giveBack_voidsTheReceipt_costsNoDelivery_andSparesTheRestOfTheBatch() {
    String first = produce("");
    String second = produce("");
    String receipt = entries(consume("&max=2"), "messages").getFirst().getString("receipt");

    giveBack(first, "r").ok();

    post("ack", "{'receipt':'" + receipt + "'}").problem(409);
    assertThat(consume("").json().getInt("deliveries")).isEqualTo(1);
    giveBack(first, "r").ok();
    assertThat(ids("in_flight")).containsExactly(first, second);
  }

  @Test
  void giveBack_endsADelay_andRefusesOtherStates() {
    List<String> ids = oneInEachState();

    giveBack(ids.get(4), "r").ok();

    assertThat(stateOf(ids.get(4))).isEqualTo("ready");
    List.of(0, 2, 3).forEach(i -> giveBack(ids.get(i), "r" + i).problem(409));
    giveBack("7-1-0", "none").problem(404);
  }

  @Test
  void message_thatAPreparedTransactionHolds_isNeitherFreedNorDeleted() {
    String id = produce("");
    String acks = "{'receipts':[{'queue':'%s','receipt':'%s'}]}";
    String transaction = "/transactions/" + queue;
    String body = acks.formatted(queue, consume("").string("receipt")).replace('\'', '"');
    api.send("PUT", 1, transaction, "application/json", body).ok();
    try {
      assertThat(stateOf(id)).isEqualTo("in_transaction");
      assertThat(ids("in_flight")).containsExactly(id);
      assertThat(giveBack(id, "a").problem(409).string("detail")).contains("transaction");
      assertThat(delete(id, "b").problem(409).string("detail")).contains("transaction");
    } finally {
      api.post(1, transaction + "/commit", "{}").ok();
    }
    assertThat(stateOf(id)).isEmpty();
  }

  @Test
  void readyMessage_namesWhatBlocksIt() {
    define("{'key_in_flight_max':1,'key_rate':1,'key_rate_window_ms':600000}");
    String first = produce(",'key':'a'");
    produce(",'key':'a'");
    consume("");
    produce(",'key':'free'");
    assertThat(obstacles()).containsExactly("key_in_flight_max", "");
    delete(first, "r").ok();
    assertThat(obstacles()).containsExactly("key_rate", "");
    post("hold", "{'key':'a','hold_ms':600000}").ok();
    assertThat(obstacles()).containsExactly("key_hold", "");
    post("hold", "{'hold_ms':600000}").ok();
    assertThat(obstacles()).containsExactly("hold", "hold");
    post("pause", "{}").ok();
    assertThat(obstacles()).containsExactly("pause", "pause");
  }

  private List<String> obstacles() {
    return list("state=ready").stream().map(it -> it.getString("blocked_by", "")).toList();
  }

  @Test
  void giveBackAndDelete_freeThePlaceOfALimitedKey() {
    define("{'key_in_flight_max':1}");
    String first = produce(",'key':'a'");
    String second = produce(",'key':'a'");
    consume("");

    giveBack(first, "a").ok();
    assertThat(consume("").string("message_id")).isEqualTo(first);
    delete(first, "b").ok();
    assertThat(consume("").string("message_id")).isEqualTo(second);
  }

  @Test
  void messagesLeasedTogetherWithOneKey_keepTheirOrder() {
    define("{'ordering':'key'}");
    List<String> sent = produceMany(4, ",'key':'a'");
    consume("&max=3&per_key=3");
    assertThat(ids("waiting")).containsExactly(sent.get(3));

    giveBack(sent.get(2), "a").ok();
    delete(sent.get(1), "b").ok();
    assertThat(ids("waiting")).isEqualTo(sent.subList(2, 4));
    delete(sent.get(0), "c").ok();
    assertThat(consume("").string("message_id")).isEqualTo(sent.get(2));
  }

  @Test
  void holderWithoutAName_isKnownByItsAddress_alsoAfterHoursOfSilence() {
    produce("");
    consume("");
    try (Jedis redis = TestCluster.shared().redis()) {
      String noted = "poll 127.0.0.1 ops\n" + queue;
      Eventually.holds("the note", () -> redis.zscore("selaras:q:consumers", noted) != null);
      redis.zincrby("selaras:q:consumers", -Duration.ofHours(11).toMillis(), noted);
    }
    produce("");
    try (Following stream = api.follow(1, "/queue/subscribe/" + queue, "")) {
      stream.await(1);
    }

    assertThat(list(""))
        .extracting(it -> it.getString("holder"))
        .containsExactly("ops@127.0.0.1 (poll)", "ops@127.0.0.1 (subscribe)");
    assertThat(consumers()).extracting(it -> it.getInt("in_flight")).containsExactly(1, 1);
    delete(ids("in_flight").getFirst(), "r").ok();
    assertThat(consumers()).hasSize(1);
  }

  private List<JsonObject> consumers() {
    return entries(api.get(1, "/queues/" + queue + "/consumers"), "consumers");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ready", "delayed"})
  void pages_haveEachMessageOfAllPartitionsOnce(String state) {
    define("{'partitions':3}");
    String body =
        "{'message':'%s','key':'%d','delay_ms':" + (state.equals("ready") ? 0 : 600_000) + "}";
    List<String> sent =
        IntStream.range(0, 25)
            .mapToObj(i ->
                post("produce", body.formatted("x".repeat(i % 2 * 200_000), i))
                    .ok()
                    .string("message_id"))
            .toList();

    assertThat(allPages(state, 4)).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(allPages(state, 100)).containsExactlyInAnyOrderElementsOf(sent);
  }

  @Test
  void longLists_areWholeAndInOrder() {
    define("{'ordering':'key'}");
    List<String> leased = produceMany(1_300, "");
    List<String> chained = produceMany(2_300, ",'key':'a'");
    produceMany(100, "");
    List<String> delayed = produceMany(1_300, ",'delay_ms':600000");
    IntStream.range(0, 13).forEach(i -> consume("&max=100"));

    assertThat(allPages("in_flight", 100)).isEqualTo(leased);
    assertThat(allPages("waiting", 100)).isEqualTo(chained.subList(1, chained.size()));
    assertThat(allPages("delayed", 100)).isEqualTo(delayed);
    post("purge", "{}").ok();
  }

  private List<String> produceMany(int count, String members) {
    List<String> ids = new ArrayList<>();
    while (ids.size() < count) {
      var batch = Collections.nCopies(Math.min(count, 100), "{'message':1" + members + "}");
      entries(post("produce", "{'messages':" + batch + "}"), "results")
          .forEach(it -> ids.add(it.getString("message_id")));
    }
    return ids;
  }

  private List<String> allPages(String state, int max) {
    List<String> listed = new ArrayList<>();
    String cursor = "";
    for (int pages = 0; pages == 0 || !cursor.isEmpty(); pages++) {
      assertThat(pages).isLessThan(30);
      Answer page = api.get(1, path + "?state=" + state + "&max=" + max + cursor);
      entries(page, "messages").forEach(it -> listed.add(it.getString("message_id")));
      cursor = page.json().containsKey("cursor") ? "&cursor=" + page.string("cursor") : "";
    }
    return listed;
  }

  @Test
  void wrongQuery_isRefusedByName() {
    assertThat(
            List.of("state=lost", "cursor=x", "message_id=x", "message_id=0-1-a&state=delayed")
                .stream()
                .map(query -> api.get(1, path + "?" + query).problem(400).string("member")))
        .containsExactly("state", "cursor", "message_id", "state");
  }
}
