package selaras.web.queue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import selaras.link.PushedMessage;
import selaras.queue.QueueCatalog;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.dispatch.GrantResult.Consumed;
import selaras.queue.dispatch.GrantResult.OfQueue;
import selaras.queue.dispatch.GrantResult.Refused;
import selaras.queue.policy.ConsumerHeartbeats;
import selaras.queue.policy.StandbyException;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.ProblemMapper;
import selaras.web.http.WholeResponse;

/**
 * Writes the results of grants. Each queue gets the response of a consume call.
 *
 * @param arePushed whether the link carries the messages before the JSON
 */
record GrantAnswers(QueueCatalog catalog, ConsumerHeartbeats heartbeats, boolean arePushed) {
  private static final int OK = 200;

  static List<PushedMessage> pushed(GrantResult result) {
    return result.responses().stream()
        .flatMap(it -> it.deliveries().stream())
        .map(QueueAnswers::pushed)
        .toList();
  }

  JsonAnswer of(List<GrantResult> results) {
    return JsonAnswer.success().with("results", results.stream().map(this::of).toList());
  }

  private JsonAnswer of(GrantResult result) {
    return new JsonAnswer()
        .with("pool", result.pool())
        .with("number", result.number())
        .with("waited_ms", result.waited().toMillis())
        .withPositive("next_lease", result.nextLease())
        .with("responses", result.responses().stream().map(this::of).toList());
  }

  private JsonAnswer of(OfQueue response) {
    String queue = response.queue();
    JsonAnswer answer =
        new JsonAnswer()
            .with("queue", queue)
            .withPositive("pushed", arePushed ? response.deliveries().size() : 0);
    try {
      return switch (response) {
        case Consumed it -> {
          var all = it.deliveries();
          yield ok(
              answer,
              QueueAnswers.delivered(queue, it.command(), all, arePushed, heartbeats)
                  .with("defined", all.isEmpty() ? catalog.lastKnown(queue).isPresent() : null));
        }
        case GrantResult.OverLimit it -> refused(answer, Problem.tooMany(it.limit()));
        case Refused it ->
            it.why() instanceof StandbyException standby
                ? ok(answer, QueueAnswers.standby(queue, it.command(), standby))
                : refused(answer, it.why());
      };
    } catch (RuntimeException e) {
      return refused(answer, e);
    }
  }

  private static JsonAnswer ok(JsonAnswer answer, JsonAnswer body) {
    return answer.with("status", OK).with("body", body);
  }

  private static JsonAnswer refused(JsonAnswer answer, Throwable why) {
    WholeResponse problem = ProblemMapper.problem(why).response();
    String retryAfter = problem.headers().get("Retry-After");
    return answer
        .with("status", problem.status())
        .with("retry_after", retryAfter == null ? null : Long.valueOf(retryAfter))
        .withJson("body", new String(problem.body(), StandardCharsets.UTF_8));
  }
}
