package selaras.cli.schedule;

import com.google.gson.JsonObject;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import selaras.cli.queue.ContentOptions;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;

/** The options that define a schedule. */
final class ScheduleOptions {
  @Option(
      names = "--cron",
      paramLabel = "EXPRESSION",
      description = "A cron expression with five fields, or six with the seconds first.")
  String cron;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The time zone of --cron, such as Europe/Berlin (UTC).")
  String zone;

  @Option(names = "--every", paramLabel = "TIME", description = "An interval, instead of --cron.")
  Duration every;

  @Option(names = "--queue", paramLabel = "QUEUE", description = "Where the messages go.")
  String queue;

  @Option(names = "--topic", paramLabel = "TOPIC", description = "A topic, instead of --queue.")
  String topic;

  @Option(
      names = "--missed",
      paramLabel = "once|all|skip",
      description = "Whether missed runs send one message, one each, or none (once).")
  String missed;

  @Option(
      names = "--missed-after",
      paramLabel = "TIME",
      description = "How late a run must be to count as missed (1m).")
  Duration missedAfter;

  @Option(
      names = "--skip-while-open",
      description = "Skips a run while the previous message is still in the queue.")
  boolean skipsWhileOpen;

  @Option(names = "--job", description = "Makes each run a job, with a state and a result.")
  boolean startsJobs;

  @Option(
      names = "--unique-name",
      paramLabel = "NAME",
      description = "Makes each run a unique job, which is skipped while another has this name.")
  String uniqueName;

  @Mixin final ContentOptions content = new ContentOptions();

  /** Returns the definition as the API takes it. */
  JsonObject definition(String message) {
    if ((cron == null) == (every == null)) {
      throw CommandFailure.usage("give either --cron or --every");
    }
    if ((queue == null) == (topic == null)) {
      throw CommandFailure.usage("give either --queue or --topic");
    }
    JsonObject definition =
        JsonFields.of(
            "cron",
            cron,
            "zone",
            zone,
            "every_ms",
            every,
            "queue",
            queue,
            "topic",
            topic,
            "missed",
            missed,
            "missed_after_ms",
            missedAfter,
            "skip_while_open",
            skipsWhileOpen,
            "unique_name",
            uniqueName);
    if (startsJobs || uniqueName != null) {
      definition.addProperty("job", true);
    }
    definition.asMap().putAll(content.entry(message, "the message").asMap());
    return definition;
  }
}
