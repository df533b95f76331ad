package selaras.web.http;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import selaras.content.Content;
import selaras.content.SettingsPatch;

/** The JSON object in the body of a request, or an object within it. */
public final class Body extends Members {
  /** An oversized body may have one value for so many bytes of the usual limit. */
  private static final int BYTES_PER_VALUE = 4;

  private static final int MAX_BYTES_PER_CHAR = 3;

  /** The body, its list of messages, and an entry of that list. */
  private static final int DEPTH_IN_BATCH = 3;

  final JsonObject json;

  /**
   * Whether the text of the body has a backslash. Without one, no string in it needs an escape or
   * has half of a surrogate pair, so long ones need not be searched for these.
   */
  private final boolean hasEscapes;

  /** Whether the body has no escapes, and is so short that no part of it can be too large. */
  private final boolean isPlainAndShort;

  /** The contents that the link has carried beside the body, as a node writes them. */
  private final List<Content> contents;

  private Body(
      JsonObject json,
      List<Content> contents,
      boolean hasEscapes,
      boolean isPlainAndShort,
      String prefix,
      Call call) {
    super(prefix, call);
    this.contents = contents;
    this.hasEscapes = hasEscapes;
    this.isPlainAndShort = isPlainAndShort;
    this.json = json;
  }

  /** Parses the text of a body, which has to be one JSON object of limited depth. */
  static Body parse(String text, Call call) {
    Shape shape = shape(text);
    checkDepth(shape.depth(), call);
    int maxValues = call.limits().bodyBytes() / BYTES_PER_VALUE;
    if (call.isOversized && shape.values() > maxValues) {
      throw Problem.of(
          413,
          "too large",
          "body: has more than " + maxValues + " JSON values; send fewer messages");
    }
    boolean hasEscapes = text.indexOf('\\') >= 0;
    boolean isShort = text.length() <= call.limits().valueBytes() / MAX_BYTES_PER_CHAR;
    if (!(parseValue(text) instanceof JsonObject json)) {
      throw Problem.badMember("body", "must be a JSON object");
    }
    int around = json.containsKey("messages") ? DEPTH_IN_BATCH : 1;
    List<Content> contents =
        call.attachments().map(Attachments::contents).orElse(List.of()).stream()
            .map(content -> written(content, around, call))
            .toList();
    return new Body(json, contents, hasEscapes, isShort && !hasEscapes, "", call);
  }

  /** The parser is recursive, so a very deep body would overflow the stack. */
  private static void checkDepth(int depth, Call call) {
    int max = call.limits().jsonDepth();
    if (depth > max) {
      throw Problem.badMember("body", "nested deeper than " + max + " levels");
    }
  }

  /**
   * Returns a content of the link as a node writes it, or refuses the body as if the content were
   * in it. Bytes need no parser, and a string usually needs none.
   *
   * @param around the number of objects and arrays around the member that names the content
   */
  private static Content written(Content content, int around, Call call) {
    if (content.bytes().isPresent() || JsonStrings.isWritten(content.json())) {
      return content;
    }
    checkDepth(around + depth(content.json()), call);
    return Content.ofJson(parseValue(content.json()).toString());
  }

  private static JsonValue parseValue(String text) {
    try {
      return parseAll(text);
    } catch (JsonParsingException e) {
      var at = e.getLocation();
      throw Problem.badMember(
          "body",
          "malformed JSON at line " + at.getLineNumber() + ", column " + at.getColumnNumber());
    } catch (RuntimeException e) {
      // the parser throws various exceptions for numbers that do not fit into a BigDecimal
      throw Problem.badMember("body", "malformed JSON, or a number out of bounds");
    }
  }

  private static JsonValue parseAll(String text) {
    try (var parser = JsonParsers.factoryFor(text).createParser(new StringReader(text))) {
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
    return shape(text).depth();
  }

  /**
   * @param values about the number of values, each of which takes memory when it is parsed
   */
  private record Shape(int depth, int values) {}

  private static Shape shape(String text) {
    int values = 0;
    int open = 0;
    int deepest = 0;
    for (int i = 0; i < text.length(); i++) {
      switch (text.charAt(i)) {
        case '"' -> i = endOfString(text, i);
        case '[', '{' -> {
          deepest = Math.max(deepest, ++open);
          values++;
        }
        case ',' -> values++;
        case ']', '}' -> open--;
        default -> {}
      }
    }
    return new Shape(deepest, values);
  }

  /** Returns the place of the quotation mark that ends a string, or the end of the text. */
  private static int endOfString(String text, int start) {
    for (int at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
      int backslashes = 0;
      while (text.charAt(at - 1 - backslashes) == '\\') {
        backslashes++;
      }
      if (backslashes % 2 == 0) {
        return at;
      }
    }
    return text.length();
  }

  @Override
  Optional<String> text(String member) {
    return present(member).map(value -> string(member, value));
  }

  private String string(String member, JsonValue value) {
    if (value instanceof JsonString string) {
      return string.getString();
    }
    throw invalid(member, "must be a string");
  }

  @Override
  Optional<BigDecimal> integer(String member) {
    return present(member).map(value -> integer(member, value));
  }

  private BigDecimal integer(String member, JsonValue value) {
    if (value instanceof JsonNumber number && number.isIntegral()) {
      return number.bigDecimalValue();
    }
    throw invalid(member, "must be an integer");
  }

  @Override
  Optional<Body> fenceMembers() {
    return optionalObject("fence");
  }

  private Body object(String member, JsonValue value) {
    if (value instanceof JsonObject object) {
      return new Body(object, contents, hasEscapes, isPlainAndShort, prefix + member + ".", call);
    }
    throw invalid(member, "must be a JSON object");
  }

  /** Returns the settings that result from applying this body to others as a merge patch. */
  public Body patching(JsonAnswer settings) {
    var merged = Json.createObjectBuilder();
    SettingsPatch.apply(parseAll(settings.text()).asJsonObject(), json, JsonValue.NULL)
        .forEach(merged::add);
    return new Body(merged.build(), contents, true, false, prefix, call);
  }

  /** Returns a flag that is false by default. */
  public boolean flag(String member) {
    return switch (json.getOrDefault(member, JsonValue.NULL).getValueType()) {
      case TRUE -> true;
      case FALSE, NULL -> false;
      default -> throw invalid(member, "must be true or false");
    };
  }

  /** Returns a required array of 1 to {@code max} JSON objects. */
  public List<Body> objects(String member, int max) {
    return array(member, max, "objects", this::object);
  }

  /** Returns an array of up to {@code max} JSON objects, which is empty by default. */
  public List<Body> optionalObjects(String member, int max) {
    return hasItems(member) ? objects(member, max) : List.of();
  }

  /** Returns an array of up to {@code max} positive numbers, which is empty by default. */
  public List<Integer> optionalIds(String member, int max) {
    BiFunction<String, JsonValue, Integer> id =
        (place, item) -> (int) inRange(prefix + place, integer(place, item), 1, Integer.MAX_VALUE);
    return hasItems(member) ? array(member, max, "numbers", id) : List.of();
  }

  /** Returns an object of up to {@code max} numbers from 0, which is empty by default. */
  public Map<String, Integer> counts(String member, int max) {
    return map(
        member,
        max,
        (place, item) -> (int) inRange(place, integer(member, item), 0, Integer.MAX_VALUE));
  }

  private boolean hasItems(String member) {
    return present(member).filter(it -> !it.equals(JsonValue.EMPTY_JSON_ARRAY)).isPresent();
  }

  public boolean isObject(String member) {
    return json.get(member) instanceof JsonObject;
  }

  public Optional<Body> optionalObject(String member) {
    return present(member).map(value -> object(member, value));
  }

  /**
   * Returns a required array of 1 to {@code max} names without checking each name, for operations
   * that report each invalid name on its own.
   */
  public List<Name> uncheckedNames(String member, int max) {
    return array(
        member,
        max,
        "strings",
        (place, item) -> new Name(prefix + place, string(place, item), call.limits()));
  }

  /**
   * Returns an object whose members the caller names, in their order and without those that are
   * null. It is empty by default.
   *
   * @param reader reads a value, and gets its place in the body for error messages
   */
  public <T> Map<String, T> map(String member, int max, BiFunction<String, JsonValue, T> reader) {
    if (!has(member)) {
      return Map.of();
    }
    Body object = object(member, json.get(member));
    if (object.json.size() > max) {
      throw invalid(member, "must have at most " + max + " members");
    }
    if (!isPlainAndShort) {
      checkValue(prefix + member, Content.ofJson(object.json.toString()), any -> false);
    }
    Map<String, T> values = new LinkedHashMap<>();
    object.json.forEach((name, value) -> {
      checkName(prefix + member, name, call.limits());
      if (value != JsonValue.NULL) {
        values.put(name, reader.apply(object.prefix + name, value));
      }
    });
    return values;
  }

  /** Reads each item of an array. Error messages name it as {@code array[0]}. */
  private <T> List<T> array(
      String member, int max, String ofWhat, BiFunction<String, JsonValue, T> reader) {
    JsonValue value = present(member).orElseThrow(() -> invalid(member, "is required"));
    if (!(value instanceof JsonArray array) || array.isEmpty() || array.size() > max) {
      throw invalid(member, "must be an array of 1 to " + max + " " + ofWhat);
    }
    return IntStream.range(0, array.size())
        .mapToObj(i -> reader.apply(member + "[" + i + "]", array.get(i)))
        .toList();
  }

  /**
   * An entry of an array of names.
   *
   * @param member its position in the body, for error messages
   * @param text as it was sent
   */
  public record Name(String member, String text, RequestLimits limits) {
    /** Returns the text if it is a valid name. Otherwise throws a 400 that names its position. */
    public String checked() {
      return checkName(member, text, limits);
    }

    /** Returns whether the text is a valid name. */
    public boolean isPossible() {
      try {
        checked();
        return true;
      } catch (Problem impossible) {
        return false;
      }
    }
  }

  /**
   * Returns whether the request has a list instead of a single entry. An empty list beside a single
   * entry is ignored, since generated clients send it.
   */
  public boolean isList(String list, String one) {
    return present(list)
        .filter(value -> !value.equals(JsonValue.EMPTY_JSON_ARRAY) || !json.containsKey(one))
        .isPresent();
  }

  /**
   * Rejects members that describe a single entry in a request that has a list, since they would be
   * ignored.
   */
  public void refuseTogetherWith(String list, String... members) {
    for (String member : members) {
      if (has(member)) {
        throw invalid(member, "belongs in the entries of " + list);
      }
    }
  }

  /**
   * Rejects all other members but the request id, which programs add to all their calls.
   *
   * @param members the names of the known members, separated by spaces
   */
  public void refuseAllBut(String members) {
    List<String> known = List.of(members.split(" "));
    for (String name : json.keySet()) {
      if (has(name) && !known.contains(name) && !name.equals("request_id")) {
        throw invalid(
            checkName("body", name, call.limits()),
            "is unknown; this call takes " + String.join(", ", known));
      }
    }
  }

  /** Returns whether the body has a member, even if that is null. */
  public boolean hasAny(String member) {
    return json.containsKey(member);
  }

  public boolean has(String member) {
    return present(member).isPresent();
  }

  /** Returns the JSON text of a required value of any type, null included. */
  public String anyJson(String member) {
    return content(member, any -> false).json();
  }

  /**
   * Returns the JSON text of a value that stands in the body itself, also on the link. It is empty
   * if the member is missing or null.
   */
  public String optionalJson(String member) {
    return present(member).map(value -> inline(member, value)).orElse("");
  }

  /** Returns such a text for each item of an array, which must have so many. */
  public List<String> jsonItems(String member, int count) {
    if (!(json.get(member) instanceof JsonArray array) || array.size() != count) {
      throw invalid(
          member, "must be an array with one value for each of the " + count + " entries");
    }
    return array(
        member,
        count,
        "values",
        (place, item) -> item == JsonValue.NULL ? "" : inline(place, item));
  }

  private String inline(String member, JsonValue value) {
    String text = value.toString();
    return hasEscapes
        ? checkValue(prefix + member, Content.ofJson(text), any -> true).json()
        : text;
  }

  /** Returns the name of a member as error messages have it. */
  public String pathOf(String member) {
    return prefix + member;
  }

  /** Like {@link #anyJson(String)}, but takes a content over the limit if the test allows it. */
  public Content content(String member, Predicate<Content> mayBeLarger) {
    JsonValue value = json.get(member);
    if (value == null) {
      throw invalid(member, "is required");
    }
    if (!contents.isEmpty()) {
      int index = number(member, 0, contents.size() - 1);
      Attachments link = call.attachments().orElseThrow();
      if (!link.claim(index, prefix + member)) {
        throw invalid(member, "is the index of a content that another message has");
      }
      Content content = contents.get(index);
      Content sent = link.contents().get(index);
      // only a Unicode escape can make half of a surrogate pair, and a content with one is
      // rewritten
      @SuppressWarnings("ReferenceEquality")
      boolean mayHaveHalf = content != sent && sent.json().contains("\\u");
      return mayHaveHalf
          ? checkValue(prefix + member, content, mayBeLarger)
          : checkSize(prefix + member, content, mayBeLarger);
    }
    return value instanceof JsonString string && !hasEscapes
        ? checkSize(prefix + member, Content.ofJson('"' + string.getString() + '"'), mayBeLarger)
        : checkValue(prefix + member, Content.ofJson(value.toString()), mayBeLarger);
  }

  /** Returns the member, or empty if it is missing or null. */
  private Optional<JsonValue> present(String member) {
    return Optional.ofNullable(json.get(member)).filter(value -> value != JsonValue.NULL);
  }
}
