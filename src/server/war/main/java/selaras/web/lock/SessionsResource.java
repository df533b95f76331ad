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
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.lock.Locks;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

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
  @Inject private LockRequests requests;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "holder_id ttl_ms request_id")
  public CompletionStage<JsonAnswer> open(Body body) {
    body.call().rights().requireSome(Right.USE, NameKind.LOCK);
    return locks
        .openSession(
            body.call().owner(),
            body.requestId().orElse(""),
            LockRequests.holderId(body),
            requests.lease(body))
        .thenApply(LockAnswers::of);
  }

  /** Renews a session. The request needs no body. */
  @POST
  @Path("{session_id}/heartbeat")
  @UnderOverload(Priority.FINISHING)
  @Consumes(MediaType.WILDCARD)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "request_id")
  public CompletionStage<JsonAnswer> heartbeat(
      @PathParam("session_id") String sessionId, @Context Call call) {
    String own = requests.keepable(call, call.own("session_id", sessionId));
    return locks.heartbeat(call.query().requestId().orElse(""), own).thenApply(LockAnswers::of);
  }

  @DELETE
  @Path("{session_id}")
  @UnderOverload(Priority.FINISHING)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "request_id")
  public CompletionStage<JsonAnswer> close(
      @PathParam("session_id") String sessionId, @Context Call call) {
    String own = call.own("session_id", sessionId);
    return locks.closeSession(call.query().requestId().orElse(""), own).thenApply(LockAnswers::of);
  }

  @GET
  @Path("{session_id}")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  public CompletionStage<JsonAnswer> look(
      @PathParam("session_id") String sessionId, @Context Call call) {
    return largeResponses
        .ofList(locks.session(call.own("session_id", sessionId)))
        .thenApply(view ->
            LockViewAnswers.session(view.orElseThrow(() -> LockAnswers.noSession(sessionId))));
  }
}
