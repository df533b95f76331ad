package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.exceptions.CallInterruptedException;
import selaras.client.exceptions.LockTimeoutException;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/**
 * Tests that locks leave nothing behind when they are acquired, interrupted, renewed and closed in
 * any order. {@code -Dselaras.client.rounds=1000000} sets the number of rounds.
 */
@Tag("faults")
final class LockLifeTest {
  private static final int ROUNDS = Integer.getInteger("selaras.client.rounds", 4_000);
  private static final int AT_ONCE = 100;
  private static final Duration LEASE = Duration.ofMillis(300);

  /** The logger of the client, which is quiet here since thousands of locks are lost on purpose. */
  private static final Logger LOG = Logger.getLogger("selaras.client");

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final AtomicInteger taken = new AtomicInteger();
  private final AtomicInteger wronglyHeld = new AtomicInteger();

  @BeforeEach
  void logLess() {
    LOG.setLevel(Level.SEVERE);
  }

  @AfterEach
  void logAgain() {
    LOG.setLevel(null);
  }

  @Test
  void lock_interruptedAndClosedAtAnyTime_isNotRenewedForEver() {
    long seed = System.nanoTime();
    AtomicReference<SlowTransport> way = new AtomicReference<>();
    Selaras selaras =
        Selaras.over(
            (delayedTasks, clock) -> {
              way.set(new SlowTransport(cluster.transport(delayedTasks, clock), clock, seed));
              return way.get();
            },
            Options.defaults().withLease(LEASE));
    try (selaras) {
      try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
        for (int round = 0; round < ROUNDS; round++) {
          SplittableRandom random = new SplittableRandom(seed + round);
          threads.execute(() -> round(selaras, random));
        }
      }
      assertThat(taken.get()).as("seed %d", seed).isGreaterThan(ROUNDS / 10);
      assertThat(wronglyHeld.get()).as("seed %d: held here alone", seed).isZero();
      Eventually.holds("seed " + seed + ": all is free", () -> cluster.holders().isEmpty());
      // a thread that was stalled can still send a last renewal
      Eventually.holds(
          "seed " + seed + ": no renewal goes on",
          () -> {
            int renewals = way.get().renewals.get();
            Pause.of(LEASE.multipliedBy(2));
            return way.get().renewals.get() == renewals;
          });
    }
  }

  private void round(Selaras selaras, SplittableRandom random) {
    String resource = "r" + random.nextInt(2 * AT_ONCE);
    long pause = random.nextLong(random.nextBoolean() ? 2_000_000 : 200_000_000);
    Thread worker = Thread.currentThread();
    Thread other = new Thread(() -> disturb(worker, pause));
    if (random.nextInt(3) == 0) {
      other.start();
    }
    try (HeldLock lock = selaras.lock(resource, Duration.ofMillis(random.nextInt(100)))) {
      taken.incrementAndGet();
      TimeUnit.NANOSECONDS.sleep(random.nextLong(random.nextBoolean() ? 1_000_000 : 300_000_000));
      // in this order: if the service has ended the lock before the first check, the client must
      // not count it as held at the second one
      if (!isHeldBy(resource, lock) && lock.isHeld()) {
        wronglyHeld.incrementAndGet();
      }
      if (random.nextBoolean()) {
        new Thread(lock::close).start();
      }
    } catch (LockTimeoutException | CallInterruptedException | InterruptedException e) {
      // all of these can happen
    } finally {
      join(other);
    }
  }

  private boolean isHeldBy(String resource, HeldLock lock) {
    return cluster.holders().getOrDefault(resource, List.of()).contains(lock.holderId());
  }

  private static void disturb(Thread worker, long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    worker.interrupt();
  }

  @SuppressWarnings("ThreadJoinLoop") // an interrupt is part of the test
  private static void join(Thread other) {
    while (other.isAlive()) {
      try {
        other.join();
      } catch (InterruptedException e) {
        // the interrupt was the last action of the other thread
      }
    }
    Thread.interrupted();
  }
}
