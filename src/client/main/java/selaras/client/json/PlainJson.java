package selaras.client.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.ToNumberPolicy;

/**
 * Converts between JSON text and maps, lists, strings, numbers, booleans and null. It serves the
 * libraries that run on the jar of the client, in which Gson has another package.
 */
public final class PlainJson {
  private static final Gson GSON =
      new GsonBuilder()
          .serializeNulls()
          .disableHtmlEscaping()
          .setStrictness(Strictness.STRICT)
          .setObjectToNumberStrategy(ToNumberPolicy.LAZILY_PARSED_NUMBER)
          .create();

  private PlainJson() {}

  /** Returns the JSON text of a value, whose numbers must be finite. */
  public static String write(Object value) {
    return value instanceof String text && needsNoEscape(text)
        ? '"' + text + '"'
        : GSON.toJson(value);
  }

  /** Returns the text of parsed JSON. Gson would take longer for a long string. */
  public static String textOf(JsonElement json) {
    return json instanceof JsonPrimitive it && it.isString() && needsNoEscape(it.getAsString())
        ? '"' + it.getAsString() + '"'
        : String.valueOf(json);
  }

  private static boolean needsNoEscape(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a text is one string of JSON without escapes. Control characters pass. */
  public static boolean isStringWithoutEscapes(String json) {
    return json.startsWith("\"")
        && json.indexOf('"', 1) == json.length() - 1
        && json.indexOf('\\') < 0;
  }

  /**
   * Returns the value of a JSON text. The {@code toString} of a number gives its spelling there.
   *
   * @throws IllegalArgumentException if the text is no JSON
   */
  public static Object read(String json) {
    if (isStringWithoutEscapes(json)) {
      return json.substring(1, json.length() - 1);
    }
    try {
      return GSON.fromJson(json, Object.class);
    } catch (JsonParseException e) {
      throw new IllegalArgumentException("the text is no JSON", e);
    }
  }
}
