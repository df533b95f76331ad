package selaras.queue.definition.redis;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import selaras.content.QueueOption;
import selaras.queue.Ordering;
import selaras.queue.QueueDefinition;
import selaras.queue.definition.OptionValues;
import selaras.queue.policy.JobPolicy;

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
  private static final String PROPERTY = ".";

  /** Marks a job retention that the user has set to the default value. */
  private static final String PROMISED = ",promised";

  private static final long DEFAULT_JOB_MILLIS = JobPolicy.DEFAULT.retention().toMillis();

  private static final List<QueueOption> POSITIONAL =
      QueueOption.all().stream().filter(it -> it.storageKey().isEmpty()).toList();

  /** The values of options that share a key are separated by commas. */
  private static final Map<String, List<QueueOption>> BY_KEY =
      QueueOption.all().stream()
          .skip(POSITIONAL.size())
          .collect(
              Collectors.groupingBy(
                  QueueOption::storageKey, LinkedHashMap::new, Collectors.toList()));

  /** Returns the entry. It has the retry policy only if that is not the one of the defaults. */
  public static String text(QueueDefinition definition, QueueDefinition defaults) {
    OptionValues values = storedValues(definition, defaults);
    List<String> words = new ArrayList<>(write(POSITIONAL, values));
    JobPolicy jobs = definition.policy().jobs();
    boolean isMarked = jobs.isPromised() && jobs.retention().toMillis() == DEFAULT_JOB_MILLIS;
    BY_KEY.forEach((key, options) -> {
      if (options.stream().anyMatch(values::isOn)) {
        String mark = isMarked && options.contains(QueueOption.JOB_RETENTION_MS) ? PROMISED : "";
        words.add(key + "=" + String.join(",", write(options, values)) + mark);
      }
    });
    new TreeMap<>(definition.properties())
        .forEach((name, value) -> words.add(PROPERTY + encode(name) + "=" + encode(value)));
    return String.join(" ", words);
  }

  /** Options that share a key are stored together or not at all. */
  private static OptionValues storedValues(QueueDefinition definition, QueueDefinition defaults) {
    OptionValues values = OptionValues.of(definition);
    if (definition.policy().retry().equals(defaults.policy().retry())) {
      BY_KEY.get(QueueOption.RETRY_DELAY_MS.storageKey()).forEach(it -> values.set(it, null));
    }
    JobPolicy jobs = definition.policy().jobs();
    if (!jobs.equals(JobPolicy.DEFAULT)) {
      values.set(QueueOption.JOB_RETENTION_MS, jobs.retention().toMillis());
      values.set(QueueOption.RESULT_MAX_BYTES, jobs.resultBytes());
    }
    return values;
  }

  private static List<String> write(List<QueueOption> options, OptionValues values) {
    return options.stream()
        .map(it -> it.kind() == QueueOption.Kind.FLAG ? "1" : encode(values.text(it).orElseThrow()))
        .toList();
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

  /** Returns the entry of a queue that was created by its first message. */
  public static String placement(QueueDefinition definition) {
    return definition.partitions() + " " + definition.ordering().name().toLowerCase(Locale.ROOT);
  }

  public static CatalogEntry parse(String text, QueueDefinition defaults) {
    boolean deleting = text.startsWith(DELETING);
    List<String> words = List.of((deleting ? text.substring(DELETING.length()) : text).split(" "));
    if (words.size() == 2) {
      Ordering ordering = Ordering.valueOf(words.get(1).toUpperCase(Locale.ROOT));
      return new CatalogEntry(defaults.placed(Integer.parseInt(words.get(0)), ordering), deleting);
    }
    return new CatalogEntry(
        valuesOf(words).toDefinition(defaults).withProperties(properties(words)), deleting);
  }

  private static OptionValues valuesOf(List<String> words) {
    var values = new OptionValues();
    read(POSITIONAL, words, values);
    for (String word : words.subList(POSITIONAL.size(), words.size())) {
      List<String> parts = List.of(word.split("[=,]", -1));
      read(BY_KEY.getOrDefault(parts.get(0), List.of()), parts.subList(1, parts.size()), values);
    }
    if (values.number(QueueOption.JOB_RETENTION_MS, 0) == DEFAULT_JOB_MILLIS
        && words.stream().noneMatch(word -> word.endsWith(PROMISED))) {
      values.set(QueueOption.JOB_RETENTION_MS, null);
    }
    return values;
  }

  private static void read(List<QueueOption> options, List<String> texts, OptionValues into) {
    for (int i = 0; i < options.size(); i++) {
      into.set(
          options.get(i),
          switch (options.get(i).kind()) {
            case FLAG -> true;
            case CHOICE, QUEUE -> decode(texts.get(i));
            default -> Long.parseLong(texts.get(i));
          });
    }
  }

  private static Map<String, String> properties(List<String> words) {
    return words.stream()
        .filter(word -> word.startsWith(PROPERTY))
        .map(word -> word.substring(PROPERTY.length()).split("=", 2))
        .collect(Collectors.toMap(parts -> decode(parts[0]), parts -> decode(parts[1])));
  }
}
