package selaras.web.definitions;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.web.definitions.DefinitionCalls.Preview;
import selaras.web.definitions.StoredDefinitions.Stored;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/**
 * Compares the definitions of a text with those of the cluster, and refuses what cannot be done.
 */
final class DefinitionsPlan {
  /** The members of a queue that stay as they were at its creation. */
  private static final List<String> FIXED = List.of("partitions", "ordering");

  /** The member of a schedule that stays as it is unless the text sets it. */
  private static final String PAUSED = "paused";

  /** The members that name another definition. */
  private static final Map<String, DefinitionKind> REFERENCES =
      Map.of(
          "dead_letter_queue",
          DefinitionKind.QUEUE,
          "queue",
          DefinitionKind.QUEUE,
          "topic",
          DefinitionKind.TOPIC);

  /**
   * What happens to one definition of the text.
   *
   * @param differences the members that change, each with its old and its new value
   */
  record Step(WrittenDefinition definition, boolean isNew, List<JsonAnswer> differences) {
    boolean isChange() {
      return isNew || !differences.isEmpty();
    }
  }

  private final Map<DefinitionName, Stored> present;
  private final List<Step> steps = new ArrayList<>();

  /** What the text defines or refers to. */
  private final Set<DefinitionName> needed = new HashSet<>();

  /** What the text most likely does not mean, each with its line. */
  private final List<String> warnings = new ArrayList<>();

  /**
   * Throws a {@link Problem} with the line of the first mistake.
   *
   * @param preview checks the members of a definition
   */
  DefinitionsPlan(
      List<WrittenDefinition> written,
      Map<DefinitionName, Stored> present,
      BiFunction<DefinitionName, JsonObject, Preview> preview) {
    this.present = present;
    Set<DefinitionName> defined =
        written.stream().map(WrittenDefinition::name).collect(Collectors.toSet());
    needed.addAll(defined);
    for (WrittenDefinition each : written) {
      WrittenDefinition definition = each.inUnitsOfApi();
      try {
        Preview wanted = preview.apply(definition.name(), definition.members());
        steps.add(step(definition, wanted.members()));
        wanted.warning().ifPresent(it -> warn(definition, it));
        noteReferences(definition, defined);
      } catch (Problem refusal) {
        throw definition.located(refusal);
      }
    }
  }

  private void warn(WrittenDefinition definition, String warning) {
    warnings.add(definition.at(warning.split(":", 2)[0], warning));
  }

  private Step step(WrittenDefinition definition, JsonObject wanted) {
    Stored stored = present.get(definition.name());
    if (stored == null) {
      JsonObject given = wanted.deepCopy();
      given.keySet().retainAll(definition.members().keySet());
      return new Step(definition, true, differences(new JsonObject(), given));
    }
    for (String member : FIXED) {
      if (!Objects.equals(stored.members().get(member), wanted.get(member))) {
        throw Problem.badMember(
            member,
            "is "
                + stored.members().get(member)
                + " and cannot become "
                + wanted.get(member)
                + "; delete the queue first");
      }
    }
    if (wanted.has(PAUSED) && !(definition.members().get(PAUSED) instanceof JsonPrimitive)) {
      wanted.add(PAUSED, stored.members().get(PAUSED));
    }
    return new Step(definition, false, differences(stored.members(), wanted));
  }

  /** Compares texts, since Gson compares long numbers only approximately. */
  private static List<JsonAnswer> differences(JsonObject from, JsonObject to) {
    return Stream.concat(to.keySet().stream(), from.keySet().stream())
        .distinct()
        .filter(member ->
            !Objects.equals(
                Objects.toString(from.get(member), null), Objects.toString(to.get(member), null)))
        .map(member ->
            new JsonAnswer()
                .with("member", member)
                .with("from", from.get(member))
                .with("to", to.get(member)))
        .toList();
  }

  private void noteReferences(WrittenDefinition definition, Set<DefinitionName> defined) {
    REFERENCES.forEach((member, kind) -> {
      if (definition.members().get(member) instanceof JsonPrimitive name) {
        var target = new DefinitionName(kind, name.getAsString());
        needed.add(target);
        if (!defined.contains(target) && !present.containsKey(target)) {
          // no refusal, since its first message creates it
          warn(
              definition,
              "%s: no %s is defined; correct the name, or add it under %s"
                  .formatted(member, target, kind.key));
        }
      }
    });
    if (definition.name().kind() == DefinitionKind.SUBSCRIPTION) {
      var queue = new DefinitionName(DefinitionKind.QUEUE, definition.name().names().getLast());
      needed.add(queue);
      if (!Stream.of(queue, definition.name()).anyMatch(present::containsKey)
          && !defined.contains(queue)) {
        throw Problem.of(400, "bad request", "there is no " + queue + "; add it under queues");
      }
    }
  }

  List<Step> steps() {
    return steps;
  }

  List<String> warnings() {
    return warnings;
  }

  /** Returns what only the cluster has, with each definition before those that it depends on. */
  List<DefinitionName> unlisted() {
    return present.keySet().stream().filter(name -> !needed.contains(name)).toList().reversed();
  }
}
