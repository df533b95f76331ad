import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends messages at planned times, and measures the time until a listener has them. The commands
 * are described in {@code common/everyday.sh}.
 */
final class EverydayLoad {
  private static final String QUEUE = "everyday";

  /** A send blocks, so it takes several sessions to keep a slow one from delaying the next. */
  private static final int SENDERS = 8;

  /** These create the queue before the first turn, and let a new consumer begin to prefetch. */
  private static final int FIRST_MESSAGES = 20;

  private static final long LATE_DUPLICATES_MILLIS = 300;
  private static final double NANOS_PER_MILLI = 1e6;

  private record Arrival(int id, long dueNanos, long workNanos) {}

  private final MessageLoads.Broker broker;
  private final List<MessageLoads.TextSender> senders = new ArrayList<>();
  private final Map<Integer, Arrival> expected = new ConcurrentHashMap<>();
  private final Map<Integer, Long> started = new ConcurrentHashMap<>();
  private final Semaphore handled = new Semaphore(0);
  private final AtomicInteger duplicates = new AtomicInteger();
  private int nextId;

  EverydayLoad(MessageLoads.Broker broker) {
    this.broker = broker;
  }

  String respond(String command, List<String> arguments) throws Exception {
    return switch (command) {
      case "open" -> open(Integer.parseInt(arguments.get(0)), arguments.get(1).equals("slow"));
      case "play" -> play(arguments);
      case "close" -> close();
      default -> throw new IllegalArgumentException(command);
    };
  }

  private String open(int handlers, boolean areSlow) throws Exception {
    for (int i = 0; i < handlers; i++) {
      broker.handle(QUEUE, areSlow, this::handle);
    }
    for (int i = 0; i < SENDERS; i++) {
      senders.add(broker.textSender(QUEUE));
    }
    return play(Collections.nCopies(FIRST_MESSAGES, "0,0"));
  }

  private String play(List<String> words) throws Exception {
    List<Arrival> plan = words.stream().map(this::expect).toList();
    long begun = System.nanoTime();
    send(plan, begun);
    MessageLoads.check(
        handled.tryAcquire(plan.size(), MessageLoads.MAX_WAIT_SECONDS, TimeUnit.SECONDS));
    StringJoiner times = new StringJoiner(" ");
    for (Arrival arrival : plan) {
      long start = started.remove(arrival.id()) - begun;
      times.add(start / NANOS_PER_MILLI + "," + (start - arrival.dueNanos()) / NANOS_PER_MILLI);
    }
    return times.toString();
  }

  private Arrival expect(String word) {
    String[] millis = word.split(",");
    Arrival arrival = new Arrival(nextId++, nanos(millis[0]), nanos(millis[1]));
    expected.put(arrival.id(), arrival);
    return arrival;
  }

  private void send(List<Arrival> plan, long begun) throws Exception {
    AtomicInteger next = new AtomicInteger();
    List<Callable<Void>> tasks = new ArrayList<>();
    for (MessageLoads.TextSender sender : senders) {
      tasks.add(
          () -> {
            for (int i; (i = next.getAndIncrement()) < plan.size(); ) {
              parkUntil(begun + plan.get(i).dueNanos());
              sender.send(plan.get(i).id() + " " + MessageLoads.TEXT);
            }
            return null;
          });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(SENDERS)) {
      for (Future<Void> task : threads.invokeAll(tasks)) {
        task.get();
      }
    }
  }

  private void handle(String text) {
    long now = System.nanoTime();
    Arrival arrival = expected.remove(Integer.parseInt(text, 0, text.indexOf(' '), 10));
    if (arrival == null) {
      duplicates.incrementAndGet();
      return;
    }
    started.put(arrival.id(), now);
    parkUntil(now + arrival.workNanos());
    handled.release();
  }

  private String close() throws Exception {
    Thread.sleep(LATE_DUPLICATES_MILLIS);
    broker.closeSessions();
    senders.clear();
    if (duplicates.get() > 0) {
      throw new IllegalStateException("duplicate deliveries: " + duplicates);
    }
    return "closed";
  }

  private static long nanos(String millis) {
    return Math.round(Double.parseDouble(millis) * NANOS_PER_MILLI);
  }

  static void parkUntil(long nanoTime) {
    for (long left; (left = nanoTime - System.nanoTime()) > 0; ) {
      LockSupport.parkNanos(left);
    }
  }
}
