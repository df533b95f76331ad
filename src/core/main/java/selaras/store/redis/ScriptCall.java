package selaras.store.redis;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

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

  /** The command of an {@linkplain LuaScript#expendable expendable} script. */
  private static final class ExpendableCommand extends CommandArguments {
    ExpendableCommand(Command verb) {
      super(verb);
    }
  }

  /** Creates a call that runs alone. */
  public ScriptCall(LuaScript script, List<String> keys, List<?> args) {
    this(script, keys, args, List.of(), List.of());
  }

  /** Returns this call with keys and arguments of its own. */
  public ScriptCall with(List<String> keysOfItsOwn, List<?> argsOfItsOwn) {
    return new ScriptCall(script, keys, args, keysOfItsOwn, argsOfItsOwn);
  }

  static boolean isScript(CommandArguments command) {
    return command.getCommand() == Command.EVALSHA || command.getCommand() == Command.EVAL;
  }

  static boolean isExpendable(CommandArguments command) {
    return command instanceof ExpendableCommand;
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

  /**
   * Returns the command that runs the script by its digest. It fails if Redis does not have the
   * text.
   */
  @Override
  public CommandArguments command() {
    return command(List.of(this));
  }

  /** Returns one command for several calls that differ only in their own keys and arguments. */
  static CommandArguments command(List<ScriptCall> calls) {
    return command(Command.EVALSHA, calls.get(0).script.digest(), calls);
  }

  /** Returns the command that runs the script by its text, which Redis then caches. */
  CommandArguments textCommand() {
    return command(Command.EVAL, script.source(), List.of(this));
  }

  private static CommandArguments command(Command verb, String text, List<ScriptCall> calls) {
    ScriptCall first = calls.get(0);
    int keys = first.keys.size();
    for (ScriptCall call : calls) {
      keys += call.ownKeys.size();
    }
    CommandArguments command =
        first.script.isExpendable() ? new ExpendableCommand(verb) : new CommandArguments(verb);
    command.add(text).add(keys).keys(first.keys);
    addInTurn(calls, ScriptCall::ownKeys, command::key);
    command.addObjects(first.args);
    addInTurn(calls, ScriptCall::ownArgs, command::add);
    return command;
  }

  private static void addInTurn(
      List<ScriptCall> calls, Function<ScriptCall, List<?>> own, Consumer<Object> command) {
    boolean isMore = true;
    for (int i = 0; isMore; i++) {
      isMore = false;
      for (ScriptCall call : calls) {
        List<?> words = own.apply(call);
        if (i < words.size()) {
          command.accept(words.get(i));
          isMore = true;
        }
      }
    }
  }
}
