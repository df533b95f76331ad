package selaras.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.LocalSettings;
import selaras.cli.terminal.CommandFailure;

/** The command that checks settings. The node's own classes do that, so it has no rules. */
@Command(description = "Validates a node's settings.", synopsisSubcommandLabel = "COMMAND")
public final class ConfigCommands {
  private final LocalSettings local;

  public ConfigCommands(LocalSettings local) {
    this.local = local;
  }

  @Command(
      description = "Validates the settings and the files they refer to, without starting a node.")
  int check(
      @Parameters(
              arity = "0..1",
              paramLabel = "FILE",
              description = "By default, the node's selaras.conf.")
          Path file)
      throws IOException, InterruptedException {
    String script =
        local
            .script()
            .orElseThrow(() ->
                CommandFailure.usage(
                    "this needs the files of a node; run bin/selaras of a release"));
    ProcessBuilder check = new ProcessBuilder("bash", script, "check").inheritIO();
    if (file != null) {
      check.environment().put("SELARAS_CONF", file.toString());
    }
    return check.start().waitFor();
  }
}
