package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.DefineOutcome;
import selaras.queue.DefineOutcome.Defined;
import selaras.queue.DefineOutcome.DifferentPartitioning;
import selaras.queue.PeekedPage;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.limit.Backlogs;
import selaras.queue.move.LeftMessages;
import selaras.queue.move.OriginRedrives;
import selaras.queue.paging.LostPages;
import selaras.selector.Selector;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;

/**
 * The operations for the administration of one queue: its definition, statistics, peek, purge and
 * dead letters.
 */
@Path("/queue")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class QueueAdminResource {
  @Inject private QueueCatalog catalog;
  @Inject private QueueRemoval removal;
  @Inject private QueueAdmin admin;
  @Inject private Backlogs backlogs;
  @Inject private LostPages lostPages;
  @Inject private OriginRedrives origins;
  @Inject private LargeResponses largeResponses;
  @Inject private QueueRequests requests;
  @Inject private DefinitionRequests definitions;

  @PUT
  @Path("/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(options = Reads.Options.ALL, body = "request_id")
  public Response define(Body body) {
    QueueDefinition wanted = definitions.definition(body.call().name(), body);
    return store(body, before -> wanted);
  }

  /** Changes only the settings in the request. A missing queue is created. */
  @PATCH
  @Path("/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(options = Reads.Options.ALL, body = "request_id")
  public Response update(Body body) {
    String queue = body.call().name();
    return store(
        body,
        before ->
            definitions.definition(
                queue, body, before.map(it -> body.patching(settingsOf(queue, it))).orElse(body)));
  }

  private JsonAnswer settingsOf(String queue, QueueDefinition definition) {
    JsonAnswer settings = describe(queue, definition);
    settings.members().remove("ordering", "fifo"); // naming it changes the default of group_order
    return settings;
  }

  /** Keeps the attributes of SQS, which this API cannot set. */
  private Response store(Body body, Function<Optional<QueueDefinition>, QueueDefinition> change) {
    String queue = body.call().name();
    DefineOutcome outcome =
        catalog.update(
            body.call().owner(),
            queue,
            before ->
                change
                    .apply(before)
                    .withProperties(before.map(QueueDefinition::properties).orElse(Map.of())),
            body.requestId());
    return switch (outcome) {
      case Defined it ->
          Response.status(it.created() ? 201 : 200)
              .entity(
                  QueueAdminAnswers.definition(queue, it.definition())
                      .with("limit_warning", backlogs.warningAbout(it.definition()).orElse(null)))
              .build();
      case DifferentPartitioning it -> throw placedOtherwise(it.existing());
      case DefineOutcome.OverLimit it -> throw Problem.tooMany(it.limit());
    };
  }

  /** Checks a request like {@link #define}, and describes its queue without storing it. */
  public JsonAnswer preview(Body body) {
    String queue = body.call().name();
    return describe(queue, definitions.definition(queue, body));
  }

  public JsonAnswer describe(String queue, QueueDefinition definition) {
    return QueueAdminAnswers.definition(queue, definition);
  }

  private static Problem placedOtherwise(QueueDefinition existing) {
    return Problem.of(
            409,
            "queue exists otherwise",
            "partitions and ordering of a queue cannot be changed; delete the queue first")
        .with("partitions", existing.partitions())
        .with("ordering", existing.ordering().name().toLowerCase(Locale.ROOT));
  }

  @GET
  @Path("/{queue}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.KNOW, on = NameKind.QUEUE)
  public JsonAnswer definition(@Context Call call) {
    String queue = call.name();
    return catalog
        .latest(queue)
        .map(definition -> QueueAdminAnswers.definition(queue, definition))
        .orElseThrow(() -> Problem.notFound("no such queue"));
  }

  /** Deletes a queue and its webhook. */
  @DELETE
  @Path("/{queue}")
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(query = "request_id")
  public JsonAnswer delete(@Context Call call) {
    String queue = call.name();
    if (!removal.delete(queue, call.query().requestId())) {
      throw Problem.notFound("no such queue");
    }
    return QueueAnswers.success(queue);
  }

  @GET
  @Path("/stats/{queue}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.KNOW, on = NameKind.QUEUE)
  public JsonAnswer stats(@Context Call call) {
    String queue = call.name();
    JsonAnswer stats =
        QueueAdminAnswers.stats(QueueAnswers.success(queue), queue, admin.stats(queue));
    return LimitAnswers.withBacklog(
        stats.with("demand", admin.demand(queue)), backlogs.ofQueue(queue));
  }

  @GET
  @Path("/peek/{queue}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  @Reads(query = "max selector cursor")
  public CompletionStage<JsonAnswer> peek(@Context Call call) {
    String queue = call.unlessForeign(call.name());
    int max = requests.max(call.query());
    Optional<Selector> selector = QueueRequests.selector(call.query());
    PeekedPage.Cursor from = QueueRequests.cursor(call.query());
    return largeResponses.ofList(
        () -> QueueAdminAnswers.page(queue, admin.peek(queue, max, selector, from)));
  }

  @GET
  @Path("/dead/{queue}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  @Reads(query = "max after")
  public CompletionStage<JsonAnswer> dead(@Context Call call) {
    String queue = call.unlessForeign(call.name());
    Query query = call.query();
    int max = requests.entries(query);
    String after =
        query
            .optionalName("after")
            .map(any -> QueueRequests.messageId(query, "after").toString())
            .orElse("");
    return largeResponses.ofList(
        () -> QueueAdminAnswers.deadLetters(queue, admin.deadLetters(queue, after, max)));
  }

  /**
   * Returns dead letters to the queue: the one that {@code message_id} names, or all of them. The
   * response has the new id of the message if the request named one. With {@code "to":"origin"}, it
   * returns the dead letters that other queues have moved here.
   */
  @POST
  @Path("/redrive/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(body = "message_id to until request_id")
  public JsonAnswer redrive(Body body) {
    String queue = body.call().name();
    Optional<String> messageId =
        body.optionalName("message_id")
            .map(any -> QueueRequests.messageId(body, "message_id").toString());
    long until =
        body.optionalNumber("until", 0, Long.MAX_VALUE)
            .orElseGet(() ->
                messageId.isPresent()
                    ? Long.MAX_VALUE
                    : admin.beginRedrive(queue, body.requestId()));
    Long nextUntil = messageId.isEmpty() ? until : null;
    if (body.choice("to", "queue", "origin").equals("origin")) {
      if (messageId.isPresent()) {
        throw Problem.badMember("message_id", "cannot be combined with the origin");
      }
      NameChecks rights = body.call().rights();
      Predicate<String> isAllowed =
          origin ->
              rights.may(Right.SEND, NameKind.QUEUE, origin)
                  || rights.may(Right.MANAGE, NameKind.QUEUE, origin);
      int moved = origins.redrive(queue, until, isAllowed);
      LeftMessages left = LeftMessages.of(queue, moved > 0, isAllowed, admin, catalog);
      return QueueAnswers.success(queue)
          .with("redriven", moved)
          .with("until", nextUntil)
          .with("left", left.count())
          .with("reasons", left.reasons())
          .with("dead", admin.stats(queue).dead());
    }
    List<String> ids = admin.redrive(queue, messageId, until, body.requestId());
    if (messageId.isPresent() && ids.isEmpty()) {
      throw Problem.notFound("no dead letter of this message id");
    }
    return QueueAnswers.success(queue)
        .with("redriven", ids.size())
        .with("until", nextUntil)
        .with("message_id", messageId.map(asked -> ids.get(0)).orElse(null))
        .with("dead", admin.stats(queue).dead());
  }

  @POST
  @Path("/purge/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(body = "what all dry_run cursor request_id")
  public JsonAnswer purge(Body body) {
    String queue = body.call().name();
    String what = whatToPurge(body);
    if (what.equals("lost")) {
      return purgeLost(body);
    } else if (body.has("dry_run") || body.has("cursor")) {
      throw Problem.badMember(
          body.has("cursor") ? "cursor" : "dry_run", "goes only with what lost");
    }
    long purged =
        admin.purge(queue, !what.equals("dead"), !what.equals("messages"), body.requestId());
    body.call().noteChange(purged + " removed");
    return QueueAnswers.success(queue).with("purged", purged);
  }

  private JsonAnswer purgeLost(Body body) {
    String queue = body.call().name();
    LostPages.Cursor from =
        body.optionalText("cursor", it -> LostPages.Cursor.parse(it).isPresent())
            .flatMap(LostPages.Cursor::parse)
            .orElse(LostPages.Cursor.START);
    boolean isDryRun = body.flag("dry_run");
    LostPages.Step step = isDryRun ? lostPages.count(queue, from) : lostPages.giveUp(queue, from);
    long removed = isDryRun ? 0 : step.messages();
    // a caller that knows no cursor repeats the call while some are left
    long left =
        isDryRun
            ? step.messages()
            : step.next().map(it -> lostPages.count(queue, it).messages()).orElse(0L);
    body.call().noteChange(removed + " removed with their lost pages");
    return QueueAnswers.success(queue)
        .with("purged", removed)
        .with("lost", left)
        .with("cursor", step.next().map(LostPages.Cursor::toString).orElse(null));
  }

  /** Deletes one dead letter. */
  @DELETE
  @Path("/dead/{queue}")
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(query = "message_id request_id")
  public JsonAnswer deleteDeadLetter(@Context Call call) {
    String queue = call.name();
    String id = QueueRequests.messageId(call.query(), "message_id").toString();
    call.noteChange("message " + id);
    if (!admin.deleteDeadLetter(queue, id, call.query().requestId())) {
      throw Problem.notFound("no dead letter of this message id");
    }
    return QueueAnswers.success(queue).with("purged", 1);
  }

  /** Programs also write {@code "all":true} for {@code "what":"all"}. */
  private static String whatToPurge(Body body) {
    if (body.has("all") && body.has("what")) {
      throw Problem.badMember("all", "cannot be combined with what");
    }
    return body.flag("all") ? "all" : body.choice("what", "messages", "dead", "all", "lost");
  }
}
