package selaras.workers;

import java.util.List;
import java.util.Optional;
import selaras.languages.Packages;

/** A Python or Node.js worker, which prints each change of its health. */
final class ScriptWorker extends WorkerProgram {
  private final List<String> command;

  ScriptWorker(String... command) {
    this.command = List.of(command);
  }

  @Override
  ProcessBuilder program(String queue) {
    var program = new ProcessBuilder(command).directory(Packages.place().toFile());
    program.environment().put("POOL", isPool() ? PoolQueue.jsonBeside(queue) : "{}");
    return program;
  }

  @Override
  public boolean isPool() {
    return command.contains("pool");
  }

  @Override
  public Optional<Boolean> isHealthy() {
    String log = log();
    return Optional.of(log.lastIndexOf("health: up") > log.lastIndexOf("health: down"));
  }
}
