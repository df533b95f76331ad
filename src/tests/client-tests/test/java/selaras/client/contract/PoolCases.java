package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.client.MessageHandler;
import selaras.client.Subscription;
import selaras.client.WorkerPool;
import selaras.client.queue.PoolShare;
import selaras.testing.Eventually;

/** Tests of many queues under one limit. */
interface PoolCases extends ContractCluster {
  PoolShare EQUAL = PoolShare.defaults();

  /** Handlers that note their start, and each wait for a permit. */
  final class Gated implements MessageHandler<String> {
    final List<String> started = new CopyOnWriteArrayList<>();
    final Semaphore permits = new Semaphore(0);
    final AtomicInteger running = new AtomicInteger();
    final AtomicInteger most = new AtomicInteger();

    @Override
    public void handle(String message) throws InterruptedException {
      most.accumulateAndGet(running.incrementAndGet(), Math::max);
      started.add(message);
      try {
        permits.acquire();
        Thread.sleep(2); // quicker handlers get messages in advance
      } finally {
        running.decrementAndGet();
      }
    }

    void awaitStarted(int count) {
      Eventually.holds(count + " have started", WAIT, () -> started.size() >= count);
    }

    void finish(int count) {
      permits.release(count);
      awaitStarted(count);
    }
  }

  private String filled(String kind, int messages) {
    one().sendAll(name(kind), Collections.nCopies(messages, kind));
    return name(kind);
  }

  @Test
  default void pool_neverExceedsItsLimit_andHandlesEveryQueue() {
    Gated handlers = new Gated();
    WorkerPool pool = two().pool(3);
    IntStream.range(0, 6).forEach(i -> pool.listen(filled("kind" + i, 5), String.class, handlers));

    handlers.awaitStarted(3);
    assertThat(pool.running()).isEqualTo(3);
    handlers.finish(30);

    assertThat(handlers.most).hasValue(3);
    assertThat(handlers.started).hasSize(30);
  }

  @Test
  default void pool_givesALoneQueueAllSlots_andALimitedOneOnlyItsOwn() {
    Gated limited = new Gated();
    Gated lone = new Gated();
    WorkerPool pool = two().pool(5);
    pool.listen(
        filled("limited", 6), EQUAL.withConcurrency(2).withPriority(9), String.class, limited);
    limited.awaitStarted(2);
    pool.listen(filled("lone", 20), String.class, lone);
    lone.awaitStarted(3);

    // a queue whose acknowledgements are late asks for nothing, and its slots go to the other one
    limited.permits.release(6);
    lone.awaitStarted(5);
    lone.finish(20);
    limited.awaitStarted(6);

    assertThat(limited.most).hasValue(2);
    assertThat(lone.most).hasValue(5);
  }

  @Test
  default void pool_letsUrgentMessagesOvertakeABacklog() {
    Gated handlers = new Gated();
    WorkerPool pool = two().pool(2);
    pool.listen(filled("bulk", 20), String.class, handlers);
    handlers.awaitStarted(2);
    pool.listen(filled("urgent", 3), EQUAL.withPriority(1), String.class, handlers);

    for (int started = 3; started <= 5; started++) {
      handlers.permits.release();
      handlers.awaitStarted(started);
    }
    handlers.finish(23);

    assertThat(handlers.started.subList(2, 5)).containsOnly("urgent");
  }

  @Test
  default void pool_isNotHeldUpByAPausedOrMissingQueue() {
    Gated handlers = new Gated();
    one().queue(filled("paused", 1)).pause();
    WorkerPool pool = two().pool(1);
    pool.listen(name("paused"), EQUAL.withPriority(9), String.class, handlers);
    pool.listen(name("missing"), EQUAL.withPriority(9), String.class, handlers);
    pool.listen(filled("plain", 3), String.class, handlers);

    handlers.finish(3);
    assertThat(handlers.started).containsOnly("plain");

    one().queue(name("paused")).resume();
    filled("missing", 1);
    handlers.finish(5);
    assertThat(handlers.started.subList(3, 5)).containsExactlyInAnyOrder("paused", "missing");
  }

  @Test
  default void queueThatLeavesAPool_keepsItsMessagesForOthers_andCanJoinAgain() {
    List<String> got = new CopyOnWriteArrayList<>();
    WorkerPool pool = two().pool(2);
    pool.listen(name("stays"), String.class, got::add);
    Subscription leaving = pool.listen(filled("leaves", 1), String.class, got::add);
    Eventually.holds("the first", WAIT, () -> got.size() == 1);

    leaving.close(WAIT);
    filled("leaves", 1);
    filled("stays", 1);
    Eventually.holds("that of the other queue", WAIT, () -> got.size() == 2);
    assertThat(got).containsExactly("leaves", "stays");
    assertThat(pool.queues()).containsOnlyKeys(name("stays"));

    pool.listen(name("leaves"), String.class, got::add);
    Eventually.holds("the second", WAIT, () -> got.size() == 3);
  }

  @Test
  default void pool_refusesWrongUse() {
    WorkerPool pool = one().pool(1);
    pool.listen(name("once"), String.class, any -> {});

    assertThatThrownBy(() -> pool.listen(name("once"), String.class, any -> {}))
        .hasMessageContaining("already has a handler");
    assertThatThrownBy(() -> one().pool(0)).hasMessageContaining("concurrency");
    assertThatThrownBy(() -> EQUAL.withWeight(0)).hasMessageContaining("weight");
    pool.close();
    assertThatThrownBy(() -> pool.listen(name("late"), String.class, any -> {}))
        .hasMessageContaining("closed");
  }
}
