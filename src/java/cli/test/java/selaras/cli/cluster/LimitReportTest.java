package selaras.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.cli.connection.NodeCalls.NodeResponse;
import selaras.cli.terminal.JsonFields;

final class LimitReportTest {
  private static RedisSetupChecks.Reader node(int status, String findings) {
    String body = "{findings:[" + findings + "]}";
    return path -> new NodeResponse(status, JsonParser.parseString(body).getAsJsonObject());
  }

  private static List<String> checks(LimitReport report) {
    return report.checks().stream()
        .map(it -> JsonFields.text(it, "result") + " " + JsonFields.text(it, "finding"))
        .toList();
  }

  @Test
  void findings_comeFromTheFirstNodeThatKnowsTheCall() {
    String findings =
        "{state:full,queue:a,detail:A},{state:nearly_full,topic:b,detail:B},"
            + "{state:too_high,queue:c,detail:C}";
    LimitReport report = LimitReport.ask(List.of(node(404, ""), node(200, findings)));

    assertThat(report.refusals()).isEqualTo("a queue or topic refuses messages");
    assertThat(report.lines()).containsExactly("A", "B");
    assertThat(checks(report)).containsExactly("change A", "change B", "note C");
  }

  @Test
  void limitOfTheCluster_refusesForAll() {
    assertThat(LimitReport.ask(List.of(node(200, "{state:full,detail:A}"))).refusals())
        .isEqualTo("all queues refuse messages");
  }

  @Test
  void noAnswer_isNotTakenForGoodNews() {
    LimitReport report =
        LimitReport.ask(
            List.of(path -> {
              throw new IOException("timed out");
            }));

    assertThat(report.lines())
        .containsExactly("The limits of the queues were not checked (timed out).");
    assertThat(checks(report)).singleElement().asString().startsWith("note ");
    assertThat(checks(LimitReport.ask(List.of(node(200, "")))))
        .singleElement()
        .asString()
        .startsWith("ok ");
  }
}
