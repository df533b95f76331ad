package selaras.web.queue;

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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.MessageId;
import selaras.queue.PeekedPage;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueStats;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.inspection.InspectedMessage;
import selaras.queue.inspection.MessageInspector;
import selaras.queue.inspection.MessageInspector.Outcome;
import selaras.queue.inspection.MessageInspector.Page;
import selaras.queue.inspection.MessageScan;
import selaras.queue.inspection.MessageScan.Place;
import selaras.queue.inspection.MessageScan.Step;
import selaras.queue.inspection.MessageSearch;
import selaras.queue.inspection.MessageState;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;

/** The operations that find a message in any state, and give it back or delete it. */
@Path("/queues/{queue}/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class MessagesResource {
  @Inject private MessageInspector inspector;
  @Inject private QueueAdmin admin;
  @Inject private RecentConsumers consumers;
  @Inject private LargeResponses largeResponses;
  @Inject private QueueRequests requests;

  /** Lists the messages in a {@code state}, or the one with a {@code message_id}. */
  @GET
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  @Reads(query = "state max cursor message_id")
  public CompletionStage<JsonAnswer> list(@Context Call call) {
    String queue = call.name();
    Query query = call.query();
    if (query.optionalName("message_id").isPresent()) {
      String id = onlyId(query);
      return largeResponses.ofList(() -> find(queue, id));
    }
    MessageState state = state(query);
    int max = requests.entries(query);
    Optional<String> cursor = query.optionalText("cursor", text -> inspector.isCursor(state, text));
    return largeResponses.ofList(() -> answer(queue, inspector.list(queue, state, cursor, max)));
  }

  private static MessageState state(Query query) {
    return MessageState.of(
        query.choice("state", "in_flight", "ready", "delayed", "waiting", "dead"));
  }

  /**
   * Makes one step of a search. It has a path of its own, since an older node would ignore the
   * conditions in the query of a list, and answer with messages that do not match.
   */
  @GET
  @Path("/search")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.LOOK, on = NameKind.QUEUE)
  @Reads(query = "text key name property state max cursor")
  public CompletionStage<JsonAnswer> search(@Context Call call) {
    String queue = call.unlessForeign(call.name());
    Query query = call.query();
    List<MessageState> states =
        query.optionalName("state").isPresent() ? List.of(state(query)) : MessageScan.ALL_STATES;
    var search = SearchRequest.of(query);
    var scan = new MessageScan(inspector, queue, states, search.filter(), search.unreadable());
    int max = requests.entries(query);
    Optional<Place> from =
        query.optionalText("cursor", text -> scan.place(text).isPresent()).flatMap(scan::place);
    return largeResponses.ofList(() -> {
      if (from.isPresent()) {
        return answer(queue, scan.step(from.get(), max, PeekedPage.SEARCH_TIME));
      }
      Step first =
          search
              .lookUp(inspector, queue, states)
              .map(it -> new Step(List.of(it), 0, 0, Optional.of(scan.start())))
              .orElseGet(() -> scan.step(scan.start(), max, PeekedPage.SEARCH_TIME));
      QueueStats stats = admin.stats(queue);
      return answer(queue, first)
          .with("total", states.stream().mapToLong(it -> it.countIn(stats)).sum());
    });
  }

  private JsonAnswer find(String queue, String id) {
    MessageSearch search = MessageSearch.run(inspector, queue, id);
    return answer(queue, new Page(search.found().stream().toList(), Optional.empty()))
        .withFlag("partial", search.isPartial());
  }

  private static String onlyId(Query query) {
    for (String other : List.of("state", "cursor")) {
      if (query.optionalName(other).isPresent()) {
        throw Problem.badMember(other, "cannot be combined with message_id");
      }
    }
    String id = query.name("message_id");
    if (!MessageSearch.isId(id)) {
      throw Problem.badMember(
          "message_id",
          "is not a Selaras, JMS or SQS message id; /search finds messages by content");
    }
    return id;
  }

  private JsonAnswer answer(String queue, Step step) {
    return answer(queue, new Page(step.found(), step.next().map(Place::toString)))
        .with("searched", step.searched())
        .withPositive("unreadable", (long) step.unreadable());
  }

  private JsonAnswer answer(String queue, Page page) {

    Set<String> marks =
        page.messages().stream()
            .map(InspectedMessage::holderMark)
            .filter(mark -> !mark.isEmpty())
            .collect(Collectors.toSet());
    Map<String, String> names = consumers.labels(queue, marks);
    return QueueAnswers.success(queue)
        .with("messages", page.messages().stream().map(it -> describe(it, names)).toList())
        .with("cursor", page.next().orElse(null));
  }

  /** Describes a message, given the labels of consumers by their marks. */
  public static JsonAnswer describe(InspectedMessage message, Map<String, String> names) {
    return QueueAdminAnswers.peeked(message.content())
        .with("state", message.state().word())
        .with("holder", names.get(message.holderMark()))
        .with("blocked_by", message.blockedBy().isEmpty() ? null : message.blockedBy())
        .with("error", message.error().isEmpty() ? null : message.error())
        .with("reason", message.letter().map(QueueAdminAnswers::reasonOf).orElse(null))
        .with("dead_for_ms", message.letter().map(it -> it.deadFor().toMillis()).orElse(null))
        .with("last_delivery_ago_ms", message.sinceDelivery().map(Duration::toMillis).orElse(null))
        .with("time_left_ms", message.timeLeft().map(Duration::toMillis).orElse(null));
  }

  @POST
  @Path("/give-back")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(body = "message_id request_id")
  public JsonAnswer giveBack(Body body) {
    String queue = body.call().name();
    MessageId id = QueueRequests.messageId(body, "message_id");
    body.call().noteChange("message " + id);
    Outcome outcome = inspector.giveBack(queue, id, body.requestId());
    return changed(queue, outcome, "only a message that is in flight or delayed can be given back");
  }

  @DELETE
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.QUEUE)
  @Reads(query = "message_id request_id")
  public JsonAnswer delete(@Context Call call) {
    String queue = call.name();
    MessageId id = QueueRequests.messageId(call.query(), "message_id");
    call.noteChange("message " + id);
    Outcome outcome = inspector.delete(queue, id, call.query().requestId());
    return changed(queue, outcome, "the message has just changed its state; call again");
  }

  private static JsonAnswer changed(String queue, Outcome outcome, String ifWrongState) {
    return switch (outcome) {
      case DONE -> QueueAnswers.success(queue);
      case NOT_FOUND -> throw Problem.notFound("the queue has no message with this id");
      case WRONG_STATE -> throw wrongState(ifWrongState);
      case IN_TRANSACTION ->
          throw wrongState("a transaction holds the message; commit it or roll it back");
    };
  }

  private static Problem wrongState(String detail) {
    return Problem.of(409, "message in another state", detail);
  }
}
