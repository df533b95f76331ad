package selaras.web.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;

/**
 * Says which thing a definition is about.
 *
 * @param names that of its parent, if it has one, and then its own, if it has one
 */
record DefinitionName(DefinitionKind kind, List<String> names) {
  DefinitionName(DefinitionKind kind, String... names) {
    this(kind, List.of(names));
  }

  /** Returns the path in the API. */
  String path() {
    return kind.path.formatted(names.stream().map(DefinitionName::segment).toArray());
  }

  /** Escapes every byte, so that a name such as {@code stats} does not lead to another call. */
  private static String segment(String name) {
    return HexFormat.of().withPrefix("%").formatHex(name.getBytes(UTF_8));
  }

  @Override
  public String toString() {
    return kind.title.formatted(names.toArray());
  }
}
