package selaras.cli.connection;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.client.exceptions.ProblemException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.NoAnswerException;

/** Turns the failure of a call into an exit status, and a message that says what to do. */
public final class Remedies {
  private Remedies() {}

  /** Returns empty for an exception that is a bug of this program. */
  public static Optional<CommandFailure> of(Throwable thrown) {
    return switch (thrown) {
      case CommandFailure failure -> Optional.of(failure);
      case CompletionException _ -> of(thrown.getCause());
      case ProblemException refusal ->
          Optional.of(
              ofProblem(
                  refusal.status(), JsonParser.parseString(refusal.json()).getAsJsonObject()));
      case NoAnswerException none -> {
        boolean changes = !none.getMessage().startsWith("GET ");
        yield Optional.of(unavailable(withoutCall(none), changes && none.mayHaveBeenApplied()));
      }
      case UnavailableException _ -> Optional.of(unavailable(withoutCall(thrown), false));
      case IllegalArgumentException _ -> Optional.of(CommandFailure.usage(thrown.getMessage()));
      case null, default -> Optional.empty();
    };
  }

  private static String withoutCall(Throwable failure) {
    return failure.getMessage().replaceFirst("^[A-Z]+ /\\S*: ", "");
  }

  /**
   * Returns the failure of a call that no node has served.
   *
   * @param perhapsDone whether the call may have changed something
   */
  public static CommandFailure unavailable(String cause, boolean perhapsDone) {
    String remedy = "Check --nodes or SELARAS_NODES, and see whether the nodes run.";
    if (cause.contains("PKIX") || cause.contains("subject alternative")) {
      remedy =
          "Use the host names in the nodes' certificates, and pass the CA certificate"
              + " with --authority.";
    } else if (cause.contains("503 ")) {
      remedy = "See what the cluster lacks with: selaras status";
    }
    return new CommandFailure(
        ExitStatus.UNAVAILABLE,
        "no node served the call (%s). %s%s"
            .formatted(
                cause.replaceAll("(\\w+\\.)+\\w+Exception: ", ""),
                perhapsDone ? "It may have taken effect. " : "",
                remedy));
  }

  /** Returns the failure that a problem document describes. */
  public static CommandFailure ofProblem(int status, JsonObject problem) {
    String text = JsonFields.text(problem, "title") + ": " + JsonFields.text(problem, "detail");
    if (JsonFields.text(problem, "title").equals("not held")) {
      return new CommandFailure(ExitStatus.NOT_FOUND, text);
    }
    return switch (status) {
      case 401 ->
          new CommandFailure(
              ExitStatus.NOT_ALLOWED,
              text + ". Give a valid token in SELARAS_TOKEN or with --token-file.");
      case 403 ->
          new CommandFailure(
              ExitStatus.NOT_ALLOWED,
              text
                  + (problem.has("right")
                      ? ". See what the token may do with: selaras token rights"
                      : ". See docs/operating/security.md#roles"));
      case 404 -> new CommandFailure(ExitStatus.NOT_FOUND, text);
      case 429 ->
          new CommandFailure(
              ExitStatus.FAILED,
              text + ". See docs/operating/troubleshooting.md#calls-answer-429",
              !problem.has("never_fits"));
      case 503 -> new CommandFailure(ExitStatus.UNAVAILABLE, status + " " + text);
      default -> new CommandFailure(text);
    };
  }
}
