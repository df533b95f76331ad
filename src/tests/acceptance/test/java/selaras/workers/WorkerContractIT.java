package selaras.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import selaras.testing.cluster.TestCluster;

/**
 * Runs the contract against all workers concurrently, because its scenarios mostly wait. {@code
 * -Dselaras.workers=python,node} selects some.
 */
@Tag("faults")
final class WorkerContractIT {
  private static Map<String, Supplier<WorkerUnderTest>> workers() {
    Map<String, Supplier<WorkerUnderTest>> all = new LinkedHashMap<>();
    all.put("python", () -> new ScriptWorker("python3", "worker.py", "threads"));
    all.put("asyncio", () -> new ScriptWorker("python3", "worker.py", "asyncio"));
    all.put("node", () -> new ScriptWorker("node", "worker.mjs"));
    all.put("cli", CommandLineWorker::new);
    all.put("java", () -> new JavaWorker(false));
    all.put("jms", JmsWorker::new);
    all.put("spring", () -> new SpringWorker(SpringWorker.Blocking.class));
    all.put("spring-async", () -> new SpringWorker(SpringWorker.Asynchronous.class));
    all.put("spring-jms", () -> new SpringWorker(SpringWorker.Jms.class));
    all.put("bean", BeanWorker::new);
    all.put("python-pool", () -> new ScriptWorker("python3", "worker.py", "threads", "pool"));
    all.put("asyncio-pool", () -> new ScriptWorker("python3", "worker.py", "asyncio", "pool"));
    all.put("node-pool", () -> new ScriptWorker("node", "worker.mjs", "pool"));
    all.put("java-pool", () -> new JavaWorker(true));
    all.put("spring-pool", () -> new SpringWorker(SpringWorker.Pooled.class));
    return all;
  }

  @TestFactory
  List<DynamicTest> everyWorker_keepsTheContract() {
    var all = workers();
    String chosen = System.getProperty("selaras.workers", String.join(",", all.keySet()));
    List<String> names = List.of(chosen.split(","));
    assertThat(names).isSubsetOf(all.keySet());
    TestCluster cluster = TestCluster.shared();
    try (var threads = Executors.newCachedThreadPool()) {
      List<CompletableFuture<List<DynamicTest>>> runs =
          names.stream()
              .map(name -> new ContractRun(name, all.get(name).get(), cluster))
              .map(run -> CompletableFuture.supplyAsync(run::run, threads))
              .toList();
      return runs.stream().flatMap(run -> run.join().stream()).toList();
    }
  }
}
