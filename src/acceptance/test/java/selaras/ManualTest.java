package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import selaras.testing.Modules;

/**
 * Tests that everything exists to which the manual refers, such as files, headings, configuration
 * keys and tests, and that the manual describes every group of calls, problem and package.
 */
final class ManualTest {
  private static final Path RESOURCES = Path.of("src/server/main/resources/META-INF");

  /** A Markdown link to a file or heading in this repository. */
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

  /** A reference to a page of the manual in a message, a comment or a page of the console. */
  private static final Pattern MENTION =
      Pattern.compile("(README\\.md|docs/[\\w-]+\\.md)(?:#([\\w-]+))?");

  private static final Pattern PROBLEM =
      Pattern.compile("Problem\\s*\\.of\\(\\s*\\d+,\\s*\"([^\"]+)\"");
  private static final Pattern KEY =
      Pattern.compile(
          "`((?:api|cache|cluster|console|fence|lock|log|metrics|mp|node|pages|queue|raft|redis|security|stop)"
              + "\\.[a-z_]+(?:\\.[a-z_]+)*)`");

  /** The keys that {@code bin/selaras} reads, and not the node. */
  private static final Set<String> KEYS_OF_THE_SCRIPT =
      Set.of("redis.own.config.file", "redis.own.program");

  private static final Pattern PACKAGE = Pattern.compile("`(selaras(?:\\.[a-z]+)+)`");
  private static final Pattern TEST =
      Pattern.compile("\\b([A-Z][a-z][A-Za-z]*(?:Test|IT|Benchmark))\\b");
  private static final List<ManualPage> PAGES = ManualPage.all();
  private static final ManualPage API = ManualPage.of(Path.of("docs", "api.md"));

  @Test
  void links_leadToFilesAndHeadings() {
    List<String> broken = new ArrayList<>();
    for (ManualPage page : PAGES) {
      LINK.matcher(page.text())
          .results()
          .filter(link -> !exists(target(page, link.group(1)), link.group(2)))
          .forEach(link -> broken.add(page.file() + ": " + link.group()));
    }
    assertThat(broken).isEmpty();
  }

  private static Path target(ManualPage page, String link) {
    return link.isEmpty() ? page.file() : page.file().resolveSibling(link).normalize();
  }

  @Test
  void mentionsInCodeScriptsAndMessages_leadToPagesAndHeadings() {
    List<String> broken = new ArrayList<>();
    List<Path> files = new ArrayList<>(Modules.files("main"));
    Stream.of("payara", "docker", "jmeter")
        .forEach(root -> files.addAll(Modules.filesIn(Path.of(root))));
    for (Path file : files) {
      MENTION
          .matcher(read(file))
          .results()
          .filter(link -> !exists(Path.of(link.group(1)), link.group(2)))
          .forEach(link -> broken.add(file + ": " + link.group()));
    }
    assertThat(broken).isEmpty();
  }

  /**
   * Returns whether a file exists, or a heading in it.
   *
   * @param anchor the anchor of the heading; empty or null if the link has none
   */
  private static boolean exists(Path file, String anchor) {
    return (anchor == null || anchor.isEmpty())
        ? Files.exists(file)
        : PAGES.stream()
            .anyMatch(page -> page.file().equals(file) && page.anchors().contains(anchor));
  }

  @Test
  void readme_namesEveryPage() {
    ManualPage readme = ManualPage.readme();
    assertThat(PAGES)
        .filteredOn(page -> !page.equals(readme))
        .allSatisfy(page -> assertThat(readme.text()).contains("](" + page.file()));
  }

  /** The single calls stand in the OpenAPI document, which {@code OpenApiTest} checks. */
  @Test
  void api_hasEveryGroupOfCalls() {
    assertThat(API.text())
        .contains(
            openapi().keySet().stream().map(path -> "`/" + path.split("/")[1] + "`").toList());
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Map<String, Object>> openapi() {
    Map<String, Object> document = new Yaml().load(read(RESOURCES.resolve("openapi.yaml")));
    return (Map<String, Map<String, Object>>) document.get("paths");
  }

  @Test
  void api_hasEveryProblem() {
    List<String> titles =
        Modules.files("main/java").stream()
            .flatMap(file -> groups(PROBLEM, read(file)))
            .distinct()
            .toList();
    assertThat(titles).hasSizeGreaterThan(20);
    assertThat(titles)
        .allSatisfy(
            title ->
                assertThat(API.text())
                    .containsAnyOf("`" + title + "`", "`" + title.replace("too many ", "") + "`"));
  }

  @Test
  void keysOfTheConfiguration_exist() throws IOException {
    Properties keys = new Properties();
    try (Reader file =
        Files.newBufferedReader(RESOURCES.resolve("microprofile-config.properties"))) {
      keys.load(file);
    }
    assertThat(PAGES.stream().flatMap(page -> groups(KEY, page.text()))).isNotEmpty();
    for (ManualPage page : PAGES) {
      assertThat(groups(KEY, page.text()))
          .as(page.file().toString())
          .filteredOn(key -> !keys.containsKey(key) && !KEYS_OF_THE_SCRIPT.contains(key))
          .isEmpty();
    }
  }

  @Test
  void architecture_hasEveryPackage() {
    Set<String> packages =
        Modules.files("main/java").stream()
            .map(file -> file.getParent().toString().replaceAll(".*/java/", "").replace('/', '.'))
            .collect(Collectors.toSet());
    ManualPage page = ManualPage.of(Path.of("docs", "architecture.md"));
    assertThat(groups(PACKAGE, page.text())).containsAll(packages).isSubsetOf(packages);
  }

  @Test
  void testsInCommands_exist() {
    String classes = Modules.files("test/java").toString();
    assertThat(PAGES.stream().flatMap(page -> groups(TEST, page.text()))).isNotEmpty();
    for (ManualPage page : PAGES) {
      assertThat(groups(TEST, page.text()))
          .as(page.file().toString())
          .allSatisfy(name -> assertThat(classes).contains("/" + name + ".java"));
    }
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map((MatchResult match) -> match.group(1));
  }

  /** Reads a file as ISO 8859-1, in which any sequence of bytes is valid. */
  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
