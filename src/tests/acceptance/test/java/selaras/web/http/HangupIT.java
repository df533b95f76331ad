package selaras.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.RawClient;

/**
 * Checks that a client that hangs up while it waits for a lock is removed from the wait queue, and
 * that other clients stay in it.
 */
@Execution(ExecutionMode.CONCURRENT) // most of these tests only wait
class HangupIT {
  private static final Duration NOTICED = Duration.ofSeconds(10);

  private final Api api = TestCluster.shared().api();
  private final String resource = "file-" + UUID.randomUUID();
  private String held;

  @BeforeEach
  void somebodyHoldsTheLock() {
    held = api.post(1, "/lock", wanted("holder", 0)).ok().string("lock_id");
  }

  @Test
  void waiter_closesItsConnection_leavesTheQueue() {
    RawClient client = waiting("client");
    client.close();

    awaitWaiters(List.of());
  }

  /** A stall of the machine only costs another attempt, but a rare check spoils each of them. */
  @Test
  void waiters_hangUpOneAfterTheOther_eachLeavesWithinASecond() {
    Eventually.holds(
        "two in a row leave within a second",
        Duration.ofSeconds(60),
        () -> Stream.generate(this::timeToLeave).limit(2).allMatch(time -> time.toSeconds() < 1));
  }

  private Duration timeToLeave() {
    waiting("client").close();
    long closed = System.nanoTime();
    awaitWaiters(List.of());
    return Duration.ofNanos(System.nanoTime() - closed);
  }

  @Test
  void waiter_resetsItsConnection_leavesTheQueue() {
    RawClient client = waiting("client");
    client.reset();

    awaitWaiters(List.of());
  }

  @Test
  void waiter_endsItsSendingHalf_leavesTheQueueAndIsTold() {
    try (RawClient client = waiting("client")) {
      client.endSending();

      assertThat(client.answer()).startsWith("HTTP/1.1 499 ").contains("client closed request");
      awaitWaiters(List.of());
    }
  }

  @Test
  void waiter_cancelsItsStreamOfHttp2_leavesTheQueue() {
    try (HttpClient http = HttpClient.newHttpClient()) {
      // the first request upgrades the connection to HTTP/2
      http.sendAsync(http2("/lock/renew", "{}"), BodyHandlers.discarding()).join();
      var call = http.sendAsync(http2("/lock", wanted("client", 60_000)), BodyHandlers.ofString());
      awaitWaiters(List.of("client"));
      call.cancel(true);

      awaitWaiters(List.of());
    }
  }

  @Test
  void waiters_oneOfThreeHangsUp_theOthersAreGrantedInTheirOrder() {
    try (RawClient first = waiting("first");
        RawClient second = waiting("second", "first");
        RawClient third = waiting("third", "first", "second")) {
      second.reset();
      awaitWaiters(List.of("first", "third"));
      unlock(held);

      String granted = first.answer();
      assertThat(granted).startsWith("HTTP/1.1 200 ");
      unlock(granted.split("\"lock_id\":\"")[1].split("\"")[0]);
      assertThat(third.answer()).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void waiter_staysConnected_isGrantedTheLock() {
    try (RawClient client = waiting("client")) {
      awaitCheckOf("client");
      unlock(held);

      assertThat(client.answer()).startsWith("HTTP/1.1 200 ").contains("\"holder_id\":\"client\"");
    }
  }

  @Test
  void waiter_sendsItsNextRequestAhead_bothAreAnsweredInOrder() {
    try (RawClient client = waiting("client")) {
      client.post("/unlock", "{\"lock_id\":\"no such lock\"}");
      awaitCheckOf("client");
      unlock(held);

      assertThat(client.answer()).startsWith("HTTP/1.1 200 ").contains("\"holder_id\":\"client\"");
      assertThat(client.answer()).startsWith("HTTP/1.1 409 ").contains("not held");
    }
  }

  @Test
  void waiter_waitsAgainOnTheSameConnection_isStillHeardHangingUp() {
    try (RawClient client = waiting("client")) {
      awaitCheckOf("client");
      unlock(held);
      assertThat(client.answer()).startsWith("HTTP/1.1 200 ");
      client.post("/lock", wanted("another", 60_000));
      awaitWaiters(List.of("another"));
    }
    awaitWaiters(List.of());
  }

  /**
   * Checks that the body is not read. For its own pages the server would read it to the end, even
   * if it arrives slowly.
   */
  @Test
  void body_forAPageWithAnUnusualPath_isRefusedAtOnce() {
    try (RawClient client = new RawClient(TestCluster.shared().httpPort(1))) {
      client.post("/%68ealth", "", 1_000_000);
      assertThat(client.answer()).startsWith("HTTP/1.1 405 ");
    }
  }

  /** Returns a client with its own connection that waits for the lock behind the others. */
  private RawClient waiting(String holder, String... others) {
    RawClient client = new RawClient(TestCluster.shared().httpPort(1));
    client.post("/lock", wanted(holder, 60_000));
    awaitWaiters(Stream.concat(Stream.of(others), Stream.of(holder)).toList());
    return client;
  }

  /**
   * Returns when the node has checked the connection of the only waiter and has kept it: it has
   * noticed, twice, that a later one has hung up.
   */
  private void awaitCheckOf(String waiter) {
    for (int i = 0; i < 2; i++) {
      waiting("later", waiter).close();
      awaitWaiters(List.of(waiter));
    }
  }

  private String wanted(String holder, int waitMillis) {
    return "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"ttl_ms\":60000,\"wait_ms\":%d}"
        .formatted(resource, holder, waitMillis);
  }

  private static HttpRequest http2(String path, String json) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + TestCluster.shared().httpPort(1) + path))
        .header("Content-Type", "application/json")
        .header("Authorization", TestCluster.shared().credentials().bearer())
        .POST(HttpRequest.BodyPublishers.ofString(json))
        .build();
  }

  private void unlock(String lockId) {
    api.post(1, "/unlock", "{\"lock_id\":\"" + lockId + "\"}").ok();
  }

  private void awaitWaiters(List<String> holders) {
    Eventually.holds(
        "waiting: " + holders,
        NOTICED,
        () -> waiters(api.get(1, "/lock/" + resource)).equals(holders));
  }

  private static List<String> waiters(Answer shown) {
    return shown.ok().json().getJsonArray("waiters").stream()
        .map(waiter -> waiter.asJsonObject().getString("holder_id"))
        .toList();
  }
}
