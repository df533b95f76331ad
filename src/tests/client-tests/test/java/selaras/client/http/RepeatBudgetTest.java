package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import selaras.client.http.wire.ScriptedServer;
import selaras.testing.Eventually;

/** Many calls wait at the first of two nodes. The test runs their timers, and moves the clock. */
@Timeout(120)
final class RepeatBudgetTest {
  private static final int CALLS = 40;
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final String SUCCESS = "{\"success\":true,\"queue\":1}";

  private final BlockingQueue<Runnable> timers = new LinkedBlockingQueue<>();
  private final DelayedTasks tasks = new DelayedTasks(Optional.of(timers::add));
  private final AtomicLong clock = new AtomicLong();
  private final ScriptedServer first = new ScriptedServer(ScriptedServer.Call::body);
  private final ScriptedServer second = new ScriptedServer(this::serveAtSecond);
  private final HttpTransport transport =
      new HttpTransport(
          ServiceNodes.inOrder(List.of(URI.create(first.address()), URI.create(second.address()))),
          tasks,
          clock::get,
          Optional::empty,
          Optional.empty());
  private final List<CompletableFuture<Answer>> sends;
  private volatile boolean isSecondQuick;

  RepeatBudgetTest() throws IOException {
    // as waits, they all get an HTTP connection
    ApiCall call = ApiCall.post(Route.PRODUCE.of("a"), new JsonObject());
    CallTimeouts timeouts = new CallTimeouts(WAIT, Duration.ofMillis(50), true, false);
    sends = Stream.generate(() -> transport.send(call, timeouts)).limit(CALLS).toList();
    Eventually.holds("sent", WAIT, () -> first.calls().size() == CALLS && timers.size() == CALLS);
  }

  private void serveAtSecond(ScriptedServer.Call call) throws IOException {
    call.body();
    if (isSecondQuick) {
      call.respond(200, SUCCESS);
    }
  }

  @AfterEach
  void close() {
    transport.close();
    tasks.close();
    first.close();
    second.close();
  }

  /** Lets every call become overdue, and then lets the first node answer the open ones. */
  private void assertRepeated(int expected, int answered) throws Exception {
    for (int i = 0; i < 3 * CALLS; i++) {
      timers.take().run();
    }
    Eventually.holds("repeated", WAIT, () -> second.calls().size() >= expected);
    for (ScriptedServer.Call call : List.copyOf(first.calls()).subList(answered, CALLS)) {
      call.respond(200, SUCCESS);
    }
    sends.forEach(CompletableFuture::join);
    assertThat(second.calls()).hasSize(expected);
  }

  @Test
  void wholeClusterStalls_fewCallsAreRepeated() throws Exception {
    assertRepeated(10, 0);
  }

  @Test
  void nodeServesOtherCalls_oneIsRepeated() throws Exception {
    clock.addAndGet(Duration.ofSeconds(1).toNanos());
    first.calls().getFirst().respond(200, SUCCESS);
    CompletableFuture.anyOf(sends.toArray(CompletableFuture[]::new)).join();

    assertRepeated(1, 1);
  }

  @Test
  void onlyThatNodeIsSilent_allCallsMove() {
    isSecondQuick = true;
    Eventually.holds(
        "all have moved",
        WAIT,
        () -> {
          for (Runnable timer = timers.poll(); timer != null; timer = timers.poll()) {
            timer.run();
          }
          return sends.stream().allMatch(CompletableFuture::isDone);
        });
    assertThat(sends).allMatch(it -> it.join().isSuccess());
  }
}
