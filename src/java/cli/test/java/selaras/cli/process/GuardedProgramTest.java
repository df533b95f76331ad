package selaras.cli.process;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A test that never calls {@code await} is, for the watchdog, a paused command line. */
@Tag("faults")
final class GuardedProgramTest {
  private static final Duration GRACE = Duration.ofSeconds(1);
  private static final Duration SHORT_LEASE = Duration.ofSeconds(3);

  private final AtomicReference<Duration> lease = new AtomicReference<>();
  private final ProcessBuilder sleep = new ProcessBuilder("sleep", "50");

  @Test
  void start_andThenNothing_endsTheProgramWithItsLease() throws Exception {
    lease.set(SHORT_LEASE);

    assertThatItEnds(GuardedProgram.start(sleep, lease::get, GRACE).orElseThrow());
  }

  @Test
  void signal_asTheLastOrder_doesNotBeginTheLeaseAnew() throws Exception {
    lease.set(Duration.ofSeconds(45));
    GuardedProgram program = GuardedProgram.start(sleep, lease::get, GRACE).orElseThrow();

    lease.set(Duration.ofMillis(500));
    program.signal("CONT");

    assertThatItEnds(program);
  }

  @Test
  void await_afterAPauseInWhichTheWatchdogEndedTheProgram_takesItsStatusForNoSuccess()
      throws Exception {
    lease.set(SHORT_LEASE);
    // its child outlasts SIGTERM, so the watchdog is still there when the pause ends
    ProcessBuilder tidy =
        new ProcessBuilder("sh", "-c", "trap '' TERM; sleep 50 & trap 'exit 0' TERM; wait");
    GuardedProgram program = GuardedProgram.start(tidy, lease::get, GRACE).orElseThrow();
    assertThat(program.process().waitFor(30, SECONDS)).isTrue();

    assertThat(program.await()).isZero();
    assertThat(program.hasExpired()).isTrue();
  }

  @Test
  void start_leaseIsOver_runsNothing() {
    // an attempt to run it would throw
    ProcessBuilder missing = new ProcessBuilder("no-such-program");

    assertThat(GuardedProgram.start(missing, () -> Duration.ZERO, GRACE)).isEmpty();
  }

  private static void assertThatItEnds(GuardedProgram program) throws InterruptedException {
    try {
      assertThat(program.process().waitFor(30, SECONDS)).isTrue();
      assertThat(program.process().exitValue()).as("the status after SIGTERM").isEqualTo(143);
    } finally {
      program.process().destroyForcibly();
    }
  }
}
