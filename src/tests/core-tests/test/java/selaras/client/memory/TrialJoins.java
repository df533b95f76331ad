package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.join.PartsPage;

/**
 * The joins of a trial. Only one is open at a time, and its parts share a queue, because the order
 * in which notices arrive is not defined. {@code JoinGraphsIT} covers graphs and deadlines.
 */
final class TrialJoins {
  static final String PREFIX = "join;";

  final JoinCalls calls;
  final JobReruns reruns;
  private final Trial trial;

  /** The joins that may have changed since the last comparison. */
  private final Set<InMemoryJoin> watched = new LinkedHashSet<>();

  /** The counts of the open join in Redis, which lag until the notices are carried. */
  private JsonObject reportedCounts = new JsonObject();

  private boolean wereUsed;

  TrialJoins(Trial trial, QueueCalls queues) {
    this.trial = trial;
    calls = new JoinCalls(queues);
    reruns = new JobReruns(queues, calls);
  }

  static boolean isJoin(String id) {
    return id.contains(PREFIX);
  }

  boolean wereUsed() {
    return wereUsed;
  }

  Stream<InMemoryJoin> all() {
    return trial
        .existing()
        .boxed()
        .flatMap(it -> trial.model(it).jobs().all().stream())
        .flatMap(it -> it.join().stream());
  }

  Optional<InMemoryJoin> open() {
    return watched.stream().filter(it -> !it.job.hasEnded()).findFirst();
  }

  void watchNew() {
    all().filter(it -> it.job.created == trial.now()).forEach(watched::add);
    wereUsed |= !watched.isEmpty();
    noteCounts();
  }

  void noteCounts() {
    open().ifPresent(it -> reportedCounts = it.parts.counts());
  }

  /** A sweep sends the message of a join that has waited for space. */
  void sweep(int queue) {
    waitingIn(queue).ifPresent(it -> it.settle(reportedCounts, trial.now()));
  }

  private Optional<InMemoryJoin> waitingIn(int queue) {
    return open().filter(it -> it.isDecided() && it.name.queue().equals(trial.modelName(queue)));
  }

  /** Carries the notices, and returns whether a join has changed a queue. */
  boolean catchUp() {
    if (watched.isEmpty()) {
      return false;
    }
    Optional<InMemoryJoin> before = open();
    trial.existing().forEach(trial::finishPurges);
    trial.existing().filter(it -> waitingIn(it).isPresent()).forEach(trial::sweep);
    for (int round = 0; round < 2; round++) {
      trial.existing().forEach(it -> trial.node().notices.carry(trial.partition(it)));
    }
    boolean hasWorked = calls.settle(trial.now());
    noteCounts();
    return hasWorked || !before.equals(open());
  }

  /** How long a finished join outlives its retention is not modelled. */
  void compare() {
    watched.stream()
        .filter(it -> !it.job.hasEnded() || it.job.ended() == trial.now())
        .forEach(this::compare);
    watched.removeIf(it -> it.job.hasEnded() && it.parts.open() == 0);
  }

  private void compare(InMemoryJoin join) {
    assertThat(read(join.name).map(JobFacts::of)).contains(JobFacts.of(join.job));
    assertThat(
            trial
                .node()
                .joins
                .parts(nameOf(join.name), PartsPage.Which.ALL, 0, 100)
                .orElseThrow()
                .parts())
        .map(it -> it.name() + it.outcome().map(its -> its.state().word() + its.value()).orElse(""))
        .isEqualTo(
            join.parts.after(0).stream()
                .map(it ->
                    it.name()
                        + (it.isOpen()
                            ? ""
                            : it.job().status().state() + it.job().status().value()))
                .toList());
  }

  Optional<Job> read(JobKey name) {
    return trial.node().jobs.read(nameOf(name), false).join();
  }

  static JobName nameOf(JobKey key) {
    return new JobName(key.queue(), key.id());
  }

  /** The model does not wait for space when it repairs a join. */
  boolean mayRepair() {
    return open().isEmpty()
        && trial
            .existing()
            .mapToObj(trial::model)
            .allMatch(it ->
                it.room() > JoinSteps.MAX_PARTS && it.terms().limits().bytes() > Draft.BYTES_MAX);
  }
}
