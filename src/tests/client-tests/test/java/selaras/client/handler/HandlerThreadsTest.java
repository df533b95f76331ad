package selaras.client.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

final class HandlerThreadsTest {
  private static final Duration WAIT = Duration.ofSeconds(10);
  private static final Executor HERE = Runnable::run;

  private static void nothing() {}

  private static HandlerThreads afterQuickOnes(int most, Executor executor) {
    HandlerThreads threads = new HandlerThreads(most, executor, HandlerThreadsTest::nothing);
    AtomicInteger done = new AtomicInteger();
    for (int i = 1; i <= 200; i++) {
      int number = i;
      threads.run(done::incrementAndGet);
      Eventually.holds("a quick handler", WAIT, () -> done.get() == number);
    }
    Eventually.holds("all ended", WAIT, () -> threads.room(0) >= most);
    return threads;
  }

  @Test
  void room_handlersOfUnknownSpeed_isOneForEachFreeOne() {
    HandlerThreads threads = new HandlerThreads(3, task -> {}, HandlerThreadsTest::nothing);
    assertThat(threads.room(0)).isEqualTo(3);
  }

  @Test
  void room_executorStartsItsTasksLate_isStillOneForEachFreeHandler() {
    HandlerThreads threads = new HandlerThreads(3, task -> {}, HandlerThreadsTest::nothing);
    for (int taken = 1; taken <= 3; taken++) {
      threads.run(HandlerThreadsTest::nothing);
      assertThat(threads.room(taken)).isEqualTo(3 - taken);
    }
  }

  @Test
  void room_quickHandlers_isSomeInAdvance() {
    // on a busy machine any handler can be slow by chance
    Eventually.holds("12 in advance", WAIT, () -> afterQuickOnes(3, HERE).room(0) == 12);
  }

  @Test
  void room_singleHandler_isOneAfterTheLastMessageIsSettled() {
    HandlerThreads threads = afterQuickOnes(1, HERE);
    assertThat(threads.room(1)).isZero();
    assertThat(threads.room(0)).isOne();
  }

  @Test
  void run_moreMessagesThanHandlers_theOthersWait() throws Exception {
    HandlerThreads threads = afterQuickOnes(2, Executors.newVirtualThreadPerTaskExecutor());
    CountDownLatch end = new CountDownLatch(1);
    AtomicInteger begun = new AtomicInteger();
    for (int i = 0; i < 4; i++) {
      threads.run(() -> {
        begun.incrementAndGet();
        awaitIt(end);
      });
    }
    Eventually.holds("two run", WAIT, () -> begun.get() == 2);
    assertThat(threads.room(4)).isZero();
    end.countDown();
    Eventually.holds("all ran", WAIT, () -> begun.get() == 4 && threads.room(0) > 0);
  }

  private static void awaitIt(CountDownLatch end) {
    try {
      end.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void run_onASharedExecutor_letsOtherQueuesGoBetweenItsMessages() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    List<String> handled = new ArrayList<>();
    for (String queue : List.of("busy", "other")) {
      var threads = new HandlerThreads(1, tasks::add, HandlerThreadsTest::nothing);
      threads.run(() -> handled.add(queue));
      threads.run(() -> handled.add(queue));
    }

    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }

    assertThat(handled).containsExactly("busy", "other", "busy", "other");
  }

  @Test
  void run_executorRefuses_theMessageIsNotInHand() {
    HandlerThreads threads =
        new HandlerThreads(
            1,
            task -> {
              throw new RejectedExecutionException("full");
            },
            HandlerThreadsTest::nothing);
    assertThatThrownBy(() -> threads.run(HandlerThreadsTest::nothing))
        .isInstanceOf(RejectedExecutionException.class);
    assertThat(threads.room(0)).isOne();
  }
}
