package selaras.web.temporary;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.Role;
import selaras.temporary.Temporaries;
import selaras.temporary.TemporaryName;
import selaras.web.http.Body;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/** The operations that create, renew and delete temporaries. */
@Path("/temporaries")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class TemporariesResource {
  private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);
  private static final Duration LONGEST_LEASE = Duration.ofDays(1);
  private static final int NAMES_MAX = 500;

  @Inject private Temporaries temporaries;

  /** Creates a queue or a topic. One whose response is lost ends with its lease. */
  @POST
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "kind ttl_ms")
  public CompletionStage<JsonAnswer> create(Body body) {
    body.call().rights().requireTemporaries();
    Owner creator = body.call().owner();
    boolean isTopic = body.choice("kind", "queue", "topic").equals("topic");
    String name = (isTopic ? TemporaryName.TOPIC : TemporaryName.QUEUE).draw(creator);
    Duration lease = lease(body);
    Optional<LimitReached> limit = temporaries.create(creator, name, lease);
    if (limit.isPresent()) {
      throw Problem.tooMany(limit.get());
    }
    return CompletableFuture.completedFuture(
        JsonAnswer.success().with("name", name).with("ttl_ms", lease.toMillis()));
  }

  /** Renews leases, but ends what a topic fills that the caller may no longer consume. */
  @POST
  @Path("/renew")
  @UnderOverload(Priority.FINISHING)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "names ttl_ms")
  public JsonAnswer renew(Body body) {
    NameChecks rights = body.call().rights();
    rights.requireTemporaries();
    List<String> names = names(body);
    Duration lease = lease(body);
    if (rights.caller().isLimited()) {
      List<String> forbidden =
          temporaries.feedsOf(names).entrySet().stream()
              .filter(it -> !rights.mayRead(it.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      if (!forbidden.isEmpty()) {
        temporaries.delete(forbidden);
      }
    }
    return JsonAnswer.success().with("ended", temporaries.renew(names, lease));
  }

  @POST
  @Path("/delete")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "names")
  public CompletionStage<JsonAnswer> delete(Body body) {
    return CompletableFuture.completedFuture(
        JsonAnswer.success().with("ended", temporaries.delete(names(body))));
  }

  static Duration lease(Body body) {
    return body.time("ttl_ms", LONGEST_LEASE).orElse(DEFAULT_LEASE);
  }

  private static List<String> names(Body body) {
    return body.uncheckedNames("names", NAMES_MAX).stream()
        .map(name -> {
          if (!TemporaryName.isAny(name.text())) {
            throw Problem.badMember(name.member(), "is not the name of a temporary queue or topic");
          }
          return body.call().unlessForeign(name.text());
        })
        .toList();
  }
}
