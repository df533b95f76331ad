package selaras.web.history;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.history.ClusterEvent;
import selaras.history.ClusterEvent.Kind;
import selaras.history.EventJournal;
import selaras.history.HistoryStore;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Reads;
import selaras.web.http.RequestLog;
import selaras.web.http.RequiresRole;

/** The operation that lists what has happened in the cluster. */
@Path("/events")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class EventsResource {
  private static final int DEFAULT_MAX = 100;

  @Inject private EventJournal journal;
  @Inject private LargeResponses largeResponses;

  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "kind max")
  public CompletionStage<JsonAnswer> list(@Context Call call) {
    String kind = call.query().choice("kind", "all", "cluster", "operator");
    List<Kind> kinds =
        kind.equals("all")
            ? List.of(Kind.values())
            : List.of(Kind.valueOf(kind.toUpperCase(Locale.ROOT)));
    int max = call.query().count("max", DEFAULT_MAX, 2 * HistoryStore.MAX_EVENTS);
    return largeResponses.ofList(() ->
        JsonAnswer.success()
            .with("events", latest(call, kinds, max).map(it -> describe(it)).toList()));
  }

  /**
   * An event is a sentence that can have any name, so a limited caller sees only its own changes.
   */
  private Stream<ClusterEvent> latest(Call call, List<Kind> kinds, int max) {
    boolean isLimited = call.caller().isLimited();
    return journal.latest(kinds, isLimited ? Integer.MAX_VALUE : max).stream()
        .filter(it -> !isLimited || RequestLog.isChangeBy(call.principal(), it))
        .limit(max);
  }

  private static JsonAnswer describe(ClusterEvent event) {
    return new JsonAnswer()
        .with("at", event.atMillis())
        .with("kind", event.kind().name().toLowerCase(Locale.ROOT))
        .with("node", event.node())
        .with("text", event.text());
  }
}
