package selaras.workers;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import selaras.languages.FaultyNetwork;
import selaras.testing.Credentials;
import selaras.testing.cluster.TestCluster;

/** Takes one worker through all scenarios, and keeps the outcome of each for the test report. */
final class ContractRun {
  private static final int LOG_CHARS = 3_000;

  private final String name;
  private final WorkerUnderTest worker;
  private final TestCluster cluster;
  private final JobQueue queue;
  private final List<DynamicTest> outcomes = new ArrayList<>();

  ContractRun(String name, WorkerUnderTest worker, TestCluster cluster) {
    this.name = name;
    this.worker = worker;
    this.cluster = cluster;
    String queueName = "contract-" + name + "-" + UUID.randomUUID().toString().substring(0, 8);
    this.queue = new JobQueue(cluster.api(WorkerContract.BOUND), queueName);
  }

  List<DynamicTest> run() {
    record("starts and stops", this::runScenarios);
    return outcomes;
  }

  private void runScenarios() throws Exception {
    try (var network = new FaultyNetwork(cluster, ServerSocketFactory.getDefault());
        worker) {
      queue.define(Map.of());
      worker.start(network.addresses("http"), credentials(), queue.name());
      var scenarios = new ArrayList<>(WorkerContract.scenarios());
      if (worker.isPool()) {
        scenarios.addAll(0, PoolContract.scenarios());
      }
      for (var scenario : scenarios) {
        record(scenario.getName(), () -> runScenario(scenario.getPayload(), network));
      }
    }
  }

  private Credentials credentials() throws Exception {
    return worker.isPool()
        ? cluster.admit("pool", "limited", PoolQueue.PERMISSION)
        : cluster.applicationCredentials();
  }

  private void runScenario(ThrowingConsumer<WorkerContract> scenario, FaultyNetwork network)
      throws Throwable {
    queue.define(Map.of());
    try (var handlers = new RemoteHandlers()) {
      scenario.accept(new WorkerContract(worker, queue, handlers, network));
    }
  }

  private void record(String scenario, Executable steps) {
    String title = name + ": " + scenario;
    try {
      steps.execute();
      outcomes.add(dynamicTest(title, () -> {}));
    } catch (Throwable failure) {
      String log = worker.log();
      String tail = log.substring(Math.max(0, log.length() - LOG_CHARS));
      Executable report =
          () -> {
            throw new AssertionError(title + ": " + failure + "\nIts log ends:\n" + tail, failure);
          };
      outcomes.add(dynamicTest(title, report));
    }
  }
}
