package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.ScriptedCluster;

/** An application's lost messages, waiting consumers and objects, as its operator sees them. */
@Tag("release")
final class ConsoleDiscardsIT extends OnConsole<ScriptedCluster> {
  ConsoleDiscardsIT() {
    super(ScriptedCluster.shared());
  }

  @Test
  void expiredMessage_showsInTheWarningsTheListAndTheQueuePage() {
    String queue = fresh("0-events");
    api.post(here, "/queue/produce/" + queue, "{\"message\":1,\"ttl_ms\":1}").ok();

    browser.await("#attention li", queue + " has discarded 1 message whose time to live");
    search(queue);
    browser.await("#queues .why", "1 message discarded");
    browser.await("#queues .handled", "0 of 1");
    openQueue(queue);
    browser.await("#queue-discards .alarming", "Set dead_letter_expired");
    browser.await("#queue-totals", "1 produced · 0 delivered · 0 acknowledged · 1 expired");
    fits("discards");

    api.send("DELETE", here, "/queue/" + queue, "application/json", "").ok();
  }

  @Test
  void queueWithOnlyAConsumer_isListed_butNotCreated() {
    String queue = fresh("awaited");
    api.get(here, "/queue/consume/" + queue + "?consumer=shop:Orders@host:1");

    search(queue);

    browser.await("#queues .why", "a consumer is waiting for the first message");
    assertThat(api.get(here, "/queues?order=attention&contains=" + queue).text())
        .doesNotContain(queue);
    api.get(here, "/queue/" + queue).problem(404);
  }

  @Test
  void objectMessage_showsItsClass_andAnyOtherBodyItsText() throws IOException {
    String queue = fresh("objects");
    for (Serializable object : List.of(new ArrayList<>(), new int[1][1], DayOfWeek.MONDAY, "a")) {
      produceObject(queue, serialized(object));
    }
    produceObject(queue, "rO0ABXNyAP9h");
    produceObject(queue, "no Base64!");

    openQueue(queue);

    browser.await("#queue-messages .content", "no Base64!");
    assertThat(browser.texts("#queue-messages .content"))
        .containsExactly(
            "ObjectMessage: java.util.ArrayList",
            "ObjectMessage: int[][]",
            "ObjectMessage: java.time.DayOfWeek",
            "ObjectMessage: java.lang.String",
            "\"rO0ABXNyAP9h\"",
            "\"no Base64!\"");
    browserLoggedNoErrors();
  }

  private void produceObject(String queue, String base64) {
    produce(queue, "\"" + base64 + "\",\"properties\":{\"JMS_SelarasBody\":\"object\"}");
  }

  private static String serialized(Serializable object) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
