package selaras.web.definitions;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import selaras.access.Role;
import selaras.access.rules.Right;
import selaras.queue.BlockingCallLimit;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.store.outage.Gaps;
import selaras.web.definitions.DefinitionsPlan.Step;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/** The operations that write and apply all definitions as one text. */
@Path("/definitions")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class DefinitionsResource {
  private final BlockingCallLimit texts = new BlockingCallLimit(2, "reading all definitions");

  @Inject private DefinitionsExport export;
  @Inject private DefinitionsApplier applier;
  @Inject private QueueAdmin admin;
  @Inject private QueueCatalog catalog;

  @GET
  @RequiresRole(Role.OPERATOR)
  @ChecksRights
  public JsonAnswer export(@Context Call call) {
    return JsonAnswer.success().with("yaml", texts.run(() -> export.text(call.rights())));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @ChecksRights
  @Reads(body = "yaml dry_run")
  public JsonAnswer apply(Body body) {
    String text =
        body.optionalText("yaml", any -> true)
            .orElseThrow(() -> Problem.badMember("yaml", "is required"));
    boolean isDryRun = body.flag("dry_run");
    if (isDryRun) {
      body.call().noteDryRun();
    }
    return texts.run(() -> {
      NameChecks rights = body.call().rights();
      DefinitionsPlan plan = applier.plan(text, rights);
      List<JsonAnswer> unlisted =
          unlisted(plan.unlisted().stream().filter(it -> it.allows(rights, Right.MANAGE)).toList());
      List<JsonAnswer> changes =
          isDryRun
              ? plan.steps().stream()
                  .filter(Step::isChange)
                  .map(DefinitionsApplier::describe)
                  .toList()
              : applier.carryOut(plan, body.call().caller());
      return JsonAnswer.success()
          .with("changes", changes)
          .with("unlisted", unlisted)
          .with("warnings", plan.warnings().isEmpty() ? null : plan.warnings());
    });
  }

  private List<JsonAnswer> unlisted(List<DefinitionName> names) {
    List<String> queues =
        names.stream()
            .filter(it -> it.kind() == DefinitionKind.QUEUE)
            .map(it -> it.names().getFirst())
            .toList();
    Map<DefinitionName, Long> messages = new HashMap<>();
    admin
        .stats(catalog.partitionsOfAll(queues), Gaps.REFUSED)
        .forEach((queue, it) ->
            messages.put(
                new DefinitionName(DefinitionKind.QUEUE, queue),
                it.depth() + it.inFlight() + it.delayed() + it.waiting() + it.dead()));
    return names.stream()
        .map(it ->
            new JsonAnswer()
                .with("subject", it.toString())
                .with("path", it.path())
                .with("messages", messages.get(it)))
        .toList();
  }
}
