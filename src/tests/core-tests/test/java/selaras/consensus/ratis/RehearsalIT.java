package selaras.consensus.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class RehearsalIT {
  @Test
  void theServersOfARehearsal_decideCommandsWhileTheyLoseLeaders(@TempDir Path dir) {
    assertRehearses(dir, CompletableFuture.completedFuture(null));
  }

  @Test
  void firstCommandTakesHalfAMinute_rehearsalStillCompletes(@TempDir Path dir) {
    assertRehearses(dir, new CompletableFuture<>().completeOnTimeout(null, 30, SECONDS));
  }

  private static void assertRehearses(Path dir, CompletableFuture<?> mayApply) {
    List<RaftServers.Sum> machines = new ArrayList<>();
    Rehearsal.run(
        dir,
        () -> {
          RaftServers.Sum machine = new RaftServers.Sum(0);
          machine.mayApply = mayApply;
          machines.add(machine);
          return machine;
        },
        new byte[] {1});
    assertThat(machines).hasSizeGreaterThan(3);
    assertThat(machines).filteredOn(machine -> machine.count > 0).hasSizeGreaterThan(3);
  }
}
