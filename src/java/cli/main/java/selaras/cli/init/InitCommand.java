package selaras.cli.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;

/** The command that prepares a new cluster. It calls no node. */
@Command(
    description = {
      "Writes a folder for each machine of a new cluster.",
      "Name three or five machines by their addresses or host names, without ports:",
      "  selaras init --nodes 10.0.0.11,10.0.0.12,10.0.0.13",
      "A folder has the settings, tokens and certificates of a node and its Redis, and a"
          + " script that installs them.",
      "For a trial without root, name one machine three or five times. Each node then takes the"
          + " next ports, and runs from its folder:",
      "  selaras init --nodes 127.0.0.1,127.0.0.1,127.0.0.1"
    })
public final class InitCommand implements Runnable {
  private final Terminal terminal;

  @Spec CommandSpec command;
  @Mixin final PortOptions ports = new PortOptions();

  @Option(
      names = "--out",
      paramLabel = "DIRECTORY",
      description = "The directory to create (${DEFAULT-VALUE}).")
  Path out = Path.of("selaras-cluster");

  @Option(
      names = "--redis",
      paramLabel = "URI",
      description = "An existing Redis to use, as redis://host:port or rediss://host:port.")
  String redis;

  @Option(
      names = "--redis-password-file",
      paramLabel = "FILE",
      description = "A file with the password of that Redis.")
  Path redisPasswordFile;

  @Option(
      names = "--from",
      paramLabel = "DIRECTORY",
      description =
          "Converts the directory of a cluster with sentinels, and keeps its secrets and settings.")
  Path from;

  public InitCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (from == null) {
      create();
    } else {
      convert();
    }
  }

  private void create() {
    // every command inherits this option
    List<Machine> machines = Machine.parseAll(command.findOption("--nodes").getValue());
    ports.check(machines);
    if (Machine.areOne(machines)) {
      Trial.checkDirectory(out);
    }
    ClusterFiles files = new ClusterFiles(machines, ports, redisSetup(machines));
    write(folder -> {
      terminal.progress("Creating the certificates");
      files.writeTo(folder);
    });
    reportFolders(machines);
    reportNextSteps(machines);
  }

  private void convert() {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (name.equals("--nodes") || name.startsWith("--redis") || name.endsWith("-port")) {
        throw CommandFailure.usage("--from keeps the machines and settings, so leave out " + name);
      }
    }
    SentinelCluster cluster = new SentinelCluster(from);
    write(cluster::convertTo);
    reportFolders(cluster.machines());
    terminal.note(
        "These folders are for new machines. To move those that run:"
            + " docs/reference/sentinels.md");
  }

  private void write(Consumer<PrivateFolder> writer) {
    PrivateFolder folder = PrivateFolder.create(out);
    try {
      writer.accept(folder);
    } catch (RuntimeException e) {
      folder.delete(); // so that the command can be repeated
      throw e;
    }
  }

  private RedisSetup redisSetup(List<Machine> machines) {
    if (redis != null) {
      return new ExistingRedis(
          redis, Optional.ofNullable(redisPasswordFile).map(InitCommand::read));
    }
    if (redisPasswordFile != null) {
      throw CommandFailure.usage("--redis-password-file belongs to --redis");
    }
    return new OwnRedis(ports.redis(machines));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw CommandFailure.ofFile(file, "read", e);
    }
  }

  private void reportFolders(List<Machine> machines) {
    for (Machine machine : machines) {
      String folder = out.resolve(machine.name()).toString();
      terminal.result(
          JsonFields.of("node_id", machine.name(), "host", machine.host(), "folder", folder),
          folder + " is for " + machine.host());
    }
  }

  private void reportNextSteps(List<Machine> machines) {
    if (ports.sentinel != null) {
      terminal.note("--sentinel-port has no effect: the nodes choose the Redis master.");
    }
    if (Machine.areOne(machines)) {
      Trial.steps(out, machines).forEach(terminal::note);
    } else {
      terminal.note(
          "Install Selaras%s on each machine, copy its folder there, and run install.sh in it as root."
              .formatted(redis == null ? " and Redis or Valkey" : ""));
    }
    terminal.note(
        "Applications need app.token and ca.crt from %s, and the nodes %s."
            .formatted(out, Machine.list(machines, it -> "https://" + it.at(ports.https))));
    terminal.note("Keep ca.key and operator.token secret.");
    if (redis != null) {
      terminal.note(
          "Messages are only as safe as your Redis: docs/reference/redis.md#managed-services");
    }
  }
}
