package selaras.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/** The protocol of subscriptions, as the author of a client sees it. */
final class ReceiveIT {
  private static final int CALL = 1;

  private final Api node = TestCluster.shared().api();
  private final String name = "receive-" + UUID.randomUUID();

  private String json(String text) {
    return text.replace('\'', '"').replace("$", name);
  }

  private static String grant(int pool, int number, String more) {
    return "{'pool':%d,'number':%d,'poll_id':'$-%d-%d','wait_ms':30000,%s}"
        .formatted(pool, number, pool, number, more);
  }

  private void send(String queue, String message) {
    node.post(2, "/queue/produce/" + name + queue, json("{'message':" + message + "}")).ok();
  }

  private RawLink subscribe(String grants) throws IOException {
    RawLink link = new RawLink(TestCluster.shared().httpPort(1), "");
    String body = json("{'subscription':'$','credit':[" + grants + "]}");
    link.send(RawLink.ask(CALL, "POST", "/receive", body));
    return link;
  }

  private static JsonObject firstResult(String json) {
    JsonObject body = JsonParser.parseString(json).getAsJsonObject();
    return body.getAsJsonArray("results").get(0).getAsJsonObject();
  }

  private static JsonObject firstResponse(String json) {
    return firstResult(json).getAsJsonArray("responses").get(0).getAsJsonObject();
  }

  @Test
  void overALink_anAcknowledgementBringsTheNextMessage() throws IOException {
    send("-a", "1");
    send("-a", "2");
    try (RawLink link = subscribe(grant(1, 1, "'queues':[{'queue':'$-a'},{'queue':'$-b'}]"))) {
      String receipt = link.next(Frame.Push.class).message().receipt();
      assertThat(firstResponse(link.next(Frame.Note.class).json()).get("pushed").getAsInt())
          .isEqualTo(1);

      String ack = "{'receipt':'" + receipt + "','credit':" + grant(1, 2, "'subscription':'$'");
      link.send(RawLink.ask(2, "POST", "/queue/ack/" + name + "-a", json(ack + "}")));
      assertThat(link.next(Frame.Push.class).message().content().json()).isEqualTo("2");
      assertThat(firstResult(link.next(Frame.Note.class).json()).get("number").getAsInt())
          .isEqualTo(2);

      link.send(new Frame.Note(CALL, "{}"));
      assertThat(link.next(Frame.Note.class).json()).isEqualTo("{}");
      link.send(new Frame.EndWait(CALL));
      Frame.Reply end = link.next(Frame.Reply.class);
      assertThat((end.id() == CALL ? end : link.next(Frame.Reply.class)).status()).isEqualTo(200);
    }
  }

  @Test
  void largeMessagesOfSeveralPools_eachComeBeforeTheirOwnNote() throws IOException {
    send("-a", "'" + "a-".repeat(100_000) + "'");
    send("-b", "'" + "b-".repeat(100_000) + "'");
    String both =
        grant(1, 1, "'queues':[{'queue':'$-a'}]") + "," + grant(2, 1, "'queues':[{'queue':'$-b'}]");
    try (RawLink link = subscribe(both)) {
      for (int i = 0; i < 2; i++) {
        String body = link.next(Frame.Push.class).message().content().json();
        Frame.Note note = (Frame.Note) link.next(Frame.class);
        assertThat(firstResponse(note.json()).get("queue").getAsString())
            .endsWith(body.substring(1, 2));
      }
    }
  }

  @Test
  void standingGrant_pushesEachMessage_untilItsTotalIsSpentOrItIsWithdrawn() throws IOException {
    String queue = "'standing':true,'queues':[{'queue':'$'}]";
    try (RawLink link = subscribe(grant(1, 1, "'max':2," + queue))) {
      List.of("1", "2", "3", "4").forEach(it -> send("", it));
      int nextLease = 0;
      for (int pushed = 0; pushed < 2; ) {
        String note = link.next(Frame.Note.class).json();
        pushed += firstResponse(note).get("pushed").getAsInt();
        nextLease = firstResult(note).get("next_lease").getAsInt();
      }

      link.send(
          new Frame.Note(
              CALL, json("{'credit':[" + grant(1, 1, "'max':3,'standing':true") + "]}")));
      assertThat(link.next(Frame.Push.class).message().content().json()).isEqualTo("3");

      String lost = json("{'poll_id':'$-1-1','from_lease':" + nextLease + "}");
      assertThat(node.post(2, "/queue/nack/" + name, lost).ok().text()).contains("\"returned\":1");
      assertThat(node.post(3, "/queue/consume/" + name, "{}").ok().text())
          .contains("\"message\":3", "\"deliveries\":1");
    }
  }

  @Test
  void clientThatDoesNotRead_isLeasedOnlyItsWindow_andKeepsItsLink() throws IOException {
    int queues = 40;
    String large = "'" + "x.".repeat(450_000) + "'";
    IntStream.range(0, queues).forEach(it -> send("-" + it, large));
    String grants =
        IntStream.range(0, queues)
            .mapToObj(it -> grant(it + 1, 1, "'queues':[{'queue':'$-" + it + "'}]"))
            .collect(Collectors.joining(","));
    try (RawLink link = subscribe(grants)) {
      link.next(Frame.Note.class);
      long leased =
          IntStream.range(0, queues)
              .peek(any -> heartbeat(link))
              .filter(it ->
                  node.get(2, "/queue/stats/" + name + "-" + it)
                      .ok()
                      .text()
                      .contains("\"in_flight\":1"))
              .count();
      assertThat(leased).as("what fits into the window and the sockets").isBetween(1L, 30L);

      for (int i = 1; i < queues; i++) {
        heartbeat(link);
        assertThat(link.next(Frame.Push.class).message().deliveries()).isEqualTo(1);
      }
    } finally {
      IntStream.range(0, queues)
          .forEach(
              it -> node.send("DELETE", 2, "/queue/" + name + "-" + it, "application/json", ""));
    }
  }

  private static void heartbeat(RawLink link) {
    try {
      link.send(new Frame.Note(CALL, "{}"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void invalidQueue_isRefusedAlone_andAnInvalidNoteEndsAll() throws IOException {
    try (RawLink link = subscribe(grant(1, 1, "'queues':[{'queue':'$','selector':'a >'}]"))) {
      JsonObject refusal = firstResponse(link.next(Frame.Note.class).json());
      assertThat(refusal.get("status").getAsInt()).isEqualTo(400);
      assertThat(refusal.toString()).contains("selector");

      link.send(new Frame.Note(CALL, json("{'credit':[" + grant(2, 1, "'max':1") + "]}")));
      Frame.Reply end = link.next(Frame.Reply.class);
      assertThat(end.status()).isEqualTo(400);
      assertThat(end.json()).contains("needs its queues");
    }
  }

  @Test
  void overHttp_endsWithTheFirstResult_andOtherGrantsLeaseNothing() {
    send("-b", "7");
    String both =
        grant(1, 1, "'queues':[{'queue':'$-a'}]") + "," + grant(2, 1, "'queues':[{'queue':'$-b'}]");

    String text = node.post(1, "/receive", json("{'credit':[" + both + "]}")).ok().text();
    send("-a", "8");

    assertThat(firstResult(text).get("pool").getAsInt()).isEqualTo(2);
    assertThat(firstResponse(text).getAsJsonObject("body").get("message").getAsInt()).isEqualTo(7);
    assertThat(node.post(1, "/queue/consume/" + name + "-a", "{}").ok().text())
        .contains("\"deliveries\":1");
    assertThat(node.post(1, "/receive", "{}").status()).isEqualTo(400);
  }
}
