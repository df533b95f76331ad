package selaras.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.store.StoreUnavailableException;
import selaras.testing.Eventually;

class JobWaitsTest {
  private static final JobName NAME = new JobName("reports", "a");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration SOON = Duration.ofMillis(5);

  private final AtomicReference<Optional<Job>> stored =
      new AtomicReference<>(job(JobState.RUNNING));

  private final AtomicInteger reads = new AtomicInteger();
  private volatile boolean isDown;
  private JobWaits waits = waitsThatReadEvery(HOUR);

  private static Optional<Job> job(JobState state) {
    return Optional.of(
        new Job(
            NAME,
            new JobStatus(state, "", ""),
            new Job.Run("", 1, "", false),
            new Job.Times(1, 1, 0),
            "",
            List.of(),
            Optional.empty()));
  }

  private final class Store implements Jobs {
    @Override
    public CompletableFuture<Optional<Job>> read(JobName name, boolean isAwaited) {
      reads.incrementAndGet();
      if (isDown) {
        throw new StoreUnavailableException("no master", false, null);
      }
      return CompletableFuture.completedFuture(stored.get());
    }

    @Override
    public Optional<Job> cancel(JobName name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<Job> running(String queue, int max) {
      throw new UnsupportedOperationException();
    }
  }

  private JobWaits waitsThatReadEvery(Duration interval) {
    return new JobWaits(
        new Store(), Capacity.ofNode("waiters", 1, PrincipalShare.WHOLE), interval, Runnable::run);
  }

  private CompletableFuture<JobWaits.Outcome> await(Duration time) {
    return waits.await(NAME, time, Owner.NOBODY, new CompletableFuture<>());
  }

  @AfterEach
  void close() {
    waits.close();
  }

  @Test
  void notification_endsTheWait_onlyIfTheRecordSaysSo() {
    var wait = await(HOUR);
    waits.ended("reports", "a");
    assertThat(wait).isNotDone();

    stored.set(job(JobState.SUCCEEDED));
    waits.ended("reports", "a");

    assertThat(wait).isCompletedWithValue(new JobWaits.Seen(job(JobState.SUCCEEDED)));
  }

  @Test
  void outcome_duringAFailover_isFoundWithoutANotification() {
    waits.close();
    waits = waitsThatReadEvery(SOON);
    isDown = true;
    var wait = await(HOUR);
    Eventually.holds("reads have failed", () -> reads.get() > 2);

    stored.set(job(JobState.FAILED));
    isDown = false;

    assertThat(wait.join()).isEqualTo(new JobWaits.Seen(job(JobState.FAILED)));
  }

  @Test
  void endOfTheTime_showsTheJob_orThatTheStoreDoesNotAnswer() {
    assertThat(await(SOON).join()).isEqualTo(new JobWaits.Seen(job(JobState.RUNNING)));
    waits.close();
    waits = waitsThatReadEvery(HOUR);
    isDown = true;

    assertThatThrownBy(() -> await(SOON).join())
        .hasCauseInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void place_isGivenBack_whenACallerHangsUp() {
    var first = await(HOUR);
    assertThat(await(HOUR).join()).isInstanceOf(JobWaits.OverLimit.class);

    first.cancel(false);

    assertThat(await(HOUR)).isNotDone();
  }

  @Test
  void close_endsAllWaits_alsoLaterOnes() {
    var wait = await(HOUR);

    waits.close();

    assertThat(List.of(wait.join(), await(HOUR).join())).containsOnly(new JobWaits.NodeStops());
  }
}
