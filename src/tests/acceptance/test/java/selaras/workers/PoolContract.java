package selaras.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.workers.WorkerContract.BOUND;
import static selaras.workers.WorkerContract.WATCH;
import static selaras.workers.WorkerUnderTest.HANDLERS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.function.ThrowingConsumer;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** The scenarios that a pool goes through in addition to those of every worker. */
final class PoolContract {
  private final WorkerUnderTest worker;
  private final JobQueue main;
  private final RemoteHandlers handlers;
  private final Map<String, JobQueue> submitted = new LinkedHashMap<>();

  private PoolContract(WorkerContract contract) {
    this.worker = contract.worker();
    this.main = contract.queue();
    this.handlers = contract.handlers();
  }

  static List<Named<ThrowingConsumer<WorkerContract>>> scenarios() {
    return List.of(
        scenario("a missing or forbidden queue holds up no other", PoolContract::unavailable),
        scenario("a pool takes only what its limits allow", PoolContract::limits),
        scenario("urgent jobs overtake a backlog", PoolContract::priorities),
        scenario("busy queues share the slots by weight", PoolContract::weights),
        scenario("a paused queue holds up no other", PoolContract::paused),
        scenario("a rate-limited queue holds up no other", PoolContract::rateLimited));
  }

  private static Named<ThrowingConsumer<WorkerContract>> scenario(
      String name, Consumer<PoolContract> steps) {
    return Named.of(
        name,
        contract -> {
          var pool = new PoolContract(contract);
          steps.accept(pool);
          pool.drain();
        });
  }

  private void unavailable() {
    String forbidden = PoolQueue.FORBIDDEN.nameBeside(main.name());
    Eventually.holds("the refusal is logged", BOUND, () -> worker.log().contains(forbidden));

    submit(main, "permitted", HANDLERS).forEach(handlers::awaitStart);

    submit(define(PoolQueue.MISSING), "created", 1);
  }

  private void limits() {
    JobQueue limited = define(PoolQueue.LIMITED);
    submit(limited, "limited", HANDLERS).subList(0, 2).forEach(handlers::awaitStart);
    submit(main, "unlimited", HANDLERS);

    awaitAllSlotsTaken();
    Pause.of(WATCH);

    assertThat(handlers.running()).hasSize(HANDLERS);
    assertThat(limited.statistic("in_flight")).isEqualTo(2);
    assertThat(main.statistic("in_flight")).isEqualTo(HANDLERS - 2);
  }

  private void priorities() {
    submit(main, "bulk", 50);
    awaitAllSlotsTaken();

    List<String> urgent = submit(define(PoolQueue.URGENT), "urgent", 6);
    freeSlotsUntil(urgent.getFirst());

    assertThat(freeSlots(5)).isEqualTo(urgent.subList(1, 6));
    assertThat(freeSlot()).startsWith("bulk");
  }

  private void weights() {
    submit(main, "light", 50);
    awaitAllSlotsTaken();

    List<String> heavy = submit(define(PoolQueue.HEAVY), "heavy", 30);
    freeSlotsUntil(heavy.getFirst());

    assertThat(freeSlots(24)).filteredOn(heavy::contains).hasSizeBetween(15, 21);
  }

  private void paused() {
    JobQueue urgent = define(PoolQueue.URGENT);
    urgent.post("pause", "{}");
    submit(urgent, "paused", 1);

    submit(main, "unpaused", HANDLERS).forEach(handlers::awaitStart);

    urgent.post("resume", "{}");
  }

  private void rateLimited() {
    JobQueue urgent = define(PoolQueue.URGENT);
    urgent.post("pace", "{\"rate\":1,\"rate_window_ms\":3600000}");
    finish(submit(urgent, "paced", 2).getFirst());

    submit(main, "unpaced", HANDLERS).forEach(handlers::awaitStart);

    urgent.post("pace", "{}");
  }

  private JobQueue define(PoolQueue which) {
    var queue = new JobQueue(main.api(), which.nameBeside(main.name()));
    queue.define(Map.of());
    return queue;
  }

  private List<String> submit(JobQueue queue, String prefix, int count) {
    List<String> labels = WorkerContract.labels(prefix, count);
    queue.submit(handlers, labels);
    labels.forEach(label -> submitted.put(label, queue));
    return labels;
  }

  /** The worker's node may hear of new jobs late, and only the first delivery shows that it has. */
  private void freeSlotsUntil(String label) {
    Eventually.holds(label + " starts", BOUND, () -> freeSlot().equals(label));
  }

  private List<String> freeSlots(int count) {
    return Stream.generate(this::freeSlot).limit(count).toList();
  }

  /** Finishes the oldest job, and returns the one that gets its slot. */
  private String freeSlot() {
    finish(handlers.running().getFirst());
    awaitAllSlotsTaken();
    return handlers.running().getLast();
  }

  private void awaitAllSlotsTaken() {
    Eventually.holds(
        () -> "all slots are taken: " + handlers.running(),
        BOUND,
        () -> handlers.running().size() == HANDLERS);
  }

  private void drain() {
    while (!submitted.isEmpty()) {
      String next =
          Eventually.found(
              () -> "one of " + submitted.keySet() + " starts",
              BOUND,
              () -> handlers.running().stream().findFirst());
      finish(next);
    }
  }

  private void finish(String label) {
    handlers.end(label, "return");
    submitted.remove(label).awaitState(label, "succeeded");
  }
}
