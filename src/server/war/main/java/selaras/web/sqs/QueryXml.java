package selaras.web.sqs;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Map;
import selaras.web.aws.XmlResponse;
import selaras.web.http.JsonAnswer;

/** Writes the results of the query protocol. */
final class QueryXml {
  private final XmlResponse xml;

  QueryXml(XmlResponse xml) {
    this.xml = xml;
  }

  /**
   * Writes the members of a result.
   *
   * @param action names the entries of some lists
   */
  void members(String action, Map<?, ?> members) {
    members.forEach((name, value) -> member(action, name.toString(), value));
  }

  private void member(String action, String name, Object value) {
    switch (value) {
      case JsonAnswer answer -> object(action, name, answer.members());
      case JsonObject stored -> object(action, name, stored.asMap());
      case Iterable<?> list ->
          list.forEach(item -> member(action, QueryNames.entry(action, name), item));
      case Map<?, ?> object -> object(action, name, object);
      case JsonNull none -> {}
      case JsonPrimitive stored -> xml.text(name, stored.getAsString());
      default -> xml.text(name, value.toString());
    }
  }

  /** Writes a structure as one element, and a map as one element for each of its entries. */
  private void object(String action, String name, Map<?, ?> object) {
    QueryNames.Collection names = QueryNames.MAPS.get(name);
    if (names == null) {
      xml.begin(name);
      members(action, object);
      xml.end(name);
      return;
    }
    object.forEach((key, value) -> {
      xml.begin(names.member()).text(names.key(), key.toString());
      member(action, names.value(), value);
      xml.end(names.member());
    });
  }
}
