package selaras.client.http;

import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import selaras.client.http.routing.Spreading;

/**
 * Finds the node that serves a call without a further network hop: the leader for locks, and the
 * node beside the Redis master for messages. While such calls are made, it asks each configured
 * address for its own role in the background. No call waits for that, and no failure makes it ask
 * more often. Any node can serve any call, so an outdated choice only costs time. Safe for use by
 * many threads.
 */
final class PreferredNodes {
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * The first refresh costs a handshake at each node, which is worth the hops of so many calls.
   * Clients that start together therefore need one link each until they are working.
   */
  static final int CALLS_BEFORE_REFRESH = 100;

  /** A quiet client waits for a random number of intervals instead, up to this one. */
  private static final int MAX_FIRST_INTERVALS = 6;

  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(2);

  /** More lock calls than this share the hop to the leader, and the nodes share the work. */
  private static final int FEW = 10;

  private static final int UNKNOWN = -1;

  private final HttpTransport transport;
  private final Spreading spreading = new Spreading();
  private final AtomicLong nextRefresh;
  private final AtomicLong calls = new AtomicLong();
  private volatile Optional<ServiceNode> leader = Optional.empty();
  private volatile Optional<ServiceNode> besideMaster = Optional.empty();

  private record Report(ServiceNode node, boolean leads, long masterEpoch, long cpuPercent) {
    /** Older nodes omit the numbers, or respond with 404. */
    static Report of(ServiceNode node, Answer answer) {
      boolean leads = answer.isSuccess() && answer.string("role").equals("leader");
      return new Report(node, leads, number(answer, "master_epoch"), number(answer, "cpu_percent"));
    }

    private static long number(Answer answer, String field) {
      return answer.body().get(field) instanceof JsonPrimitive it ? it.getAsLong() : UNKNOWN;
    }
  }

  PreferredNodes(HttpTransport transport, long now) {
    this.transport = transport;
    this.nextRefresh =
        new AtomicLong(
            now
                + ThreadLocalRandom.current()
                    .nextLong(REFRESH_NANOS, MAX_FIRST_INTERVALS * REFRESH_NANOS));
  }

  /**
   * Returns the node for the first attempt of a call, if any is better than the others.
   *
   * @param callsInFlight the number of calls of this process that have not ended
   */
  Optional<ServiceNode> forCall(ApiCall call, int callsInFlight, long now) {
    boolean prefersLeader = call.isOfLocks() && callsInFlight <= FEW;
    if (transport.nodes.all().size() == 1 || !(prefersLeader || call.prefersMaster())) {
      return Optional.empty();
    }
    long due = nextRefresh.get();
    boolean isDue = now - due >= 0 || calls.incrementAndGet() == CALLS_BEFORE_REFRESH;
    if (isDue && nextRefresh.compareAndSet(due, now + REFRESH_NANOS)) {
      refresh();
    }
    return (prefersLeader ? leader : besideMaster).filter(node -> !transport.isDown(node));
  }

  /** Asks all nodes. The future completes when the choice has been updated. */
  CompletableFuture<Void> refresh() {
    List<CompletableFuture<Report>> reports =
        transport.nodes.all().stream().map(this::ask).toList();
    return CompletableFuture.allOf(reports.toArray(CompletableFuture[]::new))
        .thenRun(() -> choose(reports.stream().map(CompletableFuture::join).toList()));
  }

  private CompletableFuture<Report> ask(ServiceNode node) {
    return transport
        .sendTo(node, ApiCall.ROLE, LONGEST_ANSWER)
        .thenApply(answer -> Report.of(node, answer))
        .exceptionally(failure -> new Report(node, false, UNKNOWN, UNKNOWN));
  }

  private synchronized void choose(List<Report> reports) {
    leader = reports.stream().filter(Report::leads).map(Report::node).findFirst();
    // a node that is cut off may not know yet that its Redis has been replaced
    Optional<Report> master =
        reports.stream()
            .filter(it -> it.masterEpoch() != UNKNOWN)
            .max(Comparator.comparingLong(Report::masterEpoch));
    List<Long> loads = reports.stream().map(Report::cpuPercent).filter(it -> it >= 0).toList();
    master.ifPresent(it -> spreading.observe(it.cpuPercent(), loads));
    besideMaster = spreading.isOn() ? Optional.empty() : master.map(Report::node);
  }
}
