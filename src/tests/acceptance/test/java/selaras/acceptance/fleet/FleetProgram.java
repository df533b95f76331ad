package selaras.acceptance.fleet;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import selaras.client.Options;
import selaras.client.Selaras;

/**
 * Starts instances together, each with its own client and a handler for every queue, and sends
 * rounds of messages through them until no send of a round has failed. It then prints the result.
 * It needs only a client's jar, which may be that of the last release.
 *
 * <p>The arguments are a prefix for the queues' names, and the nodes' addresses for each instance.
 */
final class FleetProgram {
  static final int QUEUES = 40;
  private static final int MESSAGES_PER_ROUND = 5 * QUEUES;
  private static final Duration PAUSE = Duration.ofMillis(25);
  private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_ROUNDS = 10;

  private final Executor threads = Executors.newCachedThreadPool();
  private final List<CompletableFuture<Selaras>> instances = new ArrayList<>();
  private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
  private final Set<Integer> handled = ConcurrentHashMap.newKeySet();
  private final AtomicInteger failedSends = new AtomicInteger();
  private final String prefix;

  private FleetProgram(String prefix) {
    this.prefix = prefix;
  }

  public static void main(String[] arguments) throws InterruptedException {
    var fleet = new FleetProgram(arguments[0]);
    List.of(arguments).subList(1, arguments.length).forEach(fleet::start);
    try {
      System.out.println("result: " + fleet.run());
    } catch (RuntimeException e) {
      System.out.println("result: " + e);
    }
    Runtime.getRuntime().halt(0);
  }

  private void start(String addresses) {
    instances.add(CompletableFuture.supplyAsync(() -> listenToAll(addresses), threads));
  }

  private Selaras listenToAll(String addresses) {
    Options options =
        Options.defaults()
            .withToken(System.getenv("SELARAS_TOKEN"))
            .withAuthority(Path.of(System.getenv("SELARAS_AUTHORITY")));
    Selaras client = Selaras.connect(addresses, options);
    for (int queue = 0; queue < QUEUES; queue++) {
      client.listen(prefix + queue, 1, Integer.class, handled::add);
    }
    return client;
  }

  private String run() throws InterruptedException {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      int failedBefore = failedSends.get();
      sendRound(round * MESSAGES_PER_ROUND);
      if (!awaitHandlers()) {
        return "missing: " + confirmed.stream().filter(it -> !handled.contains(it)).toList();
      }
      if (failedSends.get() == failedBefore) {
        return "all confirmed messages were handled; failed sends: " + failedSends + ".";
      }
    }
    return "sends keep failing: " + failedSends;
  }

  private void sendRound(int first) throws InterruptedException {
    List<CompletableFuture<Void>> sends = new ArrayList<>();
    for (int i = 0; i < MESSAGES_PER_ROUND; i++) {
      int message = first + i;
      var sender = instances.get(i % instances.size());
      sends.add(sender.thenAcceptAsync(client -> send(client, message), threads));
      Thread.sleep(PAUSE);
    }
    sends.forEach(CompletableFuture::join);
  }

  private void send(Selaras client, int message) {
    try {
      client.send(prefix + (message + message / QUEUES) % QUEUES, message);
      confirmed.add(message);
    } catch (RuntimeException e) {
      if (failedSends.incrementAndGet() == 1) {
        System.out.println("the first send that failed: " + e);
      }
    }
  }

  private boolean awaitHandlers() throws InterruptedException {
    long start = System.nanoTime();
    while (!handled.containsAll(confirmed) && System.nanoTime() - start < ROUND_TIMEOUT.toNanos()) {
      Thread.sleep(PAUSE);
    }
    return handled.containsAll(confirmed);
  }
}
