package selaras.web.grizzly;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import selaras.async.Throttle;

/**
 * Runs TLS handshakes on a few threads of their own, so that a storm of connections leaves the
 * processors to Raft, Redis and the connections that are already open. After a short burst, each
 * thread rests for as long as it has worked. That is wall-clock time, so handshakes yield further
 * when the machine is busy.
 *
 * <p>Client addresses take turns, so a storm from one hardly delays another. Of one address, the
 * newest connection goes first: under overload, the oldest is about to be given up by its client.
 * Waiting costs only a socket and holds back a client's next attempt, so a connection is refused
 * only shortly before the Java client's own timeout.
 *
 * <p>Thread-safe.
 */
final class HandshakeQueue implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(HandshakeQueue.class.getName());

  /** A longer handshake has loaded classes or was paused, which is no reason for a long rest. */
  private static final long MAX_CHARGED_NANOS = Duration.ofMillis(200).toNanos();

  /** Exactly one of the methods is called. Neither may wait for the client. */
  interface Handshake {
    void run();

    void refuse();
  }

  /**
   * @param burst how long a rested thread works without a pause
   */
  record Limits(int threads, Duration burst, int maxWaiting, Duration maxWait) {
    /** Allows a quarter of the processors, or half of a single one. */
    static Limits forProcessors(int processors) {
      return new Limits(
          Math.max(1, processors / 2), Duration.ofSeconds(1), 4096, Duration.ofSeconds(8));
    }
  }

  private record Waiting(String address, Handshake handshake, long since) {}

  private final Limits limits;
  private final List<Thread> threads;
  private final Throttle warnings = new Throttle(Duration.ofMinutes(1), System.nanoTime());
  private final SequencedSet<Waiting> byAge = new LinkedHashSet<>();

  /** The first address has the next turn. */
  private final SequencedMap<String, Deque<Waiting>> byAddress = new LinkedHashMap<>();

  private long unreported;
  private boolean isClosed;

  HandshakeQueue(Limits limits, ThreadFactory factory) {
    this.limits = limits;
    threads = Stream.generate(() -> factory.newThread(this::work)).limit(limits.threads()).toList();
    threads.forEach(Thread::start);
  }

  void add(String address, Handshake handshake) {
    synchronized (this) {
      var waiting = new Waiting(address, handshake, System.nanoTime());
      byAge.add(waiting);
      byAddress.computeIfAbsent(address, any -> new ArrayDeque<>()).add(waiting);
      notifyAll();
    }
    refuseExcess();
  }

  private void work() {
    long maxCredit = limits.burst().toNanos();
    long credit = maxCredit;
    long restingSince = System.nanoTime();
    try {
      while (true) {
        refuseExcess();
        Handshake next = take();
        long start = System.nanoTime();
        credit = Math.min(maxCredit, credit + start - restingSince);
        runSafely(next::run);
        restingSince = System.nanoTime();
        credit -= Math.min(restingSince - start, MAX_CHARGED_NANOS);
        TimeUnit.NANOSECONDS.sleep(-credit);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Handshake take() throws InterruptedException {
    while (byAge.isEmpty()) {
      wait();
    }
    var turn = byAddress.pollFirstEntry();
    Waiting newest = turn.getValue().removeLast();
    if (!turn.getValue().isEmpty()) {
      byAddress.putLast(turn.getKey(), turn.getValue());
    }
    byAge.remove(newest);
    return newest.handshake();
  }

  private void refuseExcess() {
    List<Waiting> excess = removeExcess();
    excess.forEach(it -> runSafely(it.handshake()::refuse));
    long count = excess.isEmpty() ? 0 : countToReport(excess.size());
    if (count > 0) {
      LOG.log(
          Level.WARNING,
          "{0} connections were closed before their TLS handshake, most recently from {1}, because"
              + " clients open them faster than this node accepts them. Upgrade the client"
              + " libraries, and reuse connections.",
          "" + count,
          excess.getLast().address());
    }
  }

  private synchronized List<Waiting> removeExcess() {
    List<Waiting> excess = new ArrayList<>();
    long overdue = System.nanoTime() - limits.maxWait().toNanos();
    while (byAge.size() > (isClosed ? 0 : limits.maxWaiting())
        || (!byAge.isEmpty() && byAge.getFirst().since() - overdue < 0)) {
      Waiting oldest = byAge.removeFirst();
      Deque<Waiting> ofAddress = byAddress.get(oldest.address());
      ofAddress.removeFirst();
      if (ofAddress.isEmpty()) {
        byAddress.remove(oldest.address());
      }
      excess.add(oldest);
    }
    return excess;
  }

  /** Returns the refusals since the last warning if another one is due, and otherwise 0. */
  private synchronized long countToReport(int refused) {
    unreported += refused;
    long count = !isClosed && warnings.allows(System.nanoTime()) ? unreported : 0;
    unreported -= count;
    return count;
  }

  private static void runSafely(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | LinkageError e) {
      LOG.log(Level.WARNING, "a TLS handshake has failed unexpectedly", e);
    }
  }

  /** Refuses the handshakes that wait, and all later ones. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    refuseExcess();
    threads.forEach(Thread::interrupt);
  }
}
