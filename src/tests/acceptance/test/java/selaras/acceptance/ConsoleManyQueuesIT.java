package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.client.WorkerPool;
import selaras.testing.Eventually;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Api;
import selaras.testing.http.Browser;

/** The overview of a node that has as many queues as it allows, with trouble in the last ones. */
@Tag("release")
final class ConsoleManyQueuesIT {
  @Test
  void overview_coversAllQueues_andTakesAFullPoolForAConsumer() {
    Browser.assumeInstalled();
    try (OwnNode node = new OwnNode(Map.of());
        Selaras client = Selaras.connect(origin(node));
        WorkerPool pool = client.pool(1);
        Browser browser = new Browser()) {
      Api api = node.api();
      CountDownLatch end = new CountDownLatch(1);
      pool.listen("z-slow", Integer.class, message -> end.await());
      send(api, "z-slow");
      Eventually.holds("the pool is full", Duration.ofMinutes(1), () -> pool.running() == 1);
      pool.listen("z-starved", Integer.class, message -> end.await());
      send(api, "z-starved");
      send(api, "z-forgotten");
      IntStream.range(0, 937)
          .forEach(it -> api.send("PUT", 1, "/queue/idle-" + it, "application/json", "{}").ok());
      IntStream.range(10, 70).forEach(it -> addDeadLetter(api, "y-failing-" + it));
      Eventually.holds(
          "a message has waited for long",
          Duration.ofMinutes(2),
          () -> api.get(1, "/queues?order=attention&max=1").text().contains("no_consumer"));

      browser.screen(OnConsole.WIDE, 1600, "light");
      browser.open(origin(node) + "/console/");
      checkOverview(browser);
      browser.open(origin(node) + "/console/?queue=z-starved");
      browser.await("#queue-pools .members", "z-slow · 1 in flight");

      assertThat(browser.complaints(origin(node))).isEmpty();
      api.get(1, "/queues?order=attention&after=a").problem(400);
      end.countDown();
    }
  }

  private static void checkOverview(Browser browser) {
    browser.await("#queues-sum", "000 queues · 2 messages · 60 dead letters");
    browser.await("#attention li", "z-forgotten has 1 waiting message and no consumer");
    browser.await("#queues tbody tr:first-child .why", "no active consumers");
    browser.await("#pools .busy", "1 of 1");
    browser.picture("many-queues");
    browser.one("#attention-more").click();
    browser.await("#attention li", "more queues need attention");
    assertThat(browser.texts("#attention li"))
        .filteredOn(it -> it.contains("no consumer"))
        .hasSize(1);
    browser.await("#queues .pager button", "Next").click();
    browser.await("#queues tbody", "y-failing-40");
  }

  private static String origin(OwnNode node) {
    return "http://127.0.0.1:" + node.httpPort();
  }

  private static void send(Api api, String queue) {
    api.post(1, "/queue/produce/" + queue, "{\"message\":1}").ok();
  }

  private static void addDeadLetter(Api api, String queue) {
    send(api, queue);
    String receipt = api.get(1, "/queue/consume/" + queue).ok().string("receipt");
    api.post(1, "/queue/nack/" + queue, "{\"receipt\":\"" + receipt + "\",\"dead\":true}").ok();
  }
}
