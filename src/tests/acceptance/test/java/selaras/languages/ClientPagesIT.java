package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.ManualPage;
import selaras.testing.Processes;
import selaras.testing.cluster.TestCluster;

/** Runs the manual's whole programs in Python and Node.js with the installed packages. */
@Tag("release")
@Tag("archive")
final class ClientPagesIT {
  /** The shell ends the worker as a service manager would, once it has handled its message. */
  private static final String RUN =
      """
      exec 3< <(exec $0 $1)
      read -r line <&3 && echo "$line"
      kill -TERM $!
      wait $!
      echo "status $?"
      """;

  @ParameterizedTest
  @CsvSource({
    "docs/programming/python.md, python3 -u, invoices.py",
    "docs/programming/python.md, python3 -u, invoices_async.py",
    "docs/programming/node.md, node, invoices.mjs"
  })
  void firstProgram_handlesItsMessageAndStops(String page, String command, String file)
      throws Exception {
    assertThat(output(RUN, page, command, file)).isEqualTo("invoice 7 is paid\nstatus 0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "docs/programming/jobs.md, python3, totals.py, 7",
    "docs/programming/jobs.md, node, totals.mjs, 7",
    "docs/programming/joins.md, python3, squares.py, 30",
    "docs/programming/joins.md, node, squares.mjs, 30"
  })
  void programWithJobs_printsItsResultAndEnds(
      String page, String command, String file, String result) throws Exception {
    assertThat(output("exec $0 $1", page, command, file)).isEqualTo(result + "\n");
  }

  @Test
  void task_runsInAChildOfTheWorkerCommand() throws Exception {
    String script =
        """
        $0 -m selaras worker billing --processes --concurrency 1 2>billing.log &
        $0 $1 || cat billing.log
        kill -TERM $!
        wait $!
        echo "status $?"
        """;
    assertThat(output(script, "docs/programming/python-tasks.md", "python3", "billing.py"))
        .isEqualTo("7\nstatus 0\n");
  }

  private static String output(String script, String page, String command, String file)
      throws Exception {
    Files.writeString(Packages.place().resolve(file), ManualPage.of(page).code(" " + file + "\n"));
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script, command, file);
    shell.directory(Packages.place().toFile());
    shell.environment().putAll(TestCluster.shared().environment());
    return Processes.output(shell, Driver.BOUND);
  }
}
