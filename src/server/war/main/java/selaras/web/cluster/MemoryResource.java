package selaras.web.cluster;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.memory.Account;
import selaras.memory.MemoryCensus;
import selaras.memory.MemoryOverview;
import selaras.memory.MemoryPolicy;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.RequiresRole;

/** Shows where the memory of Redis goes. It responds from the latest census, without blocking. */
@ApplicationScoped
@Path("/status/memory")
@Produces(MediaType.APPLICATION_JSON)
public class MemoryResource {
  private static final int MAX_LARGEST = 20;

  @Inject private MemoryPolicy memory;

  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer accounts(@Context Call call) {
    MemoryCensus census = memory.census();
    MemoryOverview now = memory.overview();
    return JsonAnswer.success()
        .with("used_bytes", census.usedBytes())
        .withPositive("max_bytes", now.maxBytes())
        .withPositive("quota_bytes", now.smallestQuota())
        .with("under_pressure", now.isUnderPressure())
        .with("advice", now.advice().orElse(null))
        .with("warning", census.warning().orElse(null))
        .with("accounts", totals(census))
        .with("largest", largest(census, call.rights()));
  }

  private static List<JsonAnswer> totals(MemoryCensus census) {
    return census.byKind().entrySet().stream()
        .filter(it -> it.getValue() > 0)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(it ->
            new JsonAnswer()
                .with("kind", it.getKey().word())
                .with("label", it.getKey().label())
                .with("bytes", it.getValue()))
        .toList();
  }

  private static List<JsonAnswer> largest(MemoryCensus census, NameChecks rights) {
    return census
        .named()
        .filter(it ->
            rights.sees(
                it.kind() == Account.Kind.TOPIC ? NameKind.TOPIC : NameKind.QUEUE, it.name()))
        .limit(MAX_LARGEST)
        .map(it ->
            new JsonAnswer()
                .with("kind", it.kind().word())
                .with("name", it.name())
                .with("bytes", census.bytesOf(it)))
        .toList();
  }
}
