package selaras.web.topic;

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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Piggyback;
import selaras.queue.BlockingCallLimit;
import selaras.queue.policy.QueuePolicy;
import selaras.selector.Selector;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicDefinition;
import selaras.topic.Topics;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;
import selaras.web.queue.Sending;

/** The operations on one topic and its subscriptions. */
@Path("/topic")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class TopicResource {
  private static final String SUBSCRIPTION = "/{topic}/subscriptions/{queue}";

  /** Less than the second after which a client calls another node too. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(800);

  private final BlockingCallLimit waits = new BlockingCallLimit(64, "waiting for copies");
  @Inject private Topics topics;
  @Inject private Sending sending;
  @Inject private Piggyback piggyback;
  @Inject private TopicAnswers answers;

  /** Publishes one {@code message}, or several {@code messages}. */
  @POST
  @Path("/publish/{topic}")
  @UnderOverload(Priority.SEND)
  @FastPath
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.SEND, on = NameKind.TOPIC)
  @Reads(body = Sending.MEMBERS)
  public CompletionStage<JsonAnswer> publish(Body body) {
    String topic = body.call().name();
    return sending.send(
        body,
        TopicAnswers.success(topic),
        true,
        command -> piggyback.carry(() -> topics.publish(topic, command)));
  }

  /** Creates a topic, or changes its settings. It keeps its subscriptions. */
  @PUT
  @Path("/{topic}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.TOPIC)
  @Reads(body = "depth_max depth_max_bytes")
  public JsonAnswer define(Body body) {
    TopicDefinition wanted = definition(body);
    return store(body, before -> wanted);
  }

  /** Changes only the settings in the request. A missing topic is created. */
  @PATCH
  @Path("/{topic}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.TOPIC)
  @Reads(body = "depth_max depth_max_bytes")
  public JsonAnswer update(Body body) {
    return store(
        body,
        before ->
            definition(
                body.patching(
                    new JsonAnswer()
                        .withPositive("depth_max", before.depthMax())
                        .withPositive("depth_max_bytes", before.bytesMax()))));
  }

  private JsonAnswer store(Body body, UnaryOperator<TopicDefinition> change) {
    String topic = body.call().name();
    var done =
        TopicAnswers.done(
            topics.define(
                body.call().owner(),
                topic,
                known -> {
                  TopicDefinition before = known.orElse(TopicDefinition.DEFAULT);
                  return change.apply(before).withAttributes(before.attributes());
                }));
    JsonAnswer answer = describe(topic, done.definition()).with("created", done.isNew());
    return answers.withWarning(answer, topic);
  }

  private TopicDefinition definition(Body body) {
    int depthMax = body.count("depth_max", 0, Integer.MAX_VALUE);
    long bytesMax = body.optionalNumber("depth_max_bytes", 0, QueuePolicy.MAX_BYTES).orElse(0);
    return new TopicDefinition(depthMax, Map.of(), bytesMax);
  }

  /** Checks a request like {@link #define}, and describes its topic without storing it. */
  public JsonAnswer preview(Body body) {
    return describe(body.call().name(), definition(body));
  }

  public JsonAnswer describe(String topic, TopicDefinition definition) {
    return TopicAnswers.success(topic)
        .with("depth_max", answers.depthMax(definition))
        .withPositive("depth_max_bytes", definition.bytesMax());
  }

  public JsonAnswer describe(String topic, SubscriptionDefinition subscription) {
    return TopicAnswers.subscription(TopicAnswers.success(topic), subscription);
  }

  @GET
  @Path("/{topic}")
  @RequiresRole(Role.READER)
  @RequiresRight(to = Right.KNOW, on = NameKind.TOPIC)
  public JsonAnswer get(@Context Call call) {
    var stats = topics.stats(call.name()).orElseThrow(TopicResource::noTopic);
    answers.refreshQueues();
    return answers
        .stats(JsonAnswer.success(), call.rights().visiblePartOf(stats))
        .withFlag("unsubscribed", stats.subscriptions().isEmpty());
  }

  /** Deletes a topic. Its queues stay, and still get the messages that were published before. */
  @DELETE
  @Path("/{topic}")
  @RequiresRole(Role.OPERATOR)
  @RequiresRight(to = Right.MANAGE, on = NameKind.TOPIC)
  public JsonAnswer delete(@Context Call call) {
    String topic = call.name();
    if (!topics.delete(topic)) {
      throw noTopic();
    }
    return TopicAnswers.success(topic);
  }

  private static Problem noTopic() {
    return Problem.notFound("no such topic");
  }

  /** Subscribes a queue, or changes its filter. Topic and queue are created if need be. */
  @PUT
  @Path(SUBSCRIPTION)
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "filter when_full")
  public JsonAnswer subscribe(Body body) {
    Call call = body.call();
    String topic = call.segment("topic");
    SubscriptionDefinition wanted = subscription(body);
    var done =
        TopicAnswers.done(
            new Subscribing(topics, call.rights())
                .subscribe(
                    topic,
                    wanted.queue(),
                    true,
                    known -> {
                      var after =
                          new SubscriptionDefinition(
                              wanted.queue(), wanted.filter(), known.orElse(wanted).attributes());
                      return body.has("when_full")
                          ? after.droppingOldest(wanted.dropsOldest())
                          : after;
                    }));
    return describe(topic, done.definition()).with("created", done.isNew());
  }

  private SubscriptionDefinition subscription(Body body) {
    String queue = body.call().segment("queue");
    body.call().require(Right.CONSUME, NameKind.TOPIC, body.call().segment("topic"));
    body.refuseAllBut("filter when_full"); // a misnamed filter would subscribe to everything
    String filter = filter(body);
    boolean drops = body.choice("when_full", "wait", "drop_oldest").equals("drop_oldest");
    return new SubscriptionDefinition(queue, filter).droppingOldest(drops);
  }

  /** Checks a request like {@link #subscribe}, and describes its result without storing it. */
  public JsonAnswer previewSubscription(Body body) {
    SubscriptionDefinition wanted = subscription(body);
    body.call().rights().requireSubscriptionsOf(wanted.queue());
    return describe(body.call().segment("topic"), wanted);
  }

  /** Returns the filter, which is empty if it is missing or blank, as in JMS. */
  public static String filter(Body body) {
    String filter =
        body.optionalText("filter", StandardCharsets.UTF_8.newEncoder()::canEncode).orElse("");
    if (filter.isBlank()) {
      return "";
    }
    if (filter.length() > Selector.MAX_FILTER_CHARS) {
      throw Problem.badMember(
          "filter",
          "is not a valid selector: it is longer than "
              + Selector.MAX_FILTER_CHARS
              + " characters");
    }
    try {
      Selector.of(filter);
      return filter;
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("filter", e.getMessage());
    }
  }

  /** Ends a subscription. It succeeds also if there is none, so that it can be repeated. */
  @DELETE
  @Path(SUBSCRIPTION)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "backlog")
  public JsonAnswer unsubscribe(@Context Call call) {
    String topic = call.segment("topic");
    String shown = call.segment("queue");
    String queue = new Subscribing(topics, call.rights()).queueToUnsubscribe(topic, shown);
    call.unlessForeign(shown);
    boolean discards = call.query().choice("backlog", "deliver", "discard").equals("discard");
    if (discards && !call.caller().isLimited() && !call.rights().managesTopic(topic)) {
      throw Problem.forbidden("discarding a backlog needs the role operator");
    }
    return TopicAnswers.success(topic)
        .with("queue", shown)
        .with("removed", discards ? topics.evict(topic, queue) : topics.unsubscribe(topic, queue));
  }

  /** Waits briefly until a subscribed queue has its copies of all that was published before. */
  @GET
  @Path(SUBSCRIPTION + "/copied")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  public JsonAnswer copied(@Context Call call) {
    String topic = call.require(Right.KNOW, NameKind.TOPIC, call.segment("topic"));
    String queue = call.require(Right.KNOW, NameKind.QUEUE, call.segment("queue"));
    return TopicAnswers.success(topic)
        .with("queue", queue)
        .with("copied", waits.run(() -> topics.awaitCopies(topic, queue, LONGEST_WAIT)));
  }
}
