package selaras.web.queue;

import java.time.Duration;
import selaras.queue.QueueLimits;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.policy.TimeLimit;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** Reads and writes the members of a queue's definition that make its {@link QueuePolicy}. */
final class PolicyJson {
  static final String MEMBERS =
      "retry_immediate retry_delay_ms retry_factor retry_delay_max_ms retry_jitter_percent"
          + " group_order single_active_consumer depth_max_bytes time_limit_ms "
          + PaceJson.MEMBERS;

  private PolicyJson() {}

  static QueuePolicy read(Body body, QueueLimits limits) {
    return new QueuePolicy(
            retry(body, limits.defaults().policy().retry(), limits.delayMax()),
            body.has("group_order") ? body.flag("group_order") : !body.has("ordering"),
            body.flag("single_active_consumer"),
            body.optionalNumber("depth_max_bytes", 0, QueuePolicy.MAX_BYTES).orElse(0),
            PaceJson.read(body))
        .withTimeLimit(timeLimit(body));
  }

  private static TimeLimit timeLimit(Body body) {
    var limit = new TimeLimit(body.timeOrZero("time_limit_ms", TimeLimit.MAX).toMillis());
    if (limit.isSet() && limit.millis() < TimeLimit.MIN.toMillis()) {
      throw Problem.badMember(
          "time_limit_ms", "must be at least " + TimeLimit.MIN.toMillis() + ", or 0 for no limit");
    }
    return limit;
  }

  private static RetryPolicy retry(Body body, RetryPolicy other, Duration max) {
    long first =
        body.optionalNumber("retry_delay_ms", 0, max.toMillis()).orElse(other.first().toMillis());
    long longest =
        body.optionalNumber("retry_delay_max_ms", 0, max.toMillis())
            .orElse(Math.max(first, other.longest().toMillis()));
    if (longest < first) {
      throw Problem.badMember(
          "retry_delay_max_ms", "must not be under retry_delay_ms, which is " + first);
    }
    int immediate = body.has("retry_delay_ms") ? 0 : other.immediate();
    return new RetryPolicy(
        (int) body.optionalNumber("retry_immediate", 0, Integer.MAX_VALUE).orElse(immediate),
        Duration.ofMillis(first),
        body.count("retry_factor", other.factor(), RetryPolicy.MAX_FACTOR),
        Duration.ofMillis(longest),
        (int)
            body.optionalNumber("retry_jitter_percent", 0, RetryPolicy.MAX_JITTER_PERCENT)
                .orElse(other.jitterPercent()));
  }

  static JsonAnswer write(JsonAnswer answer, QueuePolicy policy) {
    RetryPolicy retry = policy.retry();
    answer
        .with("retry_immediate", retry.immediate())
        .with("retry_delay_ms", retry.first().toMillis())
        .with("retry_factor", retry.factor())
        .with("retry_delay_max_ms", retry.longest().toMillis())
        .with("retry_jitter_percent", retry.jitterPercent())
        .with("group_order", policy.keepsGroups())
        .with("single_active_consumer", policy.hasSingleConsumer())
        .withPositive("depth_max_bytes", policy.bytesMax())
        .withPositive("time_limit_ms", policy.timeLimit().millis());
    return JobMembers.write(PaceJson.write(answer, policy.pace()), policy.jobs());
  }
}
