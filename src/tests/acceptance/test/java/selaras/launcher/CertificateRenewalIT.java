package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.TestCa;
import selaras.testing.TestCa.Issued;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.ServerProcess;

/**
 * Renews the certificates of three machines from {@code selaras init}, outlives the old ones, and
 * then replaces the CA. No call may fail meanwhile.
 *
 * <p>Open connections outlast their certificates, so each phase ends by forcing new ones. That
 * restarts the first node, but never the other two or any Redis. The first certificates live for
 * {@code -Dselaras.certificates.seconds}, within which the cluster has to start.
 */
@Tag("release")
@Tag("own-nodes")
final class CertificateRenewalIT {
  private static final List<String> HOSTS = List.of("127.0.0.11", "127.0.0.12", "127.0.0.13");
  private static final Duration FIRST_LIFETIME =
      Duration.ofSeconds(Integer.getInteger("selaras.certificates.seconds", 240));
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration YEAR = Duration.ofDays(365);

  private final int port = Ports.free(4);
  private final Path directory = Directories.fresh("certificates").toAbsolutePath();
  private final Path cluster = directory.resolve("cluster");
  private final List<TlsMachine> machines = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private volatile boolean isCalling = true;
  private CompletableFuture<Void> load;
  private TestCa oldCa;
  private TestCa newCa;

  @BeforeEach
  void install() throws Exception {
    assumeTrue(OS.LINUX.isCurrentOs(), "only Linux has several loopback addresses");
    InstalledMachine.assumeRedisIsInstalled();
    ProcessBuilder init =
        ServerProcess.nodeScript(
            "init",
            "--nodes=" + String.join(",", HOSTS),
            "--out=" + cluster,
            "--http-port=" + port,
            "--https-port=" + (port + 1),
            "--raft-port=" + (port + 2),
            "--redis-port=" + (port + 3));
    assertThat(Processes.output(init, PATIENCE)).contains("node-3 is for 127.0.0.13");
    Path bundleOfClients = cluster.resolve("ca.crt");
    oldCa =
        new TestCa(
            directory,
            new Issued(
                Files.readString(cluster.resolve("ca.key")), Files.readString(bundleOfClients)));
    newCa = TestCa.root(directory, Duration.ofHours(2));
    Files.writeString(bundleOfClients, oldCa.pem() + newCa.pem());
    for (int n = 1; n <= HOSTS.size(); n++) {
      var machine = new TlsMachine(cluster.resolve("node-" + n), HOSTS.get(n - 1), port);
      machine.renew(oldCa, TestCa.EC, FIRST_LIFETIME);
      machine.service.switchOn();
      machines.add(machine);
    }
  }

  @AfterEach
  void switchOff() {
    isCalling = false;
    machines.forEach(it -> it.service.switchOff());
  }

  @Test
  void certificatesAndCa_replacedUnderLoad_noCallFails() throws Exception {
    Instant expiry = Instant.now().plus(FIRST_LIFETIME);
    awaitAllMachines();
    List<ProcessHandle> lasting = new ArrayList<>();
    machines.forEach(it -> lasting.add(it.service.process("redis").orElseThrow()));
    machines.stream().skip(1).forEach(it -> lasting.add(it.service.process("node").orElseThrow()));
    try (Selaras client = Numbers.connect(HOSTS, port + 1, cluster)) {
      load = CompletableFuture.runAsync(() -> call(client), Thread.ofPlatform().daemon()::start);
      awaitProgress();

      renewAndOutlive(expiry);
      offerWrongCertificate();
      replaceCa();

      isCalling = false;
      assertThat(load).succeedsWithin(PATIENCE);
      Set<Integer> received = ConcurrentHashMap.newKeySet();
      client.listen("rounds", 8, Integer.class, received::add);
      Eventually.holds("all messages arrive", PATIENCE, () -> received.size() == rounds.get());
    }
    assertThat(lasting).allMatch(ProcessHandle::isAlive);
    System.out.println(rounds + " locks and messages, without a failed call");
  }

  private void renewAndOutlive(Instant expiry) throws Exception {
    for (TlsMachine machine : machines) {
      machine.renew(oldCa, TestCa.EC, YEAR);
    }
    machines.forEach(TlsMachine::awaitRenewal);
    Pause.of(Duration.between(Instant.now(), expiry.plusSeconds(1)));
    forceNewConnections();
    assertThat(doctor()).contains("No certificate is about to expire");
  }

  private void offerWrongCertificate() throws Exception {
    TlsMachine machine = machines.getLast();
    newCa.issue(TestCa.EC, HOSTS.getLast(), YEAR).writeTo(machine.folder);
    machine.awaitMetric("reload_failed{key=\"raft.tls.certificate\"}", it -> it == 1);
    assertThat(doctor()).contains("At node-3, changed files are not in use");
    assertThat(machine.outdatedPorts()).isEmpty();
    machine.renew(oldCa, TestCa.EC, YEAR);
    machine.awaitRenewal();
    machine.awaitMetric("reload_failed{key=\"raft.tls.certificate\"}", it -> it == 0);
  }

  private void replaceCa() throws Exception {
    for (TlsMachine machine : machines) {
      machine.trust(oldCa.pem() + newCa.pem());
    }
    for (TlsMachine machine : machines) {
      machine.renew(newCa, TestCa.RSA, YEAR);
      machine.awaitRenewal();
      forceNewRedisConnections();
    }
    assertThat(doctor()).contains("At node-3, raft.tls.authority expires within a day");
    for (TlsMachine machine : machines) {
      machine.trust(newCa.pem());
      machine.awaitMetric("remaining_seconds{key=\"raft.tls.authority\"}", it -> it < 7200);
    }
    forceNewConnections();
    assertThat(machines).flatMap(TlsMachine::outdatedPorts).isEmpty();
  }

  private void forceNewConnections() throws Exception {
    InstalledMachine first = machines.getFirst().service;
    ProcessHandle node = first.process("node").orElseThrow();
    node.destroy();
    assertThat(node.onExit()).succeedsWithin(PATIENCE);
    awaitAllMachines();
    forceNewRedisConnections();
  }

  private void forceNewRedisConnections() {
    machines.forEach(TlsMachine::closeRedisConnections);
    TlsMachine.await(
        "both replicas are back",
        () -> machines.stream().filter(TlsMachine::isReplicating).count() == 2);
    awaitProgress();
  }

  private void awaitAllMachines() throws Exception {
    assertThat(selaras("wait-ready", "--timeout=3m")).contains("all nodes are ready");
  }

  /** By default, it would leave out a node that responds a little later than the others. */
  private String doctor() throws Exception {
    return selaras("doctor", "--timeout=1m");
  }

  private String selaras(String... arguments) throws Exception {
    ProcessBuilder command = machines.getLast().service.selaras(arguments);
    command.environment().put("SELARAS_TOKEN_FILE", "" + cluster.resolve("operator.token"));
    return Processes.output(command, PATIENCE.multipliedBy(2)).replaceAll("\\s+", " ");
  }

  private void call(Selaras client) {
    while (isCalling) {
      try (HeldLock lock = client.lock("rounds", Duration.ofSeconds(30))) {
        assertThat(lock.isHeld()).isTrue();
        client.send("rounds", rounds.get());
      }
      rounds.incrementAndGet();
      Pause.of(Duration.ofMillis(200));
    }
  }

  private void awaitProgress() {
    int goal = rounds.get() + 5;
    TlsMachine.await("calls succeed", () -> rounds.get() >= goal || load.isDone());
    assertThat(load).isNotDone();
  }
}
