package selaras.web.queue;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import selaras.content.QueueOption;
import selaras.queue.DeadLetter;
import selaras.queue.PeekedMessage;
import selaras.queue.PeekedPage;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueStats;
import selaras.queue.definition.OptionValues;
import selaras.web.http.JsonAnswer;

/** Creates the responses to operators about queues. */
final class QueueAdminAnswers {
  private QueueAdminAnswers() {}

  /** Adds the statistics of a queue to a response. */
  static JsonAnswer stats(JsonAnswer answer, String queue, QueueStats stats) {
    answer
        .withAll(stats)
        .members()
        .keySet()
        .removeAll(List.of("pacing", "history", "running", "discards"));
    return DiscardAnswers.withDiscards(answer, queue, stats.discards())
        .withPositive("oldest_running_ms", stats.running().oldestMs())
        .withPositive("ignored_cancellations", stats.running().ignoredCancellations())
        .withFlag("paused", stats.pacing().isPaused())
        .withPositive("held_ms", stats.pacing().heldMs())
        .withPositive("throttled_keys", stats.pacing().throttledKeys())
        .withPositive("cancelled", stats.pacing().cancelled())
        .withPositive("finished_jobs", stats.history().jobs())
        .withPositive("job_history_since", stats.history().sinceMs())
        .withFlag("job_history_truncated", stats.history().isTruncated())
        .with("produced_per_second", roundToTenths(stats.producedPerSecond()))
        .with("delivered_per_second", roundToTenths(stats.deliveredPerSecond()))
        .with("acknowledged_per_second", roundToTenths(stats.acknowledgedPerSecond()));
  }

  private static double roundToTenths(double rate) {
    return Math.round(rate * 10) / 10.0;
  }

  static JsonAnswer page(String queue, PeekedPage page) {
    return QueueAnswers.success(queue)
        .with("messages", page.messages().stream().map(QueueAdminAnswers::peeked).toList())
        .with("cursor", page.next().map(PeekedPage.Cursor::toString).orElse(null));
  }

  static JsonAnswer deadLetters(String queue, List<DeadLetter> letters) {
    return QueueAnswers.success(queue)
        .with("messages", letters.stream().map(QueueAdminAnswers::dead).toList());
  }

  /** Describes a message with its deliveries and its age. */
  static JsonAnswer peeked(PeekedMessage peeked) {
    JsonAnswer answer =
        QueueAnswers.withMessage(new JsonAnswer(), peeked.message())
            .with("deliveries", peeked.deliveries())
            .with("age_ms", peeked.age().toMillis());
    return QueueAnswers.withTrace(answer, peeked.message());
  }

  static String reasonOf(DeadLetter letter) {
    return letter.reason().name().toLowerCase(Locale.ROOT);
  }

  private static JsonAnswer dead(DeadLetter letter) {
    JsonAnswer answer =
        QueueAnswers.withMessage(new JsonAnswer(), letter.message())
            .with("reason", reasonOf(letter))
            .with("error", letter.error().isEmpty() ? null : letter.error())
            .with("deliveries", letter.deliveries())
            .with("produced_at", letter.producedMillis())
            .with("dead_for_ms", letter.deadFor().toMillis())
            .with(
                "first_delivery_ago_ms",
                letter.deliveries() == 0 ? null : letter.sinceFirstDelivery().toMillis())
            .with(
                "last_delivery_ago_ms",
                letter.deliveries() == 0 ? null : letter.sinceLastDelivery().toMillis());
    return QueueAnswers.withTrace(answer, letter.message());
  }

  /** Describes a queue. Its retention and its dead-letter queue are missing if it has none. */
  static JsonAnswer definition(String queue, QueueDefinition definition) {
    return options(queue, definition, QueueOption.all());
  }

  static JsonAnswer options(String queue, QueueDefinition definition, Set<QueueOption> shown) {
    JsonAnswer answer = QueueAnswers.success(queue);
    OptionValues.of(definition)
        .forEach(
            (option, value) -> answer.with(option.field(), shown.contains(option) ? value : null));
    return answer;
  }
}
