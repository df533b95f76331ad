package selaras.web.cache;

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
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.ElasticExecutor;
import selaras.async.Futures;
import selaras.cache.CoherentCache;
import selaras.cache.WatchNews;
import selaras.cache.WatchedRead;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/**
 * The calls of programs that keep copies of cached values. The package {@link selaras.cache}
 * describes the protocol. The paths are not below {@code /cache}, where they would hide keys.
 */
@ApplicationScoped
@Path("/cache-watch")
@Produces(MediaType.APPLICATION_JSON)
public class WatchResource {
  static final String ID = "watch_id";

  private static final Duration MAX_WAIT = Duration.ofSeconds(5);
  private static final int MAX_RELEASED = 1_000;

  @Inject private CoherentCache cache;
  @Inject private ElasticExecutor callbacks;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(body = "capacity")
  public JsonAnswer open(Body body) {
    int capacity = body.number("capacity", 1, Integer.MAX_VALUE);
    Call call = body.call();
    call.rights().requireSome(Right.LOOK, NameKind.CACHE_KEY);
    String id = call.owner().mark(UUID.randomUUID().toString().replace("-", ""));
    Futures.await(cache.wake());
    return switch (cache.watches().open(id, call.principal(), capacity)) {
      case OPENED ->
          JsonAnswer.success()
              .with(ID, id)
              .with("silence_ms", cache.watches().maxSilence().toMillis());
      case TOO_MANY ->
          throw Problem.tooMany("watches", "cache.watches.max, or this principal's quota of it");
      case UNAVAILABLE -> throw noProof();
    };
  }

  @POST
  @Path("/{watch_id}")
  @Consumes(MediaType.APPLICATION_JSON)
  @FastPath
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(body = "after wait_ms")
  public CompletionStage<JsonAnswer> poll(Body body) {
    Call call = body.call();
    String id = call.own(ID, call.name());
    cache.watches().restrict(id, call.caller());
    long after = body.optionalNumber("after", 0, Long.MAX_VALUE).orElse(0);
    CompletableFuture<WatchNews> news =
        cache
            .watches()
            .poll(id, after, body.timeOrZero("wait_ms", MAX_WAIT), callbacks)
            .orElseThrow(() ->
                cache.watches().givesLeases() || !cache.wake().isDone()
                    ? noSuchWatch()
                    : noProof());
    return call.waitFor(news)
        .thenApply(its ->
            JsonAnswer.success()
                .with(ID, id)
                .with("position", its.position())
                .with("keys", its.keys())
                .withFlag("all", its.all())
                .with("lease_ms", its.leaseMillis()));
  }

  @DELETE
  @Path("/{watch_id}")
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer close(@Context Call call) {
    String id = call.own(ID, call.name());
    if (!cache.watches().close(id)) {
      throw noSuchWatch();
    }
    return JsonAnswer.success().with(ID, id);
  }

  /** Returns what a read of entries says about its watch, if it names one. */
  static Optional<WatchedRead> readOf(Body body) {
    long number =
        body.optionalNumber("read_number", 1, Long.MAX_VALUE - 1).orElse(WatchedRead.UNNUMBERED);
    List<Body.Name> released =
        body.has("released") ? body.uncheckedNames("released", MAX_RELEASED) : List.of();
    if (!released.isEmpty() && number == WatchedRead.UNNUMBERED) {
      throw Problem.badMember("read_number", "is required with released");
    }
    List<String> keys = released.stream().map(Body.Name::text).toList();
    return body.optionalName(ID).map(id -> new WatchedRead(body.call().own(ID, id), number, keys));
  }

  /** It sends the program to another node. */
  private static Problem noProof() {
    return Problem.unavailable(
        "no proof", "this node is stopping, or cannot prove that copies are fresh", false);
  }

  private static Problem noSuchWatch() {
    return Problem.notFound("no such watch at this node");
  }
}
