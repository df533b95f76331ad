package selaras.acceptance.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;

/** The outbox on an embedded database. */
@Tag("faults")
final class OutboxOnH2Test extends OutboxCases {
  @Test
  void uniqueJobs_areStoredOnce_andAllHandlesGetTheResult() {
    JobOptions unique = JobOptions.uniqueUntilFinished("n");
    List<JobHandle> jobs = new ArrayList<>();
    one.commit(
        it -> List.of("a", "b", "c", "d").forEach(text -> jobs.add(it.submit("q", text, unique))));

    assertThat(jobs).map(it -> it.joined().id()).containsOnly(jobs.get(0).id());
    one.selaras.work("q", 1, String.class, (text, job) -> text);
    assertThat(jobs).map(it -> it.result(String.class, BOUND)).containsOnly("a");
  }

  @Override
  String url() {
    return "jdbc:h2:mem:outbox";
  }
}
