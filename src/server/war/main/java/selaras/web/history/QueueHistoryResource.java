package selaras.web.history;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.history.QueueHistory;
import selaras.history.QueueSample;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;

/** The operation that shows the last day of a queue. */
@Path("/queues/{queue}/history")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class QueueHistoryResource {
  @Inject private QueueHistory history;
  @Inject private LargeResponses largeResponses;

  @GET
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.KNOW, on = NameKind.QUEUE)
  public CompletionStage<JsonAnswer> show(@Context Call call) {
    String queue = call.name();
    return largeResponses.ofList(() ->
        JsonAnswer.success()
            .with("queue", queue)
            .with("interval_ms", history.interval().toMillis())
            .with("points", history.of(queue).stream().map(it -> describe(it)).toList()));
  }

  private static JsonAnswer describe(QueueHistory.Point point) {
    QueueSample sample = point.sample();
    JsonAnswer answer =
        new JsonAnswer()
            .with("at", sample.atMillis())
            .with("depth", sample.depth())
            .with("in_flight", sample.inFlight())
            .with("held_back", sample.heldBack())
            .with("dead", sample.dead())
            .with("oldest_age_ms", sample.oldestAgeSeconds() * 1000)
            .withFlag("after_gap", point.isAfterGap());
    return point
        .rates()
        .map(rates ->
            answer
                .with("produced_per_second", rounded(rates.produced()))
                .with("acknowledged_per_second", rounded(rates.acknowledged())))
        .orElse(answer);
  }

  /** One message in a minute has to show. */
  private static double rounded(double rate) {
    return Math.round(rate * 1000) / 1000.0;
  }
}
