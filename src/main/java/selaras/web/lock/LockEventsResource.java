package selaras.web.lock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.Optional;
import selaras.access.Role;
import selaras.lock.EventId;
import selaras.lock.EventLog;
import selaras.lock.LockSettings;
import selaras.web.access.CurrentCaller;
import selaras.web.access.RequiresRole;
import selaras.web.http.ParameterChecks;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;
import selaras.web.http.RequestTarget;
import selaras.web.http.Streams;

/**
 * The operations that send lock events as Server-Sent Events. A stream begins with the next event,
 * or after the event that {@code Last-Event-ID} names. Any node may have sent that event.
 */
@ApplicationScoped
@Path("/")
@Produces(MediaType.SERVER_SENT_EVENTS)
public class LockEventsResource {
  @Inject private EventLog events;
  @Inject private LockEventSender sender;
  @Inject private LockSettings settings;
  @Inject private CurrentCaller callers;
  @Inject private Streams streams;
  @Inject private RequestLimits limits;

  @GET
  @Path("lock/{resource_id: .+}/events")
  @RequiresRole(Role.READER)
  public void follow(
      @Context RequestTarget target,
      @HeaderParam("Last-Event-ID") String lastId,
      @Context HttpServletRequest request,
      @Suspended AsyncResponse answer)
      throws IOException {
    String resource = ParameterChecks.between("/lock/", "/events", "resource_id", target, limits);
    EventId from = from(new Query(target, limits), lastId);
    follow(request, answer, new LockEventFilter(resource::equals, "", LockEventFilter.ANY), from);
  }

  @GET
  @Path("locks/events")
  @RequiresRole(Role.READER)
  public void followAll(
      @Context RequestTarget target,
      @HeaderParam("Last-Event-ID") String lastId,
      @Context HttpServletRequest request,
      @Suspended AsyncResponse answer)
      throws IOException {
    Query query = new Query(target, limits);
    String prefix = query.optionalName("prefix").orElse("");
    LockEventFilter interest =
        new LockEventFilter(
            name -> name.startsWith(prefix),
            query.optionalName("holder_id").orElse(""),
            query.choice(
                "event",
                LockEventFilter.ANY,
                LockEventFilter.ANY,
                "queued",
                "granted",
                "left",
                "released",
                "expired",
                "lost"));
    follow(request, answer, interest, from(query, lastId));
  }

  private void follow(
      HttpServletRequest request, AsyncResponse answer, LockEventFilter interest, EventId from)
      throws IOException {
    streams.open(
        request,
        answer,
        "followers",
        settings.maxFollowers(),
        callers.current().owner(),
        stream -> () -> sender.send(stream, interest, from));
  }

  /**
   * Answers HEAD without a stream. JAX-RS would otherwise call the GET method, whose stream would
   * not end.
   */
  @HEAD
  @Path("lock/{resource_id: .+}/events")
  @RequiresRole(Role.READER)
  public Response head() {
    return Response.ok().build();
  }

  @HEAD
  @Path("locks/events")
  @RequiresRole(Role.READER)
  public Response headOfAll() {
    return Response.ok().build();
  }

  /**
   * Returns the event after which the stream begins. The header takes precedence over the query
   * parameter {@code after}: when a browser reconnects, it adds the header, but does not change the
   * URL.
   */
  private EventId from(Query query, String lastId) {
    return Optional.ofNullable(lastId)
        .filter(text -> !text.isEmpty())
        .map(text -> id("Last-Event-ID", text))
        .or(() -> query.optionalName("after").map(text -> id("after", text)))
        .orElseGet(events::last);
  }

  private static EventId id(String member, String text) {
    return EventId.parse(text)
        .orElseThrow(() -> Problem.badMember(member, "must be an event id, like 1234-1"));
  }
}
