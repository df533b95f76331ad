package selaras.client.memory;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import selaras.job.JobName;
import selaras.join.JoinCaller;
import selaras.join.NewJoin;
import selaras.join.NewPart;

/** The steps that create, cancel and repair joins. {@link TrialJoins} compares their effects. */
final class JoinSteps {
  static final int MAX_PARTS = 3;
  private static final Duration DEADLINE = Duration.ofDays(7);

  private JoinSteps() {}

  static boolean mayBeLastStep(JobRecord job) {
    return job.id.matches("\\{\\d+}.*");
  }

  /** Creates and seals a join over some jobs of a queue, which may have ended. */
  record Create(
      int queue,
      int partsQueue,
      int pick,
      int parts,
      Draft lastStep,
      boolean failsFast,
      boolean onlyOnSuccess)
      implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      if (trial.joins.open().isPresent()) {
        return;
      }
      var name = new JobName(trial.name(queue), TrialJoins.PREFIX + lastStep.number());
      JsonObject body = lastStep.forModel();
      body.asMap()
          .putAll(
              Trial.json(
                      "deadline_ms",
                      DEADLINE.toMillis(),
                      "fail_fast",
                      failsFast,
                      "only_on_success",
                      onlyOnSuccess)
                  .asMap());
      trial.joins.calls.call(Trial.call("PUT", body, "join", name.queue(), name.id()), trial.now());
      trial
          .node()
          .joins
          .create(
              new NewJoin(
                  name, Optional.of(lastStep.forRedis()), DEADLINE, failsFast, onlyOnSuccess),
              JoinCaller.ANYBODY);
      trial.joins.watchNew();
      InMemoryJoin join = trial.joins.open().orElseThrow();
      for (JobRecord part : pickParts(trial)) {
        var key = new JobKey(trial.name(partsQueue), part.id);
        join.add(key, part, trial.now());
        trial
            .node()
            .joins
            .add(
                name,
                List.of(new NewPart(TrialJoins.nameOf(key), Optional.empty())),
                JoinCaller.ANYBODY);
      }
      join.seal(trial.now());
      trial.node().joins.seal(name);
      trial.joins.noteCounts();
      trial.joins.catchUp();
      trial.forgetTurns();
    }

    private List<JobRecord> pickParts(Trial trial) {
      List<JobRecord> all =
          trial.model(partsQueue).jobs().all().stream()
              .filter(it ->
                  it.join().isEmpty()
                      && !mayBeLastStep(it)
                      && (pick % 3 == 0 || it.status().deliveries() > 0))
              .toList();
      return IntStream.range(pick, pick + parts)
          .boxed()
          .flatMap(it -> Trial.pick(all, it).stream())
          .distinct()
          .toList();
    }
  }

  record Repair(int pick) implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      Trial.pick(trial.joins.all().filter(it -> it.job.isUnsuccessful()).toList(), pick)
          .filter(any -> trial.joins.mayRepair())
          .ifPresent(join ->
              trial
                  .joins
                  .read(join.name)
                  .ifPresent(it -> RerunJob.onBothSides(trial, join.name, it)));
    }
  }

  /** Cancels the open join, if there is one. */
  record Cancel() implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      trial
          .joins
          .open()
          .ifPresent(it -> {
            it.cancel(EndCause.REQUESTED, trial.now());
            trial.node().jobs.cancel(TrialJoins.nameOf(it.name));
          });
      trial.forgetTurns();
    }
  }
}
