package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.JsonValue.ValueType;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.BodyForm;

/**
 * Calls that were recorded with the release are answered as they were: the same status, every
 * member that was there, of the same type and, where nothing but the call decides it, of the same
 * value. Answers may have more members.
 *
 * <p>The calls are sent once for each form of their bodies, on the fast path and through JAX-RS.
 *
 * <p>A new cache entry has a higher version than those that are gone from its partition, and other
 * tests have left some: all versions may be higher by the same number.
 */
@Tag("faults")
class RecordedCallsIT {

  private static final AtomicInteger RUNS = new AtomicInteger();
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  /** These are about the node and not about the call: their values are its own. */
  private static final List<String> OF_THE_NODE =
      List.of("/status", "/health", "/cluster", "/cache/stats");

  /** Members whose values are drawn, counted or meant for people. */
  private static final Set<String> FREE =
      Set.of(
          "lock_id",
          "session_id",
          "message_id",
          "receipt",
          "secret",
          "owner",
          "detail",
          "token",
          "fencing_token");

  private static final Set<String> VERSIONS = Set.of("version", "current_version");

  private final Map<String, String> variables = new HashMap<>();
  private OptionalLong versionsHigherBy = OptionalLong.empty();

  static Stream<Arguments> ways() {
    return BodyForm.ACCEPTED.stream()
        .flatMap(form -> Stream.of(Arguments.of(form, "*/*"), Arguments.of(form, Api.ONLY_JAX_RS)));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void calls_areAnsweredAsByTheRelease(BodyForm form, String acceptedTypes) {
    Api api = TestCluster.shared().api().accepting(acceptedTypes).sending(form);
    String run = "rel" + RUNS.incrementAndGet();
    String recorded =
        new String(Release.file("calls.json"), StandardCharsets.UTF_8)
            // with pages, the default of this limit is higher
            .replace("\"depth_max\": 2000000", "\"depth_max\": 1000000000");
    JsonArray calls;
    // other names for each run, since some calls leave messages behind
    try (var reader =
        Json.createReader(new StringReader(recorded.replaceAll("rel([-:])", run + "$1")))) {
      calls = reader.readArray();
    }
    for (JsonObject call : calls.getValuesAs(JsonObject.class)) {
      String[] words = call.getString("call").split(" ");
      Answer answer =
          api.send(words[0], 1, filled(words[1]), "application/json", filled(body(call)));

      String name = call.getString("call") + " " + body(call) + " -> " + answer.text();
      assertThat(answer.status()).as(name).isEqualTo(call.getInt("status"));
      boolean values = OF_THE_NODE.stream().noneMatch(words[1]::startsWith);
      compare(name, "", call.getJsonObject("answer"), answer.json(), values);
      if (call.containsKey("save")) {
        call.getJsonObject("save")
            .forEach((variable, member) -> variables.put(variable, text(answer, member)));
      }
    }
  }

  private static String body(JsonObject call) {
    JsonValue body = call.getOrDefault("body", Json.createValue(""));
    return body instanceof JsonString text ? text.getString() : body.toString();
  }

  private String filled(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(variables.get(found.group(1))));
  }

  private static String text(Answer answer, JsonValue member) {
    JsonValue value = answer.json().get(((JsonString) member).getString());
    return value instanceof JsonString text ? text.getString() : value.toString();
  }

  private void compare(String call, String member, JsonValue then, JsonValue now, boolean values) {
    String name = call + ": " + member;
    assertThat(now).as(name).isNotNull();
    assertThat(kind(now)).as(name).isEqualTo(kind(then));
    if (then instanceof JsonObject members) {
      members.forEach(
          (key, value) -> compare(call, key, value, now.asJsonObject().get(key), values));
    } else if (then instanceof JsonArray items && values) {
      assertThat(now.asJsonArray()).as(name).hasSameSizeAs(items);
      for (int i = 0; i < items.size(); i++) {
        compare(call, member, items.get(i), now.asJsonArray().get(i), true);
      }
    } else if (values && VERSIONS.contains(member)) {
      long higherBy = number(now) - number(then);
      assertThat(higherBy).as(name).isEqualTo(versionsHigherBy.orElse(Math.max(0, higherBy)));
      versionsHigherBy = OptionalLong.of(higherBy);
    } else if (member.equals("message_max_bytes")) {
      assertThat(number(now)).as(name).isGreaterThanOrEqualTo(number(then)); // a limit may rise
    } else if (values && !isFree(member)) {
      assertThat(now).as(name).isEqualTo(then);
    }
  }

  private static long number(JsonValue value) {
    return ((JsonNumber) value).longValueExact();
  }

  private static boolean isFree(String member) {
    return FREE.contains(member) || member.endsWith("_ms") || member.endsWith("_per_second");
  }

  private static ValueType kind(JsonValue value) {
    return value.getValueType() == ValueType.FALSE ? ValueType.TRUE : value.getValueType();
  }
}
