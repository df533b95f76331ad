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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.ElasticExecutor;
import selaras.cache.CoherentCache;
import selaras.cache.Delete;
import selaras.cache.Put;
import selaras.cache.ReadOutcome;
import selaras.cache.WatchedRead;
import selaras.cache.WriteOutcome;
import selaras.store.Fence;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Members;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/**
 * The operations of the coherent cache. A key may contain slashes, encoded or not. {@code GET
 * /cache/stats} and {@code GET /cache/entries} are other operations; the entries with these keys
 * can be read in a batch, or with an encoded letter ({@code /cache/%73tats}). Every request for a
 * single key may have a {@linkplain selaras.web.http.Members#fence fence}, which requires the role
 * client or the right to use its lock.
 */
@ApplicationScoped
@Path("/cache")
@Produces(MediaType.APPLICATION_JSON)
public class CacheResource {
  @Inject private CoherentCache cache;
  @Inject private LargeResponses largeResponses;
  @Inject private CacheLimits limits;
  @Inject private ElasticExecutor callbacks;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(
      body =
          "key value ttl_ms ttl_jitter_ms recomputable consistency if_version request_id"
              + Reads.FENCE)
  public CompletionStage<JsonAnswer> put(Body body) {
    Put put = CacheRequests.put(body, limits);
    return write(body, () -> cache.put(put), () -> cache.putStrictly(put))
        .thenApply(outcome -> CacheAnswers.written(put.key(), put.value(), outcome));
  }

  /** Makes one of two writes. A strict one ends on a thread that must not write responses. */
  private CompletableFuture<WriteOutcome> write(
      Members request,
      Supplier<CompletableFuture<WriteOutcome>> plain,
      Supplier<CompletableFuture<WriteOutcome>> strict) {
    if (!isStrict(request)) {
      return plain.get();
    }
    int waiting = cache.strictWaiting();
    if (waiting >= limits.strictWaits()) {
      throw Problem.tooMany("strict writes", waiting + " wait for other nodes");
    }
    return strict.get().thenApplyAsync(Function.identity(), callbacks);
  }

  /** Reads several keys in one request. Each key is read independently of the others. */
  @POST
  @Path("/get")
  @Consumes(MediaType.APPLICATION_JSON)
  @FastPath
  @UnderOverload(Priority.READ_ONLY)
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(body = "keys consistency watch_id read_number released")
  public CompletionStage<JsonAnswer> getAll(Body body) {
    CacheRequests.Keys keys = CacheRequests.keys(body, limits);
    NameChecks rights = body.call().rights();
    keys.possible().forEach(key -> rights.require(Right.LOOK, NameKind.CACHE_KEY, key));
    var outcomes = readAll(keys.possible(), body);
    return largeResponses
        .ofValues(outcomes, those -> those.values().stream().mapToLong(ReadOutcome::chars).sum())
        .thenApply(those -> CacheAnswers.batch(keys, those));
  }

  private CompletableFuture<Map<String, ReadOutcome>> readAll(List<String> keys, Body body) {
    boolean strict = isStrict(body);
    Optional<WatchedRead> watch = WatchResource.readOf(body);
    int chars = limits.batchChars();
    largeResponses.requireRoomForValues();
    if (watch.isPresent()) {
      return cache.getAllWatched(watch.get(), keys, chars);
    }
    return strict ? cache.getAllStrictly(keys, chars) : cache.getAll(keys, chars);
  }

  @GET
  @Path("/stats")
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer stats() {
    return JsonAnswer.success().withAll(cache.stats());
  }

  /** Returns the copies that this node has cached. Only operators may read them. */
  @GET
  @Path("/entries")
  @RequiresRole(Role.OPERATOR)
  @Reads(query = "limit after")
  public JsonAnswer entries(@Context Call call) {
    Query query = call.query();
    int limit = query.count("limit", limits.batch(), limits.batch());
    String after = query.optionalName("after").orElse("");
    return JsonAnswer.success()
        .with("entries", cache.entries(after, limit).stream().map(CacheAnswers::copy).toList());
  }

  @GET
  @Path("/{key: .+}")
  @FastPath
  @UnderOverload(Priority.READ_ONLY)
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.CACHE_KEY)
  @Reads(query = "consistency" + Reads.FENCE_PARAMETERS)
  public CompletionStage<JsonAnswer> get(@Context Call call) {
    String key = call.name();
    return largeResponses
        .ofValues(read(key, call.query()), ReadOutcome::chars)
        .thenApply(outcome -> CacheAnswers.read(key, outcome));
  }

  private CompletableFuture<ReadOutcome> read(String key, Query query) {
    boolean strict = isStrict(query);
    Optional<Fence> fence = query.fence();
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
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.USE, on = NameKind.CACHE_KEY)
  @Reads(query = "consistency request_id" + Reads.FENCE_PARAMETERS)
  public CompletionStage<JsonAnswer> delete(@Context Call call) {
    String key = call.name();
    Query query = call.query();
    Delete delete = new Delete(key, query.requestId(), query.fence());
    return write(query, () -> cache.delete(delete), () -> cache.deleteStrictly(delete))
        .thenApply(outcome -> CacheAnswers.written(key, null, outcome));
  }

  private static boolean isStrict(Members request) {
    return request.choice("consistency", "default", "strict").equals("strict");
  }
}
