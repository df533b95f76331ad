package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compiles the Java examples of the manual as they are: examples with imports as a file, the others
 * as the body of a method.
 */
@Tag("faults")
final class ManualJavaTest {
  private static final Pattern EXAMPLE =
      Pattern.compile("^```java\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

  private static final Pattern IMPORT = Pattern.compile("^import ", Pattern.MULTILINE);

  /** The declarations that the examples need. */
  private static final String PROGRAM =
      """
      import static selaras.client.LockSpec.exclusive;
      import java.time.Duration;
      import java.time.ZoneId;
      import java.util.Arrays;
      import java.util.List;
      import java.util.Map;
      import java.util.Optional;
      import java.util.concurrent.Executors;
      import java.util.logging.Logger;
      import selaras.client.*;
      import selaras.client.exceptions.*;
      import selaras.client.job.*;
      import selaras.client.queue.*;
      import selaras.client.schedule.*;
      import selaras.client.value.*;
      import selaras.localnode.LocalNode;

      abstract class Example%s {
        interface Invoice { void write(long token); }
        interface Invoices extends Iterable<Invoice> { void write(Invoice invoice, long token); }
        interface Report { void send(); }
        interface Scheduler { void runUntilInterrupted() throws InterruptedException; }
        record User(String name) {}
        record Mail(String account, String text) {}
        interface Mailer { void send(Mail mail) throws java.io.IOException; }
        interface Users { User load(int id); void save(User user); }
        Invoices invoices;
        Invoice invoice;
        Report report;
        Scheduler scheduler;
        Users users;
        Mail mail;
        List<Mail> mails;
        Mailer mailer;
        Object order;
        Logger log;
        String nodes;
        String token;
        Duration wait;
        abstract void stop();
        void example(%s) {
          %s
        }
      }
      """;

  @TempDir private Path classes;

  /** The adapter, which the pages of Jakarta EE use, needs a newer Java than the client. */
  @ParameterizedTest
  @CsvSource({
    "README.md, 21",
    "docs/programming/java.md, 21",
    "docs/programming/jobs.md, 21",
    "docs/programming/pools.md, 21",
    "docs/programming/context.md, 21",
    "docs/programming/joins.md, 21",
    "docs/programming/cache.md, 21",
    "docs/programming/outages.md, 21",
    "docs/programming/changing-payloads.md, 21",
    "docs/programming/pace.md, 21",
    "docs/programming/spring.md, 25",
    "docs/programming/outbox.md, 21",
    "docs/programming/jms.md, 21",
    "docs/programming/jakarta-ee.md, 21",
    "docs/programming/transactions.md, 21"
  })
  void examples_compile(String page, String release) throws IOException {
    Matcher found = EXAMPLE.matcher(Files.readString(Path.of(page)));
    List<String> examples = found.results().map(example -> example.group(1)).toList();
    assertThat(examples).isNotEmpty();
    List<String> programs = new ArrayList<>();
    for (String example : examples) {
      int number = programs.size();
      programs.add(IMPORT.matcher(example).find() ? example : program(number, example));
    }
    JavaExamples.compile(programs, release, classes);
  }

  private static String program(int number, String example) {
    String given = example.contains("Selaras selaras =") ? "" : "Selaras selaras";
    return PROGRAM.formatted(number, given, example);
  }
}
