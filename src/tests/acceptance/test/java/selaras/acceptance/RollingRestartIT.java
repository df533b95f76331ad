package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Following;

/** Tests a rolling restart of all nodes while clients work and wait. */
@Tag("release")
class RollingRestartIT {
  private static final Duration GRANT = Duration.ofSeconds(30);

  /** A wait that is longer than the restart of all three nodes, even on a slow machine. */
  private static final Duration WAIT = Duration.ofMinutes(10);

  private final ScriptedCluster cluster = ScriptedCluster.shared();
  private final Api api = cluster.api();
  private final Calls calls = new Calls(api);
  private final Retries retries = new Retries();
  private final Traffic traffic = new Traffic(api, retries);

  /**
   * The retries of the calls that wait during the whole restart. Each node that stops makes the
   * client send them again to another node.
   */
  private final Retries waiterRetries = new Retries();

  @Test
  void rollingRestart_underLoad_costsACallOneRetryAtMost() throws Exception {
    String name = fresh("waited-for");
    Answer held = calls.lock(1, name, "keeper", "exclusive", 900_000).ok();
    try (Load load = new Load()) {
      traffic.start(load);
      load.awaitSteps(10);
      List<CompletableFuture<Answer>> waiters = waitOnEachNode(name);
      CompletableFuture<Answer> poll = poll(name);
      List<Following> followers = followEachNode();

      restartAll(load);

      followers.forEach(Following::close);
      load.awaitSteps(10);
      assertThat(waiters).noneMatch(CompletableFuture::isDone);
      assertThat(poll).isNotDone();
      calls.produce(1, name, "at last").ok();
      assertThat(poll.get(30, TimeUnit.SECONDS).ok().string("message")).isEqualTo("at last");
      areGrantedInTurn(held, waiters);
    }
    System.out.printf(
        "rolling restart: %d of %d calls were sent twice%n", retries.repeated(), retries.calls());
    assertThat(retries.worst()).hasSizeLessThanOrEqualTo(1);
    assertThat(waiterRetries.worst()).hasSizeLessThanOrEqualTo(ScriptedCluster.NODES.size());
    traffic.verify();
    assertThat(ScriptedCluster.NODES).noneMatch(this::failedToEndAStream);
  }

  /**
   * Restarts all nodes. The clients send fewer requests while a node is down, but not while it is
   * stopping.
   */
  private void restartAll(Load load) {
    CompletableFuture<Void> done = CompletableFuture.runAsync(cluster::rollingRestart);
    while (!done.isDone()) {
      load.setLightLoad(!ScriptedCluster.NODES.stream().allMatch(cluster::isLive));
      Pause.millis(300);
    }
    load.setLightLoad(false);
    done.join();
  }

  private List<Following> followEachNode() {
    return ScriptedCluster.NODES.stream()
        .map(node -> api.follow(node, "/locks/events", ""))
        .toList();
  }

  /**
   * Returns whether the server has logged the error that occurs when it fails to end an event
   * stream.
   */
  private boolean failedToEndAStream(int node) {
    return cluster.logBeforeStart(node).stream()
        .anyMatch(line -> line.contains("Error invoking AsyncListener"));
  }

  /** Starts one waiting client on each node, so that they are queued in the order of the nodes. */
  private List<CompletableFuture<Answer>> waitOnEachNode(String resource) {
    List<CompletableFuture<Answer>> waiters = new ArrayList<>();
    for (int node : ScriptedCluster.NODES) {
      String body =
          """
          {"resource_id":"%s","holder_id":"waiter%d","wait_ms":%d,"request_id":"%s"}\
          """
              .formatted(resource, node, WAIT.toMillis(), fresh("wait"));
      waiters.add(callWithLongTimeout(node, client -> client.post("/lock", body)));
      Eventually.holds(
          "one more waits",
          () -> api.get(node, "/lock/" + resource).ok().number("waiting") == waiters.size());
    }
    return waiters;
  }

  private CompletableFuture<Answer> poll(String queue) {
    String path =
        "/queue/consume/%s?wait_ms=%d&request_id=%s"
            .formatted(queue, WAIT.toMillis(), fresh("consume"));
    return callWithLongTimeout(1, client -> client.get(path));
  }

  private CompletableFuture<Answer> callWithLongTimeout(
      int firstNode, Function<PersistentClient, Answer> call) {
    PersistentClient client =
        new PersistentClient(cluster.api(WAIT), firstNode, waiterRetries, WAIT);
    return CompletableFuture.supplyAsync(
        () -> call.apply(client), task -> Thread.ofPlatform().daemon().start(task));
  }

  /**
   * Checks that the waiting clients get the lock in the order of their arrival, although each has
   * moved to other nodes.
   */
  private void areGrantedInTurn(Answer held, List<CompletableFuture<Answer>> waiters)
      throws Exception {
    Answer lock = held;
    for (CompletableFuture<Answer> waiter : waiters) {
      calls.unlock(1, lock.string("lock_id")).ok();
      Answer next = waiter.get(GRANT.toSeconds(), TimeUnit.SECONDS).ok();
      assertThat(next.number("fencing_token")).isGreaterThan(lock.number("fencing_token"));
      lock = next;
    }
  }
}
