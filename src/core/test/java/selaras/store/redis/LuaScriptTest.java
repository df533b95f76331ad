package selaras.store.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks all scripts of the server as Redis gets them, that is with the files that they use. */
class LuaScriptTest {
  private static final Path FILES = Path.of("src", "core", "main", "resources", "selaras");
  private static final String LUACHECK =
      "luacheck --no-config --formatter plain --codes --std lua51 --max-line-length 120"
          + " --read-globals redis cjson cmsgpack ARGV --globals KEYS -- .";
  private static final Pattern WARNING = Pattern.compile("(?:\\./)?(.+)\\.lua:(\\d+):\\d+: (.*)");

  /** The warning about a variable or function that is never used. */
  private static final String UNUSED = "(W211)";

  /** The sources by the names of the scripts, with an underscore for the slash. */
  private static final Map<String, String> SCRIPTS = new TreeMap<>();

  /** Finds the scripts in the constants of the server's classes. */
  @BeforeAll
  static void findScripts() throws Exception {
    Path root = Path.of("src", "core", "target", "classes");
    for (Path file : filesIn(root, ".class")) {
      String name = root.relativize(file).toString().replace(File.separatorChar, '.');
      if (Files.readString(file, ISO_8859_1).contains("Lselaras/store/redis/LuaScript;")) {
        for (Field field : Class.forName(name.replace(".class", "")).getDeclaredFields()) {
          if (field.getType() == LuaScript.class && Modifier.isStatic(field.getModifiers())) {
            field.setAccessible(true);
            LuaScript script = (LuaScript) field.get(null);
            SCRIPTS.put(script.name().replace('/', '_'), script.source());
          }
        }
      }
    }
  }

  @Test
  void everyFile_isPartOfAScript() throws IOException {
    Set<String> used = Set.copyOf(allLines());
    List<Path> files = filesIn(FILES, ".lua");
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      assertThat(Files.readAllLines(file))
          .as("%s", file)
          .allMatch(line -> used.contains(line) || line.strip().startsWith("-- Uses "));
    }
  }

  @Test
  void keysAndArguments_haveANumberOnlyWhereTheyGetTheirName() {
    Pattern numbered = Pattern.compile("(KEYS|ARGV)\\[\\d|#(KEYS|ARGV) *[<>=~]");
    Pattern naming = Pattern.compile("^local [\\w, ]+ = (tonumber\\()?(KEYS|ARGV)\\[");
    assertThat(allLines().stream().distinct().filter(numbered.asPredicate()))
        .isNotEmpty()
        .filteredOn(naming.asPredicate().negate())
        .isEmpty();
  }

  @Test
  void usedFiles_readNoArgumentsOfTheScript() throws IOException {
    List<String> used = new ArrayList<>();
    for (Path file : filesIn(FILES, ".lua")) {
      Files.readAllLines(file).stream()
          .map(String::strip)
          .filter(line -> line.startsWith("-- Uses "))
          .forEach(line -> used.addAll(List.of(line.replaceFirst("-- Uses +", "").split(", "))));
    }

    assertThat(used)
        .isNotEmpty()
        .allSatisfy(
            name -> assertThat(FILES.resolve(name + ".lua")).content().doesNotContain("ARGV"));
  }

  /** Skipped without luacheck, except in continuous integration. */
  @Test
  void luacheck_findsNothing(@TempDir Path directory) throws Exception {
    assumeTrue(System.getenv("CI") != null || hasLuacheck(), "luacheck is not on the PATH");
    for (var script : SCRIPTS.entrySet()) {
      Files.writeString(directory.resolve(script.getKey() + ".lua"), script.getValue());
    }
    Process luacheck =
        new ProcessBuilder(LUACHECK.split(" "))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(luacheck.getInputStream().readAllBytes(), UTF_8);

    assertThat(luacheck.waitFor()).as(output).isLessThan(2); // 1 stands for warnings
    assertThat(findings(output)).isEmpty();
  }

  /**
   * Returns the warnings, each with its line. A name of a shared file counts as unused only if it
   * is so in all scripts that have this file.
   */
  private static List<String> findings(String output) {
    List<String> lines = allLines();
    List<String> findings = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (String warning : output.lines().toList()) {
      Matcher parts = WARNING.matcher(warning);
      assertThat(parts.matches()).as(warning).isTrue();
      String line =
          SCRIPTS.get(parts.group(1)).lines().toList().get(Integer.parseInt(parts.group(2)) - 1);
      int count = counts.merge(parts.group(3) + line, 1, Integer::sum);
      if (!warning.contains(UNUSED) || count == Collections.frequency(lines, line)) {
        findings.add(warning + ": " + line.strip());
      }
    }
    return findings;
  }

  private static List<String> allLines() {
    return SCRIPTS.values().stream().flatMap(String::lines).toList();
  }

  private static boolean hasLuacheck() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "luacheck")));
  }

  private static List<Path> filesIn(Path root, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }
}
