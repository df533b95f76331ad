import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;

/**
 * Locks, sends and consumes with one Java client as fast as its threads allow; endurance.sh runs
 * it. The argument names the nodes. Each number on stdin starts a turn of so many seconds, and the
 * threads rest between turns. After a turn it prints the lock calls, the sent messages and the
 * consumed messages of a second, the number of calls that threw an exception, and the speed of the
 * machine.
 */
final class Endurance {
  private static final int LOCKERS = 50;
  private static final int SENDERS = 8;
  private static final int HANDLERS = 8;

  /** The senders wait while so many messages are in the queue, whose length is not the subject. */
  private static final int BACKLOG = 2_000;

  private static final String TEXT = "x".repeat(100);

  /** Sorting these is the fixed piece of work that shows the speed of the machine. */
  private static final String[] WORDS =
      new Random(1).longs(5_000).mapToObj(Long::toString).toArray(String[]::new);

  private static final long MILLIS_BETWEEN_SORTS = 250;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final LongAdder lockCalls = new LongAdder();
  private final LongAdder sent = new LongAdder();
  private final LongAdder consumed = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final Semaphore room = new Semaphore(BACKLOG);
  private volatile CompletableFuture<Void> turn = new CompletableFuture<>();

  private Endurance() {}

  public static void main(String[] arguments) throws InterruptedException {
    Endurance load = new Endurance();
    load.start(Selaras.connect(arguments[0]));
    for (Scanner turns = new Scanner(System.in); turns.hasNextLong(); ) {
      load.takeTurn(turns.nextLong());
    }
    Runtime.getRuntime().halt(0);
  }

  private void start(Selaras selaras) {
    repeat(
        LOCKERS,
        thread -> {
          selaras.tryLock("endurance-" + thread + "-" + System.nanoTime()).orElseThrow().close();
          lockCalls.add(2);
        });
    repeat(
        SENDERS,
        thread -> {
          room.acquireUninterruptibly();
          selaras.send("endurance", TEXT);
          sent.increment();
        });
    selaras.listen(
        "endurance",
        HANDLERS,
        String.class,
        text -> {
          consumed.increment();
          room.release();
        });
  }

  private void repeat(int threads, IntConsumer call) {
    for (int number = 0; number < threads; number++) {
      int thread = number;
      new Thread(() -> repeat(() -> call.accept(thread))).start();
    }
  }

  private void repeat(Runnable call) {
    while (true) {
      turn.join();
      try {
        call.run();
      } catch (SelarasException | NoSuchElementException e) {
        if (failures.sum() == 0) {
          System.err.println(e);
        }
        failures.increment();
      }
    }
  }

  private void takeTurn(long seconds) throws InterruptedException {
    long begun = System.nanoTime();
    turn.complete(null);
    double machine = sortsInASecondOfProcessorTime(begun + TimeUnit.SECONDS.toNanos(seconds));
    turn = new CompletableFuture<>();
    double taken = (System.nanoTime() - begun) / 1e9;
    System.out.printf(
        "%.0f %.0f %.0f %d %.0f%n",
        lockCalls.sumThenReset() / taken,
        sent.sumThenReset() / taken,
        consumed.sumThenReset() / taken,
        failures.sumThenReset(),
        machine);
  }

  private static double sortsInASecondOfProcessorTime(long until) throws InterruptedException {
    long before = THREADS.getCurrentThreadCpuTime();
    int sorts = 0;
    for (; System.nanoTime() - until < 0; sorts++) {
      Arrays.sort(WORDS.clone());
      Thread.sleep(MILLIS_BETWEEN_SORTS);
    }
    return sorts * 1e9 / (THREADS.getCurrentThreadCpuTime() - before);
  }
}
