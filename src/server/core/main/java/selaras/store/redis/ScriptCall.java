package selaras.store.redis;

import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import selaras.store.redis.LuaScript.Precedence;
import selaras.store.scheduling.CallCosts;
import selaras.store.scheduling.Flow;

/**
 * A call of a Lua script, which finds all that is named here in its table {@code args} ({@code
 * store/arguments.lua}). Immutable; each method returns a longer call.
 *
 * <p>Settings travel as one JSON object, which Redis decodes once for all calls that have the same.
 * Keys, data and lists travel beside it as they are, and are texts in Lua. All keys are in one hash
 * slot, and there is at least one.
 *
 * @param settings members of the JSON object, each followed by a comma
 * @param isCombinable see {@link #combinable}
 * @param keepsBytes see {@link #keepingBytes}
 * @param storedBytes see {@link #handlingTextsOf}
 */
public record ScriptCall(
    LuaScript script,
    String settings,
    List<Named> namedKeys,
    List<Named> data,
    boolean isCombinable,
    boolean keepsBytes,
    int storedBytes)
    implements RoundTrip.Sending {

  /**
   * The maximum number of characters in the data of an asynchronous call. A larger call may block
   * its caller, which bounds the memory of waiting calls. Calls that run together have no more
   * either, so that they do not delay other commands for long.
   */
  static final int CHARS_MAX = 32 << 10;

  /** A text, bytes or a number, or a list of them. */
  public record Named(String name, Object value) {
    List<?> words() {
      return value instanceof List<?> list ? list : List.of(value);
    }
  }

  /** Adds a setting that is a number in Lua, where it is exact up to 2^53. */
  public ScriptCall with(String name, long value) {
    return setting(name, Long.toString(value));
  }

  /** Adds a setting that is {@code nil} in Lua if it is false. */
  public ScriptCall with(String name, boolean value) {
    return value ? setting(name, "true") : this;
  }

  /** Adds a setting that is {@code nil} in Lua if it is empty. */
  public ScriptCall with(String name, String value) {
    return value.isEmpty() ? this : setting(name, new JsonPrimitive(value).toString());
  }

  /** Adds milliseconds as a text, which is what the commands of Redis take. */
  public ScriptCall with(String name, Duration value) {
    return setting(name, "\"" + value.toMillis() + "\"");
  }

  public ScriptCall withIf(boolean isWanted, String name, long value) {
    return isWanted ? with(name, value) : this;
  }

  private ScriptCall setting(String name, String json) {
    String longer = settings + "\"" + name + "\":" + json + ",";
    return new ScriptCall(script, longer, namedKeys, data, isCombinable, keepsBytes, storedBytes);
  }

  /** Adds a key, or a list of keys. */
  public ScriptCall key(String name, Object key) {
    return new ScriptCall(
        script, settings, plus(namedKeys, name, key), data, isCombinable, keepsBytes, storedBytes);
  }

  /** Adds a value or a list of values: what is long, binary, or different in each call. */
  public ScriptCall data(String name, Object value) {
    return new ScriptCall(
        script,
        settings,
        namedKeys,
        plus(data, name, value),
        isCombinable,
        keepsBytes,
        storedBytes);
  }

  /** Adds a list with one value for each of some things. */
  public <T> ScriptCall data(String name, List<T> things, Function<T, ?> value) {
    List<Object> values = new ArrayList<>(things.size());
    things.forEach(thing -> values.add(value.apply(thing)));
    return data(name, values);
  }

  private static List<Named> plus(List<Named> before, String name, Object value) {
    List<Named> all = new ArrayList<>(before.size() + 1);
    all.addAll(before);
    all.add(new Named(name, value));
    return all;
  }

  /** Adds the key in which {@code store/answers.lua} remembers the answer. */
  public ScriptCall rememberedIn(String key, Duration memory) {
    return key("ANSWERS", List.of(key)).with("answer_ms", memory);
  }

  /**
   * Lets Redis run this call in one script with others that differ only in the elements of their
   * lists. The script gets the joined lists, and returns a list with the result of each call. That
   * must be what the call would get if the calls ran one after the other.
   */
  public ScriptCall combinable() {
    return new ScriptCall(script, settings, namedKeys, data, true, keepsBytes, storedBytes);
  }

  /** Lets the result have a {@link StoredText.WithBytes} for each value that ends with bytes. */
  public ScriptCall keepingBytes() {
    return new ScriptCall(script, settings, namedKeys, data, isCombinable, true, storedBytes);
  }

  /** Gives the call the time to read and to copy a stored text of this size. */
  public ScriptCall handlingTextsOf(int bytes) {
    return new ScriptCall(script, settings, namedKeys, data, isCombinable, keepsBytes, bytes);
  }

  /** Marks this call as one that {@link #finishesWork}, although its script may also start work. */
  public ScriptCall finishingIf(boolean finishes) {
    LuaScript its = finishes ? script.finishing() : script;
    return new ScriptCall(its, settings, namedKeys, data, isCombinable, keepsBytes, storedBytes);
  }

  /** Returns whether the call finishes work or keeps a lease, and so has its own capacity. */
  public boolean finishesWork() {
    return script.precedence() == Precedence.FIRST || script.precedence() == Precedence.UNDOING;
  }

  /** Returns the keys as Redis gets them. */
  @Override
  public List<Object> keys() {
    return keysOf(List.of(this));
  }

  /** Returns the other arguments as Redis gets them. */
  public List<Object> values() {
    return valuesOf(List.of(this));
  }

  static List<Object> keysOf(List<ScriptCall> calls) {
    return joined(calls, ScriptCall::namedKeys, new ArrayList<>());
  }

  static List<Object> valuesOf(List<ScriptCall> calls) {
    List<Object> words = new ArrayList<>();
    words.add(calls.getFirst().json(calls.size()));
    return joined(calls, ScriptCall::data, words);
  }

  private static List<Object> joined(
      List<ScriptCall> calls, Function<ScriptCall, List<Named>> part, List<Object> words) {
    List<Named> first = part.apply(calls.getFirst());
    for (int i = 0; i < first.size(); i++) {
      for (ScriptCall call : first.get(i).value instanceof List ? calls : calls.subList(0, 1)) {
        words.addAll(part.apply(call).get(i).words());
      }
    }
    return words;
  }

  private String json(int calls) {
    var json = new StringBuilder("{").append(settings).append("\"calls\":").append(calls);
    appendNames(json.append(",\"key_names\":["), namedKeys);
    appendNames(json.append("],\"value_names\":["), data);
    return json.append("]}").toString();
  }

  private static void appendNames(StringBuilder json, List<Named> all) {
    String comma = "";
    for (Named it : all) {
      json.append(comma).append('"').append(it.name).append("\",");
      json.append(it.value instanceof List<?> list ? list.size() : "false");
      comma = ",";
    }
  }

  /** Returns what is equal in calls that can be combined. */
  List<Object> common() {
    List<Object> common = new ArrayList<>(List.of(script.digest(), settings));
    for (List<Named> part : List.of(namedKeys, data)) {
      for (Named it : part) {
        common.add(it.value instanceof List<?> list ? List.of(it.name, list.size()) : it);
      }
    }
    return common;
  }

  /** Returns the keys in lists, which differ from those of other calls. */
  List<String> ownKeys() {
    List<String> own = new ArrayList<>();
    for (Named it : namedKeys) {
      if (it.value instanceof List<?> list) {
        list.forEach(key -> own.add((String) key));
      }
    }
    return own;
  }

  Flow flow() {
    for (Named it : namedKeys) {
      if (!it.words().isEmpty() && it.words().getFirst() instanceof String key) {
        return switch (script.precedence()) {
          case ORDINARY -> Flow.ofKey(key, false);
          case LEASING, UNDOING -> Flow.ofKey(key, false).ofLeases();
          case FIRST -> Flow.ofKey(key, true);
        };
      }
    }
    return Flow.SHARED;
  }

  /** Returns the {@linkplain CallCosts cost} of the data. */
  long cost() {
    long sum = 0;
    for (Named it : data) {
      sum += it.name.equals("receipts") ? CallCosts.ofReceipts(it.words()) : CallCosts.of(it.value);
    }
    return sum;
  }

  boolean isLarge() {
    return chars() > CHARS_MAX;
  }

  int chars() {
    int chars = 0;
    for (Named it : data) {
      for (Object word : it.words()) {
        chars +=
            word instanceof String text
                ? text.length()
                : word instanceof byte[] bytes ? bytes.length : 0;
      }
    }
    return chars;
  }

  @Override
  public CommandArguments command() {
    return ScriptCommand.of(List.of(this));
  }
}
