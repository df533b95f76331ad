package selaras.cli.job;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Confirmation;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.client.http.ApiCall;
import selaras.client.http.Target;

/** Reruns the failed jobs that match a filter, and reports those that could not be rerun. */
final class MatchingJobsRerun {
  private final Terminal terminal;
  private final ClusterCalls cluster;
  private final JobFilterOptions filter;
  private long rerun;
  private long skipped;
  private CommandFailure firstFailure;

  MatchingJobsRerun(Terminal terminal, ClusterCalls cluster, JobFilterOptions filter) {
    this.terminal = terminal;
    this.cluster = cluster;
    this.filter = filter;
  }

  /** Leaves out jobs that fail after they were counted, which includes the reruns themselves. */
  void run(String queue, Confirmation confirmation) {
    Map<String, Long> latestByQueue = new TreeMap<>();
    long total = 0;
    for (JsonObject group : new JobFinder(cluster, queue, filter).errorGroups()) {
      long pending = JsonFields.number(group, "count") - JsonFields.number(group, "rerun_count");
      if (pending > 0) {
        total += pending;
        latestByQueue.merge(
            JsonFields.text(group, "queue"), JsonFields.number(group, "last_at"), Math::max);
      }
    }
    if (total > 0) {
      confirmation.require(
          terminal,
          "rerun "
              + Counts.of(total, "failed job")
              + " in "
              + String.join(", ", latestByQueue.keySet()));
    }
    latestByQueue.forEach(this::tryQueue);
    report();
  }

  /** A full or forbidden queue does not hold up the others. */
  private void tryQueue(String queue, long until) {
    try {
      rerunQueue(queue, until);
    } catch (RuntimeException e) {
      CommandFailure failure = Remedies.of(e).orElseThrow(() -> e);
      terminal.warning("stopped in " + queue + ": " + failure.getMessage());
      firstFailure = firstFailure == null ? failure : firstFailure;
    }
  }

  private void rerunQueue(String queue, long until) {
    Target path = filter.addTo(ClusterCalls.target("/jobs/{}/rerun", queue)).with("until", until);
    String after = "";
    do {
      JsonObject page = cluster.repeatable(ApiCall.post(path.with("after", after)));
      rerun += JsonFields.number(page, "rerun");
      skipped += JsonFields.number(page, "skipped");
      for (JsonObject error : JsonFields.objects(page, "errors")) {
        terminal.warning(
            JsonFields.text(error, "job_id") + ": " + JsonFields.text(error, "detail"));
      }
      terminal.progress(summary());
      after = JsonFields.text(page, "next");
    } while (!after.isEmpty());
  }

  private String summary() {
    return "queued " + Counts.of(rerun, "rerun");
  }

  private void report() {
    terminal.result(JsonFields.of("rerun", rerun, "skipped", skipped), summary());
    if (firstFailure != null) {
      throw new CommandFailure(
          firstFailure.status(), "not all jobs were rerun; repeat the command to continue");
    } else if (skipped > 0) {
      throw new CommandFailure(Counts.of(skipped, "job") + " could not be rerun");
    }
  }
}
