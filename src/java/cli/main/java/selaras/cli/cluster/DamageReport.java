package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.SuggestedCommand;

/** What the members say about damaged files on their machines. */
record DamageReport(List<NodeReport> members) {
  private static final String HELP = "docs/operating/failures.md#damage-is-reported";

  /** One open report, and the node that has it. */
  record Item(NodeReport node, JsonObject json) {
    String id() {
      return JsonFields.text(json, "id");
    }

    boolean isLoss() {
      return JsonFields.text(json, "severity").equals("error");
    }

    JsonObject row() {
      JsonObject row = json.deepCopy();
      row.addProperty("node_id", node.name());
      return row;
    }

    private String text() {
      return "%s reports %s (%s): %s.%s %s (%s), then run: %s"
          .formatted(
              node.name(),
              isLoss() ? "LOST DATA" : "damage",
              JsonFields.text(json, "kind"),
              JsonFields.text(json, "cause").replaceFirst("\\.$", ""),
              json.has("evidence") ? " Evidence: " + JsonFields.text(json, "evidence") + "." : "",
              isLoss() ? "Recover what you need" : "Check the disk",
              HELP,
              SuggestedCommand.of("selaras damage dismiss", id()));
    }
  }

  List<Item> items() {
    return members.stream()
        .flatMap(node ->
            JsonFields.objects(damageOf(node), "reports").stream().map(it -> new Item(node, it)))
        .toList();
  }

  /** Says which members have not delivered a complete list, if there are any. */
  Optional<String> gap() {
    String nodes =
        members.stream()
            .filter(node -> !JsonFields.text(damageOf(node), "checked").equals("true"))
            .map(NodeReport::name)
            .collect(Collectors.joining(", "));
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of("The damage reports of " + nodes + " could not be read.");
  }

  /** Returns the lines for {@code status}. */
  List<String> lines() {
    return Stream.concat(
            items().stream().map(Item::text),
            members.stream().flatMap(node -> unlisted(node).stream()))
        .toList();
  }

  /** Returns the rows for {@code doctor}. */
  List<JsonObject> checks() {
    List<JsonObject> rows = new ArrayList<>();
    for (Item item : items()) {
      rows.add(check(ProductionChecks.CHANGE, item.isLoss() ? "data-loss" : "damage", item.text()));
    }
    members.stream()
        .flatMap(node -> unlisted(node).stream())
        .forEach(it -> rows.add(check(ProductionChecks.CHANGE, "damage", it)));
    gap().ifPresent(it -> rows.add(check("note", "damage", it)));
    return rows.isEmpty() ? List.of(check("ok", "damage", "No node reports damaged files.")) : rows;
  }

  /** The health check needs no token, so it reveals damage on a node that gave no status. */
  private static Optional<String> unlisted(NodeReport node) {
    if (JsonFields.text(damageOf(node), "checked").equals("false")) {
      return Optional.of(
          node.name() + " cannot read its evidence folders. Check its log and disks.");
    }
    return node.healthDatum("damage")
        .filter(any -> damageOf(node).size() == 0)
        .map(kinds -> node.name() + " reports damage (" + kinds + "). Read its log: " + HELP);
  }

  private static JsonObject damageOf(NodeReport node) {
    return JsonFields.object(node.status(), "damage");
  }

  private static JsonObject check(String result, String check, String finding) {
    return JsonFields.of("result", result, "check", check, "finding", finding);
  }
}
