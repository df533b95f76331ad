package selaras.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import selaras.client.Selaras;
import selaras.client.queue.QueuePace;
import selaras.client.queue.QueueSettings;
import selaras.client.schedule.ScheduleSpec;

/** The queue settings, rate limits and schedule that a {@link QueueWorker} declares. */
final class WorkerDeclarations {
  private static final String OFF = "-";
  private static final long DEFAULT_MAX_DELAY_MILLIS = 300_000;

  private final String queue;
  private final UnaryOperator<String> resolver;
  private final Map<String, Object> settings;
  private final Optional<QueuePace> pace;
  private final Optional<NamedSchedule> schedule;

  private record NamedSchedule(String name, ScheduleSpec spec) {}

  /**
   * @param resolver replaces the placeholders and expressions in a text
   * @throws IllegalStateException if a value is invalid
   */
  WorkerDeclarations(Method method, String queue, UnaryOperator<String> resolver) {
    this.queue = queue;
    this.resolver = resolver;
    try {
      this.settings = find(method, QueueWorker.class).map(this::settings).orElse(Map.of());
      this.pace = find(method, Paced.class).map(this::pace);
      this.schedule = find(method, ScheduledMessage.class).flatMap(this::schedule);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalStateException(method + " has an invalid declaration: " + e.getMessage(), e);
    }
  }

  private static <A extends Annotation> Optional<A> find(Method method, Class<A> type) {
    return Optional.ofNullable(AnnotatedElementUtils.findMergedAnnotation(method, type));
  }

  /** Returns whether a method has an annotation that means something only on a worker. */
  static boolean areOn(Method method) {
    return find(method, Paced.class).isPresent()
        || find(method, ScheduledMessage.class).isPresent();
  }

  private String text(String value) {
    return value.isEmpty() ? "" : Objects.requireNonNullElse(resolver.apply(value), "").strip();
  }

  private Map<String, Object> settings(QueueWorker given) {
    Map<String, Object> all = new HashMap<>();
    number(given.maxDeliveries()).ifPresent(it -> all.put("max_deliveries", it));
    Optional<Long> delay = millis(given.retryDelay());
    if (delay.isPresent()) { // as in a new queue, whatever an existing one has stored
      all.put("retry_delay_ms", delay.get());
      all.put("retry_immediate", 0);
      all.put("retry_delay_max_ms", Math.max(delay.get(), DEFAULT_MAX_DELAY_MILLIS));
    }
    number(given.retryFactor()).ifPresent(it -> all.put("retry_factor", it));
    millis(given.maxRetryDelay()).ifPresent(it -> all.put("retry_delay_max_ms", it));
    millis(given.timeLimit()).ifPresent(it -> all.put("time_limit_ms", it));
    return all;
  }

  private Optional<Integer> number(String value) {
    return Optional.of(text(value)).filter(it -> !it.isEmpty()).map(Integer::valueOf);
  }

  private Optional<Long> millis(String value) {
    return Optional.of(text(value))
        .filter(it -> !it.isEmpty())
        .map(it -> DurationStyle.detectAndParse(it).toMillis());
  }

  private QueuePace pace(Paced given) {
    return QueuePace.of(
        Map.of(
            "rate", text(given.rate()),
            "burst", text(given.burst()),
            "keyRate", text(given.keyRate()),
            "keyBurst", text(given.keyBurst()),
            "maxInFlightPerKey", text(given.maxInFlightPerKey()),
            "keyTurns", text(given.keyTurns())));
  }

  private Optional<NamedSchedule> schedule(ScheduledMessage given) {
    String cron = text(given.cron());
    String every = text(given.every());
    if (cron.isEmpty() == every.isEmpty()) {
      throw new IllegalArgumentException("cron or every is required, but not both");
    }
    if (cron.equals(OFF) || every.equals(OFF)) {
      return Optional.empty();
    }
    ScheduleSpec times =
        cron.isEmpty()
            ? ScheduleSpec.every(DurationStyle.detectAndParse(every))
            : ScheduleSpec.cron(cron, ZoneId.of(text(given.zone())));
    String name = text(given.name());
    String uniqueName = text(given.uniqueName());
    ScheduleSpec runs = given.job() ? times.asJob() : times;
    return Optional.of(
        new NamedSchedule(
            name.isEmpty() ? queue : name,
            (uniqueName.isEmpty() ? runs : runs.asUniqueJob(uniqueName))
                .toQueue(queue)
                .withMessage(new ScheduleSpec.JsonText(text(given.message())))
                .withMissed(given.missed())
                .withSkipWhileOpen(given.skipWhileOpen())));
  }

  /** Returns whether the two would overwrite each other's settings, pace or schedule. */
  boolean contradicts(WorkerDeclarations other) {
    boolean isOfOnePace = queue.equals(other.queue) && pace.isPresent() && other.pace.isPresent();
    boolean isOfOneSchedule =
        schedule.map(NamedSchedule::name).equals(other.schedule.map(NamedSchedule::name));
    boolean settingsDiffer =
        settings.entrySet().stream()
            .anyMatch(it ->
                !it.getValue().equals(other.settings.getOrDefault(it.getKey(), it.getValue())));
    return (queue.equals(other.queue) && settingsDiffer)
        || (isOfOnePace && !pace.equals(other.pace))
        || (isOfOneSchedule && !schedule.equals(other.schedule));
  }

  void declare(Selaras selaras) {
    if (!settings.isEmpty()) {
      selaras.queue(queue).update(new QueueSettings(settings));
    }
    pace.ifPresent(selaras.queue(queue)::setPace);
    schedule.ifPresent(it -> selaras.schedules().declare(it.name(), it.spec()));
  }
}
