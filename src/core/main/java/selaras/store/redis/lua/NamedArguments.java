package selaras.store.redis.lua;

import com.google.gson.JsonPrimitive;

/**
 * Arguments that a script reads by their names. They travel as one JSON object, which Redis decodes
 * faster than it takes as many single arguments. What is false or empty is left out, and so is
 * {@code nil} in Lua.
 */
public final class NamedArguments {
  private final StringBuilder members = new StringBuilder();

  /** Adds a number, which is exact in Lua up to 2^53. */
  public NamedArguments with(String name, long value) {
    return member(name, Long.toString(value));
  }

  public NamedArguments with(String name, boolean value) {
    return value ? member(name, "true") : this;
  }

  public NamedArguments with(String name, String value) {
    return value.isEmpty() ? this : member(name, new JsonPrimitive(value).toString());
  }

  /** Adds a number if a condition holds. */
  public NamedArguments withIf(boolean isWanted, String name, long value) {
    return isWanted ? with(name, value) : this;
  }

  private NamedArguments member(String name, String json) {
    members.append(members.isEmpty() ? "\"" : ",\"").append(name).append("\":").append(json);
    return this;
  }

  /** Returns the argument of the script. */
  public String text() {
    return "{" + members + "}";
  }
}
