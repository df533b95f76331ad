package selaras.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fails if the sources name a kind of Redis key for which the manual states no bound. {@link
 * HealthyUseIT} checks the keys of a running node in the same way.
 */
class KeyInventoryTest {
  private static final Path MAIN = Path.of("src/server/core/main");
  private static final String PARTITION = "selaras:q:{orders/0}:";
  private static final String CHANNELS =
      "selaras:(beat:|q:(ready:|settled:|published|grown|discarded|job-ended|notices))";

  private final KeyInventory inventory;

  KeyInventoryTest() throws IOException {
    inventory = KeyInventory.read();
  }

  @Test
  void keysInJava_areListed() throws IOException {
    List<String> keys = new ArrayList<>();
    for (String source : sources(".java")) {
      keys.addAll(find("\"(selaras:[\\w:{}-]+)\"", source));
      for (String prefix : find("PREFIX = \"(selaras:.+)\"", source)) {
        find("PREFIX \\+ \"(.+?)\"", source).forEach(it -> keys.add(prefix + it));
      }
      find("\\bpart\\(\\w+, \"(.+?)\"", source).forEach(it -> keys.add(PARTITION + it));
    }
    keys.removeIf(it -> it.matches(CHANNELS));

    assertListed(keys);
  }

  @Test
  void keysOfPartitionsInLua_areListed() throws IOException {
    String table = Files.readString(MAIN.resolve("resources/selaras/queue/partition.lua"));
    Map<String, String> endings = new HashMap<>();
    Pattern.compile("([A-Z_]+) = '(.+?)'")
        .matcher(table)
        .results()
        .forEach(it -> endings.put(it.group(1), it.group(2)));
    List<String> keys = new ArrayList<>(endings.values());
    endings.put("prefix", "");
    String lua = String.join("\n", sources(".lua")).replace("':' .. kind .. ':'", "':kind:'");
    endings.forEach((name, ending) ->
        find("\\bp\\." + name + " \\.\\. '(.+?)'", lua).forEach(it -> keys.add(ending + it)));

    assertListed(keys.stream().map(it -> PARTITION + it).toList());
  }

  @Test
  void everyKind_isDrivenToItsBound_orExemptForAStatedReason() throws IOException {
    List<String> covered = new ArrayList<>();
    for (KeyBound bound : KeyBound.readAll()) {
      covered.addAll(bound.kinds(bound.values("repeat").isEmpty() ? "exempt" : "keys"));
    }
    assertThat(covered).as("the kinds in %s", KeyBound.FILE).hasSameElementsAs(inventory.kinds());
  }

  @Test
  void unknownKinds_areNotListed() {
    assertThat(
            List.of("selaras:new", PARTITION + "new", PARTITION + "jobs:new", "selaras:{c1}:new"))
        .noneMatch(inventory::listsKeyOrPrefix);
  }

  private void assertListed(List<String> keys) {
    assertThat(keys).hasSizeGreaterThan(40);
    assertThat(keys.stream().filter(it -> !inventory.listsKeyOrPrefix(it)))
        .as("keys without a bound in %s", KeyInventory.PAGE)
        .isEmpty();
  }

  private static List<String> find(String regex, String text) {
    return KeyInventory.groups(Pattern.compile(regex), text);
  }

  private static List<String> sources(String suffix) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files = Files.walk(MAIN)) {
      for (Path file : files.filter(it -> it.toString().endsWith(suffix)).toList()) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }
}
