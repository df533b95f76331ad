package selaras.store.redis.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import selaras.testing.Processes;

/** Checks the Lua files of the server, their layers, and who may use which key. */
class LuaLibraryTest {
  private static final Path MAIN = Path.of("src", "server", "core", "main");
  private static final Path FILES = MAIN.resolve("resources").resolve("selaras");
  private static final String LUACHECK =
      "luacheck --no-config --formatter plain --codes --std lua51 --max-line-length 120"
          + " --read-globals redis cjson cmsgpack args ARGV KEYS -- .";

  private static final String STATE_KEYS =
      "FRESH|AGAIN|DELAYED|LEASED|META|BATCHES|TAILS|NEXT|FOLLOWS|DEAD|DUE|EXCUSED|HAS_OPTIONS"
          + "|EXPIRIES";
  private static final String TEXT_KEYS = "BODY|EXTRAS|LETTERS|ERRORS";
  private static final String READS =
      "EXISTS|GET|HEXISTS|HGET|HGETALL|HLEN|HMGET|HSCAN|HVALS|LINDEX|LLEN|LRANGE|ZCARD|ZCOUNT"
          + "|ZINTERCARD|ZRANGE|ZRANGEBYSCORE|ZSCAN|ZSCORE|ZRANDMEMBER|ZMSCORE"
          + "|ZREVRANGEBYSCORE|HRANDFIELD";

  /** The text of each file without its comments, by its name. */
  private static final Map<String, String> CODE = new TreeMap<>();

  @BeforeAll
  static void readFiles() throws IOException {
    for (Path file : filesIn(FILES, ".lua")) {
      String name = FILES.relativize(file).toString().replace(File.separatorChar, '/');
      CODE.put(name.replace(".lua", ""), Files.readString(file).replaceAll("--.*", ""));
    }
  }

  @Test
  void library_hasEachFileOnce() {
    List<String> files = new ArrayList<>(List.of("require"));
    files.addAll(matches("(?m)^if wanted == '(.*?)' then", 1, LuaLibrary.source()));

    assertThat(files).containsExactlyInAnyOrderElementsOf(CODE.keySet());
  }

  @Test
  void scriptForEval_lacksWhatItCannotReach() {
    assertThat(LuaLibrary.standalone("queue/ack"))
        .contains("function states.acknowledge(", "function finish(", "function partition.has(")
        .doesNotContain("function states.purge(", "function bury_expired(");
  }

  @Test
  void listedScripts_areThoseThatJavaLoads() throws IOException {
    List<String> loaded = new ArrayList<>();
    for (Path file : filesIn(MAIN.resolve("java"), ".java")) {
      loaded.addAll(matches("LuaScript\\.load\\(\"(.*?)\"", 1, Files.readString(file)));
    }

    assertThat(LuaLibrary.SCRIPTS).hasSameElementsAs(loaded);
  }

  @Test
  void requires_formNoCycle() {
    assertThat(found("\\brequire\\b(?! '[a-z/-]+'|\\('[a-z/-]+'\\))")).containsOnlyKeys("require");
    assertThat(new RequireGraph(CODE).edgesInCycles()).isEmpty();
  }

  @Test
  void plantedCycle_throughARequireInsideAFunction_isFound() {
    Map<String, String> planted = new TreeMap<>(CODE);
    planted.merge(
        "queue/states", "function states.retry(p)\n  require('queue/retry')\nend", String::concat);

    assertThat(new RequireGraph(planted).edgesInCycles())
        .contains("queue/states -> queue/retry", "queue/lifecycle -> queue/states");
  }

  @Test
  void states_knowNothingOfJobsJoinsOrReruns() {
    assertThat(new RequireGraph(CODE).reachedFrom("queue/states"))
        .contains("queue/bytes")
        .noneMatch(file -> file.matches("(job|join|rerun|archive|topic)/.*"));
  }

  /** Any other caller would leave a job without its outcome, or retry a cancelled one. */
  @Test
  void messages_areEndedAndReturnedOnlyByTheLifecycle() {
    String transitions =
        "acknowledge|take_out|remove|forget|bury|release|delay|undo_deliveries|purge|unlink_all";

    assertThat(calls("states", transitions)).containsOnlyKeys("queue/lifecycle", "queue/states");
    assertThat(calls("outcomes", "end_messages|end_all")).containsOnlyKeys("queue/lifecycle");
  }

  @Test
  void stateKeys_areWrittenOnlyByTheStates() {
    assertThat(usesBeyond(READS, STATE_KEYS)).containsOnlyKeys("queue/states", "queue/fresh");
    assertThat(usesBeyond(READS, STATE_KEYS).get("queue/fresh")).containsOnly("p.FRESH", "p.AGAIN");
    assertThat(usesBeyond(READS, "PARTS")).containsOnlyKeys("queue/fresh");
    assertThat(usesBeyond(READS, "GONE")).containsOnlyKeys("queue/lifecycle");
  }

  @Test
  void textKeys_areWrittenOnlyByTheTexts_andOtherwiseOnlyMeasured() {
    assertThat(usesBeyond("EXISTS", TEXT_KEYS)).containsOnlyKeys("queue/texts", "queue/bytes");
    assertThat(matches("'(\\w+)', .*\\bp\\.(?:" + TEXT_KEYS + ")\\b", 1, CODE.get("queue/bytes")))
        .containsOnly("EXISTS", "HLEN", "HSCAN", "HGET");
  }

  @Test
  void fieldsOfTheCounts_haveOneWriter() {
    assertThat(sharedFields("HSET|HSETNX|HINCRBY")).isEmpty();
    assertThat(sharedFields("HSET|HSETNX|HINCRBY|HDEL"))
        .as("flags and settings that another file removes")
        .containsOnlyKeys("topic awake", "topic definition");
    assertThat(found("'H(SET|SETNX|INCRBY|DEL)', (p|args)\\.COUNTS, (?!'\\w+'[,)])"))
        .as("files that compute the names of their fields")
        .containsOnlyKeys(
            "job/counts",
            "pages/pages",
            "queue/bytes",
            "queue/discards",
            "queue/lifecycle",
            "queue/states",
            "store/answers",
            "topic/define");
  }

  /** Returns the fields of COUNTS on which several files run these commands, with those files. */
  private static Map<String, Set<String>> sharedFields(String commands) {
    Map<String, Set<String>> writers = new TreeMap<>();
    for (var file : found("'(" + commands + ")', (p|args)\\.COUNTS(.*,\\n)*.*").entrySet()) {
      boolean isOfTopic = file.getKey().matches("topic/(?!dropping|copy|sources).*");
      for (String field : matches("'([a-z_]+)'", 1, String.join(" ", file.getValue()))) {
        writers
            .computeIfAbsent(isOfTopic ? "topic " + field : field, any -> new TreeSet<>())
            .add(file.getKey());
      }
    }
    writers.values().removeIf(files -> files.size() == 1);
    return writers;
  }

  @Test
  void keysOfAPartition_areNamedOnlyInItsTable() {
    assertThat(found("p\\[\\w|prefix \\.\\. (?!'(sign|knock|doubt|closed|repeated):')"))
        .containsOnlyKeys("queue/partition");
  }

  @Test
  void textsOfMessages_areChangedOnlyByTransitions() {
    assertThat(calls("texts", "put|drop_all|drop_letters|move_to_letters"))
        .containsOnlyKeys("queue/states");
    assertThat(calls("texts", "drop")).containsOnlyKeys("queue/states", "queue/lifecycle");
  }

  @Test
  void pictureOfTheStates_namesEachTransition_andNoOther() throws IOException {
    String manual = Files.readString(Path.of("docs/internals/architecture.md"));
    String picture = matches("(?s)## The states of a message.*?```text(.*?)```", 1, manual).get(0);

    String states =
        Files.readString(FILES.resolve("queue/states.lua"))
            + Files.readString(FILES.resolve("queue/fresh.lua"));
    List<String> transitions =
        matches("(?m)^-- [\\w ,]+ -> .*\\n(?:--.*\\n)*function \\w+\\.(\\w+)", 1, states);

    assertThat(transitions).contains("store", "lease", "bury", "take_first");
    assertThat(matches("\\b[a-z_]+\\b", 0, picture))
        .containsAll(transitions)
        .isSubsetOf(matches("function \\w+\\.(\\w+)", 1, states));
  }

  private static Map<String, List<String>> calls(String module, String functions) {
    return found("(?<!function )\\b" + module + "(?:'\\))?\\.(" + functions + ")\\b");
  }

  /** Returns the uses of keys that are not plain arguments of one of the commands, by file. */
  private static Map<String, List<String>> usesBeyond(String commands, String keys) {
    String allowed = "redis\\.call\\('(?:" + commands + ")'(?:, (?:\\d|p\\.\\w+))+";
    Map<String, List<String>> uses = new TreeMap<>();
    CODE.forEach((name, code) ->
        uses.put(name, matches("\\bp\\.(" + keys + ")\\b", 0, code.replaceAll(allowed, ""))));
    uses.values().removeIf(List::isEmpty);
    return uses;
  }

  private static Map<String, List<String>> found(String regex) {
    Map<String, List<String>> all = new TreeMap<>();
    CODE.forEach((name, code) -> all.put(name, matches(regex, 0, code)));
    all.values().removeIf(List::isEmpty);
    return all;
  }

  /** The manual's page about clocks lists what a wrong clock can delete. */
  @Test
  void ordinaryTtls_areOnlyOnKeysThatMayEndEarly() {
    assertThat(found("'(P?EXPIRE\\w*|P?TTL|[PE]X(AT)?|P?SETEX)'"))
        .containsOnlyKeys(
            "store/lifetimes",
            "store/expire",
            "store/merge-fences",
            "backup/restore",
            "cache/describe",
            "cache/read",
            "cache/recomputable",
            "cache/write",
            "lock/add",
            "queue/search",
            "queue/turns");
    assertThat(found("'TIME'")).containsOnlyKeys("store/stamp");
  }

  /** The exceptions are sent by their text, which must be short. */
  @Test
  void keysAndArguments_haveNames() {
    assertThat(found("(?<![.\\w{])(KEYS|ARGV)\\b"))
        .containsOnlyKeys("store/advance", "store/begin-epoch", "store/count-trip");
  }

  @Test
  void namesOfArguments_areThoseThatJavaGives() throws IOException {
    List<String> given = new ArrayList<>(List.of("calls", "key_names", "value_names"));
    for (Path file : filesIn(MAIN.resolve("java"), ".java")) {
      given.addAll(
          matches(
              "(?s)\\b(?:with|key|data|withIf)\\((?:[^\"]*?,)?\\s*\"(\\w+)\",",
              1,
              Files.readString(file)));
    }
    given.addAll(List.of("ENDED", "LINKS")); // TemporaryCatalog adds its keys in a loop

    assertThat(matches("\\bargs\\.(\\w+)", 1, String.join("\n", CODE.values())))
        .isNotEmpty()
        .isSubsetOf(given);
  }

  @Test
  void functionsOfModules_existIfTheyAreUsed_andAreUsedIfTheyExist() {
    String all = String.join("\n", CODE.values());
    String call = "(?:\\b(?!string|table|math|redis|cjson|cmsgpack)[a-z]+|'\\))\\.([a-z_]+)\\(";
    List<String> defined = matches("function \\w+\\.(\\w+)\\(", 1, all);
    String uses = all.replaceAll("function \\w+\\.\\w+\\(", "");

    assertThat(matches(call, 1, uses)).isSubsetOf(defined);
    assertThat(matches("[.:]([a-z_]+)\\b", 1, uses)).containsAll(defined);
  }

  @Test
  void membersOfAModule_existInThatModule() {
    List<String> missing = new ArrayList<>();
    CODE.forEach((file, code) ->
        modulesByExpression(file, code)
            .forEach((expression, module) ->
                matches("(?<![\\w.])" + Pattern.quote(expression) + "\\.(\\w+)", 1, code).stream()
                    .distinct()
                    .filter(member -> !defines(CODE.get(module), member))
                    .forEach(member -> missing.add(file + ": " + module + "." + member))));

    assertThat(missing).isEmpty();
  }

  /** Returns the modules that a file uses, including itself, by the code that stands for each. */
  private static Map<String, String> modulesByExpression(String file, String code) {
    Map<String, String> modules = new TreeMap<>();
    matches("(?m)^function (\\w+)\\.", 1, code).forEach(own -> modules.put(own, file));
    matches("require\\('(.*?)'", 1, code).forEach(it -> modules.put("require('" + it + "')", it));
    for (String line : matches("local ([\\w, ]+ = .*require '.*)", 1, code)) {
      String[] sides = line.replaceAll("\\(.*?\\)", "").split(" = ", 2);
      String[] names = sides[0].split(", ", -1);
      String[] values = sides[1].split(", ", -1);
      for (int i = 0; i < Math.min(names.length, values.length); i++) {
        for (String module : matches("^require '(.*?)'", 1, values[i])) {
          modules.put(names[i], module);
        }
      }
    }
    return modules;
  }

  /** A member is a function, or a field of the table with which its module begins. */
  private static boolean defines(String code, String member) {
    String definition = "\\nfunction \\w+\\.NAME\\(|\\nlocal [a-z_]+ = \\{[^}]*\\bNAME = ";
    return Pattern.compile(definition.replace("NAME", member)).matcher(code).find();
  }

  /** Skipped without luacheck, except in continuous integration. */
  @Test
  void luacheck_findsNothing() throws Exception {
    assumeTrue(
        System.getenv("CI") != null || Processes.onPath("luacheck").isPresent(),
        "luacheck is not on the PATH");
    Process luacheck =
        new ProcessBuilder(LUACHECK.split(" "))
            .directory(FILES.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(luacheck.getInputStream().readAllBytes(), UTF_8);

    assertThat(luacheck.waitFor()).as(output).isZero();
  }

  private static List<String> matches(String regex, int group, String text) {
    return Pattern.compile(regex).matcher(text).results().map(it -> it.group(group)).toList();
  }

  private static List<Path> filesIn(Path root, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }
}
