package selaras.join.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JobStatus;
import selaras.job.JoinProgress;
import selaras.join.NewJoin;
import selaras.join.PartsPage;
import selaras.queue.redis.JobNode;

/** What the callers of one join have been told, and the promises that follow from it. */
final class ExpectedJoin {
  final NewJoin join;

  /** The parts whose addition was confirmed. */
  final Set<JobName> parts = new LinkedHashSet<>();

  /** Those whose callers have died before they knew. */
  final Set<JobName> perhaps = new HashSet<>();

  /** The state in each message that has come. */
  final List<String> messages = new ArrayList<>();

  boolean isSealed;

  private final JobNode node;
  private JobStatus outcome;

  ExpectedJoin(NewJoin join, JobNode node) {
    this.join = join;
    this.node = node;
  }

  Optional<JobName> jobOfMessage() {
    return join.message()
        .flatMap(it -> it.terms().jobId())
        .map(id -> new JobName(join.name().queue(), id));
  }

  private Job read(JobName name) {
    return node.read(name.queue(), name.id());
  }

  /** Checks an outcome when it is first seen, and that it stays. Returns whether there is one. */
  boolean checkOutcome() {
    Job job = read(join.name());
    if (outcome == null && job.state().hasEnded()) {
      outcome = job.status();
      checkCause(job.join().orElseThrow());
    }
    assertThat(outcome).as("the outcome of %s", join.name()).isIn(null, job.status());
    return outcome != null;
  }

  private void checkCause(JoinProgress progress) {
    boolean isEarly = outcome.state() == JobState.FAILED && join.failsFast();
    if (outcome.state() == JobState.EXPIRED) {
      assertThat(read(join.name()).times().ended())
          .isGreaterThanOrEqualTo(progress.deadlineMillis());
    } else if (outcome.state() != JobState.CANCELLED && !isEarly) {
      assertThat(isSealed).as("the seal of %s", join.name()).isTrue();
      assertThat(progress.counts().open()).isZero();
      assertThat(parts)
          .as("the parts of %s", join.name())
          .map(it -> read(it).state())
          .allMatch(
              outcome.state() == JobState.SUCCEEDED
                  ? JobState.SUCCEEDED::equals
                  : JobState::hasEnded);
    }
    if (outcome.state() == JobState.FAILED) {
      assertThat(progress.counts().unsuccessful()).isPositive();
    }
  }

  /** Checks that no part goes on, once the notices are carried and no worker has a job. */
  boolean hasCancelledItsParts() {
    boolean cancels =
        outcome != null && (outcome.state() == JobState.CANCELLED || join.failsFast());
    return !cancels
        || parts.stream()
            .map(this::read)
            .allMatch(it ->
                it.state().hasEnded() || it.join().isPresent() || it.run().isCancelRequested());
  }

  /** To be called when all jobs have ended, and all notices are carried. */
  void checkEnd() {
    boolean isLeftOut =
        join.message().isEmpty()
            || (join.sendsOnlyOnSuccess() && outcome.state() != JobState.SUCCEEDED);
    boolean isCancelled =
        jobOfMessage().filter(it -> read(it).state() == JobState.CANCELLED).isPresent();
    if (!(isCancelled && messages.isEmpty())) {
      assertThat(messages)
          .as("the messages of %s", join.name())
          .isEqualTo(isLeftOut ? List.of() : List.of(outcome.state().word()));
    }
    List<PartsPage.Part> listed = new ArrayList<>();
    long after = 0;
    do {
      PartsPage page =
          node.joins.parts(join.name(), PartsPage.Which.ALL, after, 1_000).orElseThrow();
      listed.addAll(page.parts());
      after = page.next();
    } while (after > 0);
    assertThat(listed)
        .map(PartsPage.Part::name)
        .containsAll(parts)
        .allMatch(it -> parts.contains(it) || perhaps.contains(it));
    assertThat(read(join.name()).join().orElseThrow().counts().parts()).isEqualTo(listed.size());
    for (PartsPage.Part part : listed) {
      if (!perhaps.contains(part.name())) {
        JobStatus own = read(part.name()).status();
        assertThat(part.outcome().orElseThrow())
            .as("%s in %s", part.name(), join.name())
            .extracting(JobStatus::state, JobStatus::reason, JobStatus::result)
            .containsExactly(own.state(), own.reason(), own.result());
      }
    }
  }
}
