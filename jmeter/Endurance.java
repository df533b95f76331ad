import java.util.NoSuchElementException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;

/**
 * Locks, sends and consumes with one Java client as fast as its threads allow; endurance.sh runs
 * it. The arguments are the nodes, a number of periods, and the seconds of a period. After each
 * period it prints the lock calls, the sent messages and the consumed messages of a second, and the
 * number of calls that threw an exception.
 */
final class Endurance {
  private static final int LOCKERS = 50;
  private static final int SENDERS = 8;
  private static final int HANDLERS = 8;

  /** The senders wait while so many messages are in the queue, whose length is not the subject. */
  private static final int BACKLOG = 2_000;

  private static final String TEXT = "x".repeat(100);

  private final LongAdder lockCalls = new LongAdder();
  private final LongAdder sent = new LongAdder();
  private final LongAdder consumed = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final Semaphore room = new Semaphore(BACKLOG);

  private Endurance() {}

  public static void main(String[] arguments) throws InterruptedException {
    Endurance load = new Endurance();
    load.start(Selaras.connect(arguments[0]));
    for (int left = Integer.parseInt(arguments[1]); left > 0; left--) {
      load.report(Long.parseLong(arguments[2]));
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

  private void report(long seconds) throws InterruptedException {
    long begun = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    double taken = (System.nanoTime() - begun) / 1e9;
    System.out.printf(
        "%.0f %.0f %.0f %d%n",
        lockCalls.sumThenReset() / taken,
        sent.sumThenReset() / taken,
        consumed.sumThenReset() / taken,
        failures.sumThenReset());
  }
}
