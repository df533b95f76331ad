package selaras.web.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;
import selaras.access.Role;

/**
 * An operation of the OpenAPI document. {@code OpenApiTest} checks that the document has all that
 * the server serves, with their roles.
 */
record DocumentedCall(String method, String path, Role role) {
  private static final Path DOCUMENT =
      Path.of("src/server/war/main/resources/META-INF/openapi.yaml");
  private static final String BEFORE_ROLE = "For the role ";

  /** Returns the operations that need a role. */
  static List<DocumentedCall> all() {
    List<DocumentedCall> calls = new ArrayList<>();
    paths()
        .forEach((path, item) ->
            item.forEach((method, operation) -> {
              if (operation instanceof Map<?, ?> members
                  && members.get("description") instanceof String text
                  && text.startsWith(BEFORE_ROLE)) {
                String role = text.substring(BEFORE_ROLE.length(), text.indexOf('.'));
                calls.add(new DocumentedCall(upper(method), path, Role.valueOf(upper(role))));
              }
            }));
    return calls;
  }

  private static Map<String, Map<String, Object>> paths() {
    try {
      Map<String, Map<String, Map<String, Object>>> document =
          new Yaml().load(Files.readString(DOCUMENT));
      return document.get("paths");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String upper(String word) {
    return word.toUpperCase(Locale.ROOT);
  }

  String name() {
    return method + " " + path;
  }
}
