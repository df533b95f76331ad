package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import selaras.cli.terminal.JsonFields;

/** The sync times of the members' disks. Each node also knows those of the others. */
record SyncReport(List<String> members, List<JsonObject> statuses) {
  private static final String HELP = "docs/operating/sizing.md#disk-speed";
  private static final double ADVISED_MILLIS = 10;

  /** Returns the rows for {@code doctor}, one for each member. */
  List<JsonObject> checks() {
    return members.stream().map(this::check).toList();
  }

  private JsonObject check(String member) {
    Map<String, JsonObject> disks = new TreeMap<>();
    statuses.stream()
        .flatMap(status -> JsonFields.objects(status, "disks").stream())
        .filter(it -> JsonFields.text(it, "node_id").equals(member))
        .forEach(it ->
            disks.merge(
                JsonFields.text(it, "disk"), it, (one, other) -> isSlow(other) ? other : one));
    if (disks.isEmpty()) {
      return row("note", member + " has not reported its sync times.");
    }
    String times =
        disks.values().stream()
            .map(SyncReport::text)
            .collect(Collectors.joining(", ", member + ": ", "."));
    if (disks.values().stream().anyMatch(SyncReport::isSlow)) {
      return row(
          ProductionChecks.CHANGE,
          times + " The other machines are much faster. Check this disk: " + HELP);
    }
    return disks.values().stream().anyMatch(it -> it.get("sync_ms").getAsDouble() > ADVISED_MILLIS)
        ? row("note", times + " Syncs this long limit throughput: " + HELP)
        : row("ok", times);
  }

  private static boolean isSlow(JsonObject disk) {
    return JsonFields.text(disk, "slow").equals("true");
  }

  private static String text(JsonObject disk) {
    return String.format(
        Locale.ROOT,
        "%s %.1f ms (longest %.1f%s)",
        JsonFields.text(disk, "disk"),
        disk.get("sync_ms").getAsDouble(),
        disk.get("longest_sync_ms").getAsDouble(),
        isSlow(disk) ? ", slow" : "");
  }

  private static JsonObject row(String result, String finding) {
    return JsonFields.of("result", result, "check", "sync-time", "finding", finding);
  }
}
