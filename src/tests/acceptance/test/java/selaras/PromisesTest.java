package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import selaras.testing.Modules;

/** Keeps the table that maps the README's promises to their fault tests true. */
final class PromisesTest {
  private static final String TABLE =
      section("docs/internals/tests.md", "The tests of each promise");

  @Test
  void eachPromise_hasARowWithATest() {
    String readme = section("README.md", "What it promises");
    List<String> promises = matches("(?m)^- \\*\\*([^*]+?)\\.?\\*\\*", readme);

    assertThat(promises).isNotEmpty().hasSameSizeAs(matches("(?m)^(- )", readme));
    assertThat(matches("(?m)^\\| ([^|]+) \\| `\\w+IT`", TABLE))
        .containsExactlyElementsOf(
            promises.stream().map(it -> it.replaceAll("\\s+", " ")).toList());
  }

  @Test
  void namedTests_existAndAreInEveryRunOfCi() {
    List<Path> sources = Modules.files("test/java");
    List<String> rotating = matches("(?m)^\\d (\\S+)", Modules.read(Path.of(".ci/slow-tests")));
    List<String> named = matches("`(\\w+IT)`", TABLE);

    assertThat(named).doesNotContainAnyElementsOf(rotating);
    for (String test : named) {
      assertThat(sources.stream().filter(it -> it.endsWith(test + ".java")).map(Modules::read))
          .as(test)
          .singleElement()
          .matches(source -> !source.contains("\n@Tag(\"release\")"), "is not in the release tier")
          .matches(source -> !source.contains("@Disabled"), "is not disabled");
    }
  }

  private static String section(String file, String heading) {
    return matches("(?s)\n## " + heading + "\n(.*?)\n## ", Modules.read(Path.of(file))).getFirst();
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(it -> it.group(1)).toList();
  }
}
