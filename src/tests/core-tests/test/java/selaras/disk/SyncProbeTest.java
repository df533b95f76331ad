package selaras.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Eventually;

final class SyncProbeTest {
  private static SyncTimes sampled(SyncProbe.Target target) {
    try (var probe = new SyncProbe(target, () -> Optional.of(Duration.ofMillis(70)))) {
      probe.sample();
      probe.samplePeak();
      return probe.times().orElseThrow();
    }
  }

  /** After a pause of the whole process, the clock has jumped for the syncing thread. */
  @Test
  void timeThatTheWaitingThreadDidNotSee_doesNotCount() {
    long hour = Duration.ofHours(1).toNanos();
    assertThat(sampled(() -> OptionalLong.of(hour)).longest())
        .isLessThan(TimeUnit.MINUTES.toMicros(1));
  }

  @Test
  void syncThatHangs_isReportedWhileItRuns() {
    var end = new CompletableFuture<OptionalLong>();
    try (var probe = new SyncProbe(end::join, Optional::empty)) {
      probe.start(() -> true);
      Eventually.holds(
          "it is reported", () -> probe.times().filter(it -> it.median() > 300_000).isPresent());
    } finally {
      end.complete(OptionalLong.empty());
    }
  }

  @Test
  void atRest_skipsSyncs_untilItIsAlerted() {
    var syncs = new AtomicInteger();
    var rounds = new AtomicInteger();
    var syncsAtAlert = new CompletableFuture<Integer>();
    try (var probe =
        new SyncProbe(() -> OptionalLong.of(syncs.incrementAndGet()), Optional::empty)) {
      probe.start(() -> {
        if (rounds.incrementAndGet() == 5) {
          syncsAtAlert.complete(syncs.get());
        }
        return rounds.get() == 4;
      });
      assertThat(syncsAtAlert).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(2);
    }
  }

  @Test
  void directoryThatCannotBeWritten_isJudgedByThePeaks(@TempDir Path dir) {
    assertThat(sampled(new ProbeFile(() -> Optional.of(dir.resolve("missing")))).median())
        .isEqualTo(70_000);
  }

  @Test
  void file_isSyncedOnceItsDirectoryExists_andLeavesNothing(@TempDir Path dir) throws IOException {
    Path late = dir.resolve("late");
    var file = new ProbeFile(() -> Optional.of(late));
    assertThat(file.sync()).isEmpty();
    Files.createDirectory(late);
    assertThat(file.sync()).isPresent();
    file.close();
    assertThat(late).isEmptyDirectory();
  }
}
