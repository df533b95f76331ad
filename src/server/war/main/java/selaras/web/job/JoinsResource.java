package selaras.web.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.job.Job;
import selaras.join.Joins;
import selaras.join.OpenJoins;
import selaras.queue.QueueLimits;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.queue.PartialLists;

/** The list of the joins that have not ended. */
@Path("/joins")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class JoinsResource {
  @Inject private Joins joins;
  @Inject private QueueLimits limits;
  @Inject private LargeResponses largeResponses;

  private record Entry(Job join, Duration standstill) {}

  /** Lists them, beginning with the one that has stood still for longest. */
  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "queue max partial")
  public CompletionStage<JsonAnswer> list(@Context Call call) {
    Optional<String> only = call.query().optionalName("queue");
    only.ifPresent(queue -> call.require(Right.LOOK, NameKind.QUEUE, queue));
    int max = call.query().count("max", limits.batchMax(), limits.batchMax());
    Predicate<String> ofQueue =
        queue ->
            only.orElse(queue).equals(queue)
                && call.rights().may(Right.LOOK, NameKind.QUEUE, queue);
    return largeResponses.ofList(() ->
        PartialLists.ifAccepted(call, gaps -> answer(joins.open(ofQueue, max, gaps), max, call)));
  }

  private static JsonAnswer answer(List<OpenJoins> all, int max, Call call) {
    return JsonAnswer.success()
        .with("open", all.stream().mapToLong(OpenJoins::count).sum())
        .with("joins", stillest(all, max, call));
  }

  private static List<JsonAnswer> stillest(List<OpenJoins> all, int max, Call call) {
    return all.stream()
        .flatMap(some -> some.stillest().stream().map(it -> new Entry(it, some.standstill(it))))
        .sorted(Comparator.comparing(Entry::standstill).reversed())
        .limit(max)
        .map(it ->
            JobAnswers.whole(new JsonAnswer(), it.join, call.rights())
                .with("still_ms", it.standstill.toMillis()))
        .toList();
  }
}
