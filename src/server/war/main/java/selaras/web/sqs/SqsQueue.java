package selaras.web.sqs;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import selaras.queue.Ordering;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueStats;

/**
 * A queue with its settings as Amazon SQS knows them. A queue that was not created through this API
 * has no properties, and the defaults of SQS for them.
 */
public record SqsQueue(String name, QueueDefinition definition) {
  static final String FIFO = ".fifo";
  private static final String BY_GROUP = "messageGroup";

  /**
   * The size in bytes up to which the JSON text of a message may exceed the sizes of its body and
   * its attributes, apart from escapes.
   */
  private static final int JSON_BYTES = 2_048;

  /** The longest retention of SQS, which stands for that of queues that keep messages forever. */
  private static final long MOST_RETENTION_SECONDS = 1_209_600;

  /** The attributes that a queue may lack. */
  private static final Set<String> OPTIONAL =
      Set.of(
          "Policy",
          "RedrivePolicy",
          "RedriveAllowPolicy",
          "KmsMasterKeyId",
          "KmsDataKeyReusePeriodSeconds",
          "FifoQueue",
          "ContentBasedDeduplication",
          "DeduplicationScope",
          "FifoThroughputLimit");

  /** Finds a queue in the cache, or fails with an {@link SqsException} if there is none. */
  static CompletableFuture<SqsQueue> find(QueueCatalog catalog, String name) {
    return find(catalog, name, cached -> true);
  }

  /** Does the same, but bypasses the cache. */
  static CompletableFuture<SqsQueue> findLatest(QueueCatalog catalog, String name) {
    return find(catalog, name, cached -> false);
  }

  /**
   * @param isUsable whether the cached settings will do
   */
  static CompletableFuture<SqsQueue> find(
      QueueCatalog catalog, String name, Predicate<SqsQueue> isUsable) {
    return catalog
        .lookUp(name, it -> isUsable.test(new SqsQueue(name, it)))
        .thenApply(
            definition -> new SqsQueue(name, definition.orElseThrow(SqsException::noSuchQueue)));
  }

  /** Returns the delay of the messages that have none of their own. */
  public Duration delay() {
    return Duration.ofSeconds(seconds("DelaySeconds"));
  }

  boolean isFifo() {
    return definition.ordering() == Ordering.KEY && name.endsWith(FIFO);
  }

  /** Returns an attribute that is kept as a property. */
  String attribute(String attribute, String byDefault) {
    return definition.properties().getOrDefault(DefinitionEditor.ATTRIBUTE + attribute, byDefault);
  }

  int seconds(String attribute) {
    return Integer.parseInt(attribute(attribute, "0"));
  }

  boolean deduplicatesByContent() {
    return isFifo() && attribute("ContentBasedDeduplication", "false").equals("true");
  }

  /**
   * Returns the scope of deduplication ids. They can count in the whole queue only if it has one
   * partition, as all queues have that are created through this API.
   */
  String deduplicationScope() {
    return definition.partitions() == 1 ? attribute("DeduplicationScope", "queue") : BY_GROUP;
  }

  boolean deduplicatesByGroup() {
    return deduplicationScope().equals(BY_GROUP);
  }

  /** Returns the maximum size of a message, which counts its body and its attributes. */
  int messageBytes() {
    return Integer.parseInt(
        attribute("MaximumMessageSize", Integer.toString(definition.messageBytes())));
  }

  /**
   * Returns the maximum size of the JSON text of a message for a maximum size of the message. In
   * JSON a character takes up to twice as many bytes.
   */
  static int jsonBytes(int messageBytes) {
    return 2 * messageBytes + JSON_BYTES;
  }

  Map<String, String> tags() {
    Map<String, String> tags = new TreeMap<>();
    definition
        .properties()
        .forEach((property, value) -> {
          if (property.startsWith(DefinitionEditor.TAG)) {
            tags.put(property.substring(DefinitionEditor.TAG.length()), value);
          }
        });
    return tags;
  }

  /**
   * Returns the attributes with these names.
   *
   * @param names may contain {@code All}
   * @param stats reads the statistics of the queue; called only if they are needed
   */
  Map<String, String> attributes(
      QueueAddress address, List<String> names, Supplier<QueueStats> stats) {
    boolean isAll = names.contains("All");
    Map<String, String> all = attributes(address);
    if (isAll || names.stream().anyMatch(name -> name.startsWith("Approximate"))) {
      all.putAll(counts(stats.get()));
    }
    for (String name : names) {
      if (!name.equals("All") && !all.containsKey(name) && !OPTIONAL.contains(name)) {
        throw SqsException.unknownAttribute("Unknown Attribute " + name + ".");
      }
    }
    all.keySet().removeIf(name -> !isAll && !names.contains(name));
    return all;
  }

  private static Map<String, String> counts(QueueStats stats) {
    return Map.of(
        "ApproximateNumberOfMessages", Long.toString(stats.depth() + stats.waiting()),
        "ApproximateNumberOfMessagesNotVisible", Long.toString(stats.inFlight()),
        "ApproximateNumberOfMessagesDelayed", Long.toString(stats.delayed()));
  }

  /** Returns the attributes that are settings. */
  Map<String, String> attributes(QueueAddress address) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("QueueArn", address.arn(name));
    all.put("CreatedTimestamp", attribute("CreatedTimestamp", "0"));
    all.put("LastModifiedTimestamp", attribute("LastModifiedTimestamp", "0"));
    all.put("VisibilityTimeout", Long.toString(definition.visibility().toSeconds()));
    all.put("MaximumMessageSize", Integer.toString(messageBytes()));
    long retention = definition.retention().toSeconds();
    all.put(
        "MessageRetentionPeriod",
        Long.toString(retention == 0 ? MOST_RETENTION_SECONDS : retention));
    all.put("DelaySeconds", attribute("DelaySeconds", "0"));
    all.put("ReceiveMessageWaitTimeSeconds", attribute("ReceiveMessageWaitTimeSeconds", "0"));
    all.put(DefinitionEditor.MANAGED_SSE, attribute(DefinitionEditor.MANAGED_SSE, "true"));
    definition
        .deadLetterQueue()
        .map(target -> new RedrivePolicy(target, definition.maxDeliveries()))
        .ifPresent(policy -> all.put("RedrivePolicy", policy.json(address)));
    for (String optional : List.of("Policy", "RedriveAllowPolicy", DefinitionEditor.KMS_KEY)) {
      if (!attribute(optional, "").isEmpty()) {
        all.put(optional, attribute(optional, ""));
      }
    }
    if (all.containsKey(DefinitionEditor.KMS_KEY)) {
      all.put("KmsDataKeyReusePeriodSeconds", attribute("KmsDataKeyReusePeriodSeconds", "300"));
    }
    if (isFifo()) {
      all.put("FifoQueue", "true");
      all.put("ContentBasedDeduplication", attribute("ContentBasedDeduplication", "false"));
      all.put("DeduplicationScope", deduplicationScope());
      all.put("FifoThroughputLimit", attribute("FifoThroughputLimit", "perQueue"));
    }
    return all;
  }
}
