package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.Durations;
import selaras.cli.terminal.JsonFields;
import selaras.client.http.Target;

/** Finds the joins that stand still for {@code doctor}, and says what holds each up. */
final class JoinReport {
  /** The alert SelarasJoinStandsStill has the same time. */
  private static final Duration STANDSTILL = Duration.ofMinutes(30);

  private static final int MAX_JOINS = 10;
  private static final int MAX_PARTS = 3;

  private JoinReport() {}

  /** Asks one node after the other, until one tells. A cluster without open joins has no row. */
  static List<JsonObject> checks(List<RedisSetupChecks.Reader> nodes) {
    return RedisReaders.askInTurn(
        nodes,
        node -> checks(RedisReaders.read(node, "/joins?partial=true"), node),
        why -> List.of(check("note", "The joins were not checked (" + why + ").")));
  }

  private static List<JsonObject> checks(JsonObject answer, RedisSetupChecks.Reader node)
      throws IOException {
    List<JsonObject> open = JsonFields.objects(answer, "joins");
    List<JsonObject> stuck =
        open.stream()
            .filter(
                it -> lacksRoom(it) || JsonFields.number(it, "still_ms") > STANDSTILL.toMillis())
            .toList();
    List<JsonObject> rows = new ArrayList<>();
    for (JsonObject join : stuck.subList(0, Math.min(stuck.size(), MAX_JOINS))) {
      String finding =
          "The join %s has been stuck for %s. %s"
              .formatted(
                  name(join),
                  Durations.text(JsonFields.number(join, "still_ms")),
                  cause(join, node));
      rows.add(check(ProductionChecks.CHANGE, finding));
    }
    if (stuck.size() > MAX_JOINS) {
      rows.add(check("note", "There are more; see: selaras join list"));
    } else if (stuck.isEmpty() && !open.isEmpty() && !answer.has("unavailable")) {
      rows.add(check("ok", "No open join is stuck."));
    }
    return rows;
  }

  private static boolean lacksRoom(JsonObject join) {
    return JsonFields.text(join, "reason").equals("target_full");
  }

  private static String cause(JsonObject join, RedisSetupChecks.Reader node) throws IOException {
    if (lacksRoom(join)) {
      return "Its queue has no room for its message. Consume some, or raise the limit.";
    }
    List<String> sentences = new ArrayList<>();
    if (!JsonFields.object(join, "join").get("sealed").getAsBoolean()) {
      sentences.add("It is not sealed, so its creator may have died.");
    }
    long open = JsonFields.number(JsonFields.object(join, "progress"), "open");
    if (open > 0) {
      sentences.add("It waits for " + Counts.of(open, "part") + firstParts(join, open, node) + ".");
    }
    sentences.add("See docs/operating/troubleshooting.md#a-join-stands-still");
    return String.join(" ", sentences);
  }

  private static String firstParts(JsonObject join, long open, RedisSetupChecks.Reader node)
      throws IOException {
    Target path =
        Target.of(
                "/join/{}/{}/parts",
                JsonFields.text(join, "queue"),
                JsonFields.text(join, "job_id"))
            .with("state", "open")
            .with("max", MAX_PARTS);
    List<JsonObject> parts = JsonFields.objects(node.get(path.toString()).body(), "parts");
    return parts.isEmpty()
        ? ""
        : (open > parts.size() ? ", such as " : ": ")
            + parts.stream().map(JoinReport::name).collect(Collectors.joining(", "));
  }

  private static String name(JsonObject job) {
    return JsonFields.text(job, "job_id") + " of " + JsonFields.text(job, "queue");
  }

  private static JsonObject check(String result, String finding) {
    return JsonFields.of("result", result, "check", "joins", "finding", finding);
  }
}
