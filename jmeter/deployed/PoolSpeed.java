import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import selaras.client.MessageHandler;
import selaras.client.Selaras;
import selaras.client.Subscription;
import selaras.client.WorkerPool;

/**
 * Drains a backlog with a plain listener on one queue, or with a pool over several. Each line of
 * the input has the numbers of handlers, milliseconds per message, messages and queues.
 */
final class PoolSpeed {
  private static final int BATCH = 100;

  private final Selaras client;

  private PoolSpeed(Selaras client) {
    this.client = client;
  }

  public static void main(String[] arguments) throws Exception {
    try (Selaras client = SelarasSpeed.connect(arguments[0])) {
      CallLoads.serve(Map.of(), new PoolSpeed(client)::respond);
    }
  }

  private String respond(List<String> words) throws Exception {
    int[] numbers = words.stream().mapToInt(Integer::parseInt).toArray();
    List<String> queues = IntStream.range(0, numbers[3]).mapToObj(it -> "pooled-" + it).toList();
    queues.forEach(queue -> fill(queue, numbers[2] / queues.size()));
    return drain(queues, numbers[0], numbers[1], numbers[2]);
  }

  private void fill(String queue, int messages) {
    for (int left = messages; left > 0; left -= BATCH) {
      client.sendAll(queue, Collections.nCopies(Math.min(left, BATCH), MessageLoads.TEXT));
    }
  }

  /** The first fifth is not timed, because the queues are still joining. */
  private String drain(List<String> queues, int handlers, int millis, int messages)
      throws Exception {
    int timed = messages - messages / 5;
    var left = new AtomicInteger(messages);
    var began = new AtomicLong();
    var ended = new CompletableFuture<Long>();
    MessageHandler<String> handler =
        text -> {
          if (millis > 0) {
            Thread.sleep(millis);
          }
          int rest = left.decrementAndGet();
          if (rest == timed) {
            began.set(System.nanoTime());
          } else if (rest == 0) {
            ended.complete(System.nanoTime());
          }
        };
    Subscription workers = start(queues, handlers, handler);
    long nanos = ended.get(MessageLoads.MAX_WAIT_SECONDS, TimeUnit.SECONDS) - began.get();
    workers.close(Duration.ofSeconds(MessageLoads.MAX_WAIT_SECONDS));
    return CallLoads.response(timed * 1e9 / nanos, timed);
  }

  private Subscription start(List<String> queues, int handlers, MessageHandler<String> handler) {
    if (queues.size() == 1) {
      return client.listen(queues.getFirst(), handlers, String.class, handler);
    }
    WorkerPool pool = client.pool(handlers);
    queues.forEach(queue -> pool.listen(queue, String.class, handler));
    return pool;
  }
}
