package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import selaras.cli.terminal.Durations;
import selaras.cli.terminal.JsonFields;

/**
 * Finds the recently discarded messages for {@code doctor}. They are only notes, since an
 * application may want its messages to expire.
 */
final class DiscardReport {
  private static final int MAX_ROWS = 10;

  private DiscardReport() {}

  /** Asks the nodes in turn until one responds. There is no row if nothing was discarded. */
  static List<JsonObject> checks(List<RedisSetupChecks.Reader> nodes) {
    return RedisReaders.askInTurn(
        nodes,
        node -> rows(JsonFields.objects(RedisReaders.read(node, "/queues/discards"), "discards")),
        why -> List.of(note("Discarded messages were not checked (" + why + ").")));
  }

  private static List<JsonObject> rows(List<JsonObject> discards) {
    List<JsonObject> rows = new ArrayList<>();
    discards.stream().limit(MAX_ROWS).forEach(it -> rows.add(note(describe(it))));
    if (discards.size() > MAX_ROWS) {
      rows.add(note("GET /queues/discards lists " + (discards.size() - MAX_ROWS) + " more."));
    }
    return rows;
  }

  private static String describe(JsonObject discard) {
    String ago = Durations.text(JsonFields.number(discard, "latest_ago_ms"));
    return JsonFields.text(discard, "detail") + " The latest was " + ago + " ago.";
  }

  private static JsonObject note(String finding) {
    return JsonFields.of("result", "note", "check", "discards", "finding", finding);
  }
}
