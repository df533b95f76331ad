package selaras.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.access.rules.RuleParser;
import selaras.cli.connection.LocalSettings;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextFiles;

/** The command that creates a token. It calls no node. */
@Command(
    description = "Creates and revokes tokens, and shows their permissions.",
    synopsisSubcommandLabel = "COMMAND")
public final class TokenCommands {
  private static final String LIMITED = "limited";
  private static final int MAX_FILE_BYTES = 64 << 20;

  private final Terminal terminal;
  private final LocalSettings local;

  enum TokenRole {
    LIMITED,
    READER,
    CLIENT,
    OPERATOR
  }

  public TokenCommands(Terminal terminal, LocalSettings local) {
    this.terminal = terminal;
    this.local = local;
  }

  @Command(description = "Prints a new token, and adds its digest to the token file.")
  void create(
      @Parameters(
              paramLabel = "NAME",
              description = "The application or person that the token is for.")
          String name,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              description = "reader, client or operator for all names; with --may, it is limited.")
          TokenRole role,
      @Option(
              names = "--may",
              paramLabel = "RIGHTS",
              description = "A permission rule, such as 'send to queue mails'. Can be repeated.")
          List<String> rights,
      @Option(
              names = "--file",
              paramLabel = "FILE",
              description = "The token file; by default, that of the node on this machine.")
          Path given) {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
      throw CommandFailure.usage("a name has up to 64 letters, digits, dots, dashes, _ and @");
    }
    Path file =
        Optional.ofNullable(given)
            .or(local::digestsFile)
            .orElseThrow(() ->
                CommandFailure.usage(
                    "no node on this machine has a security.tokens.file; name one with --file"));
    List<String> rules =
        rights == null ? List.of() : rights.stream().map(it -> rule(name, it)).toList();
    String word = roleOf(role, rules);
    List<String> present =
        Files.exists(file)
            ? TextFiles.read(file, MAX_FILE_BYTES).lines().map(String::strip).toList()
            : List.of();
    requireOneKind(name, word, present, file);
    String token = Secrets.random();
    String line = name + " " + word + " " + Secrets.digest(token);
    Stream<String> newRules = rules.stream().distinct().filter(it -> !present.contains(it));
    List<String> added = Stream.concat(Stream.of(line), newRules).toList();
    append(file, String.join("\n", added));
    terminal.result(JsonFields.of("name", name, "role", word, "token", token, "line", line), token);
    terminal.note(
        "Added "
            + name
            + " to "
            + file
            + ". Every node needs this file. The token is not shown again.");
    if (word.equals(LIMITED)) {
      terminal.note("All tokens of " + name + " share its permissions. Its lines are now:");
      Stream.concat(present.stream(), added.stream())
          .filter(it -> isLineOf(name, "limited|may", it))
          .forEach(it -> terminal.note("  " + it));
    }
  }

  private static boolean isLineOf(String name, String secondWords, String line) {
    return line.matches("\"?" + Pattern.quote(name) + "\"?\\s+(" + secondWords + ")\\s.*");
  }

  private static String rule(String name, String rights) {
    String line = name + " may " + rights.strip();
    try {
      return RuleParser.parse("--may " + rights, line).orElseThrow().text();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }

  private static String roleOf(TokenRole role, List<String> rules) {
    if (role == null && rules.isEmpty()) {
      throw CommandFailure.usage(
          "give a role for all names with --role, or permissions with --may");
    } else if (role != null && role != TokenRole.LIMITED && !rules.isEmpty()) {
      throw CommandFailure.usage(
          "a token has a --role for all names or permissions by --may, not both");
    }
    return role == null ? LIMITED : role.name().toLowerCase(Locale.ROOT);
  }

  /** The nodes would refuse the whole file if a principal with rights had a role for all names. */
  private static void requireOneKind(String name, String role, List<String> lines, Path file) {
    boolean isLimited = role.equals(LIMITED);
    String otherKind = isLimited ? "reader|client|operator" : "limited|may";
    for (int i = 0; i < lines.size(); i++) {
      if (isLineOf(name, otherKind, lines.get(i))) {
        String remedy =
            isLimited
                ? "has a role for all names; remove its tokens at every node first"
                : "is limited; remove its lines first";
        throw new CommandFailure(
            "%s, line %d: %s %s. Or choose another name".formatted(file, i + 1, name, remedy));
      }
    }
  }

  private static void append(Path file, String lines) {
    try {
      byte[] old = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
      String start = old.length == 0 || old[old.length - 1] == '\n' ? "" : "\n";
      Files.writeString(
          file, start + lines + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw CommandFailure.ofFile(file, "write", e);
    }
  }
}
