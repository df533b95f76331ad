package selaras.access;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import selaras.access.rules.Rule;
import selaras.access.rules.RuleParser;

/**
 * Tokens that an operator has created. Only their SHA-256 digests are stored, one on each line:
 * {@code name role sha256}. Several tokens may have the same name. Empty lines and lines that begin
 * with {@code #} are ignored, as is a comment at the end of a line. Tokens are random, so they need
 * no slow hash as passwords do.
 *
 * <p>Other lines are {@linkplain RuleParser rules}. Their principals must have the role {@code
 * limited}, so a rule that is mistyped or removed takes rights away and never gives any.
 *
 * <p>Immutable. Digests are compared instead of tokens, so the duration of a check reveals nothing
 * about a token.
 */
public final class StaticTokens implements Tokens {
  private static final Pattern LINE =
      Pattern.compile("(\\S+)\\s+(limited|reader|client|operator)\\s+([0-9a-fA-F]{64})(\\s+#.*)?");

  private static final System.Logger LOG = System.getLogger(StaticTokens.class.getName());

  private final Map<String, Proof> proofs = new HashMap<>();
  private final Map<String, Role> roles = new HashMap<>();
  private final List<Rule> rules = new ArrayList<>();
  private final RuleBook book;
  private final String digestOfAll;

  /**
   * Reads the tokens. An invalid line throws an exception whose message has the line number, but
   * not the text.
   *
   * @param where the source of the lines, for the message
   */
  public StaticTokens(String where, Collection<String> lines) {
    int number = 0;
    for (String line : lines) {
      number++;
      String text = line.strip();
      if (!text.isEmpty() && !text.startsWith("#")) {
        add(where + ", line " + number, text);
      }
    }
    rules.stream().filter(rule -> !rule.isOfGroup()).forEach(this::checkPrincipal);
    book = new RuleBook(rules, roles);
    Stream<String> tokens =
        proofs.values().stream()
            .map(it ->
                it.caller().owner().principal() + " " + it.caller().role().word() + " " + it.id());
    digestOfAll = Sha256.ofSet(Stream.concat(tokens, rules.stream().map(Rule::text)));
  }

  /**
   * A missing token is no error, since the removal of a principal's last one has to take effect.
   */
  private void checkPrincipal(Rule rule) {
    Role role = roles.get(rule.subject());
    if (role == null) {
      LOG.log(
          Level.WARNING, "{0}: the principal of these permissions has no token here", rule.place());
    } else if (role != Role.LIMITED) {
      throw new IllegalArgumentException(
          "%s: %s has permissions, so each of its tokens must have the role limited, and not %s"
              .formatted(rule.place(), rule.subject(), role.word()));
    }
  }

  private void add(String where, String line) {
    Matcher parts = LINE.matcher(line);
    if (parts.matches()) {
      addToken(where, parts);
    } else {
      rules.add(RuleParser.parse(where, line).orElseThrow(() -> neither(where)));
    }
  }

  private static IllegalArgumentException neither(String where) {
    return new IllegalArgumentException(
        where
            + ": must be a name, limited, reader, client or operator, and 64 hexadecimal"
            + " digits; or permissions, such as: billing may send to queue mails");
  }

  private void addToken(String where, Matcher parts) {
    Caller caller = new Caller(parts.group(1), Role.of(parts.group(2)).orElseThrow());
    String digest = parts.group(3).toLowerCase(Locale.ROOT);
    if (proofs.put(digest, new Proof(digest, caller, Long.MAX_VALUE)) != null) {
      throw new IllegalArgumentException(where + ": duplicate token");
    }
    roles.merge(parts.group(1), caller.role(), (one, other) -> one.includes(other) ? one : other);
  }

  @Override
  public RuleBook rules() {
    return book;
  }

  @Override
  public String digest() {
    return digestOfAll;
  }

  @Override
  public boolean lists(String id) {
    return proofs.containsKey(id);
  }

  @Override
  public List<String> idsOf(String principal) {
    return proofs.values().stream()
        .filter(it -> it.caller().owner().principal().equals(principal))
        .map(Proof::id)
        .toList();
  }

  /** Returns whether there is neither a token nor a rule. */
  public boolean isEmpty() {
    return proofs.isEmpty() && rules.isEmpty();
  }

  @Override
  public Optional<Proof> find(String token) {
    return Optional.ofNullable(proofs.get(Sha256.of(token)));
  }
}
