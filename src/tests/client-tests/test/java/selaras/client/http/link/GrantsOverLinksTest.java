package selaras.client.http.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.Selaras;
import selaras.client.http.link.LinkNode.Connection;
import selaras.link.Frame;

/** A fleet multiplies each needless call of a worker by its instances and their queues. */
@Timeout(120)
final class GrantsOverLinksTest {
  private static final String NOTHING_LEASED =
      "{\"type\":\"urn:selaras:problem:redis-unavailable\",\"may_have_been_applied\":false}";

  private record Grant(Connection link, int call, JsonObject json) {
    void respond(int status, String body) {
      respondWith("{\"queue\": \"a\", \"status\": %d, \"body\": %s}".formatted(status, body));
    }

    void respondWith(String responses) {
      String note =
          """
          {"results": [{"pool": %s, "number": %s, "waited_ms": 0, "responses": [%s]}]}"""
              .formatted(json.get("pool"), json.get("number"), responses);
      link.send(new Frame.Note(call, note));
    }
  }

  private final LinkNode node = new LinkNode();
  private final BlockingQueue<Grant> grants = new LinkedBlockingQueue<>();
  private final Semaphore heartbeats = new Semaphore(0);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Selaras client = Selaras.connect(node.uri().toString());

  GrantsOverLinksTest() throws IOException {
    node.operations = List.of("GET /queue/consume/", "POST /queue/nack/", Frame.RECEIVE);
    node.script = this::received;
  }

  private void received(Connection link, Frame frame) {
    if (frame instanceof Frame.Note note) {
      JsonObject json = JsonParser.parseString(note.json()).getAsJsonObject();
      if (json.has("credit")) {
        grants.add(
            new Grant(link, note.id(), json.getAsJsonArray("credit").get(0).getAsJsonObject()));
      } else if (json.isEmpty()) {
        link.send(note);
        heartbeats.release();
      }
    } else if (frame instanceof Frame.Ask ask && !ask.target().equals("/receive")) {
      calls.add(ask.target());
      link.succeed(ask);
    }
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    node.close();
  }

  @Test
  void grantThatMovesToANewSubscription_waitsAfresh() throws InterruptedException {
    client.listen("a", 1, String.class, any -> {});
    Grant first = grants.take();
    heartbeats.acquire(4); // its wait has run out

    first.link.send(new Frame.Reply(first.call, 200, "", false, "{\"success\":true}"));

    assertThat(grants.take().json.get("wait_ms").getAsLong()).isPositive();
  }

  @Test
  void queueThatRejoinsItsPoolAtOnce_isGrantedOnlyOnce() throws InterruptedException {
    var pool = client.pool(2);
    var leaving = pool.listen("a", String.class, any -> {});
    Grant first = grants.take();
    leaving.close(Duration.ZERO);
    pool.listen("a", String.class, any -> {});

    first.respondWith("");

    assertThat(grants.take().json.getAsJsonArray("queues")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void errorsThatLeasedNothing_causeNoWithdrawal(boolean isPooled) throws InterruptedException {
    if (isPooled) {
      client.pool(1).listen("a", String.class, any -> {});
    } else {
      client.listen("a", 1, String.class, any -> {});
    }

    for (int error = 0; error < 3; error++) {
      grants.take().respond(503, NOTHING_LEASED);
    }
    grants.take();

    assertThat(calls).noneMatch(it -> it.contains("nack"));
  }
}
