package selaras.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.cli.terminal.JsonFields;

final class SyncOverlapReportTest {
  @Test
  void masterThatOverlaps_isOk() {
    assertThat(rows("sync_overlap: other_master", "sync_overlap: on"))
        .containsExactly("ok The Redis master on n syncs at the same time as its replicas.");
  }

  @Test
  void masterThatDoesNot_isANoteWithTheReason() {
    assertThat(rows("sync_overlap: off"))
        .singleElement()
        .asString()
        .startsWith("note ")
        .contains("before its replicas, because redis.own.overlap_syncs is false");
  }

  @Test
  void externalRedisSingleServerOrOlderNode_hasNoRow() {
    assertThat(rows("sync_overlap: other_master", "sync_overlap: single_server", "")).isEmpty();
  }

  private static List<String> rows(String... redis) {
    var statuses =
        Stream.of(redis)
            .map(
                it -> JsonParser.parseString("{node_id: n, redis: {" + it + "}}").getAsJsonObject())
            .toList();
    return SyncOverlapReport.checks(statuses).stream()
        .map(it -> JsonFields.text(it, "result") + " " + JsonFields.text(it, "finding"))
        .toList();
  }
}
