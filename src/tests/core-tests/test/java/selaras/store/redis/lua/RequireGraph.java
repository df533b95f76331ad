package selaras.store.redis.lua;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Which Lua files require which, whether at the top of a file or inside a function. */
final class RequireGraph {
  private static final Pattern REQUIRE = Pattern.compile("require[ (]'(.*?)'");

  private final Map<String, List<String>> required = new TreeMap<>();

  RequireGraph(Map<String, String> codeByFile) {
    codeByFile.forEach((file, code) ->
        required.put(file, REQUIRE.matcher(code).results().map(it -> it.group(1)).toList()));
  }

  Set<String> reachedFrom(String file) {
    Set<String> reached = new TreeSet<>();
    Deque<String> waiting = new ArrayDeque<>(List.of(file));
    while (!waiting.isEmpty()) {
      required.get(waiting.remove()).stream().filter(reached::add).forEach(waiting::add);
    }
    return reached;
  }

  List<String> edgesInCycles() {
    return required.keySet().stream()
        .flatMap(file ->
            required.get(file).stream()
                .filter(other -> reachedFrom(other).contains(file))
                .map(other -> file + " -> " + other))
        .distinct()
        .toList();
  }
}
