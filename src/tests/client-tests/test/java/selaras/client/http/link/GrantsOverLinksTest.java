package selaras.client.http.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.link.LinkNode.Connection;
import selaras.content.Content;
import selaras.link.Frame;
import selaras.link.PushedMessage;

/** A fleet multiplies each needless call of a worker by its instances and their queues. */
@Timeout(120)
final class GrantsOverLinksTest {
  private static final String NOTHING_LEASED =
      "{\"type\":\"urn:selaras:problem:redis-unavailable\",\"may_have_been_applied\":false}";

  private static final String BUSY = "{\"type\":\"urn:selaras:problem:queue-busy\"}";

  private record Grant(Connection link, int call, JsonObject json) {
    void respond(int status, String body) {
      respondWith("{\"queue\": \"a\", \"status\": %d, \"body\": %s}".formatted(status, body));
    }

    /** Pushes one message, and leaves the grant standing. */
    void push(int lease) {
      String id = "0-" + lease + "-a";
      link.send(
          new Frame.Push(
              call,
              new PushedMessage(
                  id,
                  id + ".1.t",
                  1,
                  "",
                  4,
                  0,
                  "",
                  "",
                  List.of(),
                  Content.ofJson("\"m" + lease + "\""),
                  "",
                  "")));
      String note =
          """
          {"results": [{"pool": %s, "number": %s, "waited_ms": 0, "next_lease": %d, "responses": [
            {"queue": "a", "pushed": 1, "status": 200, "body": {"success": true}}]}]}\
          """
              .formatted(json.get("pool"), json.get("number"), lease + 1);
      link.send(new Frame.Note(call, note));
    }

    void respondWith(String responses) {
      String note =
          """
          {"results": [{"pool": %s, "number": %s, "waited_ms": 0, "responses": [%s]}]}\
          """
              .formatted(json.get("pool"), json.get("number"), responses);
      link.send(new Frame.Note(call, note));
    }
  }

  private final LinkNode node = new LinkNode();
  private final BlockingQueue<Grant> grants = new LinkedBlockingQueue<>();
  private final Semaphore heartbeats = new Semaphore(0);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final BlockingQueue<JsonObject> withdrawals = new LinkedBlockingQueue<>();
  private final Selaras client = Selaras.connect(node.uri().toString());

  private final AtomicInteger refusedCalls = new AtomicInteger();
  private volatile boolean holdsCalls;

  GrantsOverLinksTest() throws IOException {
    node.operations = List.of("POST /queue/nack/", "POST /queue/ack/", Frame.RECEIVE);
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
      if (ask.target().contains("nack") && ask.json().contains("poll_id")) {
        withdrawals.add(JsonParser.parseString(ask.json()).getAsJsonObject());
      }
      if (refusedCalls.getAndDecrement() > 0) {
        link.send(new Frame.Reply(ask.id(), 429, "", false, BUSY));
      } else if (!holdsCalls) {
        link.succeed(ask);
      }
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

    first.link.send(
        new Frame.Reply(first.call, 200, "", false, "{\"success\":true,\"results\":[]}"));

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

  @Test
  void standingGrant_feedsFreeHandlersUnasked_andIsRaisedAsTheyFinish() throws Exception {
    BlockingQueue<String> started = new LinkedBlockingQueue<>();
    CountDownLatch mayFinish = new CountDownLatch(1);
    client.listen(
        "a",
        3,
        String.class,
        it -> {
          started.add(it);
          mayFinish.await();
        });
    Grant grant = grants.take();
    assertThat(grant.json.get("standing").getAsBoolean()).isTrue();

    List.of(0, 1, 2).forEach(grant::push);

    assertThat(List.of(started.take(), started.take(), started.take()))
        .containsOnly("m0", "m1", "m2");
    assertThat(grants).isEmpty();
    mayFinish.countDown();
    JsonObject raised = grants.take().json;
    assertThat(raised.get("number")).isEqualTo(grant.json.get("number"));
    assertThat(raised.get("max").getAsInt()).isBetween(4, 6);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void standingGrant_thatBreaksOrIsClosed_isWithdrawnFromItsNextLease(boolean breaks)
      throws Exception {
    Semaphore handled = new Semaphore(0);
    var worker = client.listen("a", 8, String.class, any -> handled.release());
    Grant grant = grants.take();
    List.of(0, 1).forEach(grant::push);
    handled.acquire(2);

    if (breaks) {
      grant.link.send(new Frame.Reply(grant.call, 500, "", false, "{}"));
    } else {
      worker.close();
    }

    JsonObject withdrawal = withdrawals.take();
    assertThat(withdrawal.get("poll_id")).isEqualTo(grant.json.get("poll_id"));
    assertThat(withdrawal.get("from_lease").getAsInt()).isEqualTo(2);
  }

  @Test
  void standingGrant_isNotRepeatedInTheNextSubscription() throws Exception {
    Semaphore handled = new Semaphore(0);
    client.listen("a", 100, String.class, any -> handled.release());
    Grant first = grants.take();
    first.push(0);
    handled.acquire();

    first.link.send(
        new Frame.Reply(first.call, 200, "", false, "{\"success\":true,\"results\":[]}"));

    assertThat(grants.take().json.get("poll_id")).isNotEqualTo(first.json.get("poll_id"));
    assertThat(withdrawals).isEmpty();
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

  @Test
  void brokenGrant_isNotFollowedByAnother_untilItIsWithdrawn() throws InterruptedException {
    holdsCalls = true;
    client.listen("a", 1, String.class, any -> {});
    Grant first = grants.take();

    first.respond(503, NOTHING_LEASED.replace("false", "true"));

    assertThat(withdrawals.take().get("poll_id")).isEqualTo(first.json.get("poll_id"));
    heartbeats.drainPermits();
    heartbeats.acquire(2); // longer than any pause
    assertThat(grants).isEmpty();
    holdsCalls = false; // the call is repeated
    assertThat(grants.take().json.get("poll_id")).isNotEqualTo(first.json.get("poll_id"));
  }

  @Test
  void queueThatFails_isLeftOutForAWhile_andItsPoolGoesOn() throws InterruptedException {
    var pool = client.pool(2);
    pool.listen("b", String.class, any -> {});
    Grant ofOne = grants.take();
    pool.listen("a", String.class, any -> {});
    ofOne.respondWith("");

    grants.take().respond(503, NOTHING_LEASED);

    JsonObject next = grants.take().json;
    assertThat(next.has("limits") ? next.getAsJsonObject("limits").keySet() : Set.of())
        .doesNotContain("b");
    assertThat(next.get("wait_ms").getAsLong()).isPositive();
  }

  @Test
  void refusedWithdrawal_isRepeated_beforeTheNextGrant() throws InterruptedException {
    refusedCalls.set(1);
    client.listen("a", 1, String.class, any -> {});
    Grant first = grants.take();

    first.respond(503, NOTHING_LEASED.replace("false", "true"));

    grants.take();
    assertThat(withdrawals).hasSizeGreaterThan(1);
    assertThat(withdrawals)
        .extracting(it -> it.get("poll_id"))
        .containsOnly(first.json.get("poll_id"));
  }

  @Test
  void errorsThatLastForTheTimeout_areLoggedWithTheirCause() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    Logger log = Logger.getLogger("selaras.client");
    log.setFilter(line -> lines.add("" + line.getMessage()));
    Options hasty = Options.defaults().withTimeout(Duration.ofMillis(500));
    try (Selaras its = Selaras.connect(node.uri().toString(), hasty)) {
      its.listen("a", 1, String.class, any -> {});
      int errors = 0;
      for (; lines.stream().noneMatch(it -> it.matches(".*cannot consume.*503.*")); errors++) {
        grants.take().respond(503, NOTHING_LEASED);
      }
      assertThat(errors).as("the first one is hidden").isGreaterThan(1);
    } finally {
      log.setFilter(null);
    }
  }
}
