package selaras.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.ManualPage;
import selaras.cli.Cli.Outcome;
import selaras.testing.cluster.OwnNode;

/** Exports and applies definitions on a node of its own, which has applied a file at its start. */
@Tag("release")
@Tag("own-nodes")
final class DefinitionsIT {
  private static final String FILE =
      """
      queues:
        "2024": {}
        billing:
          partitions: 2
          ordering: key
          retry_delay_ms: 5000
          webhook:
            url: "https://hooks.example.com/bills"
            max_in_flight: 2
        "no":
          max_deliveries: 3
          dead_letter_queue: "2024"
        "stats/\u00e4 b": {}
      topics:
        orders:
          depth_max: 5000
          subscriptions:
            billing:
              filter: "country <> 'ID'"
              when_full: drop_oldest
            "no": {}
      schedules:
        nightly:
          cron: "30 2 29 2 *"
          zone: Europe/Berlin
          queue: billing
          message:
            exact: 1.10
            none: null
          properties:
            share: 2.0
          missed: skip
          job: true
      """;

  @TempDir static Path directory;
  private static OwnNode node;
  private static Cli cli;
  private static String atStart;

  @BeforeAll
  static void start() throws IOException {
    Path file = Files.writeString(directory.resolve("start.yaml"), FILE);
    node =
        new OwnNode(
            Map.of(
                "cluster.definitions.file",
                file.toString(),
                "queue.webhook.hosts",
                "hooks.example.com"));
    cli = Cli.at(node.httpPort());
    atStart = cli.run("export").ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void reset() throws IOException {
    apply(FILE, "--delete", "--yes").ok();
  }

  private static Outcome apply(String text, String... options) throws IOException {
    return apply(text.getBytes(UTF_8), options);
  }

  private static Outcome apply(byte[] bytes, String... options) throws IOException {
    Path file = Files.write(directory.resolve("file.yaml"), bytes);
    return cli.run(
        Stream.concat(Stream.of("apply", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void fileOfTheStart_isWhatExportWrites() {
    assertThat(atStart).isEqualTo(FILE);
  }

  @Test
  void apply_showsAndMakesTheDifference() throws IOException {
    String changed =
        FILE.replace("max_deliveries: 3", "retention_ms: 60000")
            .replace("        when_full: drop_oldest\n", "");
    String plan = apply(changed, "--dry-run").ok();
    assertThat(plan.lines())
        .containsExactly(
            "change queue no",
            "  max_deliveries: 3 -> 5",
            "  retention_ms: none -> 60000",
            "change subscription of billing to orders",
            "  when_full: \"drop_oldest\" -> none",
            "would make 2 changes");
    assertThat(cli.run("export").ok()).isEqualTo(FILE);

    assertThat(apply(changed).ok()).isEqualTo(plan.replace("would make", "made"));
    assertThat(cli.run("export").ok()).isEqualTo(changed);
    assertThat(apply(changed).ok()).isEqualTo("nothing to change\n");
  }

  @Test
  void apply_deletesOnlyWhenToldTo_andNothingThatProgramsManage() throws IOException {
    cli.fill("old", 2);
    String durable = "{\"topic\":\"orders\",\"durable\":true}";
    String managed = node.api().post(1, "/subscriptions/jms", durable).ok().string("queue");
    String smaller =
        FILE.replaceAll("(?s)    webhook:.*?flight: 2\n", "").replace("      \"no\": {}\n", "");

    assertThat(apply(smaller).err()).contains("keeps 3 definitions");
    Outcome unconfirmed = apply(smaller, "--delete");
    assertThat(unconfirmed.failure(2)).contains("--yes");
    assertThat(unconfirmed.out()).contains("delete queue old with 2 messages");
    assertThat(cli.texts("old")).hasSize(2);

    apply(smaller, "--delete", "--yes").ok();
    assertThat(cli.run("export").ok()).isEqualTo(smaller);
    cli.run("queue", "show", managed).ok();
    assertThat(apply(FILE).ok()).containsPattern("webhook of billing has the secret [0-9a-f]{64}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "max_deliveries: 3|max_deliverys: 3|line 11: queue no: max_deliverys: is unknown",
        "max_deliveries: 3|max_deliveries: 0|line 11: queue no: max_deliveries:",
        "partitions: 2|partitions: 3|line 4: queue billing: partitions: is 2 and cannot become 3",
        "hooks.example.com|other.example.com|line 8: webhook of billing: url:",
        "max_in_flight: 2|secret: s|line 9: webhook of billing: secret does not belong",
        "<> 'ID'|<>|line 19: subscription of billing to orders: filter:",
        "`\"no\": {}`|typo: {}|line 21: subscription of typo to orders: there is no queue typo",
        "30 2 29|30 25 29|line 24: schedule nightly: cron:",
        "`\"30 2 29 2 *\"`|*/5 * * * *|line 24: if */5 * * * * is a string, put it in quotes",
        "missed: skip|key: 17|line 32: schedule nightly: key: must be a string; put it in quotes",
        "max_deliveries: 3|rate: 5/999d|line 11: queue no: rate_window_ms: must be between",
        "topics:|topic:|line 14: topic is unknown"
      })
  void mistake_isRefusedWithItsLine_beforeAnythingChanges(
      String right, String wrong, String message) throws IOException {
    String text = FILE.replace("\"2024\": {}", "first: {}").replace(right, wrong);
    assertThat(apply(text).failure(1)).contains("file.yaml, " + message);
    assertThat(cli.run("export").ok()).isEqualTo(FILE);
  }

  @Test
  void units_meanTheSame_inAFileAndInOptions() throws IOException {
    String text =
        FILE.replace(
            "\"2024\": {}", "\"2024\": {visibility_ms: 5m, rate: 30/10min, depth_max_bytes: 2gb}");
    cli.run(
            "queue",
            "define",
            "2024",
            "--visibility",
            "5m",
            "--rate",
            "30/10min",
            "--depth-max-bytes",
            "2gb")
        .ok();

    assertThat(apply(text).ok()).isEqualTo("nothing to change\n");
    assertThat(cli.run("export").ok())
        .contains("visibility_ms: 300000", "rate_window_ms: 600000", "depth_max_bytes: 2147483648");
  }

  @Test
  void misspeltDeadLetterQueue_isStoredWithAWarning() throws IOException {
    assertThat(apply(FILE).err()).isEmpty();

    Outcome applied = apply(FILE.replace("queue: \"2024\"", "queue: \"2042\""));

    assertThat(applied.ok()).contains("made 1 change");
    assertThat(applied.err())
        .contains(
            "warning: ",
            "file.yaml, line 12: queue no: dead_letter_queue: no queue 2042 is defined");
    assertThat(cli.run("queue", "define", "no", "--dead-letter-queue", "typo").err())
        .contains("warning: no queue typo is defined");
    assertThat(cli.run("queue", "define", "no", "--dead-letter-queue", "2024").err()).isEmpty();
  }

  @Test
  void cronOfQuartz_isStoredWithAWarning() throws IOException {
    String cron = "0 15 10 ? * 6L";
    String warning = "schedule nightly: cron: looks like a Quartz expression, where 6L is FRIL";
    String text = FILE.replace("30 2 29 2 *", cron);

    assertThat(apply(text).err()).contains("line 24: " + warning);
    assertThat(cli.run("export").ok()).isEqualTo(text);
    assertThat(node.api().get(1, "/schedule/nightly").ok().string("warning")).contains("SATL");
    assertThat(cli.run("schedule", "list").err()).contains(warning);
    assertThat(cli.run("schedule", "declare", "nightly", "--cron", cron, "--queue", "no").err())
        .contains(warning);
    assertThat(node.log()).contains(warning);
  }

  @Test
  void pace_isAppliedAndExported() throws IOException {
    String paced =
        FILE.replace(
            "\"2024\": {}",
            "\"2024\":\n    rate: 5\n    rate_window_ms: 60000\n    key_in_flight_max: 2");

    assertThat(apply(paced).ok()).contains("rate: none -> 5");
    assertThat(cli.run("export").ok()).isEqualTo(paced);
    assertThat(apply(FILE).ok()).contains("rate: 5 -> none");
    assertThat(cli.run("export").ok()).isEqualTo(FILE);
  }

  @Test
  void schedule_staysPausedUnlessTheFileSaysOtherwise_andCanBeDeleted() throws IOException {
    apply(FILE + "    paused: true\n").ok();

    assertThat(apply(FILE).ok()).isEqualTo("nothing to change\n");
    assertThat(cli.run("export").ok()).isEqualTo(FILE + "    paused: true\n");
    assertThat(apply(FILE + "    paused: false\n").ok()).contains("paused: true -> false");
    assertThat(apply(FILE.replaceAll("(?s)schedules:.*", ""), "--delete", "--yes").ok())
        .contains("delete schedule nightly");
    node.api().get(1, "/schedule/nightly").problem(404);
  }

  @Test
  void file_asWindowsSavesIt_meansTheSame() throws IOException {
    String text = "\uFEFF" + FILE.replace("\n", "\r\n");
    assertThat(apply(text, "--delete").ok()).isEqualTo("nothing to change\n");
    assertThat(apply(text.getBytes(StandardCharsets.UTF_16LE), "--delete").ok())
        .isEqualTo("nothing to change\n");
    assertThat(apply(FILE.getBytes(StandardCharsets.ISO_8859_1)).failure(1))
        .contains("line 13: this is not UTF-8");
  }

  @Test
  void exampleOfTheManual_isApplied() throws IOException {
    assertThat(apply(ManualPage.of("docs/operating/definitions.md").code("x-patient")).ok())
        .contains("create queue mails");
  }
}
