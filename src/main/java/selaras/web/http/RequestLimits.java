package selaras.web.http;

import java.nio.charset.StandardCharsets;
import selaras.input.Bound;

/**
 * The maximum sizes of the parts of a request.
 *
 * @param nameChars characters of a resource, holder, queue, key or request id
 * @param bodyBytes bytes of a request body
 * @param valueBytes bytes of a message or cached value as JSON text in UTF-8
 * @param jsonDepth levels of nested objects and arrays, the body itself included
 */
public record RequestLimits(int nameChars, int bodyBytes, int valueBytes, int jsonDepth) {
  /**
   * The smallest allowed limit for names, in characters. The ids and receipts that a node issues
   * are shorter, and clients send them back as names.
   */
  private static final int LEAST_NAME_CHARS = 128;

  public RequestLimits {
    Bound.atLeast("api.name.max_chars", LEAST_NAME_CHARS, nameChars);
    Bound.notUnder("api.body.max_bytes", bodyBytes, "api.value.max_bytes", valueBytes);
  }

  /**
   * Returns a name that is not empty or too long, and has no control characters; or throws a 400.
   */
  String checkName(String member, String name) {
    if (name.isEmpty()) {
      throw Problem.badMember(member, "must not be empty");
    }
    if (name.length() > nameChars) {
      throw Problem.badMember(member, name.length() + " characters; at most " + nameChars);
    }
    for (int i = 0; i < name.length(); i++) {
      if (Character.isISOControl(name.charAt(i))) {
        throw Problem.badMember(member, "must not contain control characters");
      }
    }
    return requireUnicode(member, name);
  }

  /** Returns the JSON text of a message or cached value, or throws a 400 or 413. */
  String checkValue(String member, String json) {
    long bytes = requireUnicode(member, json).getBytes(StandardCharsets.UTF_8).length;
    if (bytes > valueBytes) {
      throw Problem.tooLarge(member, bytes, valueBytes);
    }
    return json;
  }

  /** Rejects half of a surrogate pair, since encoding it in UTF-8 would change the text. */
  private static String requireUnicode(String member, String text) {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
        throw Problem.badMember(member, "must not contain half of a surrogate pair");
      }
    }
    return text;
  }
}
