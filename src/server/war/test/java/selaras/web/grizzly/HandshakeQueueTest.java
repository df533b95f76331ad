package selaras.web.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.Pause;

final class HandshakeQueueTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  private final List<String> run = new CopyOnWriteArrayList<>();
  private final List<String> refused = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> freed = new CompletableFuture<>();
  private HandshakeQueue queue;

  private void start(Duration burst, int maxWaiting, Duration maxWait) {
    var limits = new HandshakeQueue.Limits(1, burst, maxWaiting, maxWait);
    queue = new HandshakeQueue(limits, Thread.ofPlatform().daemon().factory());
  }

  private void occupyTheThread() {
    add("busy", freed::join);
    Eventually.holds("the thread is busy", () -> run.remove("busy"));
  }

  /** The first letter of a name is its address. */
  private void add(String name, Runnable work) {
    queue.add(
        name.substring(0, 1),
        new HandshakeQueue.Handshake() {
          @Override
          public void run() {
            run.add(name);
            work.run();
          }

          @Override
          public void refuse() {
            refused.add(name);
          }
        });
  }

  private void add(String... names) {
    List.of(names).forEach(name -> add(name, () -> {}));
  }

  private void assertRun(String... names) {
    freed.complete(null);
    Eventually.holds("all have run", () -> run.size() >= names.length);
    assertThat(run).containsExactly(names);
  }

  @AfterEach
  void close() {
    freed.complete(null);
    queue.close();
  }

  @Test
  void addresses_takeTurns_eachWithItsNewestConnection() {
    start(LONG, 10, LONG);
    occupyTheThread();
    add("a1", "a2", "a3", "c1", "c2", "d1");

    assertRun("a3", "c2", "d1", "a2", "c1", "a1");
  }

  @Test
  void fullQueue_refusesTheOldest() {
    start(LONG, 2, LONG);
    occupyTheThread();
    add("a1", "c1", "c2", "d1");

    assertThat(refused).containsExactly("a1", "c1");
    assertRun("c2", "d1");
  }

  @Test
  void longWait_endsWithARefusal_evenIfNothingElseArrives() {
    start(LONG, 10, Duration.ofSeconds(2));
    occupyTheThread();
    add("a1");
    Pause.millis(2_100);
    freed.complete(null);

    Eventually.holds("it is refused", () -> refused.contains("a1"));
    assertThat(run).isEmpty();
  }

  @Test
  void thread_afterItsBurst_restsAsLongAsItHasWorked() {
    start(Duration.ZERO, 10, LONG);
    long start = System.nanoTime();
    for (int i = 0; i < 5; i++) {
      add("a" + i, () -> Pause.millis(50));
    }
    Eventually.holds("the last one has begun", () -> run.size() == 5);

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(390));
  }

  @Test
  void failure_doesNotEndTheThread() {
    start(LONG, 10, LONG);
    occupyTheThread();
    add("a1", () -> List.of().getFirst());
    add("c1");

    assertRun("a1", "c1");
  }

  @Test
  void close_refusesWaitingAndLaterHandshakes() {
    start(LONG, 10, LONG);
    occupyTheThread();
    add("a1");
    queue.close();
    add("a2");

    assertThat(refused).containsExactly("a1", "a2");
  }
}
