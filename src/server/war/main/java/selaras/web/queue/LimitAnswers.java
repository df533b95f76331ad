package selaras.web.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import selaras.queue.HiddenQueue;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.limit.Backlog;
import selaras.queue.limit.Backlogs;
import selaras.queue.limit.LimitFinding;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** Creates the responses and refusals that tell of the limits of queues and topics. */
public final class LimitAnswers {
  private static final int MAX_FINDINGS = 50;

  private LimitAnswers() {}

  /** Adds what a queue or topic holds, and the limit that it reaches first. */
  public static JsonAnswer withBacklog(JsonAnswer answer, Backlog backlog) {
    return withFullness(answer.with("bytes", backlog.bytes()), backlog.first())
        .with("memory_bytes", backlog.memoryBytes())
        .withFlag("drops_oldest", backlog.dropsOldest() && backlog.first().equals(backlog.own()))
        .with("limit_warning", backlog.warning().orElse(null));
  }

  private static JsonAnswer withFullness(JsonAnswer answer, Fullness fullness) {
    Limit limit = fullness.limit();
    return answer
        .with("limit", limit.value())
        .with("limit_kind", limit.kind().word())
        .with("limit_setting", limit.setting())
        .with("full_percent", fullness.percent())
        .with("full_in_ms", fullness.fullIn().map(Duration::toMillis).orElse(null));
  }

  public static JsonAnswer survey(Backlogs.Survey survey) {
    List<LimitFinding> findings = LimitFinding.in(survey);
    return JsonAnswer.success()
        .with("queues", survey.backlogs().size())
        .with("findings", findings.stream().limit(MAX_FINDINGS).map(LimitAnswers::finding).toList())
        .withPositive("omitted", (long) findings.size() - MAX_FINDINGS);
  }

  private static JsonAnswer finding(LimitFinding finding) {
    Optional<String> topic = finding.queue().flatMap(HiddenQueue::topicOf);
    String master = finding.fullness().limit().master();
    JsonAnswer answer =
        new JsonAnswer()
            .with("state", finding.state().word())
            .with(topic.isPresent() ? "topic" : "queue", topic.or(finding::queue).orElse(null))
            .with("master", master.isEmpty() ? null : master)
            .with("detail", finding.text());
    return withFullness(answer, finding.fullness());
  }

  static Problem queueFull(QueueFull refusal) {
    return full("queue full", refusal.detail("queue"), refusal);
  }

  static Problem topicFull(QueueFull refusal) {
    String hint = " The statistics of the topic show for which queue its messages wait.";
    return full("topic full", refusal.detail("topic") + (refusal.neverFits() ? "" : hint), refusal);
  }

  private static Problem full(String title, String detail, QueueFull refusal) {
    Limit limit = refusal.limit();
    return Problem.of(429, title, detail)
        .with("limit", limit.value())
        .with("limit_kind", limit.kind().word())
        .with("limit_setting", limit.setting())
        .with("never_fits", refusal.neverFits() ? true : null)
        .retryAfter(1);
  }
}
