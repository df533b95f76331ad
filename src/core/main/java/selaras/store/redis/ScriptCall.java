package selaras.store.redis;

import java.util.List;
import redis.clients.jedis.CommandArguments;

/**
 * A call of a Lua script. Its arguments are texts, bytes, numbers and booleans; the script receives
 * the latter as {@code 1} and {@code 0}.
 *
 * <p>Redis can run calls with arguments of their own in one batch, if all else is equal. Each call
 * gets the result that it would get if the calls ran one after the other. The script receives the
 * common keys and arguments, then the first own one of each call, then the second one of each, and
 * so on; a call may have fewer own keys than others. It returns a list with the result of each
 * call.
 *
 * @param keys the common keys, at least one; all keys are in one hash slot
 * @param args the common arguments
 * @param ownKeys the keys of this call alone
 * @param ownArgs the arguments of this call alone; empty for a script that runs single calls
 */
public record ScriptCall(
    LuaScript script, List<String> keys, List<?> args, List<String> ownKeys, List<?> ownArgs)
    implements RoundTrip.Sending {
  /**
   * The maximum number of characters in the arguments of an asynchronous call. A larger call blocks
   * its caller, which bounds the memory of waiting calls. Calls that run together have no more
   * either, so that they do not delay other commands for long.
   */
  static final int CHARS_MAX = 32 << 10;

  /** Creates a call that runs alone. */
  public ScriptCall(LuaScript script, List<String> keys, List<?> args) {
    this(script, keys, args, List.of(), List.of());
  }

  /** Returns this call with keys and arguments of its own. */
  public ScriptCall with(List<String> keysOfItsOwn, List<?> argsOfItsOwn) {
    return new ScriptCall(script, keys, args, keysOfItsOwn, argsOfItsOwn);
  }

  boolean sharesScript() {
    return !ownArgs.isEmpty();
  }

  boolean isLarge() {
    return chars() > CHARS_MAX;
  }

  /** Returns the length of the arguments that differ from those of other calls. */
  int chars() {
    int chars = 0;
    for (Object arg : sharesScript() ? ownArgs : args) {
      chars +=
          arg instanceof String text
              ? text.length()
              : arg instanceof byte[] bytes ? bytes.length : 0;
    }
    return chars;
  }

  /** Returns the result of this call from the reply to a script that has run this call alone. */
  Object resultIn(Object reply) {
    return sharesScript() ? ((List<?>) reply).get(0) : reply;
  }

  @Override
  public CommandArguments command() {
    return ScriptCommand.of(List.of(this));
  }
}
