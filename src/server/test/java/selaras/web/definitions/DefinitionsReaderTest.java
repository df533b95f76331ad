package selaras.web.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the forms of YAML that people write, and that the writer's text is read as it was meant.
 */
final class DefinitionsReaderTest {
  private static Map<String, String> read(String text) {
    return DefinitionsReader.read(text).stream()
        .collect(Collectors.toMap(it -> it.name().toString(), it -> it.members().toString()));
  }

  @Test
  void aliases_areFollowed_andOwnMembersWin() {
    String text =
        "---\nx-base: &base {a: 1, b: no}\nqueues:\n  007:\n    <<: *base\n    a: 2 # more\n  on:\n";
    assertThat(read(text))
        .containsOnlyKeys("queue 007", "queue on")
        .containsEntry("queue on", "{}");
    assertThat(JsonParser.parseString(read(text).get("queue 007")))
        .isEqualTo(JsonParser.parseString("{a: 2, b: 'no'}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "# nothing|line 1: the text is empty",
        "queues:~  a: {}~  a: {}|line 3: a stands in line 2 already",
        "queues:~  - a|line 2: queues must have lines",
        "queues:~  a:~    depth_max:5|line 3: queue a must have lines",
        "queues:~\ta: {}|line 2: found character",
        "queues:~  a: {depth_max: 010}|line 2: 010 is no plain decimal",
        "queues:~  a: {b: !file c}|line 2: the tag !file",
        "queues:~  a: &a {b: *a}|line 2: the alias stands inside its own anchor",
        "queues:~  a: &a~    <<: *a|line 3: the alias stands inside its own anchor",
        "queues: {}~---~topics: {}|line 2: but found another document"
      })
  void mistake_isRefusedWithItsLine(String text, String message) {
    assertThatThrownBy(() -> read(text.replace('~', '\n'))).hasMessageStartingWith(message);
  }

  @Test
  void aliasesThatMultiply_areRefused() {
    StringBuilder text = new StringBuilder("x-0: &a0 [1, 1]\n");
    for (int i = 1; i <= 40; i++) {
      text.append("x-%d: &a%<d [*a%d, *a%<d]\n".formatted(i, i - 1));
    }
    assertThatThrownBy(() -> read(text + "queues: {a: {b: *a40}}"))
        .hasMessageContaining("too large");
  }

  @Test
  void writtenText_isReadBackExactly() {
    JsonObject members =
        JsonParser.parseString(
                "{m: {'<<': [null, 1.10, -3, 1E+400, 1.2345678E7, true, 'true', '', '1', 'a\\n #: \\u001b\\u2028', '${X}', {}, []]}}")
            .getAsJsonObject();
    String text =
        DefinitionsWriter.write(Map.of(new DefinitionName(DefinitionKind.QUEUE, "null"), members));
    assertThat(read(text)).containsExactly(Map.entry("queue null", members.toString()));
  }
}
