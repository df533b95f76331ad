package selaras.client.selector;

import static selaras.client.selector.LocalSelectorTokens.require;
import static selaras.client.selector.LocalSelectorValues.and;
import static selaras.client.selector.LocalSelectorValues.compare;
import static selaras.client.selector.LocalSelectorValues.compute;
import static selaras.client.selector.LocalSelectorValues.not;
import static selaras.client.selector.LocalSelectorValues.or;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.client.selector.LocalTerm.Kind;

/**
 * Parses a selector, with one method for each level of precedence. It refuses operands whose kind
 * is wrong whatever the properties are, as in {@code a > 'b'} or {@code TRUE = 0}.
 */
final class LocalSelectorParser {
  /** The maximum number of parentheses that are open at once. */
  private static final int MAX_DEPTH = 16;

  private static final Set<String> WORDS =
      Set.of("NULL", "NOT", "AND", "OR", "BETWEEN", "LIKE", "ESCAPE", "IN", "IS");
  private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

  private final LocalSelectorTokens tokens;
  private int depth;

  private LocalSelectorParser(String text) {
    this.tokens = new LocalSelectorTokens(text);
  }

  static LocalTerm parse(String text) {
    LocalSelectorParser parser = new LocalSelectorParser(text);
    LocalTerm whole = parser.disjunction();
    require(parser.tokens.peek().isEmpty(), parser.tokens.peek() + " follows its end");
    return condition(whole);
  }

  private static LocalTerm condition(LocalTerm term) {
    require(term.canBe(Kind.CONDITION), "a condition is missing");
    return term;
  }

  private static LocalTerm number(LocalTerm term, String operator) {
    require(term.canBe(Kind.NUMBER), operator + " takes only numbers");
    return term;
  }

  private static LocalTerm property(LocalTerm term, String operator) {
    require(term.kind() == Kind.PROPERTY, operator + " must follow the name of a property");
    return term;
  }

  private LocalTerm disjunction() {
    return joined(
        "OR",
        () -> joined("AND", this::negation, LocalSelectorValues::and),
        LocalSelectorValues::or);
  }

  private LocalTerm joined(String word, Supplier<LocalTerm> part, BinaryOperator<Object> operator) {
    LocalTerm all = part.get();
    while (tokens.takes(word)) {
      LocalTerm left = condition(all);
      LocalTerm right = condition(part.get());
      all = new LocalTerm(Kind.CONDITION, it -> operator.apply(left.of(it), right.of(it)));
    }
    return all;
  }

  private LocalTerm negation() {
    if (tokens.takes("NOT")) {
      LocalTerm negated = condition(negation());
      return new LocalTerm(Kind.CONDITION, it -> not(negated.of(it)));
    }
    return test(sum());
  }

  /** Reads a test of a value. Returns the value itself if none follows. */
  private LocalTerm test(LocalTerm value) {
    if (COMPARISONS.contains(tokens.peek())) {
      return comparison(value, tokens.take(), sum());
    }
    if (tokens.takes("IS")) {
      property(value, "IS");
      boolean isNegated = tokens.takes("NOT");
      tokens.expect("NULL");
      return new LocalTerm(Kind.CONDITION, it -> (value.of(it) == null) != isNegated);
    }
    boolean isNegated = tokens.takes("NOT");
    if (tokens.takes("BETWEEN")) {
      return between(number(value, "BETWEEN"), isNegated);
    } else if (tokens.takes("IN")) {
      return testOfText(property(value, "IN"), list()::contains, isNegated);
    } else if (tokens.takes("LIKE")) {
      return testOfText(property(value, "LIKE"), pattern(), isNegated);
    }
    require(!isNegated, "BETWEEN, IN or LIKE is missing");
    return value;
  }

  private static LocalTerm comparison(LocalTerm left, String operator, LocalTerm right) {
    if (operator.equals("=") || operator.equals("<>")) {
      require(left.canBe(right.kind()), operator + " compares values of unlike types");
    } else {
      number(left, operator);
      number(right, operator);
    }
    return new LocalTerm(Kind.CONDITION, it -> compare(left.of(it), operator, right.of(it)));
  }

  private LocalTerm between(LocalTerm value, boolean isNegated) {
    LocalTerm low = number(sum(), "BETWEEN");
    tokens.expect("AND");
    LocalTerm high = number(sum(), "BETWEEN");
    return new LocalTerm(
        Kind.CONDITION,
        it -> {
          Object tested = value.of(it);
          return isNegated
              ? or(compare(tested, "<", low.of(it)), compare(tested, ">", high.of(it)))
              : and(compare(tested, ">=", low.of(it)), compare(tested, "<=", high.of(it)));
        });
  }

  /** Returns a test that is false for a value that is no text, even if it is negated. */
  private static LocalTerm testOfText(
      LocalTerm property, Predicate<String> test, boolean isNegated) {
    return new LocalTerm(
        Kind.CONDITION,
        it -> {
          Object value = property.of(it);
          return value == null
              ? null
              : Boolean.valueOf(value instanceof String text && test.test(text) != isNegated);
        });
  }

  private Set<String> list() {
    Set<String> texts = new HashSet<>();
    tokens.expect("(");
    do {
      texts.add(tokens.takeText());
    } while (tokens.takes(","));
    tokens.expect(")");
    return texts;
  }

  private Predicate<String> pattern() {
    String pattern = tokens.takeText();
    if (!tokens.takes("ESCAPE")) {
      return LocalSelectorValues.like(pattern, "");
    }
    String escape = tokens.takeText();
    require(escape.codePoints().count() == 1, "ESCAPE takes one character");
    return LocalSelectorValues.like(pattern, escape);
  }

  private LocalTerm sum() {
    return calculation(Set.of("+", "-"), () -> calculation(Set.of("*", "/"), this::signed));
  }

  private LocalTerm calculation(Set<String> operators, Supplier<LocalTerm> part) {
    LocalTerm all = part.get();
    while (operators.contains(tokens.peek())) {
      String operator = tokens.take();
      LocalTerm left = number(all, operator);
      LocalTerm right = number(part.get(), operator);
      all = new LocalTerm(Kind.NUMBER, it -> compute(left.of(it), operator, right.of(it)));
    }
    return all;
  }

  private LocalTerm signed() {
    boolean isNegative = tokens.takes("-");
    if (tokens.hasNumberNext()) {
      return constant(Kind.NUMBER, tokens.takeNumber(isNegative));
    }
    if (isNegative || tokens.takes("+")) {
      LocalTerm value = number(signed(), "a sign");
      return new LocalTerm(Kind.NUMBER, it -> compute(isNegative ? -1 : 1, "*", value.of(it)));
    }
    return tokens.takes("(") ? inParentheses() : value();
  }

  private LocalTerm inParentheses() {
    require(++depth <= MAX_DEPTH, "it is nested deeper than " + MAX_DEPTH + " levels");
    LocalTerm inner = disjunction();
    tokens.expect(")");
    depth--;
    return inner;
  }

  private LocalTerm value() {
    String token = tokens.take();
    String word = LocalSelectorTokens.word(token);
    if (word.equals("TRUE") || word.equals("FALSE")) {
      return constant(Kind.CONDITION, Boolean.valueOf(word));
    }
    if (token.startsWith("'")) {
      return constant(Kind.TEXT, LocalSelectorTokens.unquoted(token));
    }
    boolean isQuoted = token.startsWith("\"");
    require(
        isQuoted
            || (Character.isJavaIdentifierStart(token.codePointAt(0)) && !WORDS.contains(word)),
        token + " is not expected");
    String name = isQuoted ? LocalSelectorTokens.unquoted(token) : token;
    return new LocalTerm(Kind.PROPERTY, it -> it.apply(name));
  }

  private static LocalTerm constant(Kind kind, Object value) {
    return new LocalTerm(kind, it -> value);
  }
}
