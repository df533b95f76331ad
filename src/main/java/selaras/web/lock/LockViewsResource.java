package selaras.web.lock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.math.BigDecimal;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.lock.Locks;
import selaras.web.access.RequiresRole;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.ParameterChecks;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;
import selaras.web.http.RequestTarget;

/**
 * The operations that return the state of locks. The reads are linearizable, or with {@code
 * ?consistency=local} from this node's replica.
 *
 * <p>If the name of a resource ends with {@code /events}, or with {@code /token/} and a number, its
 * path is that of another operation. Such a resource can be found by {@code GET /locks}, or with an
 * encoded letter in its path.
 */
@ApplicationScoped
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public class LockViewsResource {
  private static final int MAX_LIMIT = 1_000;
  private static final int DEFAULT_LIMIT = 100;

  @Inject private Locks locks;
  @Inject private LargeResponses largeResponses;
  @Inject private RequestLimits limits;

  @GET
  @Path("lock/{resource_id: .+}")
  @FastPath
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> look(@Context RequestTarget target) {
    String resource = ParameterChecks.afterPath("/lock/", "resource_id", target, limits);
    return locks
        .look(resource, LockRequests.consistency(new Query(target, limits)))
        .thenApply(LockViewAnswers::resource);
  }

  /** Returns whether a lock with this fencing token still holds the resource. */
  @GET
  @Path("lock/{resource_id: .+}/token/{token: [0-9]+}")
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> check(
      @Context RequestTarget target, @PathParam("token") String digits) {
    long token = ParameterChecks.inRange("token", new BigDecimal(digits), 0, Long.MAX_VALUE);
    String resource =
        ParameterChecks.between("/lock/", "/token/" + digits, "resource_id", target, limits);
    return locks
        .current(resource, token, LockRequests.consistency(new Query(target, limits)))
        .thenApply(holder -> LockViewAnswers.checked(resource, token, holder));
  }

  /**
   * Returns the resources in use, sorted by name. {@code after} is the {@code next} of the previous
   * page.
   */
  @GET
  @Path("locks")
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> list(@Context RequestTarget target) {
    Query query = new Query(target, limits);
    int limit = (int) query.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
    return largeResponses
        .ofList(
            locks.list(
                query.optionalName("prefix").orElse(""),
                query.optionalName("after").orElse(""),
                limit,
                LockRequests.consistency(query)))
        .thenApply(LockViewAnswers::page);
  }
}
