package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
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
import selaras.access.Role;
import selaras.queue.DefineOutcome;
import selaras.queue.DefineOutcome.Defined;
import selaras.queue.DefineOutcome.DifferentPartitioning;
import selaras.queue.DefineOutcome.TooManyQueues;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.web.access.RequiresRole;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.RequestTarget;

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
  @Inject private LargeResponses largeResponses;
  @Inject private QueueRequests requests;

  @PUT
  @Path("/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  public Response define(@Context RequestTarget target, Body body) {
    String queue = requests.queue(target, "/queue/");
    QueueDefinition definition =
        requests
            .definition(queue, body)
            .withProperties(
                catalog.latest(queue).map(QueueDefinition::properties).orElse(Map.of()));
    DefineOutcome outcome = catalog.define(requests.owner(), queue, definition, requests.id(body));
    return switch (outcome) {
      case Defined it ->
          Response.status(it.created() ? 201 : 200)
              .entity(QueueAdminAnswers.definition(queue, it.definition()))
              .build();
      case DifferentPartitioning it -> throw placedOtherwise(it.existing());
      case TooManyQueues it -> throw QueueAnswers.tooMany("too many queues", "queues", it.limit());
    };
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
  public JsonAnswer definition(@Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/");
    return catalog
        .definition(queue)
        .map(definition -> QueueAdminAnswers.definition(queue, definition))
        .orElseThrow(QueueAdminResource::noSuchQueue);
  }

  /**
   * Deletes a queue and its webhook. The request lasts until no other node can still be using the
   * old definition.
   */
  @DELETE
  @Path("/{queue}")
  @RequiresRole(Role.OPERATOR)
  public JsonAnswer delete(@Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/");
    if (!removal.delete(queue, requests.id(target))) {
      throw noSuchQueue();
    }
    return QueueAdminAnswers.success(queue);
  }

  private static Problem noSuchQueue() {
    return Problem.of(404, "not found", "no such queue");
  }

  @GET
  @Path("/stats/{queue}")
  @RequiresRole(Role.READER)
  public JsonAnswer stats(@Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/stats/");
    return QueueAdminAnswers.stats(QueueAdminAnswers.success(queue), admin.stats(queue));
  }

  @GET
  @Path("/peek/{queue}")
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> peek(@Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/peek/");
    int max = requests.max(requests.query(target));
    return largeResponses.ofList(
        () ->
            QueueAdminAnswers.success(queue)
                .with(
                    "messages",
                    admin.peek(queue, max).stream().map(QueueAdminAnswers::peeked).toList()));
  }

  @GET
  @Path("/dead/{queue}")
  @RequiresRole(Role.READER)
  public CompletionStage<JsonAnswer> dead(@Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/dead/");
    Query query = requests.query(target);
    int max = requests.entries(query);
    String after =
        query.optionalName("after").map(id -> QueueRequests.messageId("after", id)).orElse("");
    return largeResponses.ofList(
        () ->
            QueueAdminAnswers.success(queue)
                .with(
                    "messages",
                    admin.deadLetters(queue, after, max).stream()
                        .map(QueueAdminAnswers::dead)
                        .toList()));
  }

  /**
   * Returns dead letters to the queue: the one that {@code message_id} names, or all of them. The
   * response has the new id of the message if the request named one.
   */
  @POST
  @Path("/redrive/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  public JsonAnswer redrive(@Context RequestTarget target, Body body) {
    String queue = requests.queue(target, "/queue/redrive/");
    Optional<String> messageId =
        body.optionalName("message_id").map(id -> QueueRequests.messageId("message_id", id));
    List<String> ids = admin.redrive(queue, messageId, requests.id(body));
    if (messageId.isPresent() && ids.isEmpty()) {
      throw Problem.of(404, "not found", "no dead letter of this message id");
    }
    return QueueAdminAnswers.success(queue)
        .with("redriven", ids.size())
        .with("message_id", messageId.map(asked -> ids.get(0)).orElse(null))
        .with("dead", admin.stats(queue).dead());
  }

  @POST
  @Path("/purge/{queue}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  public JsonAnswer purge(@Context RequestTarget target, Body body) {
    String queue = requests.queue(target, "/queue/purge/");
    String what = body.choice("what", "messages", "messages", "dead", "all");
    long purged =
        admin.purge(queue, !what.equals("dead"), !what.equals("messages"), requests.id(body));
    return QueueAdminAnswers.success(queue).with("purged", purged);
  }
}
