package selaras.store.redis;

import java.nio.charset.StandardCharsets;
import java.util.List;
import selaras.store.redis.lua.LuaLibrary;

/**
 * A Lua script, which Redis runs as a function of the {@link LuaLibrary}, or else by {@code EVAL}.
 *
 * @param name the path of the file under {@code selaras/}; the keys of some remembered answers
 *     contain it
 * @param source the text for {@code EVAL}
 * @param digest SHA-1 of the text in hexadecimal, as {@code EVALSHA} expects it
 * @param function the name for {@code FCALL}; empty for a script that is not in the library
 * @param isExpendable see {@link #expendable}
 * @param isRepeatable see {@link #repeatable}
 */
public record LuaScript(
    String name,
    String source,
    String digest,
    String function,
    boolean isExpendable,
    boolean isRepeatable,
    Precedence precedence) {
  private static final String ALLOW_OOM = "#!lua flags=allow-oom";

  /** How a script's calls are treated under overload. */
  enum Precedence {
    ORDINARY,
    LEASING,
    UNDOING,
    FIRST
  }

  /** Creates a script that is not in the library. */
  LuaScript(String name, String source, String digest, boolean isExpendable) {
    this(name, source, digest, "", isExpendable, false, Precedence.ORDINARY);
  }

  /** Returns the script {@code selaras/<name>.lua}. */
  public static LuaScript load(String name) {
    if (!LuaLibrary.SCRIPTS.contains(name)) {
      throw new IllegalStateException("selaras/scripts.txt does not list " + name);
    }
    return of(name, "\n" + LuaLibrary.standalone(name), false, false, Precedence.ORDINARY);
  }

  private static LuaScript of(
      String name,
      String source,
      boolean isExpendable,
      boolean isRepeatable,
      Precedence precedence) {
    String function = LuaLibrary.function(name, source.startsWith(ALLOW_OOM));
    String digest = LuaLibrary.sha1(source.getBytes(StandardCharsets.UTF_8));
    return new LuaScript(name, source, digest, function, isExpendable, isRepeatable, precedence);
  }

  /**
   * Returns this script with the flag that lets Redis run it even when out of memory. The flag is
   * for scripts that free memory, and for scripts that must run before them. Redis refuses any
   * other script whose first write could take memory (<a
   * href="https://redis.io/docs/latest/develop/programmability/eval-intro/">script flags</a>).
   */
  public LuaScript alsoWhenFull() {
    return of(name, ALLOW_OOM + source, isExpendable, isRepeatable, precedence);
  }

  /** Returns a call of this script, which has no keys and arguments yet. */
  public ScriptCall call() {
    return new ScriptCall(this, "", List.of(), List.of(), false, false, 0);
  }

  boolean isAllowedWhenFull() {
    return source.startsWith(ALLOW_OOM);
  }

  /**
   * Returns this script as one whose loss in a fail-over is not reported: it only reads, or the
   * nodes repeat its changes by themselves. Each script that an idle node runs must be such a one.
   */
  public LuaScript expendable() {
    return new LuaScript(name, source, digest, function, true, isRepeatable, precedence);
  }

  /**
   * Marks a script that changes no caller's data and can safely run twice. A sealed master may run
   * it without being able to confirm the reply, so even a call without retries then goes to the
   * next master. Such a script is also {@link #expendable}.
   */
  public LuaScript repeatable() {
    return new LuaScript(name, source, digest, function, true, true, precedence);
  }

  /**
   * Marks a script that finishes work or keeps a lease. It has its own capacity, and goes first.
   */
  public LuaScript finishing() {
    return with(Precedence.FIRST);
  }

  /** Marks a script that leases messages, which must not wait behind a flood of sends. */
  public LuaScript leasing() {
    return with(Precedence.LEASING);
  }

  /** Like {@link #finishing}, for a script that must not overtake the lease that it undoes. */
  public LuaScript undoing() {
    return with(Precedence.UNDOING);
  }

  private LuaScript with(Precedence other) {
    return new LuaScript(name, source, digest, function, isExpendable, isRepeatable, other);
  }
}
