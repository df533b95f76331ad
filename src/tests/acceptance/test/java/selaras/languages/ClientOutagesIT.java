package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.languages.Driver.BOUND;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;

/** The cases in which nodes die. */
@Tag("release")
@Tag("archive")
final class ClientOutagesIT extends ClientCases {
  /** The command of each driver that is open from one step to the next. */
  private final Map<Driver, Integer> open = new ConcurrentHashMap<>();

  @Test
  void calls_leaderDiesInThem_goOnAtAnotherNode() throws Exception {
    int leader = cluster.leader();
    each(driver -> {
      driver.network.refuse(TestCluster.othersThan(leader));
      driver.run("declare_queue", "name:'$',definition:{depth_max:1}");
      driver.run("worker", "queue:'$'");
      driver.start("lock", "resource:'$'," + WAITS);
      driver.event("began", 1);
      open.put(driver, driver.start("lock", "resource:'$',wait_ms:50000,work:{}"));
      awaitWaiters(driver, 1);
      driver.start("send_all", "to:'$',messages:" + messages(20, "{" + WAITS + "}"));
      driver.event("began", 2);
      driver.network.refuse(List.of());
    });

    cluster.kill(leader);

    int other = TestCluster.othersThan(leader).getFirst();
    clients.each(driver -> {
      driver.run("finish", "");
      driver.result(open.get(driver));
      String path = "/queue/stats/" + driver.name;
      Eventually.holds(
          "20 messages", BOUND, () -> api.get(other, path).number("acknowledged") == 20);
      assertThat(api.get(other, path).number("produced")).isEqualTo(20);
      assertThat(driver.events("began")).hasSize(22);
      assertThat(driver.events("lost")).isEmpty();
    });
  }

  @Test
  void allNodesAwayForAMinute_lockIsLostAndTheWorkerGoesOn() throws Exception {
    clients
        .start(10_000)
        .each(driver -> {
          driver.run("worker", "queue:'$',concurrency:2,lease_ms:10000");
          driver.run("send", "to:'$',message:{" + WAITS + "}");
          open.put(driver, driver.start("lock", "resource:'$',lease_ms:10000," + WAITS));
          driver.event("began", 2);
        });

    cluster.killAll();
    long back = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    clients.each(driver -> {
      driver.failure(driver.start("send", "to:'$',message:'never'"), "UnavailableError");
      driver.failure(open.get(driver), "LockLostError");
      driver.event("lost", 2);
      driver.run("finish", "");
    });
    Thread.sleep(Duration.ofNanos(back - System.nanoTime()));
    cluster.up();

    clients.each(driver -> {
      driver.run("send", "to:'$',message:'afterwards'");
      driver.run("lock", "resource:'$',wait_ms:30000,work:{}");
      awaitStatistic(driver, "acknowledged", 2);
    });
  }
}
