package selaras.cli.queue;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.terminal.Amounts;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.TextTable;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.content.SettingsPatch;

/** Defines a queue. It sends only the given settings, so that concurrent changes are kept. */
@Command(
    description = "Creates a queue, or changes the given settings of one.",
    sortOptions = false)
final class DefineCommand implements Runnable {
  private final Terminal terminal;
  private final ClusterCalls cluster;

  @Parameters(paramLabel = "QUEUE")
  String queue;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description = "The number of partitions; new queues only.")
  Integer partitions;

  @Option(
      names = "--ordering",
      paramLabel = "fifo|key",
      description = "The delivery order; new queues only.")
  String ordering;

  @Option(
      names = "--max-deliveries",
      paramLabel = "N",
      description = "Deliveries before a message is dead-lettered.")
  Integer maxDeliveries;

  @Option(
      names = "--visibility",
      paramLabel = "TIME",
      description = "The default lease (visibility timeout).")
  Duration visibility;

  @Option(
      names = "--time-limit",
      paramLabel = "TIME",
      description = "How long one attempt at a message may take; 0 is no limit.")
  Duration timeLimit;

  @Option(
      names = "--depth-max",
      paramLabel = "N",
      description = "The maximum number of messages per partition.")
  Integer depthMax;

  @Option(
      names = "--in-flight-max",
      paramLabel = "N",
      description = "The maximum number of in-flight messages per partition.")
  Integer inFlightMax;

  @Option(
      names = "--message-max-bytes",
      paramLabel = "SIZE",
      converter = Amounts.Size.class,
      description = "The maximum message size, such as 256kb.")
  Long messageMaxBytes;

  @Option(
      names = "--dedup-window",
      paramLabel = "TIME",
      description = "How long a dedup id is remembered.")
  Duration dedupWindow;

  @Option(
      names = "--retention",
      paramLabel = "TIME",
      description = "How long a message may wait; 0 is forever.")
  Duration retention;

  @Option(
      names = "--dead-letter-queue",
      paramLabel = "QUEUE",
      description = "Where dead letters go; '' keeps them here.")
  String deadLetterQueue;

  @Option(
      names = "--retry-immediate",
      paramLabel = "N",
      description = "The number of immediate retries; with --retry-delay, 0 by default.")
  Integer retryImmediate;

  @Option(
      names = "--retry-delay",
      paramLabel = "TIME",
      description = "The delay before the first delayed retry.")
  Duration retryDelay;

  @Option(names = "--retry-factor", paramLabel = "N", description = "The backoff multiplier.")
  Integer retryFactor;

  @Option(
      names = "--retry-delay-max",
      paramLabel = "TIME",
      description = "The maximum retry delay.")
  Duration retryDelayMax;

  @Option(
      names = "--retry-jitter",
      paramLabel = "PERCENT",
      description = "The maximum random jitter added to a delay.")
  Integer retryJitter;

  @Option(
      names = "--depth-max-bytes",
      paramLabel = "SIZE",
      converter = Amounts.Size.class,
      description = "The maximum size of a partition, such as 2gb; 0 is the default.")
  Long depthMaxBytes;

  @Option(
      names = "--group-order",
      arity = "1",
      paramLabel = "true|false",
      description = "Whether JMS message groups stay in order.")
  Boolean groupOrder;

  @Option(
      names = "--single-active-consumer",
      arity = "1",
      paramLabel = "true|false",
      description = "Whether all consumers but one stand by.")
  Boolean singleActiveConsumer;

  @Option(
      names = "--job-retention",
      paramLabel = "TIME",
      description = "How long a job and its result are kept after it finishes.")
  Duration jobRetention;

  @Option(
      names = "--result-max-bytes",
      paramLabel = "SIZE",
      converter = Amounts.Size.class,
      description = "The maximum size of a job result, such as 64kb.")
  Long resultMaxBytes;

  @Mixin final PaceOptions pace = new PaceOptions();

  DefineCommand(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public void run() {
    JsonObject patch = changes();
    if (retryDelay != null && retryImmediate == null) {
      patch.add("retry_immediate", JsonNull.INSTANCE);
    }
    if ("".equals(deadLetterQueue)) {
      patch.add("dead_letter_queue", JsonNull.INSTANCE);
    }
    pace.addTo(patch);
    boolean lacksDeadLetterQueue =
        deadLetterQueue != null
            && !deadLetterQueue.isEmpty()
            && cluster.find(QueueCommands.path("", deadLetterQueue)).isEmpty();
    if (retention != null) {
      RetentionWarnings.beforeChange(terminal, cluster, queue, retention.toMillis());
    }
    TextTable.writeMembers(terminal, send(patch));
    if (lacksDeadLetterQueue) {
      terminal.warning(
          "no queue " + deadLetterQueue + " is defined; the first dead letter will create it");
    }
  }

  private JsonObject send(JsonObject patch) {
    Target path = QueueCommands.path("", queue);
    Answer answer = cluster.attempt(new ApiCall("PATCH", path, Payload.of(patch))::withRequestId);
    return answer.isProblem("method-not-allowed")
        ? replace(path, patch)
        : ClusterCalls.successful(answer);
  }

  /** A 0.7 node can only replace the whole definition. */
  private JsonObject replace(Target path, JsonObject patch) {
    JsonObject before = cluster.find(path).orElseGet(JsonObject::new);
    before.remove("queue");
    JsonObject after = new JsonObject();
    SettingsPatch.apply(before.asMap(), patch.asMap(), JsonNull.INSTANCE).forEach(after::add);
    return cluster.change("PUT", path, after);
  }

  private JsonObject changes() {
    return JsonFields.of(
        "partitions",
        partitions,
        "ordering",
        ordering,
        "max_deliveries",
        maxDeliveries,
        "visibility_ms",
        visibility,
        "time_limit_ms",
        timeLimit,
        "depth_max",
        depthMax,
        "in_flight_max",
        inFlightMax,
        "message_max_bytes",
        messageMaxBytes,
        "dedup_window_ms",
        dedupWindow,
        "retention_ms",
        retention,
        "dead_letter_queue",
        deadLetterQueue,
        "retry_immediate",
        retryImmediate,
        "retry_delay_ms",
        retryDelay,
        "retry_factor",
        retryFactor,
        "retry_delay_max_ms",
        retryDelayMax,
        "retry_jitter_percent",
        retryJitter,
        "depth_max_bytes",
        depthMaxBytes,
        "group_order",
        groupOrder,
        "single_active_consumer",
        singleActiveConsumer,
        "job_retention_ms",
        jobRetention,
        "result_max_bytes",
        resultMaxBytes);
  }
}
