package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.ManualPage;
import selaras.testing.cluster.TestCluster;

/** Runs the manual's Java snippets that change data, twice each, and checks their effect. */
@Tag("faults")
final class ManualJavaIT {
  private static final String NAMES =
      "\"(visits|sums?|totals|squares|reminders|signups|mails|orders)\"";
  private static final String PROGRAM =
      """
      import java.time.*;
      import java.util.*;
      import selaras.client.*;
      import selaras.client.job.*;
      import selaras.client.queue.*;
      import selaras.client.value.*;

      public class Snippet {
        record User(String name) {}
        record Mail(String account, String text) {}

        public static Object run(Selaras selaras) throws Exception {
          Mail mail = new Mail("ann", "Hello");
          String order = "tea";
          %s
          return %s;
        }
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          java | putIfVersion | values.get("visits", Integer.class).value().get() | 2
          java | fencedBy | selaras.queue("sums").browse("", Integer.class).mapToInt(it -> it.content()).sum() | 3
          jobs | pool.work("totals" | total | 7
          joins | selaras.work("squares" | sum | 30
          pace | cancelNamed | selaras.queue("reminders").statistics().cancelled() | 2
          transactions | selaras.transaction() | selaras.queue("mails").statistics().depth() | 2
          """)
  void snippet_hasItsEffect(
      String page, String part, String effect, String expected, @TempDir Path classes)
      throws Exception {
    String snippet = ManualPage.of("docs/programming/" + page + ".md").code(part);
    String program =
        PROGRAM.formatted(snippet, effect).replaceAll(NAMES, "\"$1-" + UUID.randomUUID() + "\"");
    JavaExamples.compile(List.of(program), "21", classes);
    try (var loader =
            new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        Selaras selaras = TestCluster.shared().connect()) {
      var run = loader.loadClass("Snippet").getMethod("run", Selaras.class);
      run.invoke(null, selaras);
      assertThat(run.invoke(null, selaras)).hasToString(expected);
    }
  }
}
