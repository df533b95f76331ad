package selaras.web.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A JSON object in a response. It has the members in the order in which they were added. A value
 * may be of any type that {@link JsonWriter} writes.
 */
public record JsonAnswer(Map<String, Object> members) {
  public JsonAnswer() {
    this(new LinkedHashMap<>());
  }

  /** Returns the response to a successful request, for further members. */
  public static JsonAnswer success() {
    return new JsonAnswer().with("success", true);
  }

  /** Adds a member, unless its value is null. */
  public JsonAnswer with(String name, Object value) {
    if (value != null) {
      members.put(name, value);
    }
    return this;
  }

  /** Adds a member that is true, or leaves it out. */
  public JsonAnswer withFlag(String name, boolean value) {
    return value ? with(name, true) : this;
  }

  /** Adds a number if it is greater than zero. */
  public JsonAnswer withPositive(String name, long value) {
    return value > 0 ? with(name, value) : this;
  }

  /** Adds the components of a record as members. */
  public JsonAnswer withAll(Record record) {
    members.putAll(JsonWriter.tree(record).asMap());
    return this;
  }

  /** Adds the results of the entries of a batch, which is a success if all of them are. */
  public JsonAnswer withResults(List<JsonAnswer> results) {
    return with("success", results.stream().allMatch(it -> it.members.get("success").equals(true)))
        .with("results", results);
  }
}
