package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.content.Content;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/** Each call that the link serves has the same successes and refusals there as by HTTP. */
final class BothDoorsIT {
  private static final String GET = "GET";
  private static final String POST = "POST";
  private static final String DELETE = "DELETE";
  private static final String ALL_OPTIONS =
      """
      {'key':'k','name':'n','priority':7,'ttl_ms':600000,'tracestate':'a=b',
       'traceparent':'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',
       'properties':{'s':'é','e':'','l':9007199254740993,'d':2.0,'huge':1e300,'yes':true,
         'i':{'type':'int','value':3},'f':{'type':'float','value':'NaN'},'tenth':{'type':'float','value':0.1},
         'n':{'type':'number','value':'1.50'},'b':{'type':'binary','value':'AAE='}}}
      """;

  private final Api node = TestCluster.shared().api();

  @Test
  void everyOperationOfTheLink_answersAsByHttp() throws IOException {
    try (RawLink raw = new RawLink(TestCluster.shared().httpPort(1), "")) {
      // a subscription stays open on a link, so ReceiveIT compares its results instead
      List<String> operations =
          raw.next(Frame.Welcome.class).operations().stream()
              .filter(it -> !it.equals(Frame.RECEIVE))
              .toList();
      Door http = new Door(node, null);
      Door link = new Door(node, raw);

      callAll(http);
      callAll(link);

      assertThat(link.answers).containsExactlyElementsOf(http.answers);
      assertThat(link.succeeded).as("operations with a success here").containsAll(operations);
      assertThat(link.refused)
          .as("operations with a refusal here, if they take any input")
          .containsAll(operations.stream().filter(it -> !it.equals("GET /role")).toList());
    }
  }

  private void callAll(Door door) throws IOException {
    String queue = "/queue/" + door.name;
    node.send("PUT", 1, queue, "application/json", "{\"partitions\":1,\"depth_max\":8}").ok();
    try {
      door.call(200, GET, Route.ROLE.of(), "");
      locks(door);
      severalLocks(door);
      cache(door);
      watches(door);
      wrongMessages(door);
      messages(door);
      receipts(door);
      transactions(door);
      twoPhases(door);
      jobs(door);
      topics(door);
      temporaries(door);
    } finally {
      node.send(DELETE, 1, queue, "application/json", "");
      node.send(DELETE, 1, "/topic/" + door.name, "application/json", "");
    }
  }

  private static void locks(Door door) throws IOException {
    JsonObject lock = door.call(200, POST, Route.LOCK.of(), "{'resource_id':'$','holder_id':'a'}");
    String id = "{'lock_id':" + lock.get("lock_id") + "}";
    door.call(409, POST, Route.LOCK.of(), "{'resource_id':'$','holder_id':'b'}");
    door.call(400, POST, Route.LOCK.of(), "{'resourceId':'$','holder_id':'b'}");
    door.call(200, GET, Route.LOCK_STATE.of(door.name), "");
    door.call(400, GET, Route.LOCK_STATE.of("x".repeat(300)), "");
    door.call(200, POST, Route.RENEW_LOCK.of(), id);
    door.call(200, POST, Route.UNLOCK.of(), id);
    door.call(400, POST, Route.RENEW_LOCK.of(), "{}");
    door.call(400, POST, Route.UNLOCK.of(), "");
  }

  private static void severalLocks(Door door) throws IOException {
    String both = "{'resources':[{'resource_id':'$-1'},{'resource_id':'$-2'}],'holder_id':'%s'}";
    JsonObject lock = door.call(200, POST, Route.LOCKS.of(), both.formatted("a"));
    String id = "{'lock_id':" + lock.get("lock_id") + "}";
    door.call(409, POST, Route.LOCKS.of(), both.formatted("b"));
    door.call(200, POST, Route.RENEW_LOCKS.of(), "{'locks':[" + id + "]}");
    door.call(400, POST, Route.RENEW_LOCKS.of(), "{}");
    door.call(200, POST, Route.UNLOCK.of(), id);

    Target semaphore = Route.SEMAPHORE.of(door.name + "/permits");
    JsonObject permit = door.call(200, POST, semaphore, "{'permits':1,'holder_id':'a'}");
    door.call(409, POST, semaphore, "{'permits':1,'holder_id':'b'}");
    door.call(200, POST, Route.UNLOCK.of(), "{'lock_id':" + permit.get("lock_id") + "}");
  }

  private static void cache(Door door) throws IOException {
    Target key = Route.CACHE_KEY.of(door.name).with("consistency", "strict");
    door.call(404, GET, key, "");
    door.call(
        200,
        POST,
        Route.CACHE_PUT.of(),
        "{'key':'$','value':{'a':[1.10,null,'é']},'consistency':'strict'}");
    door.call(409, POST, Route.CACHE_PUT.of(), "{'key':'$','value':2,'if_version':0}");
    door.call(200, GET, key, "");
    door.call(200, POST, Route.CACHE_KEYS.of(), "{'keys':['$','$-absent'],'consistency':'strict'}");
    door.call(400, POST, Route.CACHE_KEYS.of(), "{'keys':[]}");
    door.call(200, DELETE, key, "");
    door.call(400, DELETE, key.with("consistency", "wrong"), "");
  }

  private void watches(Door door) throws IOException {
    String id = node.post(1, "/cache-watch", "{\"capacity\":10}").ok().string("watch_id");
    door.call(200, POST, Route.WATCH.of(id), "{'after':0,'wait_ms':0}");
    node.send(DELETE, 1, "/cache-watch/" + id, "application/json", "").ok();
    door.call(404, POST, Route.WATCH.of(id), "{'after':0,'wait_ms':0}");
  }

  private static Payload batch(Door door, String options, Content... contents) {
    JsonObject members = door.body(options).members();
    return new Payload(
        new JsonObject(), Stream.of(contents).map(it -> new Payload.Message(it, members)).toList());
  }

  private static Content bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Content.ofBytes(bytes);
  }

  private static Content nested(int depth) {
    return Content.ofJson("[".repeat(depth) + "]".repeat(depth));
  }

  private void wrongMessages(Door door) throws IOException {
    Target produce = Route.PRODUCE.of(door.name);
    Content one = Content.ofJson("1");
    door.call(400, POST, produce, batch(door, "{'priority':10}", one));
    door.call(400, POST, produce, batch(door, "{}", Content.ofJson("\"\\ud800\"")));
    door.call(400, POST, produce, batch(door, "{}", one, Content.ofJson("1e99999999999")));
    door.call(400, POST, produce, batch(door, "{}", one, nested(98)));
    String small = "/queue/" + door.name + "-small";
    node.send("PUT", 1, small, "application/json", "{\"message_max_bytes\":1002}").ok();
    door.call(
        200,
        POST,
        Route.PRODUCE.of(door.name + "-small"),
        batch(door, "{}", nested(97), bytes(750), bytes(751)));
    door.call(413, POST, Route.PRODUCE.of(door.name + "-small"), batch(door, "{}", bytes(751)));
    node.send(DELETE, 1, small, "application/json", "").ok();
  }

  private static void messages(Door door) throws IOException {
    Target produce = Route.PRODUCE.of(door.name);
    Target consume = Route.CONSUME.of(door.name).with("ack", "auto");
    door.call(200, GET, consume, "");
    door.call(200, GET, consume.with("max", 2).with("wait_ms", 1), "");
    door.call(400, GET, consume.with("max", 0), "");
    door.call(400, POST, consume, "{'selector':'a >'}");

    door.call(
        200,
        POST,
        produce,
        batch(door, ALL_OPTIONS, Content.ofJson("{ \"a\": [1.10, \"\\u00e9\\n\"] }")));
    door.call(200, POST, consume, "{'selector':'i = 3'}");
    door.call(200, POST, produce, "{'message':null,'dedup_id':'d'}");
    door.call(200, POST, produce, "{'message':null,'dedup_id':'d'}");
    Content text = Content.ofJson('"' + "text".repeat(100) + '"');
    door.call(
        200,
        POST,
        produce,
        batch(
            door,
            "{}",
            bytes(0),
            bytes(47),
            bytes(48),
            bytes(49),
            bytes(70_000),
            text,
            text,
            text));
    door.call(429, POST, produce, "{'message':1}");
    assertThat(door.call(200, GET, consume.with("max", 9), "").getAsJsonArray("delivered"))
        .hasSize(8);
  }

  /** Sends messages, and returns their receipts as JSON. */
  private static List<String> lease(Door door, int count) throws IOException {
    List<String> receipts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      door.call(200, POST, Route.PRODUCE.of(door.name), "{'message':" + i + "}");
    }
    door.call(200, GET, Route.CONSUME.of(door.name).with("max", count).with("consumer", "c"), "")
        .getAsJsonArray("delivered")
        .forEach(it -> receipts.add(it.getAsJsonObject().get("receipt").toString()));
    return receipts;
  }

  private static void receipts(Door door) throws IOException {
    Target ack = Route.ACK.of(door.name);
    Target nack = Route.NACK.of(door.name);
    List<String> all = lease(door, 8);
    door.call(200, POST, Route.EXTEND.of(door.name), "{'receipts':" + all + "}");
    door.call(400, POST, Route.EXTEND.of(door.name), "{}");
    door.call(200, POST, Route.HEARTBEAT.of(door.name), "{'consumer':'c'}");
    door.call(400, POST, Route.HEARTBEAT.of(door.name), "{}");
    assertThat(
            door.call(200, POST, ack, "{'receipts':" + all.subList(0, 2) + "}")
                .getAsJsonArray("results"))
        .hasSize(2);
    assertThat(
            door.call(200, POST, ack, "{'brief':true,'receipts':" + all.subList(2, 4) + "}")
                .has("results"))
        .isFalse();
    assertThat(
            door.call(200, POST, ack, "{'brief':true,'receipts':" + all.subList(3, 5) + "}")
                .getAsJsonArray("results"))
        .hasSize(2);
    door.call(409, POST, ack, "{'receipts':" + all.subList(0, 2) + "}");
    door.call(200, POST, ack, "{'receipt':" + all.get(5) + "}");
    door.call(409, POST, nack, "{'receipt':" + all.get(5) + "}");
    door.call(200, POST, nack, "{'dead':true,'receipts':" + all.subList(5, 8) + "}");
    door.call(200, POST, nack, "{'poll_id':'$'}");
  }

  private static void transactions(Door door) throws IOException {
    String receipts = "{'receipts':[{'queue':'$','receipt':" + lease(door, 1).getFirst() + "}]}";
    Payload work =
        new Payload(
            door.body(receipts).members(),
            batch(door, "{'queue':'$'}", bytes(1_000), nested(2)).messages());
    door.call(200, POST, Route.TRANSACTION.of(door.name), work);
    door.call(200, POST, Route.TRANSACTION.of(door.name), work);
    door.call(409, POST, Route.TRANSACTION.of(door.name + "-stale"), work);
    door.call(200, GET, Route.CONSUME.of(door.name).with("ack", "auto").with("max", 9), "");
  }

  private static void twoPhases(Door door) throws IOException {
    Payload work = batch(door, "{'queue':'$'}", bytes(1_000));
    String kept = door.name + "-kept";
    door.call(400, "PUT", Route.TRANSACTION.of(kept).with("when_full", "wrong"), work);
    door.call(200, "PUT", Route.TRANSACTION.of(kept), work);
    door.call(400, POST, Route.COMMIT.of(kept).with("visible", "wrong"), "");
    door.call(200, POST, Route.COMMIT.of(kept), "");
    Target dropped = Route.TRANSACTION.of(door.name + "-dropped");
    door.call(200, "PUT", dropped, work);
    door.call(400, DELETE, dropped.with("coordinator", "wrong"), "");
    door.call(200, DELETE, dropped, "");
    Target consume = Route.CONSUME.of(door.name).with("ack", "auto").with("max", 9);
    assertThat(door.call(200, GET, consume, "").getAsJsonArray("delivered")).hasSize(1);
  }

  private static void jobs(Door door) throws IOException {
    Target job = Target.of("/job/{}/{}", door.name, "{a}/é");
    Target produce = Route.PRODUCE.of(door.name);
    door.call(404, GET, job, "");
    door.call(200, POST, produce, batch(door, "{'job_id':'{a}/é'}", bytes(100)));
    door.call(200, POST, produce, "{'message':2,'job_id':'{a}/é'}");
    door.call(200, GET, job.with("wait_ms", 1), "");
    JsonObject delivery =
        door.call(200, GET, Route.CONSUME.of(door.name), "")
            .getAsJsonArray("delivered")
            .get(0)
            .getAsJsonObject();
    assertThat(delivery.get("job_id").getAsString()).isEqualTo("{a}/é");
    String done = "{'receipts':[" + delivery.get("receipt") + "],'results':[{'message':0}]}";
    door.call(200, POST, Route.ACK.of(door.name), done);
    assertThat(door.call(200, GET, job, "").get("result")).hasToString("{\"message\":0}");
  }

  private void topics(Door door) throws IOException {
    String subscription = "/topic/" + door.name + "/subscriptions/" + door.name;
    node.send("PUT", 1, subscription, "application/json", "{}").ok();
    door.call(200, POST, Route.PUBLISH.of(door.name), batch(door, "{}", bytes(1_000)));
    door.call(400, POST, Route.PUBLISH.of(door.name), "{}");
    Target consume = Route.CONSUME.of(door.name).with("ack", "auto").with("wait_ms", 10_000);
    assertThat(door.call(200, GET, consume, "").getAsJsonArray("delivered")).hasSize(1);
  }

  private static void temporaries(Door door) throws IOException {
    JsonObject made = door.call(200, POST, Target.of("/temporaries"), "{'kind':'queue'}");
    door.call(400, POST, Target.of("/temporaries"), "{'kind':'lock'}");
    door.call(200, POST, Route.DELETE_TEMPORARIES.of(), "{'names':[" + made.get("name") + "]}");
    door.call(400, POST, Route.DELETE_TEMPORARIES.of(), "{}");
  }
}
