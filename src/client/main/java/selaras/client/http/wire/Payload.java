package selaras.client.http.wire;

import java.util.List;
import java.util.function.IntFunction;

/**
 * The body of a request. The contents of its messages are kept apart, so that the link can carry
 * them without JSON around them.
 *
 * @param template JSON with a {@link #CONTENT} in the place of each content, or an empty string
 * @param contents JSON texts
 */
public record Payload(String template, List<String> contents) {
  /** A character that JSON never has. */
  public static final char CONTENT = '\0';

  public static Payload of(String json) {
    return new Payload(json, List.of());
  }

  public Payload withTemplate(String other) {
    return new Payload(other, contents);
  }

  /** Returns the number of its characters. */
  public long length() {
    long length = template.length();
    for (String content : contents) {
      length += content.length();
    }
    return length;
  }

  /** Returns the body for HTTP. */
  public String text() {
    return filled(contents::get, length());
  }

  /** Returns the JSON for the link, with the index of each content. */
  String indexed() {
    return filled(Integer::toString, 2L * template.length());
  }

  private String filled(IntFunction<String> filling, long length) {
    if (contents.isEmpty()) {
      return template;
    }
    StringBuilder text = new StringBuilder((int) length);
    int from = 0;
    for (int i = 0; i < contents.size(); i++) {
      int at = template.indexOf(CONTENT, from);
      text.append(template, from, at).append(filling.apply(i));
      from = at + 1;
    }
    return text.append(template, from, template.length()).toString();
  }
}
