package selaras.web.http;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.stream.Stream;

/**
 * The members and query parameters of an operation. Refuses a request with others before the
 * operation runs, if ignoring them could do what the caller did not mean:
 *
 * <ul>
 *   <li>An operator's call refuses every unknown name.
 *   <li>Any other call refuses one of its own names in another {@link Spelling} or in another
 *       place, such as a member of the body in the query. It accepts names that resemble nothing.
 * </ul>
 *
 * <p>A known name costs one lookup in a hash table. Immutable.
 */
public final class KnownMembers {
  /** Programs add this member to all their calls, also to those that do not need it. */
  private static final String REQUEST_ID = "request_id";

  /** The most characters of an unknown name that a problem repeats. */
  private static final int MAX_SHOWN_CHARS = 100;

  private final Level body;
  private final Level query;
  private final boolean refusesAll;

  /**
   * @param body the members in the notation of {@link Reads}
   * @param query the parameters in the same notation
   * @param refusesAll whether names that resemble nothing are refused too
   */
  KnownMembers(String body, String query, boolean refusesAll) {
    this.body = Level.parse(new StringTokenizer(body, " ()", true), "in the body");
    this.query = Level.parse(new StringTokenizer(query, " ()", true), "in the query");
    this.refusesAll = refusesAll;
  }

  boolean hasBody() {
    return !body.members.isEmpty();
  }

  boolean refusesAll() {
    return refusesAll;
  }

  /** Returns the members of the body. Nested ones are named like {@code fence.resource_id}. */
  public List<String> ofBody() {
    return body.paths();
  }

  public List<String> ofQuery() {
    return query.paths();
  }

  /**
   * Throws a 400 that names the first member or parameter that is refused. A name in the wrong one
   * of body and query is accepted if the right one has it too.
   */
  void check(JsonObject json, Set<String> parameters) {
    for (String name : parameters) {
      if (!query.has(name) && !(body.has(name) && json.containsKey(name))) {
        checkUnknown(query, "", name);
      }
    }
    json.forEach((name, value) -> {
      if (!(query.has(name) && (parameters.contains(name) || name.equals(REQUEST_ID)))) {
        check(body, "", name, value);
      }
    });
  }

  private void check(Level level, String prefix, String name, JsonValue value) {
    Level inner = level.members.get(name);
    if (inner == null) {
      // generated clients send null for all that they do not set
      if (refusesAll || value != JsonValue.NULL) {
        checkUnknown(level, prefix, name);
      }
    } else if (!inner.members.isEmpty() && value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        if (array.get(i) instanceof JsonObject entry && !inner.isFlatAndHasAll(entry)) {
          checkObject(inner, prefix + name + "[" + i + "].", entry);
        }
      }
    } else if (!inner.members.isEmpty() && value instanceof JsonObject object) {
      checkObject(inner, prefix + name + ".", object);
    }
  }

  private void checkObject(Level level, String prefix, JsonObject object) {
    object.forEach((name, value) -> check(level, prefix, name, value));
  }

  private void checkUnknown(Level level, String prefix, String name) {
    String letters = Spelling.letters(name);
    Optional<String> advice =
        level
            .find(letters)
            .map(right -> "is unknown; write " + right)
            .or(() -> elsewhere(level).flatMap(other -> other.advice(letters)).findFirst());
    if (advice.isPresent() || (refusesAll && !name.equals(REQUEST_ID))) {
      String shown = name.substring(0, Math.min(name.length(), MAX_SHOWN_CHARS));
      throw Problem.badMember(prefix + shown, advice.orElseGet(this::allNames));
    }
  }

  /**
   * Returns the places whose names a caller may have put here by mistake. The entries of one list
   * may have the members of another: a receipt is often sent back with its message.
   */
  private Stream<Level> elsewhere(Level level) {
    Stream<Level> outer = Stream.of(body, query);
    return level == body || level == query
        ? Stream.concat(outer, body.members.values().stream())
        : outer;
  }

  private String allNames() {
    List<String> all = new ArrayList<>();
    for (Level level : List.of(body, query)) {
      if (!level.members.isEmpty()) {
        all.add(String.join(", ", level.members.keySet()) + " " + level.place);
      }
    }
    return "is unknown; this call takes " + (all.isEmpty() ? "none" : String.join(" and ", all));
  }

  /** The names of the query, of the body, or of an object in the body. */
  private static final class Level {
    final Map<String, Level> members = new LinkedHashMap<>();
    final String place;
    private final Map<String, Spelling> spellings = new LinkedHashMap<>();
    private boolean isFlat = true;

    private Level(String place) {
      this.place = place;
    }

    /** Reads names up to the closing parenthesis, or to the end. */
    static Level parse(StringTokenizer tokens, String place) {
      Level level = new Level(place);
      String name = "";
      for (String token; tokens.hasMoreTokens() && !(token = tokens.nextToken()).equals(")"); ) {
        if (token.equals("(")) {
          level.members.put(name, parse(tokens, "in " + name));
          level.isFlat = false;
        } else if (!token.isBlank()) {
          name = token;
          level.members.put(name, new Level("in " + name));
          level.spellings.put(name, Spelling.of(name));
        }
      }
      return level;
    }

    boolean has(String name) {
      return members.containsKey(name);
    }

    /** Returns whether the object needs no further check, which is so for most entries. */
    boolean isFlatAndHasAll(JsonObject object) {
      return isFlat && members.keySet().containsAll(object.keySet());
    }

    Optional<String> find(String letters) {
      return spellings.entrySet().stream()
          .filter(known -> known.getValue().isMeantBy(letters))
          .map(Map.Entry::getKey)
          .findFirst();
    }

    Stream<String> advice(String letters) {
      return find(letters).map(right -> "is not read here; write " + right + " " + place).stream();
    }

    List<String> paths() {
      List<String> paths = new ArrayList<>();
      members.forEach((name, inner) -> {
        paths.add(name);
        inner.paths().forEach(path -> paths.add(name + "." + path));
      });
      return paths;
    }
  }
}
