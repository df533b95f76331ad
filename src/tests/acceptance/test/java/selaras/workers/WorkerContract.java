package selaras.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.workers.WorkerUnderTest.HANDLERS;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.function.ThrowingConsumer;
import selaras.languages.FaultyNetwork;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;

/**
 * The scenarios. A handler runs until its scenario ends it, so a message that is stuck behind
 * another one never starts, however fast the machine is.
 */
record WorkerContract(
    WorkerUnderTest worker, JobQueue queue, RemoteHandlers handlers, FaultyNetwork network) {
  static final Duration BOUND = Duration.ofSeconds(30);

  /** How long to watch for something that must not happen. */
  static final Duration WATCH = Duration.ofSeconds(1);

  private static final Map<String, Long> TIME_LIMIT = Map.of("time_limit_ms", 4_000L);

  /** One worker goes through all of them, so the shutdown comes last. */
  static List<Named<ThrowingConsumer<WorkerContract>>> scenarios() {
    return List.of(
        Named.of("trickling messages fill all handlers", WorkerContract::trickle),
        Named.of("short messages pass long ones", WorkerContract::differentLengths),
        Named.of("a hung handler delays nothing", WorkerContract::hungHandler),
        Named.of("a cancelled job runs until its handler stops", WorkerContract::cancellation),
        Named.of("each attempt records its own cause", WorkerContract::causes),
        Named.of("an outage is logged at a bounded rate", WorkerContract::outage),
        Named.of("the time limit interrupts a handler", WorkerContract::timeLimit),
        Named.of("a worker with only stuck handlers is unhealthy", WorkerContract::allStuck),
        Named.of("a shutdown costs no attempt", WorkerContract::shutdown));
  }

  private void trickle() {
    List<String> first = labels("trickle", HANDLERS);
    first.forEach(this::start);

    submit("surplus");
    Pause.of(WATCH);
    assertThat(handlers.running()).isEqualTo(first);

    finish(first.getLast());
    finish("surplus");
    handlers.running().forEach(this::finish);
  }

  /** The quick messages at the start tempt a worker to prefetch. */
  private void differentLengths() {
    List<String> backlog = labels("backlog", 40);
    List<String> slow = backlog.subList(20, 20 + HANDLERS - 1);
    List<String> quick = backlog.stream().filter(it -> !slow.contains(it)).toList();
    handlers.returnAtOnce(quick);

    queue.submit(handlers, backlog);

    quick.forEach(it -> queue.awaitState(it, "succeeded"));
    slow.forEach(handlers::awaitStart);
    slow.forEach(this::finish);
  }

  private void hungHandler() {
    start("stubborn-hung");
    long end = System.nanoTime() + WorkerUnderTest.LEASE.plus(WATCH).toNanos();

    for (int round = 0; System.nanoTime() < end; round++) {
      List<String> others = labels("round-" + round, HANDLERS - 1);
      others.forEach(this::start);
      others.forEach(this::finish);
      Pause.of(WATCH);
    }

    finish("stubborn-hung");
  }

  private void cancellation() {
    String cancelled = "stubborn-cancelled";
    start(cancelled);
    labels("busy", HANDLERS - 1).forEach(this::start);
    submit("next");

    queue.cancel(cancelled);
    Pause.of(WATCH.multipliedBy(3)); // a worker checks for cancellations once a second

    assertThat(queue.state(cancelled)).isEqualTo("running");
    assertThat(handlers.running()).contains(cancelled).hasSize(HANDLERS);
    handlers.end(cancelled, "fail stopped at last");
    queue.awaitState(cancelled, "cancelled");
    finish("next");
    handlers.running().forEach(this::finish);
  }

  private void causes() {
    queue.define(Map.of("max_deliveries", 2L));
    List<String> jobs = labels("failing", 2);
    jobs.forEach(this::start);

    jobs.forEach(it -> handlers.end(it, "fail first cause of " + it));
    jobs.forEach(it -> handlers.end(it, "fail second cause of " + it));

    for (String job : jobs) {
      queue.awaitState(job, "failed");
      assertThat(queue.error(job)).contains("second cause of " + job).doesNotContain("first cause");
    }
  }

  private void outage() {
    Map<String, Long> before = linesByQueue();
    network.refuse(TestCluster.NODES);
    network.disconnect();
    try {
      Eventually.holds("the outage is logged", BOUND, () -> !linesByQueue().equals(before));
      Pause.of(WATCH.multipliedBy(3));
      before.forEach((name, lines) -> assertThat(linesAbout(name) - lines).isLessThanOrEqualTo(10));
    } finally {
      network.refuse(List.of());
    }
    queue.define(Map.of("max_deliveries", 10L)); // a severed long poll may still take a message
    List<String> later = labels("after-outage", HANDLERS);
    later.forEach(this::start);
    later.forEach(this::finish);
  }

  private void timeLimit() {
    queue.define(TIME_LIMIT);

    start("overdue");

    queue.awaitState("overdue", "failed");
    handlers.awaitInterruption("overdue");
    assertThat(queue.error("overdue")).contains("time limit");
    submit("punctual");
    finish("punctual");
  }

  private void allStuck() {
    queue.define(TIME_LIMIT);
    List<String> stuck = labels("stubborn-stuck", HANDLERS);
    awaitHealth(true);
    stuck.forEach(this::start);
    submit("patient");

    stuck.forEach(it -> queue.awaitState(it, "failed"));
    awaitHealth(false);
    Pause.of(WATCH);
    assertThat(handlers.running()).hasSizeLessThanOrEqualTo(HANDLERS);

    handlers.end(stuck.getFirst(), "return");
    finish("patient");
    awaitHealth(true);
    stuck.forEach(it -> assertThat(queue.error(it)).contains("time limit"));
  }

  private void shutdown() throws Exception {
    JobQueue output = new JobQueue(queue.api(), queue.name() + "-output");
    output.define(Map.of());
    start("finishing");
    start("unfinished");

    FutureTask<Void> shutdown = beginShutdown();
    Pause.of(WATCH);
    handlers.end("finishing", "send " + output.name());
    if (!worker.interruptsHandlers()) {
      handlers.end("unfinished", "return");
    }
    shutdown.get(2 * BOUND.toSeconds(), TimeUnit.SECONDS);

    queue.awaitState("finishing", "succeeded");
    assertThat(output.statistic("produced")).isEqualTo(1);
    handlers.awaitInterruption("unfinished");
    queue.awaitState("unfinished", worker.interruptsHandlers() ? "waiting" : "succeeded");
  }

  private FutureTask<Void> beginShutdown() {
    FutureTask<Void> shutdown =
        new FutureTask<>(() -> {
          worker.shutDown();
          return null;
        });
    Thread.ofPlatform().daemon().start(shutdown);
    return shutdown;
  }

  private void submit(String label) {
    queue.submit(handlers, List.of(label));
  }

  private void start(String label) {
    submit(label);
    handlers.awaitStart(label);
  }

  private void finish(String label) {
    handlers.end(label, "return");
    queue.awaitState(label, "succeeded");
  }

  private void awaitHealth(boolean expected) {
    Eventually.holds(
        "healthy is " + expected, BOUND, () -> worker.isHealthy().orElse(expected) == expected);
  }

  /** A pool may report an outage for any of its queues. The forbidden one is logged anyway. */
  private Map<String, Long> linesByQueue() {
    return Stream.concat(
            Stream.of(queue.name()),
            Stream.of(PoolQueue.values())
                .filter(it -> it != PoolQueue.FORBIDDEN)
                .map(it -> it.nameBeside(queue.name())))
        .collect(Collectors.toMap(name -> name, this::linesAbout));
  }

  private long linesAbout(String name) {
    return worker.log().lines().filter(line -> line.contains(name)).count();
  }

  static List<String> labels(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + "-" + number).toList();
  }
}
