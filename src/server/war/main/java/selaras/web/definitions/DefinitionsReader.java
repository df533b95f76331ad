package selaras.web.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;
import selaras.temporary.TemporaryName;
import selaras.web.definitions.YamlValues.Member;

/** Finds the definitions in a text. It checks their places, but not their members. */
public final class DefinitionsReader {
  /** The start of keys at the top that only hold values for aliases. */
  private static final String EXTENSION = "x-";

  private final YamlValues yaml = new YamlValues();
  private final List<WrittenDefinition> found = new ArrayList<>();

  private DefinitionsReader() {}

  /** Throws a {@link Problem} with the line if the text does not have the form of definitions. */
  public static void check(String text) {
    read(text);
  }

  /** Returns the definitions in the order in which they are created. */
  static List<WrittenDefinition> read(String text) {
    Node top =
        YamlValues.parse(text)
            .orElseThrow(() ->
                YamlValues.mistake(1, "the text is empty; write \"queues: {}\" to define nothing"));
    var reader = new DefinitionsReader();
    reader.readTop(top);
    return reader.found.stream().sorted(Comparator.comparing(it -> it.name().kind())).toList();
  }

  private void readTop(Node top) {
    List<DefinitionKind> kinds = DefinitionKind.childrenOf(Optional.empty());
    for (Member section : yaml.members(top, "the text")) {
      if (!readIfChild(section, kinds, List.of()) && !section.key().startsWith(EXTENSION)) {
        String known = kinds.stream().map(kind -> kind.key).collect(Collectors.joining(", "));
        throw YamlValues.mistake(
            section.line(), section.key() + " is unknown; the sections are " + known);
      }
    }
  }

  private boolean readIfChild(Member member, List<DefinitionKind> kinds, List<String> names) {
    Optional<DefinitionKind> kind =
        kinds.stream().filter(it -> it.key.equals(member.key())).findFirst();
    if (kind.isEmpty()) {
      return false;
    } else if (!kind.get().isNamed()) {
      readDefinition(new DefinitionName(kind.get(), names), member);
      return true;
    }
    for (Member named : yaml.members(member.value(), member.key())) {
      List<String> all = Stream.concat(names.stream(), Stream.of(named.key())).toList();
      readDefinition(new DefinitionName(kind.get(), all), named);
    }
    return true;
  }

  private void readDefinition(DefinitionName name, Member whole) {
    if (name.names().stream().anyMatch(TemporaryName::isAny)) {
      throw YamlValues.mistake(
          whole.line(), name + ": a temporary queue or topic cannot be defined");
    } else if (!name.names().stream().allMatch(UTF_8.newEncoder()::canEncode)) {
      throw YamlValues.mistake(whole.line(), "a name has half of a surrogate pair");
    }
    var definition = new WrittenDefinition(name, new JsonObject(), whole.line(), new HashMap<>());
    List<DefinitionKind> children = DefinitionKind.childrenOf(Optional.of(name.kind()));
    for (Member member : yaml.members(whole.value(), name.toString())) {
      if (member.key().equals("secret") || member.key().equals("request_id")) {
        throw YamlValues.mistake(
            member.line(),
            name
                + ": "
                + member.key()
                + " does not belong in a file; see docs/operating/definitions.md#secrets");
      } else if (!readIfChild(member, children, name.names())) {
        definition.members().add(member.key(), yaml.json(member.value()));
        definition.lines().put(member.key(), member.line());
      }
    }
    found.add(definition);
  }
}
