package selaras.store.redis;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import selaras.store.redis.lua.LuaLibrary;

/** The command that runs a script for calls that differ only in the elements of their lists. */
final class ScriptCommand extends CommandArguments {
  private final List<ScriptCall> calls;

  /**
   * @param verb {@code FCALL}, {@code EVALSHA} or {@code EVAL}
   */
  private ScriptCommand(Command verb, List<ScriptCall> calls) {
    super(verb);
    this.calls = calls;
    List<Object> keys = ScriptCall.keysOf(calls);
    add(
        switch (verb) {
          case FCALL -> script().function();
          case EVALSHA -> script().digest();
          default -> script().source();
        });
    add(keys.size()).keys(keys).addObjects(ScriptCall.valuesOf(calls));
  }

  private ScriptCommand(ScriptCommand unstamped, List<Rawable> stamp) {
    super(unstamped.getCommand());
    this.calls = unstamped.calls;
    Iterator<Rawable> words = unstamped.iterator();
    words.next(); // the verb
    words.forEachRemaining(this::add);
    stamp.forEach(this::add);
  }

  /** Appends the arguments of {@code store/stamp.lua} to the scripts that check them. */
  static List<CommandArguments> stamped(List<CommandArguments> commands, List<Rawable> stamp) {
    if (stamp.isEmpty()) {
      return commands;
    }
    List<CommandArguments> all = new ArrayList<>(commands);
    all.replaceAll(it ->
        it instanceof ScriptCommand command && LuaLibrary.hasNamedArguments(command.script().name())
            ? new ScriptCommand(command, stamp)
            : it);
    return all;
  }

  /** Returns the cheapest command. {@link ServerScripts} changes it if the server needs another. */
  static ScriptCommand of(List<ScriptCall> calls) {
    boolean isFunction = !calls.getFirst().script().function().isEmpty();
    return new ScriptCommand(isFunction ? Command.FCALL : Command.EVALSHA, calls);
  }

  /**
   * Returns the command of a short script that ends a round trip. It must not fail if the others
   * succeed, so it is a function only if they all are, and else goes by its text.
   */
  static ScriptCommand after(List<CommandArguments> others, ScriptCall call) {
    boolean areFunctions = true;
    for (CommandArguments other : others) {
      areFunctions &= other.getCommand() == Command.FCALL;
    }
    return new ScriptCommand(areFunctions ? Command.FCALL : Command.EVAL, List.of(call));
  }

  static boolean isScript(CommandArguments command) {
    var verb = command.getCommand();
    return verb == Command.FCALL || verb == Command.EVALSHA || verb == Command.EVAL;
  }

  static boolean isExpendable(CommandArguments command) {
    return command instanceof ScriptCommand it && it.script().isExpendable();
  }

  /** Returns the size of the largest stored text for which a command has asked for time. */
  static int storedBytes(CommandArguments command) {
    return command instanceof ScriptCommand it ? it.calls.getFirst().storedBytes() : 0;
  }

  LuaScript script() {
    return calls.getFirst().script();
  }

  ScriptCommand by(Command verb) {
    return verb == getCommand() ? this : new ScriptCommand(verb, calls);
  }
}
