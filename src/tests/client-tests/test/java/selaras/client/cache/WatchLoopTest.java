package selaras.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** Tests of the copies and their watch, with a node whose responses the test writes. */
class WatchLoopTest implements Transport {
  private static final String LONG_LEASE = "{position: 0, keys: [], lease_ms: 600000}";

  private record Sent(ApiCall call, CompletableFuture<Answer> answer) {
    void respond(int status, String body) {
      var json = JsonParser.parseString(body).getAsJsonObject();
      answer.complete(new Answer(status, json, Duration.ZERO, 0, 0));
    }
  }

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final DelayedTasks tasks = new DelayedTasks(Optional.empty());
  private final AtomicLong slept = new AtomicLong();
  private final HeapCopies copies = new HeapCopies(10, System::nanoTime);
  private final WatchLoop loop =
      new WatchLoop(copies, this, tasks, () -> System.nanoTime() + slept.get());

  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    Sent its = new Sent(call, new CompletableFuture<>());
    sent.add(its);
    return its.answer;
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  @AfterEach
  public void close() {
    tasks.close();
  }

  private Sent next() throws InterruptedException {
    return sent.poll(30, TimeUnit.SECONDS);
  }

  /** Opens a watch, and returns its first poll. */
  private Sent open() throws InterruptedException {
    loop.start();
    next().respond(200, "{watch_id: w, silence_ms: 2000}");
    return next();
  }

  private void keep(String key) {
    StoredValue value = new StoredValue(new JsonPrimitive(1), 1, 600_000);
    copies.end(copies.begin(List.of(key)), Map.of(key, value));
  }

  @Test
  void lease_countsFromTheSendingOfThePoll() throws Exception {
    Sent poll = open();
    keep("a");
    Pause.millis(60);

    poll.respond(200, "{position: 0, keys: [], lease_ms: 50}");

    assertThat(copies.get("a")).isNull();
    next().respond(200, LONG_LEASE);
    assertThat(copies.get("a")).isNotNull();
  }

  @Test
  void failedPoll_isRepeated_andTheNextAcknowledges() throws Exception {
    open().answer.completeExceptionally(new IllegalStateException("lost"));
    keep("a");
    keep("b");

    next().respond(200, "{position: 7, keys: [a], lease_ms: 600000}");

    assertThat(next().call.payload().text()).contains("\"after\":7");
    assertThat(copies.get("a")).isNull();
    assertThat(copies.get("b")).isNotNull();
  }

  @Test
  void unknownWatch_dropsAllCopies_andOpensAnother() throws Exception {
    open().respond(200, LONG_LEASE);
    keep("a");

    for (int i = 0; i < WatchLoop.MAX_ATTEMPTS; i++) {
      assertThat(copies.get("a")).as("while the next attempt may reach the node").isNotNull();
      next().respond(404, "{}");
    }

    assertThat(copies.size()).isZero();
    assertThat(next().call).isEqualTo(ApiCall.delete(Route.WATCH.of("w")));
    assertThat(next().call.route()).isEqualTo(Route.OPEN_WATCH);
  }

  @Test
  void nodeOfAnOlderRelease_isAskedAgainLater() throws Exception {
    loop.start();
    next().respond(404, "{detail: 'no such path'}");
    keep("a");

    assertThat(copies.size()).isZero();
    assertThat(next().call.route()).isEqualTo(Route.OPEN_WATCH);
  }

  @Test
  void suspendedMachine_dropsAllCopies_andIgnoresTheResponseFromBefore() throws Exception {
    open().respond(200, LONG_LEASE);
    keep("a");

    slept.set(TimeUnit.MINUTES.toNanos(1));

    Eventually.holds("dropped", () -> copies.size() == 0);
    next().respond(200, LONG_LEASE);
    assertThat(loop.age()).isEmpty();
    assertThat(next().call).isEqualTo(ApiCall.delete(Route.WATCH.of("w")));
    assertThat(next().call.route()).isEqualTo(Route.OPEN_WATCH);
  }

  @Test
  void notice_thatOvertakesTheResponseToARead_keepsItFromBeingStored() throws Exception {
    Sent poll = open();
    HeapCopies.Read read = copies.begin(List.of("a"));

    poll.respond(200, "{position: 1, keys: [a], lease_ms: 600000}");
    copies.end(read, Map.of("a", new StoredValue(new JsonPrimitive(1), 1, 600_000)));

    assertThat(copies.size()).isZero();
  }

  @Test
  void expiredCopies_leaveTheHeap_thoughNobodyReadsThem() throws Exception {
    Sent poll = open();
    keep("lasting");
    var brief = Map.of("brief", new StoredValue(new JsonPrimitive(1), 1, 1));
    copies.end(copies.begin(List.of("brief")), brief);
    Pause.millis(2);

    poll.respond(200, LONG_LEASE);

    assertThat(copies.size()).isEqualTo(1);
    assertThat(copies.get("lasting")).isNotNull();
  }

  @Test
  void copiesBeyondTheCapacity_evictThoseWithoutHits() throws Exception {
    open().respond(200, LONG_LEASE);
    keep("hot");

    for (int i = 0; i < 100; i++) {
      assertThat(copies.get("hot")).isNotNull();
      keep("cold" + i);
    }

    assertThat(copies.size()).isEqualTo(10);
    assertThat(copies.evictions()).isEqualTo(91);
  }
}
