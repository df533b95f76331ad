package selaras.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a process whose shutdown hangs, for example on a disk that does not respond. */
final class SignalHandlerIT {
  private static final int STATUS = 143;

  private Process process;

  @AfterEach
  void stop() {
    process.destroyForcibly();
  }

  @Test
  void aSecondSignal_endsTheProcessAtOnce() throws Exception {
    BufferedReader said = start(Duration.ofMinutes(10));
    process.toHandle().destroy();
    assertThat(said.readLine()).isEqualTo("hook");
    process.toHandle().destroy();
    assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(STATUS);
  }

  @Test
  void aStopThatHangs_endsInItsTime() throws Exception {
    BufferedReader said = start(Duration.ofSeconds(1));
    process.toHandle().destroy();
    assertThat(said.readLine()).isEqualTo("hook");
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(STATUS);
  }

  private BufferedReader start(Duration bound) throws IOException {
    process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                System.getProperty("java.class.path"),
                Hanging.class.getName(),
                bound.toString())
            .start();
    BufferedReader said = process.inputReader();
    assertThat(said.readLine()).isEqualTo("up");
    return said;
  }

  /** The program of the tested process. */
  static final class Hanging {
    private Hanging() {}

    public static void main(String[] arguments) {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                System.out.println("hook");
                sleep();
              }));
      SignalHandler.runOnSignal(() -> {}, Duration.parse(arguments[0]));
      System.out.println("up");
      sleep();
    }

    private static void sleep() {
      try {
        Thread.sleep(Duration.ofHours(1));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
