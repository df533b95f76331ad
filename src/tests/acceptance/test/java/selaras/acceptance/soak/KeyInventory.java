package selaras.acceptance.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The kinds of Redis keys for which the manual states a bound. */
record KeyInventory(List<String> kinds, Pattern pattern) {
  static final Path PAGE = Path.of("docs/internals/redis-keys.md");

  private static final Pattern CODE = Pattern.compile("`(.+?)`");
  private static final Pattern ROW = Pattern.compile("\\| (`[^|]+) \\| [^|]+ \\| \\S[^|]* \\|");

  static KeyInventory read() throws IOException {
    List<String> kinds = new ArrayList<>();
    for (String section : Files.readString(PAGE).split("\n## ", -1)) {
      String prefix = String.join("", groups(Pattern.compile("Prefix: `(.+)`"), section));
      groups(ROW, section)
          .forEach(keys -> groups(CODE, keys).forEach(it -> kinds.add(prefix + it)));
    }
    String regex = String.join("|", kinds.stream().map(KeyInventory::regexOf).toList());
    return new KeyInventory(kinds, Pattern.compile(regex, Pattern.DOTALL));
  }

  /** Only a placeholder at the end can span the brace that closes a hash tag. */
  private static String regexOf(String kind) {
    return Pattern.quote(kind.replaceAll("<\\w+>$", "*"))
        .replaceAll("<\\w+>", "\\\\E[^}]+\\\\Q")
        .replace("*", "\\E.+\\Q");
  }

  static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(it -> it.group(1)).toList();
  }

  boolean lists(String key) {
    return pattern.matcher(key).matches();
  }

  /** Also accepts the beginning of a key, to which the code appends a name. */
  boolean listsKeyOrPrefix(String text) {
    return lists(text)
        || lists(text + "name")
        || kinds.stream().anyMatch(it -> it.startsWith(text));
  }
}
