package selaras.web.cache;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.access.Caller;
import selaras.access.Role;
import selaras.async.ElasticExecutor;
import selaras.cache.CoherentCache;
import selaras.cache.Delete;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cache.WriteOutcome;
import selaras.store.Fence;
import selaras.web.access.CurrentCaller;
import selaras.web.access.Fencing;
import selaras.web.access.RequiresRole;
import selaras.web.http.Body;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.ParameterChecks;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;
import selaras.web.http.RequestTarget;

/**
 * The operations of the coherent cache. A key may contain slashes, encoded or not. {@code GET
 * /cache/stats} and {@code GET /cache/entries} are other operations; the entries with these keys
 * can be read in a batch, or with an encoded letter ({@code /cache/%73tats}). Every request for a
 * single key may have a {@linkplain Fencing fence}, which requires the role client.
 */
@ApplicationScoped
@Path("/cache")
@Produces(MediaType.APPLICATION_JSON)
public class CacheResource {
  private static final String CONSISTENCY = "consistency";
  private static final String STRICT = "strict";
  private static final String DEFAULT = "default";

  @Inject private CoherentCache cache;
  @Inject private LargeResponses largeResponses;
  @Inject private CurrentCaller callers;
  @Inject private CacheLimits cacheLimits;
  @Inject private ElasticExecutor callbacks;
  @Inject private RequestLimits limits;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @FastPath
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> put(Body body) {
    Put put = CacheRequests.put(body, cacheLimits, callers.current());
    boolean strict = isStrict(body);
    if (strict) {
      cacheLimits.checkStrictWaits(cache.strictWaiting());
    }
    return answer(put.key(), put.value(), strict, strict ? cache.putStrictly(put) : cache.put(put));
  }

  /**
   * @param value the value that is written; null for a deletion
   * @param strict whether the outcome arrives on a thread that must not write responses
   */
  private CompletionStage<JsonAnswer> answer(
      String key, String value, boolean strict, CompletableFuture<WriteOutcome> outcome) {
    return outcome.thenApplyAsync(
        it -> CacheAnswers.written(key, value, it), strict ? callbacks : Runnable::run);
  }

  /** Reads several keys in one request. Each key is read independently of the others. */
  @POST
  @Path("/get")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> getAll(Body body) {
    CacheRequests.Keys keys = CacheRequests.keys(body, cacheLimits);
    List<String> possible = keys.possible();
    boolean strict = isStrict(body);
    int chars = cacheLimits.batchChars();
    largeResponses.requireRoomForValues();
    var outcomes = strict ? cache.getAllStrictly(possible, chars) : cache.getAll(possible, chars);
    return largeResponses
        .ofValues(outcomes, those -> those.values().stream().mapToLong(ReadOutcome::chars).sum())
        .thenApply(those -> CacheAnswers.batch(keys, those));
  }

  @GET
  @Path("/stats")
  @RequiresRole(Role.READER)
  public JsonAnswer stats() {
    return JsonAnswer.success().withAll(cache.stats());
  }

  /** Returns the copies that this node has cached. Only operators may read them. */
  @GET
  @Path("/entries")
  @RequiresRole(Role.OPERATOR)
  public JsonAnswer entries(@Context RequestTarget target) {
    Query query = new Query(target, limits);
    int limit = (int) query.number("limit", cacheLimits.batch(), 1, cacheLimits.batch());
    String after = query.optionalName("after").orElse("");
    return JsonAnswer.success()
        .with("entries", cache.entries(after, limit).stream().map(CacheAnswers::copy).toList());
  }

  @GET
  @Path("/{key: .+}")
  @FastPath
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> get(@Context RequestTarget target) {
    String key = ParameterChecks.afterPath("/cache/", "key", target, limits);
    return largeResponses
        .ofValues(read(key, new Query(target, limits)), ReadOutcome::chars)
        .thenApply(outcome -> CacheAnswers.read(key, outcome));
  }

  private CompletableFuture<ReadOutcome> read(String key, Query query) {
    boolean strict = isStrict(query);
    Optional<Fence> fence = Fencing.of(query, callers.current());
    if (strict || fence.isPresent()) {
      largeResponses.requireRoomForValues(); // other reads share the copies of this node
    }
    if (fence.isPresent()) {
      return cache.get(key, fence.get());
    }
    return strict ? cache.getStrictly(key) : cache.get(key);
  }

  @DELETE
  @Path("/{key: .+}")
  @RequiresRole(Role.CLIENT)
  public CompletionStage<JsonAnswer> delete(@Context RequestTarget target) {
    String key = ParameterChecks.afterPath("/cache/", "key", target, limits);
    Query query = new Query(target, limits);
    Caller caller = callers.current();
    Delete delete = new Delete(key, query.requestId(caller.owner()), Fencing.of(query, caller));
    boolean strict = isStrict(query);
    if (strict) {
      cacheLimits.checkStrictWaits(cache.strictWaiting());
    }
    return answer(key, null, strict, strict ? cache.deleteStrictly(delete) : cache.delete(delete));
  }

  private static boolean isStrict(Body body) {
    return body.choice(CONSISTENCY, DEFAULT, DEFAULT, STRICT).equals(STRICT);
  }

  private static boolean isStrict(Query query) {
    return query.choice(CONSISTENCY, DEFAULT, DEFAULT, STRICT).equals(STRICT);
  }
}
