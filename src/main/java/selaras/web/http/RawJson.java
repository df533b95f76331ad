package selaras.web.http;

/**
 * A stored JSON text as a member of a response. The text is written unchanged, even if it is {@code
 * null}, and it is never parsed.
 *
 * @param text valid JSON
 */
public record RawJson(String text) {
  public static final RawJson NULL = new RawJson("null");
}
