import java.util.Collections;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RLock;
import org.redisson.config.Config;

/** Redisson on one Redis. Its worker takes messages without acknowledging them. */
final class RedissonClient implements MeasuredClient {
  private final org.redisson.api.RedissonClient redisson;
  private final RBlockingQueue<String> queue;

  RedissonClient(String address) {
    Config config = new Config();
    config.useSingleServer().setAddress(address);
    redisson = Redisson.create(config);
    queue = redisson.getBlockingQueue("bulk");
  }

  @Override
  public void lockAndUnlock(String name) {
    RLock lock = redisson.getLock(name);
    lock.lock();
    lock.unlock();
  }

  @Override
  public void send(String text) {
    queue.add(text);
  }

  @Override
  public void sendTen(String text) {
    queue.addAll(Collections.nCopies(10, text));
  }

  @Override
  public AutoCloseable work(int handlers, Runnable handler) {
    ExecutorService threads = Executors.newFixedThreadPool(handlers);
    for (int i = 0; i < handlers; i++) {
      threads.submit(
          () -> {
            while (!threads.isShutdown()) {
              if (queue.poll(100, TimeUnit.MILLISECONDS) != null) {
                handler.run();
              }
            }
            return null;
          });
    }
    return threads; // whose close() waits until the handlers have ended
  }

  @Override
  public void close() {
    redisson.shutdown();
  }
}
