package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.List;
import selaras.client.memory.call.Reply;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.rerun.RerunOutcome;

/** Reruns the picked job, which may be in any state unless only failed ones are wanted. */
record RerunJob(int queue, int pick, boolean isFailed) implements Step {
  @Override
  public void run(Trial trial) {
    trial.catchUp();
    boolean mayRepair = !trial.joins.wereUsed() || trial.joins.mayRepair();
    List<JobRecord> jobs =
        trial.model(queue).jobs().all().stream()
            .filter(it -> it.join().isEmpty() && (mayRepair || !JoinSteps.mayBeLastStep(it)))
            .filter(it -> !isFailed || it.status().state().equals("failed"))
            .toList();
    Trial.pick(jobs, pick)
        .ifPresent(it ->
            onBothSides(
                trial,
                new JobKey(trial.modelName(queue), it.id),
                trial
                    .node()
                    .jobs
                    .read(new JobName(trial.name(queue), it.id), false)
                    .join()
                    .orElseThrow()));
  }

  static void onBothSides(Trial trial, JobKey inModel, Job inRedis) {
    Reply expected = Trial.replyOf(() -> trial.joins.reruns.rerun(inModel, trial.now()));
    JsonObject body = expected.body();
    assertThat(shown(trial.node().reruns.rerun(inRedis, any -> true)))
        .isEqualTo(
            expected.status() == 200
                ? body.get("job_id").getAsString() + body.has("duplicate")
                : body.get("title").getAsString());
    trial.joins.watchNew();
    trial.joins.catchUp();
    trial.forgetTurns();
  }

  private static String shown(RerunOutcome outcome) {
    return switch (outcome) {
      case RerunOutcome.Started it -> it.id() + it.isDuplicate();
      case RerunOutcome.NotFailed it -> "job not failed";
      case RerunOutcome.InputGone it -> "input gone";
      case RerunOutcome.NotStored it -> "queue full";
      case RerunOutcome.NotAllowed it -> "forbidden";
    };
  }
}
