import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An application with several instances, each with its own client and one handler for every queue.
 * Any instance sends to any queue, and waits for the confirmation. The commands are described in
 * {@code deployed/fleet.sh}.
 */
final class FleetLoad {
  private static final long RETRY_MILLIS = 100;

  interface Instance extends AutoCloseable {
    void send(String queue, String text) throws Exception;

    void listen(String queue, Consumer<String> handler) throws Exception;
  }

  private final Callable<Instance> connector;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
  private final List<CompletableFuture<Instance>> instances = new ArrayList<>();
  private volatile FleetTurn turn = new FleetTurn();
  private int queues;

  private FleetLoad(Callable<Instance> connector) {
    this.connector = connector;
  }

  static void serve(Callable<Instance> connector) throws Exception {
    CallLoads.serve(Map.of(), new FleetLoad(connector)::respond);
  }

  private String respond(List<String> words) throws Exception {
    int[] numbers = words.stream().skip(1).mapToInt(Integer::parseInt).toArray();
    return switch (words.getFirst()) {
      case "start" -> start(numbers[0], numbers[1]);
      case "await" -> await();
      case "steady" -> steady(numbers[0], numbers[1]);
      case "peak" -> peak(numbers[0], numbers[1]);
      case "close" -> close();
      default -> throw new IllegalArgumentException(words.getFirst());
    };
  }

  private String start(int count, int queues) {
    this.queues = queues;
    for (int i = 0; i < count; i++) {
      instances.add(CompletableFuture.supplyAsync(this::startInstance, threads));
    }
    return "starting";
  }

  private Instance startInstance() {
    try {
      Instance instance = connector.call();
      for (int queue = 0; queue < queues; queue++) {
        instance.listen(nameOf(queue), text -> turn.arrived(text));
      }
      return instance;
    } catch (Exception e) {
      throw new IllegalStateException("an instance has not started", e);
    }
  }

  private String await() throws Exception {
    for (var instance : instances) {
      instance.get(MessageLoads.MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }
    return "started";
  }

  private String steady(int rate, int seconds) throws Exception {
    turn = new FleetTurn();
    for (double due = 0; due < seconds; ) {
      long planned = turn.began + Math.round(due * 1e9);
      EverydayLoad.parkUntil(planned);
      send(planned);
      due += ThreadLocalRandom.current().nextExponential() / rate;
    }
    return figures();
  }

  private String peak(int open, int seconds) throws Exception {
    turn = new FleetTurn();
    long end = turn.began + TimeUnit.SECONDS.toNanos(seconds);
    while (turn.awaitFewerThan(open, end) && System.nanoTime() < end) {
      send(System.nanoTime());
    }
    return figures();
  }

  private String figures() throws InterruptedException {
    double rate = turn.rateSoFar();
    int missing = turn.finish();
    return String.format(
        Locale.ROOT,
        "%.2f %.2f %.2f %d %.1f",
        rate,
        turn.percentileMillis(50),
        turn.percentileMillis(99),
        missing,
        turn.secondsUntilNormal());
  }

  /** An instance that is still starting sends later, and that time counts as latency. */
  private void send(long planned) {
    var random = ThreadLocalRandom.current();
    String queue = nameOf(random.nextInt(queues));
    FleetTurn own = turn;
    String text = own.expect(planned);
    instances
        .get(random.nextInt(instances.size()))
        .thenAcceptAsync(instance -> sendUntilConfirmed(instance, queue, text, own), threads);
  }

  private static void sendUntilConfirmed(
      Instance instance, String queue, String text, FleetTurn turn) {
    while (!turn.isOver()) {
      try {
        instance.send(queue, text);
        return;
      } catch (Exception e) {
        turn.noteFailure(e);
        EverydayLoad.parkUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
      }
    }
  }

  private String close() throws Exception {
    List<Callable<Integer>> closings = new ArrayList<>();
    for (var instance : instances) {
      closings.add(
          () -> {
            instance.get(MessageLoads.MAX_WAIT_SECONDS, TimeUnit.SECONDS).close();
            return 1;
          });
    }
    instances.clear();
    return "closed " + CallLoads.sumInParallel(closings);
  }

  private static String nameOf(int queue) {
    return "kind-" + queue;
  }
}
