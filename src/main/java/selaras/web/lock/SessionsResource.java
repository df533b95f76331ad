package selaras.web.lock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.lock.Locks;
import selaras.web.access.CurrentCaller;
import selaras.web.access.RequiresRole;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;
import selaras.web.http.RequestTarget;

/**
 * The operations that open, read, renew and close sessions. One heartbeat of a session renews all
 * of its locks.
 */
@ApplicationScoped
@Path("session")
@Produces(MediaType.APPLICATION_JSON)
public class SessionsResource {
  @Inject private Locks locks;
  @Inject private LargeResponses largeResponses;
  @Inject private CurrentCaller callers;
  @Inject private LockRequests requests;
  @Inject private RequestLimits limits;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> open(Body body) {
    return locks
        .openSession(
            callers.current().owner(),
            requests.requestId(body),
            requests.holderId(body),
            requests.lease(body))
        .thenApply(LockAnswers::of);
  }

  /** Renews a session. The request has no body; if one is sent, it is not read. */
  @POST
  @Path("{session_id}/heartbeat")
  @Consumes(MediaType.WILDCARD)
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> heartbeat(
      @PathParam("session_id") String sessionId, @Context RequestTarget target) {
    String own = requests.own("session_id", sessionId);
    return locks.heartbeat(requestId(target), own).thenApply(LockAnswers::of);
  }

  @DELETE
  @Path("{session_id}")
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> close(
      @PathParam("session_id") String sessionId, @Context RequestTarget target) {
    String own = requests.own("session_id", sessionId);
    return locks.closeSession(requestId(target), own).thenApply(LockAnswers::of);
  }

  @GET
  @Path("{session_id}")
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> look(@PathParam("session_id") String sessionId) {
    return largeResponses
        .ofList(locks.session(requests.own("session_id", sessionId)))
        .thenApply(
            view ->
                LockViewAnswers.session(view.orElseThrow(() -> LockAnswers.noSession(sessionId))));
  }

  private String requestId(RequestTarget target) {
    return requests.requestId(new Query(target, limits));
  }
}
