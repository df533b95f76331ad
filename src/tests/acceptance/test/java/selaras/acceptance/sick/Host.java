package selaras.acceptance.sick;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.acceptance.ledger.Commands;
import selaras.testing.Eventually;
import selaras.testing.cluster.Hardware;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.UnpackedRelease;

/** An installed machine with its own disk and clock. Its processes form one process group. */
final class Host implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final int number;
  private final Hardware hardware;
  private final LoopDisk disk;
  private final InstalledMachine machine;
  private final DiskHistory history;
  private boolean isClosed;

  Host(int number, Path folder, UnpackedRelease release) throws IOException {
    this.number = number;
    Files.writeString(folder.resolve("redis.conf"), "maxmemory 256mb\n");
    hardware = new Hardware(folder);
    disk = new LoopDisk(folder);
    history = new DiskHistory(disk.root());
    machine = new InstalledMachine(folder, it -> inOwnGroup(hardware.attach(release.selaras(it))));
  }

  /** Not {@code setsid}: Linux shares the CPU by session, so other tests would starve. */
  private static ProcessBuilder inOwnGroup(ProcessBuilder program) {
    program.command().addAll(0, List.of("perl", "-e", "setpgrp; exec @ARGV"));
    return program;
  }

  int number() {
    return number;
  }

  Hardware hardware() {
    return hardware;
  }

  LoopDisk disk() {
    return disk;
  }

  DiskHistory history() {
    return history;
  }

  /** Reads all files of Raft and Redis. */
  List<StoredFile> logs() throws IOException {
    return Stream.concat(history.scan(Area.RAFT).stream(), history.scan(Area.REDIS).stream())
        .toList();
  }

  /** Returns what its Redis has appended to its files, whether that is synced or not. */
  String redisCommands() throws IOException {
    return history.scan(Area.REDIS).stream()
        .filter(file -> file.path().toString().endsWith(".incr.aof"))
        .max(Comparator.comparingLong(file -> file.path().toFile().lastModified()))
        .map(file -> new String(file.bytes(), StandardCharsets.ISO_8859_1))
        .orElse("");
  }

  synchronized void switchOn() throws IOException {
    if (isClosed) {
      throw new IllegalStateException(this + " was removed");
    }
    machine.switchOn();
  }

  /** Suspends all processes of these machines at the same moment. */
  static void freeze(List<Host> hosts) {
    signal("STOP", hosts.stream().map(host -> -host.supervisor()).toList());
  }

  /** Resumes all processes. The supervisor then restarts those that have ended. */
  void resume() {
    signal("CONT", List.of(-supervisor()));
  }

  /**
   * Kills {@code node} or {@code redis} with its children, and keeps it down until {@link #resume}.
   */
  void holdDown(String program) {
    ProcessHandle process =
        Eventually.found(program + " runs on " + this, PATIENCE, () -> machine.process(program));
    signal("STOP", List.of(supervisor()));
    List<ProcessHandle> family = Stream.concat(Stream.of(process), process.descendants()).toList();
    family.forEach(ProcessHandle::destroyForcibly);
    // a zombie counts as alive, but has no command
    Eventually.holds(
        program + " has ended",
        PATIENCE,
        () -> family.stream().allMatch(it -> it.info().command().isEmpty()));
  }

  /** Leaves the machine switched off, with only what had reached its disk. */
  synchronized void cutPower() {
    freeze(List.of(this));
    disk.cutPower();
    kill();
    hardware.restoreSyncs();
    disk.remount();
  }

  private void kill() {
    signal("KILL", List.of(-supervisor()));
    machine.switchOff();
  }

  private long supervisor() {
    return machine
        .supervisor()
        .orElseThrow(() -> new AssertionError("the service of " + this + " has ended"))
        .pid();
  }

  /** A negative target is a process group. */
  private static void signal(String name, List<Long> targets) {
    String ids = targets.stream().map(String::valueOf).collect(Collectors.joining(" "));
    Commands.run(List.of("bash", "-c", "kill -" + name + " -- " + ids));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (machine.supervisor().isPresent()) {
      kill();
    }
    disk.close();
  }

  @Override
  public String toString() {
    return "node-" + number;
  }
}
