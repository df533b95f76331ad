package selaras.web.sqs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.web.http.Call;

/**
 * The parameters of a call, or of one entry of a batch, with the names that the JSON protocol uses.
 * Each getter returns a valid value or throws an {@link SqsException} that names the parameter.
 */
record SqsRequest(JsonObject members, Call call) {
  /** Returns the address under which the caller has reached this node. */
  QueueAddress address() {
    return QueueAddress.of(call.request());
  }

  /** Returns the name of the queue in {@code QueueUrl}. */
  String queue() {
    return QueueAddress.nameIn(text("QueueUrl"));
  }

  /** Returns the name of a queue, or throws if the caller is limited and lacks the right for it. */
  String require(Right right, String queue) {
    return call.require(right, NameKind.QUEUE, queue);
  }

  String text(String name) {
    return optionalText(name).orElseThrow(() -> SqsException.missing(name));
  }

  /** Returns a text, which is empty if the request has an empty one. */
  Optional<String> optionalText(String name) {
    return Optional.ofNullable(members.get(name))
        .filter(value -> !value.isJsonNull())
        .map(value -> textOf(name, value));
  }

  private static String textOf(String name, JsonElement value) {
    if (value instanceof JsonPrimitive text) {
      return text.getAsString();
    }
    throw SqsException.invalid(name, value, "Must be a string.");
  }

  /** Returns a whole number, which the query protocol sends as text. */
  OptionalInt number(String name, int min, int max, String reason) {
    Optional<String> text = optionalText(name).filter(value -> !value.isEmpty());
    if (text.isEmpty()) {
      return OptionalInt.empty();
    }
    OptionalInt value = parse(text.get(), min, max);
    if (value.isEmpty()) {
      throw SqsException.invalid(name, text.get(), reason);
    }
    return value;
  }

  /** Returns a whole number within these bounds, or empty if the text is none. */
  static OptionalInt parse(String text, int min, int max) {
    try {
      int number = Integer.parseInt(text);
      return number < min || number > max ? OptionalInt.empty() : OptionalInt.of(number);
    } catch (NumberFormatException e) {
      return OptionalInt.empty();
    }
  }

  /** Returns a list of texts; an empty one if the request has none. */
  List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    array(name).forEach(item -> texts.add(textOf(name, item)));
    return texts;
  }

  /** Returns a map from texts to texts; an empty one if the request has none. */
  Map<String, String> map(String name) {
    Map<String, String> texts = new LinkedHashMap<>();
    object(name)
        .ifPresent(
            map -> map.entrySet().forEach(e -> texts.put(e.getKey(), textOf(name, e.getValue()))));
    return texts;
  }

  Optional<JsonObject> object(String name) {
    return Optional.ofNullable(members.get(name))
        .filter(value -> !value.isJsonNull())
        .map(value -> {
          if (value instanceof JsonObject object) {
            return object;
          }
          throw SqsException.invalid(name, value, "Must be a map.");
        });
  }

  /** Returns the entries of a batch as requests of their own. */
  List<SqsRequest> entries() {
    List<SqsRequest> entries = new ArrayList<>();
    for (JsonElement item : array("Entries")) {
      if (!(item instanceof JsonObject entry)) {
        throw SqsException.invalid("Entries", item, "Must be a structure.");
      }
      entries.add(new SqsRequest(entry, call));
    }
    return entries;
  }

  private JsonArray array(String name) {
    JsonElement value = members.get(name);
    // a form has an empty text for an empty list
    if (value == null || value.isJsonNull() || value.equals(new JsonPrimitive(""))) {
      return new JsonArray();
    }
    if (value instanceof JsonArray array) {
      return array;
    }
    throw SqsException.invalid(name, value, "Must be a list.");
  }
}
