import com.sun.management.OperatingSystemMXBean;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import selaras.client.HeldLock;
import selaras.client.Selaras;

/**
 * Uses a Java client as fast as its threads allow. The argument is the address of a node, or of a
 * Redis for Redisson. Each line of the input has a load, a number of threads and a number of
 * seconds, and gets one line of output.
 *
 * <p>The load is {@code lock} (lock and unlock of free locks), {@code send}, {@code send10} (ten
 * messages with a call), {@code work} (a worker whose handlers do nothing; the queue {@code bulk}
 * must have enough messages) or {@code hold} (holds as many locks as there should be threads).
 * Prints the calls or messages a second, and the client's processor time for each in µs; for {@code
 * hold} the locks that are still held, and the processor time in thousandths of a core.
 */
final class ClientSpeed {
  /** The threads that acquire the locks which are then held. */
  private static final int MANY = 50;

  private static final String TEXT = "x".repeat(100);

  private final MeasuredClient client;
  private final LongAdder done = new LongAdder();

  private ClientSpeed(MeasuredClient client) {
    this.client = client;
  }

  public static void main(String[] arguments) throws Exception {
    String address = arguments[0];
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    try (MeasuredClient client =
        address.startsWith("redis:")
            ? new RedissonClient(address)
            : new SelarasClient(Selaras.connect(address))) {
      for (String line; (line = input.readLine()) != null; ) {
        String[] words = line.split(" ");
        int threads = Integer.parseInt(words[1]);
        long nanos = TimeUnit.SECONDS.toNanos(Long.parseLong(words[2]));
        if (words[0].equals("hold")) {
          hold(((SelarasClient) client).selaras(), threads, nanos);
        } else {
          new ClientSpeed(client).measure(words[0], threads, nanos);
        }
      }
    }
  }

  private void measure(String load, int threads, long nanos) throws Exception {
    long processor = processorNanos();
    long begun = System.nanoTime();
    run(load, threads, nanos);
    double seconds = (System.nanoTime() - begun) / 1e9;
    double micros = (processorNanos() - processor) / 1e3 / done.sum();
    System.out.printf("%.0f %.0f%n", done.sum() / seconds, micros);
  }

  private static long processorNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  private void run(String load, int threads, long nanos) throws Exception {
    if (load.equals("work")) {
      try (AutoCloseable worker = client.work(threads, done::increment)) {
        TimeUnit.NANOSECONDS.sleep(nanos);
      }
      return;
    }
    long end = System.nanoTime() + nanos;
    inParallel(
        threads,
        number -> {
          for (int call = 0; System.nanoTime() < end; call++) {
            call(load, load + "-" + number + "-" + call);
          }
        });
  }

  /** Runs the work in as many threads, and ends the program if it fails in one. */
  private static void inParallel(int threads, IntConsumer work) throws InterruptedException {
    Thread[] all = new Thread[threads];
    for (int number = 0; number < threads; number++) {
      int mine = number;
      all[number] = new Thread(() -> work.accept(mine));
      all[number].setUncaughtExceptionHandler(
          (thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
          });
      all[number].start();
    }
    for (Thread thread : all) {
      thread.join();
    }
  }

  private void call(String load, String name) {
    switch (load) {
      case "lock" -> {
        client.lockAndUnlock(name);
        done.add(2);
      }
      case "send" -> {
        client.send(TEXT);
        done.increment();
      }
      case "send10" -> {
        client.sendTen(TEXT);
        done.increment();
      }
      default -> throw new IllegalArgumentException(load);
    }
  }

  private static void hold(Selaras selaras, int count, long nanos) throws InterruptedException {
    Queue<HeldLock> locks = new ConcurrentLinkedQueue<>();
    AtomicInteger number = new AtomicInteger();
    inParallel(
        MANY,
        taker -> {
          for (int next; (next = number.getAndIncrement()) < count; ) {
            locks.add(selaras.lock("hold-" + next, SelarasClient.WAIT));
          }
        });
    TimeUnit.SECONDS.sleep(20); // until the renewals are spread over the time of a lease
    long processor = processorNanos();
    TimeUnit.NANOSECONDS.sleep(nanos);
    long used = processorNanos() - processor;
    long held = locks.stream().filter(HeldLock::isHeld).count();
    System.out.printf("%d %.0f%n", held, 1000.0 * used / nanos);
  }
}
