package selaras.selector;

import java.util.function.Function;

/**
 * A part of a selector.
 *
 * @param kind what its value is, as far as the text tells
 */
record Term(Kind kind, Function<Function<String, Object>, Object> value) {
  /** The kinds of values. A property can have any of them. */
  enum Kind {
    CONDITION,
    NUMBER,
    TEXT,
    PROPERTY
  }

  /** Returns the value for these properties, or null if it is unknown. */
  Object of(Function<String, Object> properties) {
    return value.apply(properties);
  }

  boolean canBe(Kind wanted) {
    return kind == wanted || kind == Kind.PROPERTY || wanted == Kind.PROPERTY;
  }
}
