package selaras.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import selaras.client.http.routing.CallSituation;
import selaras.client.http.routing.Health;
import selaras.client.http.routing.NextStep;
import selaras.client.http.routing.RepeatBudget;

/** Runs the cases that the clients of all languages share. */
final class RoutingCasesTest {
  private final JsonObject cases;

  RoutingCasesTest() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/routing-cases.json")) {
      cases = JsonParser.parseString(new String(in.readAllBytes(), UTF_8)).getAsJsonObject();
    }
  }

  @TestFactory
  Stream<DynamicTest> responses() {
    return each(
        "responses",
        it -> {
          JsonObject body = new JsonObject();
          body.addProperty("type", OwnResponses.PROBLEM + it.get("problem").getAsString());
          Answer answer = new Answer(it.get("status").getAsInt(), body, Duration.ZERO, 0, 0);
          String decision = answer.isLimitOfNode() ? "limited" : "decided";
          String failure = answer.isOfWholeCluster() ? "cluster_failed" : "failed";
          assertThat(answer.isDecision() ? decision : failure)
              .isEqualTo(it.get("means").getAsString());
        });
  }

  @TestFactory
  Stream<DynamicTest> health() {
    return each(
        "health",
        it -> {
          Health health = Health.GOOD;
          for (JsonObject event : objects(it, "events")) {
            long now = nanos(event, "at_ms");
            double random = event.has("random") ? event.get("random").getAsDouble() : 0;
            health =
                switch (event.get("event").getAsString()) {
                  case "failed" -> health.failed(now, random);
                  case "limited" -> health.limited(now, random);
                  case "answered" -> health.answered();
                  default -> health;
                };
            assertThat(health.restLeft(now)).as("%s", event).isEqualTo(nanos(event, "rest_ms"));
            assertThat(health.isFailing()).as("%s", event).isEqualTo(flag(event, "failing"));
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> budget() {
    return each(
        "budget",
        it -> {
          AtomicLong clock = new AtomicLong();
          RepeatBudget budget = new RepeatBudget(clock::get);
          for (JsonObject event : objects(it, "events")) {
            clock.set(nanos(event, "at_ms"));
            for (int i = event.has("times") ? event.get("times").getAsInt() : 1; i > 0; i--) {
              switch (event.get("event").getAsString()) {
                case "spend" -> budget.spend();
                case "helped_quickly" -> budget.helped(true);
                case "helped_slowly" -> budget.helped(false);
                default -> {}
              }
            }
            assertThat(budget.level()).as("%s", event).hasToString(constant(event, "level"));
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> steps() {
    return each(
        "steps",
        it -> {
          JsonObject given = cases.getAsJsonObject("defaults").deepCopy();
          given.asMap().putAll(it.getAsJsonObject("given").asMap());
          JsonObject then = it.getAsJsonObject("then");
          assertThat(NextStep.next(situation(given)))
              .isEqualTo(
                  new NextStep(
                      NextStep.Action.valueOf(constant(then, "action")),
                      then.has("node") ? then.get("node").getAsInt() : NextStep.NO_NODE,
                      flag(then, "spends"),
                      flag(then, "blames")));
        });
  }

  private static CallSituation situation(JsonObject given) {
    return new CallSituation(
        CallSituation.Event.valueOf(constant(given, "event")),
        CallSituation.Policy.valueOf(constant(given, "policy")),
        objects(given, "nodes").stream().map(RoutingCasesTest::node).toList(),
        given.get("node").getAsInt(),
        flag(given, "busy"),
        CallSituation.Budget.valueOf(constant(given, "budget")),
        nanos(given, "elapsed_ms"),
        nanos(given, "left_ms"));
  }

  private static CallSituation.Node node(JsonObject it) {
    return new CallSituation.Node(
        nanos(it, "rest_ms"), flag(it, "failing"), flag(it, "tried"), flag(it, "open"));
  }

  private Stream<DynamicTest> each(String section, Consumer<JsonObject> check) {
    return DynamicTest.stream(
        objects(cases, section).stream(),
        it -> it.has("name") ? it.get("name").getAsString() : it.toString(),
        check::accept);
  }

  private static List<JsonObject> objects(JsonObject parent, String field) {
    return parent.getAsJsonArray(field).asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  private static String constant(JsonObject parent, String field) {
    return parent.get(field).getAsString().toUpperCase(Locale.ROOT);
  }

  private static boolean flag(JsonObject parent, String field) {
    return parent.has(field) && parent.get(field).getAsBoolean();
  }

  private static long nanos(JsonObject parent, String field) {
    return parent.has(field) ? MILLISECONDS.toNanos(parent.get(field).getAsLong()) : 0;
  }
}
