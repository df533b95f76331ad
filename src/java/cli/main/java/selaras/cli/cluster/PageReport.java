package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.JsonFields;

/** What the nodes say about the pages of deep queues. */
final class PageReport {
  private static final String HELP = ": docs/operating/backlogs.md";

  private static final long LOW_SPACE_BYTES = 1L << 30;

  private final List<JsonObject> statuses;

  /**
   * @param statuses the answers to {@code /status}; those of release 0.5 are left out
   */
  PageReport(List<JsonObject> statuses) {
    this.statuses = statuses.stream().filter(status -> status.has("pages")).toList();
  }

  /** Returns whether one of the warnings of Redis is about pages. */
  static boolean isAboutPages(JsonObject warning) {
    return JsonFields.text(warning, "setting").endsWith("-pages");
  }

  /** Returns the lines for {@code status}, which are none while there is nothing to tell. */
  List<String> lines() {
    return Stream.concat(Stream.of(summary()).filter(any -> needed() > 0), troubles().stream())
        .toList();
  }

  /** Returns the rows for {@code doctor}. */
  List<JsonObject> checks() {
    List<String> changes = new ArrayList<>(troubles());
    Map<String, String> stores = nodesBy(status -> Stream.of(pagesText(status, "store")));
    if (stores.size() > 1) {
      String each =
          stores.entrySet().stream()
              .map(it -> it.getKey() + " at " + it.getValue())
              .collect(Collectors.joining("; "));
      changes.add("The page stores differ (" + each + "). Give all nodes the same" + HELP);
    }
    nodesBy(status -> Stream.of(pagesText(status, "file_system")))
        .forEach((type, nodes) -> {
          if (ProductionChecks.VOLATILE.contains(type)) {
            changes.add(
                "At %s, pages.dir is in memory or inside a container. Move it to a persistent disk."
                    .formatted(nodes));
          }
        });
    if (changes.isEmpty() && needed() > 0 && leastRoom().orElse(Long.MAX_VALUE) < LOW_SPACE_BYTES) {
      changes.add(
          summary() + " Add disk space before backlogs and job history run out of it" + HELP);
    }
    if (!changes.isEmpty() || statuses.isEmpty()) {
      return changes.stream().map(it -> check(ProductionChecks.CHANGE, it)).toList();
    }
    return List.of(
        stores.containsKey("none")
            ? check(
                "note", "Queues hold only what fits into Redis. For more, set pages.mode" + HELP)
            : check("ok", summary()));
  }

  private OptionalLong leastRoom() {
    return pages()
        .filter(it -> it.has("room_bytes"))
        .mapToLong(it -> JsonFields.number(it, "room_bytes"))
        .min();
  }

  private String summary() {
    OptionalLong room = leastRoom();
    return "Deep queues have "
        + Counts.of(needed(), "page")
        + (room.isEmpty()
            ? "."
            : ", and the fullest disk has room for " + (room.getAsLong() >> 20) + " MB more.");
  }

  private long needed() {
    return pages().mapToLong(it -> JsonFields.number(it, "needed")).max().orElse(0);
  }

  private List<String> troubles() {
    List<String> troubles = new ArrayList<>();
    nodesBy(PageReport::warningsOf)
        .forEach((warning, nodes) -> troubles.add("At " + nodes + ": " + warning));
    for (JsonObject status : statuses) {
      long lacking = JsonFields.number(JsonFields.object(status, "pages"), "lacking");
      if (lacking > 0) {
        troubles.add(
            "%s lacks %s. Stop no other node until it has them; see: selaras wait-ready"
                .formatted(JsonFields.text(status, "node_id"), Counts.of(lacking, "page")));
      }
    }
    return troubles;
  }

  private static Stream<String> warningsOf(JsonObject status) {
    return JsonFields.objects(JsonFields.object(status, "redis"), "warnings").stream()
        .filter(PageReport::isAboutPages)
        .map(it -> JsonFields.text(it, "detail") + " (" + JsonFields.text(it, "setting") + ")");
  }

  /** Returns each text with the ids of the nodes that have it. */
  private Map<String, String> nodesBy(Function<JsonObject, Stream<String>> texts) {
    return statuses.stream()
        .flatMap(it -> texts.apply(it).map(text -> Map.entry(text, JsonFields.text(it, "node_id"))))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a + ", " + b, TreeMap::new));
  }

  private Stream<JsonObject> pages() {
    return statuses.stream().map(status -> JsonFields.object(status, "pages"));
  }

  private static String pagesText(JsonObject status, String member) {
    return JsonFields.text(JsonFields.object(status, "pages"), member);
  }

  private static JsonObject check(String result, String finding) {
    return JsonFields.of("result", result, "check", "pages", "finding", finding);
  }
}
