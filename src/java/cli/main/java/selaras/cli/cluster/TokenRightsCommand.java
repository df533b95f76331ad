package selaras.cli.cluster;

import static java.util.stream.Collectors.joining;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.access.rules.NameKind;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.Target;

/** The command that asks a node what a principal may do. */
@Command(description = "Shows a principal's permissions and the rules that grant them.")
public final class TokenRightsCommand implements Runnable {
  private static final Map<String, String> ROLES =
      Map.of(
          "none", "has no token at this node, and may do nothing",
          "limited", "is limited, and may do only what these lines say:",
          "reader", "has the role reader, and may look at all names",
          "client", "has the role client, and may look at, send to, consume and use all names",
          "operator", "has the role operator, and may do everything");

  private final Terminal terminal;
  private final ClusterCalls cluster;

  @Parameters(
      arity = "0..1",
      paramLabel = "PRINCIPAL",
      description = "Defaults to your own principal. Only operators may specify one.")
  private String principal;

  @Option(names = "--group", paramLabel = "GROUP", description = "A group in its JWT.")
  private List<String> groups = List.of();

  @ArgGroup private AskedName asked;

  /** The one name about which the command asks. */
  static final class AskedName {
    @Option(
        names = "--queue",
        paramLabel = "NAME",
        description = "Shows permissions for this queue.")
    String queue;

    @Option(
        names = "--topic",
        paramLabel = "NAME",
        description = "Shows permissions for this topic.")
    String topic;

    @Option(
        names = "--schedule",
        paramLabel = "NAME",
        description = "Shows permissions for this schedule.")
    String schedule;

    @Option(names = "--lock", paramLabel = "NAME", description = "Shows permissions for this lock.")
    String lock;

    @Option(
        names = "--key",
        paramLabel = "NAME",
        description = "Shows permissions for this cache key.")
    String key;

    Target addTo(Target path) {
      for (NameKind kind : NameKind.values()) {
        if (of(kind) != null) {
          return path.with("kind", kind.word()).with("name", of(kind));
        }
      }
      return path;
    }

    private String of(NameKind kind) {
      return switch (kind) {
        case QUEUE -> queue;
        case TOPIC -> topic;
        case SCHEDULE -> schedule;
        case LOCK -> lock;
        case CACHE_KEY -> key;
      };
    }
  }

  public TokenRightsCommand(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public void run() {
    Target path =
        Target.of("/access")
            .with("principal", principal)
            .with("groups", groups.isEmpty() ? null : String.join(",", groups));
    JsonObject answer =
        cluster
            .find(asked == null ? path : asked.addTo(path))
            .orElseThrow(() ->
                new CommandFailure(
                    "this node is older than 0.7, and does not support permissions"));
    if (answer.has("outdated")) {
      terminal.warning("the node cannot read its token file, and uses an earlier one; see its log");
    }
    if (terminal.isJson()) {
      terminal.line(answer.toString());
    } else if (answer.has("refusal")) {
      terminal.line("Every call is refused: " + JsonFields.text(answer, "refusal"));
    } else if (asked == null) {
      writeRules(answer);
    } else {
      writeRights(answer);
    }
  }

  private void writeRules(JsonObject answer) {
    String name = answer.has("principal") ? JsonFields.text(answer, "principal") : "Every caller";
    String role = JsonFields.text(answer, "role");
    List<JsonObject> rules = JsonFields.objects(answer, "rules");
    if (rules.isEmpty() && role.equals("limited")) {
      terminal.line(name + " is limited, and no line gives it a permission");
    } else if (role.equals("none") && !groups.isEmpty()) {
      terminal.line(name + " gets neither a role nor permissions from these groups");
    } else {
      terminal.line(name + " " + ROLES.getOrDefault(role, "has the role " + role));
    }
    if (!rules.isEmpty()) {
      new TextTable(terminal).column("RULE", "rule").column("SOURCE", "source").write(rules);
    }
  }

  private void writeRights(JsonObject answer) {
    String role = JsonFields.text(answer, "role");
    new TextTable(terminal)
        .column("RIGHT", "right")
        .column("ALLOWED", right -> isAllowed(right) ? "yes" : "no")
        .column("WHY", right -> role.equals("limited") ? reason(right) : "its role is " + role)
        .write(JsonFields.objects(answer, "rights"));
  }

  private static boolean isAllowed(JsonObject right) {
    return right.get("allowed").getAsBoolean();
  }

  private static String reason(JsonObject right) {
    String lines =
        JsonFields.objects(right, "rules").stream()
            .map(it -> JsonFields.text(it, "rule") + " (" + JsonFields.text(it, "source") + ")")
            .collect(joining("; "));
    return Optional.of(lines)
        .filter(text -> !text.isEmpty())
        .orElse(isAllowed(right) ? "it is a temporary" : "no line gives it");
  }
}
