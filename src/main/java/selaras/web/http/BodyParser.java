package selaras.web.http;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import jakarta.ws.rs.NotSupportedException;
import java.io.StringReader;
import java.util.Map;
import selaras.input.Utf8;

/**
 * A parser for request bodies. A body is one JSON object in UTF-8, and its size and depth are
 * limited. Thread-safe.
 */
@Singleton
public class BodyParser {
  private final JsonParserFactory parsers = Json.createParserFactory(Map.of());
  private final BodyBytes bodyBytes;
  final RequestLimits limits;

  @Inject
  public BodyParser(RequestLimits limits) {
    this.limits = limits;
    this.bodyBytes = new BodyBytes(limits.bodyBytes());
  }

  /** Reads and parses a body. Its content type, if it has one, was checked by the routing. */
  JsonObject read(Call call) {
    byte[] sent = bodyBytes.receive(call.request());
    if (sent.length == 0) {
      throw Problem.badMember("body", "is required");
    }
    if (call.request().getContentType() == null) {
      throw new NotSupportedException();
    }
    String text = text(sent, call);
    // the parser is recursive, so a very deep body would overflow the stack
    if (depth(text) > limits.jsonDepth()) {
      throw Problem.badMember("body", "nested deeper than " + limits.jsonDepth() + " levels");
    }
    return parse(text);
  }

  String readText(Call call) {
    return text(bodyBytes.receive(call.request()), call);
  }

  private String text(byte[] sent, Call call) {
    try {
      return Utf8.decode(bodyBytes.unpack(sent, call));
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
