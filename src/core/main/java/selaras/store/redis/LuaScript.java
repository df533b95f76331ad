package selaras.store.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Lua script from the class path, with the SHA-1 digest under which Redis caches it.
 *
 * <p>Redis has no {@code require}, so a file names what it needs in comments:
 *
 * <ul>
 *   <li>{@code -- Uses queue/prelude, queue/clock} is replaced by these files, except those that
 *       the script has already. Within a block, their functions are known and created only there.
 *   <li>{@code -- Calls queue/give-back} adds another script as a function. It has the name of its
 *       file, takes KEYS and ARGV, and returns what that script returns. Its inner functions are
 *       created only when it is called, so a script that is rarely needed costs little.
 * </ul>
 *
 * <p>A script and those that it calls share the table {@code NOTES}.
 *
 * @param name the path of the file under {@code selaras/}; the keys of some remembered answers
 *     contain it
 * @param source the text of the script
 * @param digest SHA-1 of the text in hexadecimal, as EVALSHA expects it
 * @param isExpendable see {@link #expendable}
 */
public record LuaScript(String name, String source, String digest, boolean isExpendable) {
  private static final Pattern USES =
      Pattern.compile("^ *-- Uses +([a-z]+/.*)\\R", Pattern.MULTILINE);
  private static final Pattern CALLS =
      Pattern.compile("^-- Calls +([a-z]+/.*)$", Pattern.MULTILINE);

  /** Reads {@code selaras/<name>.lua}. A missing file means a broken build and throws at once. */
  public static LuaScript load(String name) {
    String source = assembled(name, Set.of());
    return new LuaScript(
        name, source.contains("NOTES[") ? "local NOTES = {}\n" + source : source, false);
  }

  private LuaScript(String name, String source, boolean isExpendable) {
    this(name, source, sha1(source.getBytes(StandardCharsets.UTF_8)), isExpendable);
  }

  /**
   * Returns this script with the flag that lets Redis run it even when out of memory. The flag is
   * for scripts that free memory, and for scripts that must run before them. Redis refuses any
   * other script whose first write could take memory (<a
   * href="https://redis.io/docs/latest/develop/programmability/eval-intro/">script flags</a>).
   */
  public LuaScript alsoWhenFull() {
    return new LuaScript(name, "#!lua flags=allow-oom\n" + source, isExpendable);
  }

  /**
   * Returns this script as one whose loss in a fail-over is not reported: it only reads, or the
   * nodes repeat its changes by themselves. Each script that an idle node runs must be such a one.
   */
  public LuaScript expendable() {
    return new LuaScript(name, source, digest, true);
  }

  /**
   * @param outer the scripts that are functions at this place already, and are not added again
   */
  private static String assembled(String name, Set<String> outer) {
    String source = withUsed(name, new HashSet<>());
    Set<String> visible = new HashSet<>(outer);
    StringBuilder functions = new StringBuilder();
    for (String called : CALLS.matcher(source).results().flatMap(LuaScript::names).toList()) {
      if (!visible.contains(called)) {
        functions.append(function(called, visible));
        visible.add(called);
      }
    }
    return functions + source;
  }

  /** Returns the text of a file with the files that it uses, or nothing if it is included. */
  private static String withUsed(String name, Set<String> included) {
    if (!included.add(name)) {
      return "";
    }
    String text = read(name);

    return USES.matcher(text)
        .replaceAll(
            line ->
                Matcher.quoteReplacement(
                    names(line).map(it -> withUsed(it, included)).collect(Collectors.joining())));
  }

  private static Stream<String> names(MatchResult line) {
    return Stream.of(line.group(1).split(", "));
  }

  private static String function(String name, Set<String> outer) {
    String word = name.substring(name.lastIndexOf('/') + 1).replace('-', '_');
    return "local function "
        + word
        + "(KEYS, ARGV) -- luacheck: ignore 431 432/KEYS 432/ARGV\n"
        + assembled(name, outer)
        + "end\n";
  }

  private static String read(String name) {
    String path = "/selaras/" + name + ".lua";
    try (InputStream in = LuaScript.class.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException("no script at " + path);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
