package selaras.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Following;

/** Sends the requests of {@code right-cases.txt}, with allowed and with foreign names. */
abstract class EveryOperationCalls {
  private static final String JSON = "application/json";
  private static final String SCHEDULE = "{\"every_ms\":3600000,\"queue\":\"all-1\",\"message\":1}";
  private static final Map<String, String> VERSIONS =
      Map.of("SQS", "2012-11-05", "SNS", "2010-03-31", "STS", "2011-06-15");

  private static final Map<String, List<String>> RIGHTS =
      Map.of(
          "queue", List.of("look", "send", "consume", "manage", "manage+consume"),
          "topic", List.of("look", "send", "consume", "manage"),
          "schedule", List.of("look", "manage"),
          "lock", List.of("look", "use", "manage"),
          "cache key", List.of("look", "use"));

  /** The rights that are enough for a need. */
  private static final Map<String, Set<String>> ENOUGH =
      Map.of(
          "know", Set.of("look", "send", "consume", "manage", "manage+consume"),
          "look", Set.of("look", "consume", "use", "manage", "manage+consume"),
          "send", Set.of("send"),
          "consume", Set.of("consume", "manage+consume"),
          "use", Set.of("use"),
          "manage", Set.of("manage", "manage+consume"),
          "manage+consume", Set.of("manage+consume"));

  private final SharedNode node;
  private final Api operator;
  private Api tester;
  private Api rival;
  private Api idle;
  private Answer oldMessage;

  EveryOperationCalls(SharedNode node) {
    this.node = node;
    this.operator = node.operator;
  }

  @TestFactory
  Stream<DynamicTest> operation_servesAllowedNames_andRefusesAllOthers() throws IOException {
    prepare();
    return RightCase.all().stream()
        .map(it -> DynamicTest.dynamicTest(it.toString(), () -> check(it)));
  }

  private static String start(String kind, String right) {
    return (kind + "-" + right).replaceAll("[ +]", "_") + "-";
  }

  private void prepare() {
    List<String> lines = new ArrayList<>();
    RIGHTS.forEach((kind, rights) -> {
      for (String right : rights) {
        String names = kind + "s " + start(kind, right) + "*, all-*";
        lines.add(right.replace("+", " and ") + " " + names);
      }
    });
    tester = node.limit("tester", lines.toArray(String[]::new));
    rival =
        node.limit(
            "rival", "send and consume queues all-1, other-*", "use locks and cache keys other-*");
    idle = node.limit("idle");
    for (String name : List.of("all-1", "other-1")) {
      List.of("queue", "topic", "schedule", "lock", "cache key")
          .forEach(kind -> create(kind, name));
      put("/join/" + name + "/open", "{}");
      // each is full, so that the findings about limits name it
      String full = name.replace("1", "full-1");
      put("/queue/" + full, "{\"depth_max\":1,\"dead_letter_queue\":\"all-dead\"}");
      operator.post(1, "/queue/produce/" + full, "{\"message\":1}").ok();
      operator.post(1, "/topic/publish/" + name + "-missing", "{\"message\":1}").ok();
      String durable = "{\"topic\":\"%s\",\"durable\":true,\"shared\":true}".formatted(name);
      operator.post(1, "/subscriptions/" + name + "-named", durable).ok();
    }
    put("/queue/all-dead", "{}");
    tester.post(1, "/queue/purge/all-1", "{}").ok();
    oldMessage = consumed(tester);
    tester
        .post(1, "/queue/ack/all-1", "{\"receipt\":\"" + oldMessage.string("receipt") + "\"}")
        .ok();
    prepared(tester, "all-1");
    prepared(rival, "other-1");
  }

  private void put(String path, String body) {
    operator.send("PUT", 1, path, JSON, body).ok();
  }

  /** Makes sure that a thing exists, with a subscription if it is a queue or a topic. */
  private void create(String kind, String name) {
    switch (kind) {
      case "queue" -> put("/topic/topic-consume-shared/subscriptions/" + name, "{}");
      case "topic" -> put("/topic/" + name + "/subscriptions/all-1", "{}");
      case "schedule" -> put("/schedule/" + name, SCHEDULE);
      case "lock" -> lock(operator, name);
      default -> operator.post(1, "/cache", "{\"key\":\"" + name + "\",\"value\":1}").ok();
    }
  }

  private static String lock(Api api, String name) {
    String body =
        "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"lock_type\":\"shared\",\"ttl_ms\":600000}";
    return api.post(1, "/lock", body.formatted(name, UUID.randomUUID())).ok().string("lock_id");
  }

  private static Answer consumed(Api api) {
    api.post(1, "/queue/produce/all-1", "{\"message\":1}").ok();
    return api.get(1, "/queue/consume/all-1?visibility_ms=600000").ok();
  }

  private static String prepared(Api api, String queue) {
    String id = UUID.randomUUID().toString();
    String body = "{\"messages\":[{\"queue\":\"" + queue + "\",\"message\":1}]}";
    api.send("PUT", 1, "/transactions/" + id, JSON, body).ok();
    return id;
  }

  private void check(RightCase it) {
    switch (it.need()) {
      case "lists" -> checkList(it);
      case "nameless" -> assertThat(allowed(it, "")).doesNotContain("other-");
      case "closed" -> assertThat(refused(it, tester, "")).contains("tester is limited to names");
      case "some" -> {
        allowed(it, "");
        assertThat(refused(it, idle, "")).contains("idle may not");
      }
      case "own" -> checkOwner(it);
      default -> checkRights(it);
    }
  }

  private void checkList(RightCase it) {
    Eventually.holds(it + " names what is allowed", () -> allowed(it, "").contains("all-"));
    assertThat(allowed(it, "")).doesNotContain("other-");
  }

  private void checkOwner(RightCase it) {
    allowed(it, owned(it.kind(), tester, "all-1"));
    String foreign = owned(it.kind(), rival, "other-1");
    if (it.kind().equals("transaction")) {
      send(it, tester, foreign); // each principal has ids of its own
      assertThat(rival.get(1, "/transactions").text()).contains(foreign);
    } else {
      refused(it, tester, foreign);
    }
  }

  private static String owned(String thing, Api owner, String name) {
    return switch (thing) {
      case "lock" -> lock(owner, name);
      case "session" ->
          owner.post(1, "/session", "{\"holder_id\":\"s\"}").ok().string("session_id");
      case "receipt" -> consumed(owner).string("receipt");
      case "transaction" -> prepared(owner, name);
      case "temporary" -> owner.post(1, "/temporaries", "{}").ok().string("name");
      case "watch" -> owner.post(1, "/cache-watch", "{\"capacity\":9}").ok().string("watch_id");
      default -> throw new IllegalArgumentException(thing);
    };
  }

  private void checkRights(RightCase it) {
    assertThat(refusal(it, "other-1").replace("other-1", "other-2"))
        .as("the refusals of a name that exists and of one that does not")
        .isEqualTo(refusal(it, "other-2"));
    for (String kind : RIGHTS.keySet()) {
      for (String right : RIGHTS.get(kind)) {
        String name = start(kind, right) + "1";
        if (kind.equals(it.kind())) {
          create(kind, name);
        }
        if (kind.equals(it.kind())
            && Stream.of(it.need().split("/")).anyMatch(need -> ENOUGH.get(need).contains(right))) {
          allowed(it, name);
        } else {
          refusal(it, name);
        }
      }
    }
  }

  private String refusal(RightCase it, String name) {
    String text = refused(it, tester, name);
    if (!it.method().equals("HEAD")) {
      assertThat(text).containsPattern("tester may not [a-z ]+ the " + it.kind() + " " + name);
    }
    return text.replaceAll("<RequestId>.*</RequestId>", "");
  }

  private String allowed(RightCase it, String name) {
    if (it.isStream()) {
      try (Following stream = tester.follow(1, filled(it.target(), name), "")) {
        if (it.need().equals("lists")) {
          String later = "all-" + UUID.randomUUID();
          List.of("other-" + later, later).forEach(resource -> lock(operator, resource));
          Eventually.holds(
              "events",
              () -> stream.heard().toString().matches("(?s).*(\"" + later + "|all-full).*"));
        }
        return stream.heard().toString();
      }
    }
    Answer answer = send(it, tester, name);
    if (it.status().isEmpty()) {
      assertThat(answer.status()).as("%s, %s: %s", it, name, answer.text()).isBetween(200, 299);
    } else {
      assertThat("" + answer.status())
          .as("%s, %s: %s", it, name, answer.text())
          .isEqualTo(it.status());
    }
    return answer.text();
  }

  private String refused(RightCase it, Api api, String name) {
    if (it.isStream()) {
      assertThatThrownBy(() -> api.follow(1, filled(it.target(), name), "").close())
          .hasMessage("status 403");
    }
    Answer answer = send(it, api, name);
    assertThat(answer.status()).as("%s, %s: %s", it, name, answer.text()).isEqualTo(403);
    return answer.text();
  }

  private Answer send(RightCase it, Api api, String name) {
    String target = filled(it.target(), name);
    if (!VERSIONS.containsKey(it.method())) {
      return api.send(it.method(), 1, target, JSON, filled(it.body(), name));
    }
    String form =
        "Action=%s&Version=%s&%s"
            .formatted(it.operation().split(" ")[1], VERSIONS.get(it.method()), target);
    return api.send("POST", 1, "/", "application/x-www-form-urlencoded", form);
  }

  private String filled(String template, String name) {
    String text =
        template
            .replace("$", name)
            .replace("<new>", UUID.randomUUID().toString())
            .replace("<receipt>", oldMessage.string("receipt"))
            .replace("<message>", oldMessage.string("message_id"))
            .replace("<webhook>", node.address() + "/health")
            .replace("<queue>", "arn:aws:sqs:us-east-1:000000000000:")
            .replace("<topic>", "arn:aws:sns:us-east-1:000000000000:");
    text = computed(text, "id", it -> UUID.nameUUIDFromBytes(it.getBytes(UTF_8)).toString());
    return computed(
        text,
        "base64",
        it -> URLEncoder.encode(Base64.getEncoder().encodeToString(it.getBytes(UTF_8)), UTF_8));
  }

  private static String computed(String text, String function, UnaryOperator<String> value) {
    return Pattern.compile("<" + function + " ([^>]*)>")
        .matcher(text)
        .replaceAll(found -> value.apply(found.group(1)));
  }
}
