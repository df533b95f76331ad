package selaras.web.lock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Futures;
import selaras.lock.Locks;
import selaras.lock.table.Claim;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockTerms;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/**
 * The operations that acquire, renew and release locks. {@link LockViewsResource} returns their
 * state.
 */
@ApplicationScoped
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class LocksResource {
  private static final int MOST_RENEWALS = 500;

  @Inject private Locks locks;
  @Inject private LockRequests requests;

  @POST
  @Path("lock")
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "resource_id lock_type" + LockRequests.TERMS)
  public CompletionStage<JsonAnswer> acquire(Body body) {
    return acquire(body, List.of(LockRequests.want(body)), false);
  }

  @POST
  @Path("locks")
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "resources(resource_id lock_type)" + LockRequests.TERMS)
  public CompletionStage<JsonAnswer> acquireAll(Body body) {
    return acquire(body, requests.wants(body), true);
  }

  @POST
  @Path("semaphore/{name: .+}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "permits count" + LockRequests.TERMS)
  public CompletionStage<JsonAnswer> acquirePermits(Body body) {
    return acquire(body, List.of(LockRequests.permits(body)), false);
  }

  private CompletionStage<JsonAnswer> acquire(Body body, List<Claim> wants, boolean list) {
    Call call = body.call();
    wants.forEach(want -> call.require(Right.USE, NameKind.LOCK, want.resource()));
    LockTerms terms = requests.terms(body);
    CompletableFuture<LockOutcome> outcome =
        locks.acquire(
            call.owner(), body.requestId().orElse(""), LockRequests.holder(body), wants, terms);
    return (terms.waitMillis() > 0 ? call.waitFor(outcome) : outcome)
        .thenApply(answer -> LockAnswers.acquired(answer, wants, list, call.rights()));
  }

  @POST
  @Path("lock/renew")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "lock_id ttl_ms request_id")
  public CompletionStage<JsonAnswer> renew(Body body) {
    return locks
        .renew(
            body.requestId().orElse(""),
            requests.keepable(body.call(), LockRequests.lockId(body)),
            requests.lease(body))
        .thenApply(LockAnswers::of);
  }

  /** Renews many locks, each with a result of its own. */
  @POST
  @Path("locks/renew")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "locks(lock_id ttl_ms)")
  public CompletionStage<JsonAnswer> renewAll(Body body) {
    // a list, since all members are checked before the first lock is renewed
    List<Supplier<CompletableFuture<JsonAnswer>>> renewals =
        body.objects("locks", MOST_RENEWALS).stream().map(this::renewal).toList();
    return Futures.all(renewals.stream().map(Supplier::get).toList())
        .thenApply(results -> JsonAnswer.success().withResults(results));
  }

  private Supplier<CompletableFuture<JsonAnswer>> renewal(Body lock) {
    String id = LockRequests.lockId(lock);
    Duration lease = requests.lease(lock);
    try {
      requests.keepable(lock.call(), id);
    } catch (Problem refusal) {
      return () -> CompletableFuture.completedFuture(refusal.asResult("lock_id", id));
    }
    return () -> locks.renew("", id, lease).thenApply(outcome -> LockAnswers.renewal(id, outcome));
  }

  @POST
  @Path("unlock")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "lock_id resource_id holder_id request_id")
  public CompletionStage<JsonAnswer> release(Body body) {
    String requestId = body.requestId().orElse("");
    if (!body.has("lock_id") && !body.has("resource_id")) {
      throw Problem.badMember("lock_id", "is required, or resource_id and holder_id");
    }
    var released =
        body.has("lock_id")
            ? locks.release(requestId, LockRequests.lockId(body))
            : locks.release(
                requestId,
                body.call().require(Right.USE, NameKind.LOCK, body.name("resource_id")),
                LockRequests.holderId(body));
    return released.thenApply(LockAnswers::of);
  }

  /**
   * Releases the resource for all of its holders. Their locks end whole, so a limited caller must
   * manage all resources of these. The id of the request tells the followers of the lock's events
   * who it was, so each has one.
   */
  @DELETE
  @Path("lock/{resource_id: .+}")
  @Consumes(MediaType.WILDCARD)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.LOCK)
  @Reads(query = "request_id")
  public CompletionStage<JsonAnswer> force(@Context Call call) {
    String resource = call.name();
    String requestId =
        call.query().requestId().orElseGet(() -> call.owner().sign(UUID.randomUUID()));
    NameChecks rights = call.rights();
    CompletableFuture<Void> allowed =
        rights.caller().isLimited()
            ? locks.heldWith(resource).thenAccept(all -> rights.requireRevoking(resource, all))
            : CompletableFuture.completedFuture(null);
    return allowed.thenCompose(done -> locks.force(requestId, resource)).thenApply(LockAnswers::of);
  }
}
