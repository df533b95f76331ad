package selaras.queue.definition.redis;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.queue.Ordering;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.JobPolicy;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.Rate;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.policy.TimeLimit;

/**
 * A queue definition as the catalog stores it: words separated by spaces, beginning with the
 * partitions and the ordering. If the queue was created by its first message, the entry has only
 * these two words, and the other settings come from the configuration. After the first eight words
 * come settings that many queues do not have, as {@code name=value}; earlier releases ignore them.
 *
 * @param definition the settings of the queue
 * @param deleting whether the queue is being deleted; it accepts no messages then
 */
public record CatalogEntry(QueueDefinition definition, boolean deleting) {
  private static final String DELETING = "deleting ";
  private static final String RETENTION = "retention=";
  private static final String DEAD_LETTERS = "dead=";
  private static final String RETRY = "retry=";
  private static final String GROUPS = "groups=";
  private static final String SINGLE = "single=";
  private static final String BYTES = "bytes=";
  private static final String RATE = "rate=";
  private static final String KEY_RATE = "key_rate=";
  private static final String KEY_IN_FLIGHT = "key_in_flight=";
  private static final String TURNS = "turns=";
  private static final String JOBS = "jobs=";
  private static final String TIME_LIMIT = "time_limit=";
  private static final String PROPERTY = ".";

  /** Marks a job retention that the user has set to the default value. 0.7 ignores it. */
  private static final String PROMISED = ",promised";

  /** The number of words that every definition has. */
  private static final int PLAIN_WORDS = 8;

  /** Returns the entry. It has the retry policy only if that is not the one of the defaults. */
  public static String text(QueueDefinition definition, QueueDefinition defaults) {
    List<String> words = new ArrayList<>();
    words.add(plainText(definition));
    if (!definition.retention().isZero()) {
      words.add(RETENTION + definition.retention().toMillis());
    }
    definition.deadLetterQueue().ifPresent(name -> words.add(DEAD_LETTERS + encode(name)));
    addPolicy(words, definition.policy(), defaults.policy().retry());
    addPace(words, definition.policy().pace());
    new TreeMap<>(definition.properties())
        .forEach((name, value) -> words.add(PROPERTY + encode(name) + "=" + encode(value)));
    return String.join(" ", words);
  }

  private static void addPolicy(List<String> words, QueuePolicy policy, RetryPolicy byDefault) {
    RetryPolicy retry = policy.retry();
    if (!retry.equals(byDefault)) {
      words.add(
          RETRY
              + retry.immediate()
              + ","
              + retry.first().toMillis()
              + ","
              + retry.factor()
              + ","
              + retry.longest().toMillis()
              + ","
              + retry.jitterPercent());
    }
    if (policy.keepsGroups()) {
      words.add(GROUPS + 1);
    }
    if (policy.hasSingleConsumer()) {
      words.add(SINGLE + 1);
    }
    if (policy.bytesMax() > 0) {
      words.add(BYTES + policy.bytesMax());
    }
    if (policy.timeLimit().isSet()) {
      words.add(TIME_LIMIT + policy.timeLimit().millis());
    }
    if (!policy.jobs().equals(JobPolicy.DEFAULT)) {
      JobPolicy jobs = policy.jobs();
      boolean isImplied = jobs.equals(new JobPolicy(jobs.retention(), jobs.resultBytes()));
      words.add(
          JOBS
              + jobs.retention().toMillis()
              + ","
              + jobs.resultBytes()
              + (isImplied ? "" : PROMISED));
    }
  }

  private static void addPace(List<String> words, PacePolicy pace) {
    pace.rate().ifPresent(it -> words.add(RATE + it.text(",")));
    pace.keyRate().ifPresent(it -> words.add(KEY_RATE + it.text(",")));
    if (pace.keyInFlightMax() > 0) {
      words.add(KEY_IN_FLIGHT + pace.keyInFlightMax());
    }
    if (pace.keysTakeTurns()) {
      words.add(TURNS + 1);
    }
  }

  private static QueuePolicy policy(List<String> words, RetryPolicy byDefault) {
    return new QueuePolicy(
        first(words, RETRY).map(CatalogEntry::retry).orElse(byDefault),
        first(words, GROUPS).isPresent(),
        first(words, SINGLE).isPresent(),
        first(words, BYTES).map(Long::parseLong).orElse(0L),
        new PacePolicy(
            first(words, RATE).map(CatalogEntry::rate),
            first(words, KEY_RATE).map(CatalogEntry::rate),
            first(words, KEY_IN_FLIGHT).map(Integer::parseInt).orElse(0),
            first(words, TURNS).isPresent()),
        first(words, JOBS).map(CatalogEntry::jobs).orElse(JobPolicy.DEFAULT),
        new TimeLimit(first(words, TIME_LIMIT).map(Long::parseLong).orElse(0L)));
  }

  private static JobPolicy jobs(String text) {
    String[] numbers = text.split(",");
    var stored =
        new JobPolicy(Duration.ofMillis(Long.parseLong(numbers[0])), Integer.parseInt(numbers[1]));
    return text.endsWith(PROMISED)
        ? new JobPolicy(stored.retention(), stored.resultBytes(), true)
        : stored;
  }

  private static Rate rate(String text) {
    long[] numbers = Stream.of(text.split(",")).mapToLong(Long::parseLong).toArray();
    return new Rate((int) numbers[0], Duration.ofMillis(numbers[1]), (int) numbers[2]);
  }

  private static RetryPolicy retry(String text) {
    long[] numbers = Stream.of(text.split(",")).mapToLong(Long::parseLong).toArray();
    return new RetryPolicy(
        (int) numbers[0],
        Duration.ofMillis(numbers[1]),
        (int) numbers[2],
        Duration.ofMillis(numbers[3]),
        (int) numbers[4]);
  }

  /** Returns whether this is the entry of a queue that was created by its first message. */
  public static boolean isImplicit(String text) {
    return text.indexOf(' ') == text.lastIndexOf(' ');
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  private static String plainText(QueueDefinition definition) {
    return String.join(
        " ",
        placement(definition),
        Integer.toString(definition.maxDeliveries()),
        Long.toString(definition.visibility().toMillis()),
        Integer.toString(definition.depthMax()),
        Integer.toString(definition.inFlightMax()),
        Integer.toString(definition.messageBytes()),
        Long.toString(definition.dedupWindow().toMillis()));
  }

  /** Returns the entry of a queue that was created by its first message. */
  public static String placement(QueueDefinition definition) {
    return definition.partitions() + " " + definition.ordering().name().toLowerCase(Locale.ROOT);
  }

  public static CatalogEntry parse(String text, QueueDefinition defaults) {
    boolean deleting = text.startsWith(DELETING);
    List<String> words = List.of((deleting ? text.substring(DELETING.length()) : text).split(" "));
    int partitions = Integer.parseInt(words.get(0));
    Ordering ordering = Ordering.valueOf(words.get(1).toUpperCase(Locale.ROOT));
    QueueDefinition definition =
        words.size() == 2
            ? defaults.placed(partitions, ordering)
            : new QueueDefinition(
                partitions,
                ordering,
                Integer.parseInt(words.get(2)),
                Duration.ofMillis(Long.parseLong(words.get(3))),
                Integer.parseInt(words.get(4)),
                Integer.parseInt(words.get(5)),
                Integer.parseInt(words.get(6)),
                Duration.ofMillis(Long.parseLong(words.get(7))),
                Duration.ofMillis(first(words, RETENTION).map(Long::parseLong).orElse(0L)),
                first(words, DEAD_LETTERS).map(CatalogEntry::decode),
                properties(words),
                policy(words, defaults.policy().retry()));
    return new CatalogEntry(definition, deleting);
  }

  private static Optional<String> first(List<String> words, String prefix) {
    return more(words, prefix).findFirst();
  }

  /** Returns the rest of each additional word that begins with the prefix. */
  private static Stream<String> more(List<String> words, String prefix) {
    return words.stream()
        .skip(PLAIN_WORDS)
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()));
  }

  private static Map<String, String> properties(List<String> words) {
    return more(words, PROPERTY)
        .map(word -> word.split("=", 2))
        .collect(Collectors.toMap(parts -> decode(parts[0]), parts -> decode(parts[1])));
  }
}
