package selaras.acceptance.ledger;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.DiskFiller;
import selaras.testing.http.Api;

/** Three machines. The test learns their roles from the servers themselves. */
final class Cluster implements AutoCloseable {
  static final int SIZE = 3;

  /** Longer than a node may take to answer that it has no master. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(4);

  private static final Duration START_PATIENCE = Duration.ofMinutes(3);
  private static final Duration RECOVERY_PATIENCE = Duration.ofSeconds(60);

  /** Who does what, at a time when every process works. */
  record Roles(Machine master, List<Machine> replicas, Machine leader, long epoch) {}

  private final Network network;
  private final List<Machine> machines;
  private final Api api;
  private final DiskFiller disk;
  private final Thread cleaner = new Thread(this::remove);
  private boolean isRemoved;

  /** Starts nothing yet. The cluster closes the network when it is closed itself. */
  Cluster(Network network, Path home) {
    this.network = network;
    machines =
        IntStream.rangeClosed(1, SIZE)
            .mapToObj(number -> new Machine(number, network, home.resolve("machine-" + number)))
            .toList();
    api = new Api(node -> machines.get(node - 1).httpAddress(), CALL_TIMEOUT);
    disk = new DiskFiller(home);
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  /** Lets the nodes keep only about six messages of a queue in Redis, from their next start on. */
  void pageAllButAFew() {
    for (Machine machine : machines) {
      machine.set(Map.of("PAGES_BUDGET_BYTES", "1024"));
      machine.set(disk.settingFor(gigabytesForPages(machine.number())));
    }
  }

  /** The machines share a disk. Each has more room than the one before, so it is full later. */
  private static int gigabytesForPages(int machine) {
    return 1 + machine;
  }

  /** Leaves no room for pages on the first machines. */
  void fillPageDisks(int count) {
    disk.fill(gigabytesForPages(count));
  }

  void freePageDisks() {
    disk.free();
  }

  Api api() {
    return api;
  }

  Network network() {
    return network;
  }

  List<Machine> machines() {
    return machines;
  }

  /** Starts every process that does not run, and waits until all have their roles. */
  Roles restore() {
    startAll();
    Eventually.holds("all nodes run", START_PATIENCE, () -> allAnswer("/health/live"));
    Eventually.holds("all nodes are ready", RECOVERY_PATIENCE, () -> allAnswer("/health/ready"));
    return Eventually.found("both replicas have the master's data", RECOVERY_PATIENCE, this::roles);
  }

  /** The test's thread goes on while an interrupted JVM removes the cluster. */
  private synchronized void startAll() {
    if (isRemoved) {
      throw new IllegalStateException("the cluster was removed");
    }
    String members = machines.stream().map(Machine::member).collect(Collectors.joining(","));
    machines.forEach(machine -> machine.start(members));
  }

  private boolean allAnswer(String path) {
    return machines.stream().allMatch(machine -> api.get(machine.number(), path).status() == 200);
  }

  private Optional<Roles> roles() {
    Machine master = first(machine -> machine.redis().info().get("role").equals("master"));
    long epoch = master.redis().epoch();
    List<Machine> replicas = machines.stream().filter(it -> isFilled(it, master, epoch)).toList();
    return Optional.of(new Roles(master, replicas, leader(), epoch))
        .filter(roles -> replicas.size() == SIZE - 1);
  }

  private Machine leader() {
    return first(it -> api.get(it.number(), "/role").string("role").equals("leader"));
  }

  void makeLeader(Machine machine) {
    String successor = "{\"node_id\":\"node-%d\"}".formatted(machine.number());
    Eventually.holds(
        machine + " leads",
        () ->
            api.post(leader().number(), "/cluster/leader", successor).status() == 200
                && leader() == machine);
  }

  /** Leaves the election a choice between this machine and one that has missed some writes. */
  void makeMaster(Machine machine) {
    Eventually.holds(
        machine + " has the master",
        RECOVERY_PATIENCE.multipliedBy(3),
        () -> {
          Machine master = restore().master();
          if (master != machine) {
            RedisServer behind = first(it -> it != machine && it != master).redis();
            behind.kill();
            Pause.millis(1_000);
            master.redis().kill();
            behind.start();
            Eventually.holds(
                "a new master serves",
                RECOVERY_PATIENCE,
                () -> api.get(machine.number(), "/queues").status() == 200);
          }
          return master == machine;
        });
  }

  private Machine first(Predicate<Machine> condition) {
    return machines.stream().filter(condition).findFirst().orElseThrow();
  }

  private static boolean isFilled(Machine replica, Machine master, long epoch) {
    Map<String, String> info = replica.redis().info();
    return "up".equals(info.get("master_link_status"))
        && info.get("master_port").equals("" + master.redis().port())
        && info.get("aof_enabled").equals("1")
        && info.get("aof_rewrite_in_progress").equals("0")
        && info.get("aof_rewrite_scheduled").equals("0")
        && replica.redis().epoch() == epoch;
  }

  private synchronized void remove() {
    isRemoved = true;
    machines.forEach(Machine::kill);
    freePageDisks();
    network.close();
  }

  /** Kills all processes, and keeps their files. */
  @Override
  public void close() {
    remove();
    Runtime.getRuntime().removeShutdownHook(cleaner);
  }
}
