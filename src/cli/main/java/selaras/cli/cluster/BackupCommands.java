package selaras.cli.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ConnectionOptions;
import selaras.cli.connection.NodeCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Terminal;

/**
 * The commands that save the locks and prepare their restore. A file appears whole or not at all.
 */
@Command(
    description = "Saves, verifies and restores backups of the locks.",
    synopsisSubcommandLabel = "COMMAND")
public final class BackupCommands {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Terminal terminal;
  private final ConnectionOptions connection;

  public BackupCommands(Terminal terminal, ConnectionOptions connection) {
    this.terminal = terminal;
    this.connection = connection;
  }

  @Command(description = "Saves all locks and sessions. Queues and cached values are in Redis.")
  void save(@Parameters(paramLabel = "FILE") Path file) {
    NodeCalls calls = new NodeCalls(connection, connection.timeoutOr(TIMEOUT));
    String failure = "";
    for (URI node : connection.nodes()) {
      terminal.progress("saving from " + node + "...");
      try (InputStream backup = calls.download(node, "/cluster/backup")) {
        report(file, write(file, "", backup, "the backup from " + node));
        return;
      } catch (IOException e) {
        failure = node + ": " + e.getMessage();
      }
    }
    throw Remedies.unavailable(failure, false);
  }

  @Command(description = "Checks that a backup is complete and undamaged. It needs no cluster.")
  void verify(@Parameters(paramLabel = "FILE") Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      report(file, BackupFormat.copy(in, OutputStream.nullOutputStream(), file.toString()));
    } catch (IOException e) {
      throw CommandFailure.ofFile(file, "read", e);
    }
  }

  @Command(
      description = "Makes the file from which stopped nodes begin a new cluster with a backup.")
  void restore(
      @Parameters(paramLabel = "FILE", description = "The backup.") Path file,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "FILE",
              description = "The restore file to write.")
          Path to) {
    try (InputStream in = Files.newInputStream(file)) {
      if (Files.exists(to) && Files.isSameFile(file, to)) {
        throw CommandFailure.usage("--to must not be the backup itself");
      }
      JsonObject facts =
          write(
              to, "selaras-restore " + Instant.now().getEpochSecond() + "\n", in, file.toString());
      facts.addProperty("file", to.toString());
      terminal.result(
          facts,
          "wrote "
              + to
              + ". Within an hour, start all nodes with this same file as raft.restore.file and with an empty raft.dir.");
    } catch (IOException e) {
      throw CommandFailure.ofFile(file, "read", e);
    }
  }

  private void report(Path file, JsonObject facts) {
    facts.addProperty("file", file.toString());
    terminal.result(
        facts,
        "%s is a complete backup: term %s, index %s, %s bytes"
            .formatted(file, facts.get("term"), facts.get("index"), facts.get("bytes")));
  }

  /**
   * Copies a backup into a file that only its owner can read, since it has the ids of all locks.
   *
   * @throws IOException if the backup cannot be read
   */
  private static JsonObject write(Path file, String firstLine, InputStream backup, String source)
      throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw CommandFailure.usage(file + " is not a regular file");
    }
    try (AtomicFile out = new AtomicFile(file)) {
      out.write(firstLine.getBytes(US_ASCII));
      JsonObject facts = BackupFormat.copy(backup, out, source);
      out.complete();
      return facts;
    }
  }
}
