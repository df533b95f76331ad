package selaras.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.ExitStatus;

/**
 * A program that must not outlive a lease, with all processes that it starts. The script {@code
 * watchdog.sh} ends them when it is told to, when this process dies, and when this process has not
 * reported in time that the lease goes on. Thread-safe.
 */
public final class GuardedProgram {
  /** The time within which the watchdog has found and killed all, beyond the grace. */
  public static final Duration REACTION = Duration.ofSeconds(3);

  private static final long REPORT_MILLIS = 200;

  /** The property in which the script passes the {@code LC_ALL} that it has replaced. */
  private static final String USERS_LOCALE = "selaras.LC_ALL";

  private final Process watchdog;
  private final Process program;
  private final Supplier<Duration> lease;
  private volatile boolean toldToEnd;
  private volatile boolean expired;

  /**
   * Starts a program.
   *
   * @param lease returns how long the program may still run
   * @param grace the time between SIGTERM and SIGKILL
   */
  public GuardedProgram(ProcessBuilder builder, Supplier<Duration> lease, Duration grace) {
    String marker = "SELARAS_RUN_" + UUID.randomUUID().toString().replace("-", "");
    builder.environment().put(marker, "1");
    restoreLocale(builder.environment());
    this.lease = lease;
    this.watchdog = startWatchdog(marker + "=1", grace);
    try {
      this.program = builder.start();
    } catch (IOException e) {
      watchdog.destroyForcibly();
      throw cannotRun(builder.command().get(0), e);
    }
    tell("program " + program.pid());
  }

  private static void restoreLocale(Map<String, String> environment) {
    String locale = System.getProperty(USERS_LOCALE);
    if (locale != null) {
      environment.compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
    }
  }

  private static Process startWatchdog(String marker, Duration grace) {
    try (InputStream script = GuardedProgram.class.getResourceAsStream("watchdog.sh")) {
      String text = new String(script.readAllBytes(), UTF_8);
      // in a variable, so that ps shows one short line
      ProcessBuilder builder =
          new ProcessBuilder(
                  "bash",
                  "-c",
                  "eval \"$WATCHDOG\"",
                  "selaras-watchdog",
                  marker,
                  "" + (grace.toMillis() + 999) / 1000)
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      builder.environment().keySet().retainAll(Set.of("PATH"));
      builder.environment().put("WATCHDOG", text);
      Process started = builder.start();
      if (started.getInputStream().read() < 0) { // it writes a line when it ignores signals
        throw new IOException("it has ended at once");
      }
      return started;
    } catch (IOException e) {
      throw new CommandFailure(
          ExitStatus.CANNOT_RUN, "cannot start bash, which watches the command: " + e.getMessage());
    }
  }

  private static CommandFailure cannotRun(String name, IOException cause) {
    String reason = String.valueOf(cause.getMessage());
    return reason.matches("(?s).*error[=:] ?2\\b.*")
        ? new CommandFailure(
            ExitStatus.NO_SUCH_PROGRAM,
            "there is no program " + name + "; for a line of the shell, write: -- sh -c 'LINE'")
        : new CommandFailure(ExitStatus.CANNOT_RUN, reason);
  }

  public Process process() {
    return program;
  }

  /** Passes a signal on to the program. */
  public void signal(String name) {
    toldToEnd |= !name.equals("USR1");
    tell("signal " + name);
  }

  /** Ends the program and its children, since the lease is lost. Does not block. */
  public void expire() {
    expired = true;
    tell("end");
  }

  /** Returns whether the program was ended because of its lease. */
  public boolean hasExpired() {
    return expired;
  }

  /**
   * Waits for the end of the program and returns its exit status. If it did not end by itself, its
   * children have ended too when this method returns.
   */
  public int await() throws InterruptedException {
    do {
      Duration left = lease.get();
      if (!watchdog.isAlive()) {
        expired = true;
        program.descendants().forEach(ProcessHandle::destroyForcibly);
        program.destroyForcibly();
      } else if (left.isZero()) {
        expire();
      } else {
        tell("lease " + (left.toSeconds() + 1));
      }
    } while (!program.waitFor(REPORT_MILLIS, TimeUnit.MILLISECONDS));
    expired |= lease.get().isZero();
    int status = program.exitValue();
    tell(expired || toldToEnd || ExitStatus.isOfSignal(status) ? "end" : "leave");
    watchdog.waitFor();
    return status;
  }

  private synchronized void tell(String line) {
    try {
      watchdog.getOutputStream().write((line + "\n").getBytes(UTF_8));
      watchdog.getOutputStream().flush();
    } catch (IOException e) {
      // the watchdog has ended, which await notices
    }
  }
}
