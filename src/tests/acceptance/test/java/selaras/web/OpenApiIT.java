package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import selaras.testing.cluster.SingleNode;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.BodyForm;
import selaras.testing.http.Following;

/**
 * Sends each example of the document at {@code /openapi} to a real node. The response has to be a
 * documented success, with the documented members and no others.
 *
 * <p>Before each example the test creates a lock of client1 on file1, a session, a leased message
 * of the queue orders, a cache entry user:1001, and a transaction. Their ids replace those in the
 * example.
 */
@Tag("faults")
final class OpenApiIT {
  /**
   * The order in which the methods of a path are called. DELETE is the last, so that no example
   * needs a deleted object.
   */
  private static final List<String> METHODS =
      List.of("get", "head", "post", "put", "patch", "options", "delete");

  private final Api api = SingleNode.api();
  private final OpenApi document = new OpenApi(json());

  @Test
  void openapi_isTheDocument_inYamlAndJson() {
    assertThat(api.get(1, "/openapi").ok().text()).contains("/semaphore/{name}");
    assertThat(document.paths()).hasSizeGreaterThan(20);
  }

  @Test
  void docs_isAPageWithAllItNeeds() {
    assertThat(api.get(1, "/docs").status()).isEqualTo(302);
    assertThat(api.get(1, "/docs/").status()).isEqualTo(302);
    assertThat(api.get(1, "/docs/index.html").ok().text()).contains("swagger-ui-bundle.js");
    for (String file : List.of("docs.js", "swagger-ui.css", "swagger-ui-bundle.js")) {
      assertThat(api.get(1, "/docs/" + file).ok().text()).as(file).isNotBlank();
    }
    api.get(1, "/docs/none.html").problem(404);
  }

  static Set<BodyForm> framings() {
    return BodyForm.FRAMINGS;
  }

  @ParameterizedTest
  @MethodSource("framings")
  void examples_sentToANode_areAnsweredAsDocumented(BodyForm form) {
    List<String> tried = new ArrayList<>();
    SoftAssertions all = new SoftAssertions();
    document
        .paths()
        .forEach((path, item) ->
            METHODS.stream()
                .filter(item.asJsonObject()::containsKey)
                .forEach(method ->
                    document
                        .examples(item.asJsonObject().getJsonObject(method))
                        .forEach(body -> {
                          tried.add(method + " " + path);
                          all.assertThatCode(
                                  () -> attempt(method, path, item.asJsonObject(), body, form))
                              .as(method + " " + path + " " + body)
                              .doesNotThrowAnyException();
                        })));
    all.assertAll();
    assertThat(tried).hasSizeGreaterThan(40);
  }

  private void attempt(String method, String path, JsonObject item, JsonValue body, BodyForm form) {
    JsonObject operation = item.getJsonObject(method);
    Ids ids = prepare(form.name());
    String address = ids.replaceIn(address(path, document.parameters(item, operation)));
    String sent = body == JsonValue.NULL ? "" : body.toString();
    if (method.equals("delete") && path.startsWith("/queue/dead/")) {
      address = withDeadLetter(address, ids.receipt());
    }
    if (!method.equals("get") && path.startsWith("/queues/{queue}/messages")) {
      String leased = ids.receipt().split("\\.")[0];
      address = address.replaceAll("(message_id=)[^&]*", "$1" + leased);
      sent = sent.replaceAll("0-2-\\w+", leased);
    }
    if (path.startsWith("/jo")) {
      post("/queue/produce/reports", "{'message':1,'job_id':'july'}");
      api.send("PUT", 1, "/join/reports/all-pages", "application/json", "{}").ok();
      post(
          "/join/reports/all-pages/parts",
          "{'parts':[{'queue':'reports','job_id':'page-1','message':1}]}");
    }
    if (path.endsWith("{job_id}/rerun")) {
      address = address.replace("reports", queueWithFailedJob(form));
    }
    if (path.startsWith("/cache-watch/")) {
      address = "/cache-watch/" + post("/cache-watch", "{'capacity':1}").string("watch_id");
    }
    if (document.isStream(operation)) {
      follow(address);
    } else {
      HttpCall call = new HttpCall(method.toUpperCase(Locale.ROOT), address, ids.replaceIn(sent));
      check(call, call.send(api.sending(form)), operation);
    }
  }

  private String queueWithFailedJob(BodyForm form) {
    String queue = "reports-" + form.name();
    post("/queue/produce/" + queue, "{'message':1,'job_id':'july'}");
    String receipt = api.get(1, "/queue/consume/" + queue).ok().string("receipt");
    post("/queue/nack/" + queue, "{'receipt':'" + receipt + "','dead':true}");
    return queue;
  }

  /** Makes a dead letter of the leased message, and puts its id into the address. */
  private String withDeadLetter(String address, String receipt) {
    post("/queue/nack/orders", "{'receipt':'" + receipt + "','dead':true}");
    return address.replaceAll("(message_id=)[^&]*", "$1" + receipt.split("\\.")[0]);
  }

  private void check(HttpCall call, Answer answer, JsonObject operation) {
    String what = call + ": " + answer.text();
    assertThat(operation.getJsonObject("responses")).as(what).containsKey("" + answer.status());
    if (call.address().equals("/cluster/redis/recover")) {
      // this node has a single Redis; RedisRecoveryIT sees the call succeed
      assertThat(answer.problem(409).string("title")).isEqualTo("nothing to recover");
      return;
    }
    assertThat(answer.status()).as(what).isBetween(200, 299);
    if (document.isJson(operation)) {
      Set<String> members = answer.json().keySet();
      assertThat(members).as(what).containsAll(document.required(operation));
      Set<String> unknown = new HashSet<>(members);
      unknown.removeAll(document.members(operation));
      assertThat(unknown).as("not in the document: " + what).isEmpty();
    }
  }

  private void follow(String address) {
    try (Following following = api.follow(1, address, "")) {
      assertThat(following).as(address).isNotNull();
    }
  }

  /**
   * Returns the path with the examples of its parameters, and with the query parameters that have
   * an example.
   */
  private static String address(String path, List<JsonObject> parameters) {
    String address = path;
    List<String> query = new ArrayList<>();
    for (JsonObject parameter : parameters) {
      if (parameter.containsKey("example")) {
        String name = parameter.getString("name");
        JsonValue example = parameter.get("example");
        String value =
            URLEncoder.encode(
                example instanceof JsonString text ? text.getString() : example.toString(),
                StandardCharsets.UTF_8);
        if (parameter.getString("in").equals("path")) {
          address = address.replace("{" + name + "}", value);
        } else {
          query.add(name + "=" + value);
        }
      }
    }
    return address
        + query.stream().collect(Collectors.joining("&", query.isEmpty() ? "" : "?", ""));
  }

  /**
   * @param run a part of the names of transactions, which can be used only once
   */
  private Ids prepare(String run) {
    // an earlier example may have left the lock with more holds or in another mode
    api.send("DELETE", 1, "/lock/page", "application/json", "");
    Answer lock = post("/lock", "{'resource_id':'file1','holder_id':'client1'}");
    Answer session = post("/session", "{'holder_id':'client2','ttl_ms':60000}");
    post("/queue/produce/orders", "{'message':1}");
    Answer message = api.get(1, "/queue/consume/orders").ok();
    post("/cache", "{'key':'user:1001','value':'John Doe'}");
    // fails for a moment after the queue was deleted, but then no example needs the queue
    api.send("PUT", 1, "/queue/invoices", "application/json", "{}");
    api.send("PUT", 1, "/topic/orders", "application/json", "{}").ok();
    String schedule = "{\"cron\":\"@yearly\",\"queue\":\"reports\",\"message\":1}";
    api.send("PUT", 1, "/schedule/nightly", "application/json", schedule).ok();
    String webhook = "{\"url\":\"https://hooks.example.com/\"}";
    api.send("PUT", 1, "/queue/bills/webhook", "application/json", webhook).ok();
    String transaction = "{\"messages\":[{\"queue\":\"transfers\",\"message\":1}]}";
    // fails if an earlier example has committed the transaction
    api.send("PUT", 1, "/transactions/" + run + "-8", "application/json", transaction);
    api.send(
        "PUT", 1, "/transactions/" + run + "-9?coordinator=xa", "application/json", transaction);
    api.send("DELETE", 1, "/transactions/" + run + "-9", "application/json", "");
    return new Ids(
        run, lock.string("lock_id"), session.string("session_id"), message.string("receipt"));
  }

  private Answer post(String path, String json) {
    return api.post(1, path, json.replace('\'', '"')).ok();
  }

  private String json() {
    return api.get(1, "/openapi?format=JSON").ok().text();
  }

  private record HttpCall(String method, String address, String body) {
    Answer send(Api api) {
      return api.send(method, 1, address, "application/json", body);
    }
  }

  /** The ids that the node created for this example. */
  private record Ids(String run, String lockId, String sessionId, String receipt) {
    String replaceIn(String text) {
      return text.replaceAll("(\"lock_id\":\")[^\"]*", "$1" + lockId)
          .replaceAll("(\"session_id\":\")[^\"]*", "$1" + sessionId)
          .replace("/transfer-", "/" + run + "-")
          .replaceAll("(/session/)[0-9a-f]+", "$1" + sessionId)
          .replaceAll("(\"receipts?\":\\[?\")[^\"]*", "$1" + receipt)
          .replaceAll("(\"http_port\":)\\d+", "$1" + SingleNode.httpPort())
          .replaceAll("(\"raft_port\":)\\d+", "$1" + (SingleNode.httpPort() + 1));
    }
  }
}
