package selaras.store.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

class FailoverQueueTest {
  @Test
  void tasks_behindABlockedOne_runInOrder_andOverflowRunsOnTheCaller() {
    var queue = new FailoverQueue();
    var blocked = new CompletableFuture<Void>();
    var master = new CompletableFuture<Void>();
    queue.execute(() -> {
      blocked.complete(null);
      master.join();
    });
    blocked.join();
    Queue<Integer> ran = new ConcurrentLinkedQueue<>();
    List<Integer> queued = IntStream.range(0, FailoverQueue.CAPACITY).boxed().toList();
    queued.forEach(task -> queue.execute(() -> ran.add(task)));
    queue.execute(() -> ran.add(-1));
    assertThat(ran.poll()).isEqualTo(-1);

    master.complete(null);
    Eventually.holds("all have run", () -> ran.size() == queued.size());
    assertThat(List.copyOf(ran)).isEqualTo(queued);
  }
}
