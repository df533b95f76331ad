package selaras.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import selaras.cli.connection.NodeCalls.NodeResponse;
import selaras.cli.terminal.JsonFields;

final class JoinReportTest {
  private static final String PARTS = "{parts:[{queue:pages,job_id:a},{queue:pages,job_id:b}]}";

  private static String join(String id, int minutes, boolean isSealed, int open, String reason) {
    return "{queue:r,job_id:'%s',still_ms:%d,join:{sealed:%b},progress:{open:%d},reason:'%s'}"
        .formatted(id, minutes * 60_000, isSealed, open, reason);
  }

  private static RedisSetupChecks.Reader node(int status, String... joins) {
    Map<String, String> bodies =
        Map.of(
            "/joins?partial=true",
            "{joins:" + List.of(joins) + "}",
            "/join/r/held%2Fup/parts?state=open&max=3",
            PARTS);
    return path ->
        new NodeResponse(status, JsonParser.parseString(bodies.get(path)).getAsJsonObject());
  }

  private static List<String> checks(RedisSetupChecks.Reader... nodes) {
    return JoinReport.checks(List.of(nodes)).stream()
        .map(it -> JsonFields.text(it, "result") + " " + JsonFields.text(it, "finding"))
        .map(row -> row.replaceFirst(" See docs.*", ""))
        .toList();
  }

  @Test
  void joinsThatStandStill_areNamedWithTheirCauses() {
    RedisSetupChecks.Reader node =
        node(
            200,
            join("held/up", 90, true, 7, ""),
            join("left", 31, false, 0, ""),
            join("busy", 29, true, 1, ""),
            join("done", 1, true, 0, "target_full"));

    assertThat(checks(node(503), node))
        .containsExactly(
            "change The join held/up of r has been stuck for 1h30m. It waits for 7 parts, such as a of pages, b of pages.",
            "change The join left of r has been stuck for 31m. It is not sealed, so its creator may have died.",
            "change The join done of r has been stuck for 1m. Its queue has no room for its message. Consume some, or raise the limit.");
  }

  @Test
  void noStandstill_isToldOnlyIfANodeHasLooked() {
    assertThat(checks(node(200, join("busy", 1, true, 1, ""))))
        .containsExactly("ok No open join is stuck.");
    assertThat(checks(node(200))).isEmpty();
    assertThat(checks(node(503)))
        .containsExactly("note The joins were not checked (a node responded with status 503).");
  }
}
