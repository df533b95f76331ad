package selaras.web.http;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import jakarta.ws.rs.NotSupportedException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.Map;
import selaras.input.Utf8;

/**
 * A parser for request bodies. A body is one JSON object in UTF-8, and its size and depth are
 * limited. Thread-safe.
 */
@ApplicationScoped
public class BodyParser {
  private final JsonParserFactory parsers = Json.createParserFactory(Map.of());
  private BodyBytes bodyBytes;
  @Inject RequestLimits limits;

  @PostConstruct
  void open() {
    bodyBytes = new BodyBytes(limits.bodyBytes());
  }

  /**
   * Reads and parses a body.
   *
   * @param length the value of Content-Length; -1 without one
   * @param isJson whether the content type is JSON
   * @param encoding the value of Content-Encoding; null without one
   */
  public Body read(InputStream in, long length, boolean isJson, String encoding) {
    byte[] sent = bodyBytes.receive(in, length);
    if (sent.length == 0) {
      throw Problem.badMember("body", "is required");
    }
    if (!isJson) {
      throw new NotSupportedException();
    }
    String text = text(sent, encoding);
    // the parser is recursive, so a very deep body would overflow the stack
    if (depth(text) > limits.jsonDepth()) {
      throw Problem.badMember("body", "nested deeper than " + limits.jsonDepth() + " levels");
    }
    return new Body(parse(text), limits);
  }

  /**
   * Reads a body that the caller parses itself, in any format.
   *
   * @param length the value of Content-Length; -1 without one
   * @param encoding the value of Content-Encoding; null without one
   */
  public String readText(InputStream in, long length, String encoding) {
    return text(bodyBytes.receive(in, length), encoding);
  }

  private String text(byte[] sent, String encoding) {
    return decode(bodyBytes.unpack(sent, encoding));
  }

  /**
   * Releases the heap that the body of this thread takes. The body must not be used after this
   * call.
   */
  public void letGo() {
    bodyBytes.letGo();
  }

  private static String decode(byte[] bytes) {
    try {
      return Utf8.decode(bytes);
    } catch (Utf8.NotUtf8Exception e) {
      throw Problem.badMember("body", e.getMessage());
    }
  }

  private JsonObject parse(String text) {
    try {
      if (parseAll(text) instanceof JsonObject object) {
        return object;
      }
    } catch (JsonParsingException e) {
      var at = e.getLocation();
      throw Problem.badMember(
          "body",
          "malformed JSON at line " + at.getLineNumber() + ", column " + at.getColumnNumber());
    } catch (RuntimeException e) {
      // the parser throws various exceptions for numbers that do not fit into a BigDecimal
      throw Problem.badMember("body", "malformed JSON, or a number out of bounds");
    }
    throw Problem.badMember("body", "must be a JSON object");
  }

  private JsonValue parseAll(String text) {
    try (var parser = parsers.createParser(new StringReader(text))) {
      parser.next();
      JsonValue value = parser.getValue();
      // throws if anything follows the value
      parser.hasNext();
      return value;
    }
  }

  /**
   * Returns the greatest number of objects and arrays that are open at once. For text that is not
   * valid JSON this is an upper bound of the depth that a parser reaches before it finds the error.
   */
  static int depth(String text) {
    int open = 0;
    int deepest = 0;
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quoted) {
        // a backslash escapes the next character, which may be a quotation mark
        i += c == '\\' ? 1 : 0;
        quoted = c != '"';
      } else if (c == '"') {
        quoted = true;
      } else if (c == '[' || c == '{') {
        deepest = Math.max(deepest, ++open);
      } else if (c == ']' || c == '}') {
        open--;
      }
    }
    return deepest;
  }
}
