package selaras.store.redis.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All Lua files of the server, as one library of Redis functions.
 *
 * <p>A file is a script if {@code scripts.txt} lists it: it runs at each call, with its named
 * arguments in {@code args}. Any other file is a module, which others get by {@code require
 * 'queue/states'}. The library has each file once, and two functions for each script, of which one
 * may run in a full Redis. For {@code EVAL}, a script is joined with only the code that it can
 * reach ({@link LuaFiles}).
 *
 * <p>The names of libraries and functions are global in Redis. They have a digest of the source, so
 * that nodes of different releases can share a server.
 */
public final class LuaLibrary {
  /** The beginning of the name of the library in every release. */
  public static final String PREFIX = "selaras_";

  private static final String ARGUMENTS = "store/arguments";
  private static final String FULL = "_when_full";
  private static final Pattern PLACE = Pattern.compile("@?user_(?:function|script):(\\d+)");

  public static final List<String> SCRIPTS =
      LuaFiles.read("scripts.txt").lines().filter(line -> !line.startsWith("#")).sorted().toList();

  /**
   * The scripts that read {@code KEYS} and {@code ARGV} themselves, and require nothing. That keeps
   * them short, since they are sent by their text with each round trip if functions are refused.
   */
  private static final Set<String> PLAIN =
      Set.of("store/advance", "store/begin-epoch", "store/count-trip");

  private static final String HEAD =
      LuaFiles.read("require.lua").replaceAll("(?m)^ *(--.*)?| -- .*", "");
  private static final Joined ALL = join(SCRIPTS);
  public static final String NAME = PREFIX + sha1(ALL.text().getBytes(UTF_8)).substring(0, 12);

  /** A function without keys that does nothing, and so shows that a server has the library. */
  public static final String PROBE = NAME + "_probe";

  /**
   * Files that were joined.
   *
   * @param starts the name of each file, by the number of its first line
   */
  private record Joined(String text, NavigableMap<Integer, String> starts) {}

  private LuaLibrary() {}

  /** Returns the argument of {@code FUNCTION LOAD}. */
  public static String source() {
    StringBuilder source = new StringBuilder("#!lua name=" + NAME + "\n").append(ALL.text());
    for (String script : SCRIPTS) {
      String callback = "function(KEYS, ARGV) " + invocation(script) + " end";
      source.append(registration(function(script, false), callback, ""));
      source.append(registration(function(script, true), callback, "'allow-oom'"));
    }
    return source.append(registration(PROBE, "function() return 1 end", "'no-writes'")).toString();
  }

  public static boolean hasNamedArguments(String script) {
    return !PLAIN.contains(script);
  }

  private static String invocation(String script) {
    String arguments =
        PLAIN.contains(script) ? "KEYS, ARGV" : "require('" + ARGUMENTS + "')(KEYS, ARGV)";
    return "return require('" + script + "')(" + arguments + ")";
  }

  private static String registration(String function, String callback, String flags) {
    return "redis.register_function{function_name = '%s', callback = %s, flags = {%s}}\n"
        .formatted(function, callback, flags);
  }

  public static String function(String script, boolean isAllowedWhenFull) {
    return NAME
        + "_"
        + script.replace('/', '_').replace('-', '_')
        + (isAllowedWhenFull ? FULL : "");
  }

  /** Returns the text of one script for {@code EVAL}, to be sent after one line for its flags. */
  public static String standalone(String script) {
    return PLAIN.contains(script)
        ? LuaFiles.reachedFrom(List.of(script)).get(script)
        : join(List.of(script)).text() + invocation(script);
  }

  /**
   * Returns an error of Redis with files and their lines in the place of the lines of what it ran.
   *
   * @param standalone the script if it was sent by {@code EVAL}
   */
  public static String located(String error, Optional<String> standalone) {
    Matcher places = PLACE.matcher(error);
    if (!places.find()) {
      return error;
    }
    NavigableMap<Integer, String> starts =
        standalone
            .map(it ->
                PLAIN.contains(it) ? new TreeMap<>(Map.of(1, it)) : join(List.of(it)).starts())
            .orElse(ALL.starts());
    return places.replaceAll(place -> {
      int line = Integer.parseInt(place.group(1)) - 1; // the first line has the flags
      var file = starts.floorEntry(line);
      return file == null ? "$0" : file.getValue() + ".lua:" + (line - file.getKey() + 1);
    });
  }

  /**
   * The files become branches of one function, so that {@code EVAL} makes none in vain. It tests
   * them one by one for each module, so the folders that most calls need come first.
   */
  private static Joined join(List<String> scripts) {
    StringBuilder text = new StringBuilder(HEAD).append("function make(wanted)\n");
    NavigableMap<Integer, String> starts = new TreeMap<>(Map.of(1, "require"));
    int lines = (int) text.toString().lines().count();
    List<String> roots = Stream.concat(scripts.stream(), Stream.of(ARGUMENTS)).toList();
    var files = new ArrayList<>(LuaFiles.reachedFrom(roots).entrySet());
    files.sort(Comparator.comparing(file -> !file.getKey().matches("(queue|store)/.*")));
    for (Map.Entry<String, String> file : files) {
      String name = file.getKey();
      boolean isScript = SCRIPTS.contains(name);
      String parameters = PLAIN.contains(name) ? "KEYS, ARGV" : "args";
      text.append("if wanted == '").append(name).append("' then");
      text.append(isScript ? " return function(" + parameters + ")\n" : "\n");
      text.append(file.getValue()).append(isScript ? "end end\n" : "end\n");
      starts.put(lines + 2, name);
      lines += (int) file.getValue().lines().count() + 2;
    }
    return new Joined(text.append("end\n").toString(), starts);
  }

  /** Returns the digest that {@code redis.sha1hex} returns in a script. */
  public static String sha1(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }
}
