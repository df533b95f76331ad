package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import selaras.consensus.MembershipOutcome;
import selaras.testing.Modules;

/**
 * Compares the manual with the code: its settings, problems, groups of calls and names of tests.
 * {@code ManualCommandsTest} and {@code ManualMetricsTest} do that for commands and metrics.
 */
final class ManualTest {
  private static final Path RESOURCES = Path.of("src/server/war/main/resources/META-INF");
  private static final List<ManualPage> PAGES = ManualPage.all();
  private static final ManualPage PROBLEMS = ManualPage.of("docs/reference/problems.md");
  private static final Properties DEFAULTS = new Properties();

  /** The sources of a node. */
  private static final String CODE =
      Stream.of("src/server/core/main/java", "src/server/war/main/java")
          .flatMap(folder -> Modules.filesIn(Path.of(folder)).stream())
          .map(Modules::read)
          .collect(Collectors.joining());

  private static final Set<String> LITERALS =
      groups(Pattern.compile("\"([a-zA-Z0-9_. ]+)\""), CODE).collect(Collectors.toSet());

  private static final Pattern STATUS_AND_TITLE =
      Pattern.compile("\\bof\\(\\s*([45]\\d\\d),\\s*\"(?!too many)([a-z ]+)\",");
  private static final Pattern OTHER_TITLE =
      Pattern.compile("\\b(?:unavailable|full)\\(\\s*\"([a-z ]+)\",");

  /** The end of a title that begins with "too many". */
  private static final Pattern LIMITED_THINGS =
      Pattern.compile(
          "(?:(?:tooMany|OverLimit|Capacity|ofCluster|ofNode)\\(\\s*\"|\"too many )([a-z ]+)\",");

  /** The keys that {@code bin/selaras} reads, and not the node. */
  private static final Set<String> KEYS_OF_THE_SCRIPT =
      Set.of("redis.own.config.file", "redis.own.program");

  /** The end of a key that the code appends to the rest. */
  private static final Pattern COMPOSED_END =
      Pattern.compile(
          "(?<=store)\\.password(\\.file)?$|(?<=password|_key|_token)\\.file$|(?<=groups\\.)\\w+$");

  private static final Pattern KEY = Pattern.compile("`([a-z]+(?:\\.(?!conf`)[a-z_][a-z0-9_]*)+)`");
  private static final Pattern KEY_AND_DEFAULT = Pattern.compile(KEY + "\\s\\(([\\d,]+)\\)");

  /** The name of a test class, but not an annotation or its import. */
  private static final Pattern TEST =
      Pattern.compile("(?<!@|annotation\\.)\\b([A-Z][a-z][A-Za-z]*(?:Test|IT|Benchmark))\\b");

  @BeforeAll
  static void readDefaults() throws IOException {
    String text = Modules.read(RESOURCES.resolve("microprofile-config.properties"));
    DEFAULTS.load(new StringReader(text));
  }

  /** The single calls stand in the OpenAPI document, which {@code OpenApiTest} checks. */
  @Test
  void api_hasEveryGroupOfCalls() {
    Map<String, Map<String, Object>> document =
        new Yaml().load(Modules.read(RESOURCES.resolve("openapi.yaml")));
    Stream<String> paths = document.get("paths").keySet().stream();
    assertThat(ManualPage.of("docs/reference/http-api.md").allCode())
        .containsAll(paths.map(path -> "/" + path.split("/")[1]).toList());
  }

  @Test
  void problemsOfTheCode_areInTheReference() {
    List<String> withStatus =
        STATUS_AND_TITLE
            .matcher(CODE)
            .results()
            .map(it -> it.group(1) + " " + it.group(2))
            .toList();
    assertThat(withStatus).hasSizeGreaterThan(20);
    assertThat(problemRows().flatMap(row -> titles(row).map(title -> row.get(1) + " " + title)))
        .containsAll(withStatus);
    assertThat(problemRows().flatMap(ManualTest::titles))
        .containsAll(groups(OTHER_TITLE, CODE).toList())
        .containsAll(titlesOfMembership());
    assertThat(limitedThings()).containsAll(groups(LIMITED_THINGS, CODE).toList());
  }

  @Test
  void problemsOfTheReference_areInTheCode() {
    assertThat(Stream.concat(problemRows().flatMap(ManualTest::titles), limitedThings().stream()))
        .filteredOn(title -> !LITERALS.contains(title) && !LITERALS.contains("too many " + title))
        .filteredOn(title -> !titlesOfMembership().contains(title))
        .containsExactly("too many ...");
  }

  private static Stream<List<String>> problemRows() {
    return PROBLEMS.rows().stream().filter(row -> row.get(1).matches("[45]\\d\\d"));
  }

  private static Stream<String> titles(List<String> row) {
    return ManualPage.spans(row.getFirst()).stream();
  }

  private static List<String> limitedThings() {
    Pattern item = Pattern.compile("(?m)^- \\*\\*[\\w ]+:\\*\\*(.*(?:\\n  .*)*)");
    return groups(item, PROBLEMS.text()).flatMap(list -> ManualPage.spans(list).stream()).toList();
  }

  private static List<String> titlesOfMembership() {
    return Stream.of(MembershipOutcome.Why.values())
        .map(why -> why.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .toList();
  }

  /** The file of the defaults is the list of all keys, and a node reads no key that it lacks. */
  @Test
  void listedKeys_areReadByTheCode() {
    assertThat(DEFAULTS.stringPropertyNames())
        .filteredOn(key -> !LITERALS.contains(key))
        .filteredOn(key -> !LITERALS.contains(COMPOSED_END.matcher(key).replaceFirst("")))
        .as("the keys that the script and the server read")
        .containsExactlyInAnyOrder("node.port", "mp.openapi.scan.disable");
  }

  @Test
  void keysInPages_exist() {
    Set<String> subjects =
        DEFAULTS.stringPropertyNames().stream()
            .map(ManualTest::subject)
            .collect(Collectors.toSet());
    assertThat(PAGES.stream().flatMap(page -> groups(KEY, page.text())))
        .filteredOn(key -> subjects.contains(subject(key)))
        .isNotEmpty()
        .filteredOn(key -> !DEFAULTS.containsKey(key) && !KEYS_OF_THE_SCRIPT.contains(key))
        .isEmpty();
  }

  private static String subject(String key) {
    return key.substring(0, key.indexOf('.'));
  }

  /** A default that depends on other keys is empty in the file, and a phrase in the table. */
  @Test
  void defaultsInTables_areThoseOfTheCode() {
    assertThat(ManualPage.of("docs/reference/settings.md").rows())
        .filteredOn(row -> row.size() == 3 && !defaultOf(row.get(0).replace("`", "")).isEmpty())
        .hasSizeGreaterThan(10)
        .allSatisfy(row ->
            assertThat(row.get(1).replaceAll("`| \\(.*|(?<=\\d),(?=\\d{3})", ""))
                .as(row.get(0))
                .isEqualTo(defaultOf(row.get(0).replace("`", ""))));
  }

  @Test
  void defaultsInBrackets_areThoseOfTheCode() {
    assertThat(PAGES.stream().flatMap(page -> KEY_AND_DEFAULT.matcher(page.text()).results()))
        .filteredOn(it -> !defaultOf(it.group(1)).isEmpty())
        .isNotEmpty()
        .allSatisfy(it ->
            assertThat(it.group(2).replace(",", ""))
                .as(it.group(1))
                .isEqualTo(defaultOf(it.group(1))));
  }

  private static String defaultOf(String key) {
    return DEFAULTS.getProperty(key, "");
  }

  @Test
  void testsInCommands_exist() {
    String classes = Modules.files("test/java").toString();
    assertThat(PAGES.stream().flatMap(page -> groups(TEST, page.text())))
        .isNotEmpty()
        .filteredOn(name -> !classes.contains("/" + name + ".java"))
        .isEmpty();
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
