package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that locks are acquired, renewed and released correctly while nodes fail again and again in
 * different ways. At least one of the three nodes serves at any time. {@code
 * -Dselaras.client.faults=1000} sets the number of failures.
 */
@Tag("faults")
final class FailingNodesTest {
  private static final int FAULTS = Integer.getInteger("selaras.client.faults", 40);
  private static final int WORKERS = 20;
  private static final Duration LEASE = Duration.ofSeconds(3);

  /** The logger of the client, which is quiet here since nodes fail on purpose. */
  private static final Logger LOG = Logger.getLogger("selaras.client");

  private final StubCluster cluster = new StubCluster();
  private final AtomicInteger taken = new AtomicInteger();
  private final AtomicInteger wronglyHeld = new AtomicInteger();
  private final CountDownLatch end = new CountDownLatch(1);

  @BeforeEach
  void logLess() {
    LOG.setLevel(Level.SEVERE);
  }

  @AfterEach
  void close() {
    LOG.setLevel(null);
    cluster.close();
  }

  @Test
  void locks_nodesFailAllTheTime_areHeldOnceAndNoCallFails() throws InterruptedException {
    long seed = System.nanoTime();
    SplittableRandom random = new SplittableRandom(seed);
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    try (Selaras selaras = cluster.client("test", LEASE)) {
      for (int worker = 0; worker < WORKERS; worker++) {
        SplittableRandom its = random.split();
        workers.add(CompletableFuture.runAsync(() -> work(selaras, its), task -> start(task)));
      }
      StubNode.Mood[] moods = StubNode.Mood.values();
      for (int fault = 0; needsMoreThan(fault); fault++) {
        cluster.nodes.get(fault % 3).mood = StubNode.Mood.SERVES;
        cluster.nodes.get((fault + 1) % 3).mood = moods[random.nextInt(moods.length)];
        Thread.sleep(random.nextInt(200));
      }
      cluster.allAre(StubNode.Mood.SERVES);
      end.countDown();
      workers.forEach(CompletableFuture::join);
    }
    assertThat(taken.get()).as("seed %d", seed).isGreaterThan(WORKERS);
    assertThat(wronglyHeld.get()).as("seed %d: held here alone", seed).isZero();
  }

  /** On a slow machine, the failures go on for a while until enough locks were acquired. */
  private boolean needsMoreThan(int faults) {
    return faults < FAULTS || (taken.get() <= WORKERS && faults < 5 * FAULTS);
  }

  private static void start(Runnable task) {
    Thread.ofVirtual().start(task);
  }

  private void work(Selaras selaras, SplittableRandom random) {
    while (end.getCount() > 0) {
      String resource = "r" + random.nextInt(WORKERS / 2);
      try (HeldLock lock = selaras.lock(resource, Duration.ofMinutes(1))) {
        taken.incrementAndGet();
        Thread.sleep(random.nextInt(10) == 0 ? 2_000 : random.nextInt(50));
        // in this order: if the service has ended the lock before the first check, the client must
        // not count it as held at the second one
        if (!cluster.service.isHeldBy(resource, lock) && lock.isHeld()) {
          wronglyHeld.incrementAndGet();
        }
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
