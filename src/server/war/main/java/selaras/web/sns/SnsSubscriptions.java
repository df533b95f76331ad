package selaras.web.sns;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicChange;
import selaras.topic.TopicStats;
import selaras.topic.Topics;
import selaras.web.http.JsonAnswer;
import selaras.web.topic.Subscribing;

/** The actions on the subscriptions of queues. Thread-safe; all calls block. */
@Singleton
public class SnsSubscriptions {
  private static final String ARN = "SubscriptionArn";

  /** Separates topic and queue in the key of a page. It sorts before each character of a name. */
  private static final String SEPARATOR = "\0";

  @Inject private Topics topics;
  @Inject private SnsTopics snsTopics;

  JsonAnswer subscribe(SnsCall call) {
    TopicArn topic = snsTopics.find(call.topic(Right.CONSUME)).arn();
    String queue = queueOf(call.request(), topic);
    Map<String, String> attributes = call.request().attributes();
    define(
        call,
        topic,
        queue,
        before -> {
          SubscriptionAttributes present =
              before
                  .map(it -> attributesOf(topic, it).adoptedBy(call))
                  .orElseGet(() -> SubscriptionAttributes.initial(topic, queue, call));
          SubscriptionAttributes wanted = SnsException.inAttributes(() -> present.with(attributes));
          if (before.isPresent() && !wanted.equals(present)) {
            throw SnsException.invalid(
                "Attributes", "Subscription already exists with different attributes");
          }
          return before.orElse(new SubscriptionDefinition(queue, "", wanted.stored()));
        });
    return new JsonAnswer().with(ARN, topic.subscriptionArn(queue));
  }

  private static String queueOf(SnsRequest request, TopicArn topic) {
    String protocol = request.text("Protocol");
    if (!protocol.equalsIgnoreCase("sqs")) {
      throw SnsException.invalid("Amazon SNS does not support this protocol string: " + protocol);
    }
    String queue =
        request
            .optionalText("Endpoint")
            .flatMap(SubscriptionAttributes::queueIn)
            .orElseThrow(() -> SnsException.invalid("SQS endpoint ARN"));
    if (queue.endsWith(".fifo") && !topic.isFifo()) {
      throw SnsException.invalid(
          "Invalid parameter: Endpoint",
          "FIFO SQS Queues can not be subscribed to standard SNS topics");
    }
    return queue;
  }

  /**
   * Returns the refusal of a token. None is valid, since a queue's subscription needs no
   * confirmation.
   */
  static SnsException refusalOfToken(SnsCall call) {
    return call.request().text("Token").matches("[0-9a-f]+")
        ? SnsException.invalid("Token")
        : new SnsException("InvalidParameter", 400, "Invalid token");
  }

  void unsubscribe(SnsCall call) {
    Optional<SubscriptionAttributes> found = find(call);
    if (found.isPresent()) {
      String topic = found.get().topic().name();
      topics.unsubscribe(
          topic,
          new Subscribing(topics, call.rights()).queueToUnsubscribe(topic, found.get().queue()));
    }
  }

  JsonAnswer attributes(SnsCall call) {
    return new JsonAnswer()
        .with("Attributes", find(call).orElseThrow(SnsException::noSuchSubscription).all());
  }

  void setAttribute(SnsCall call) {
    String name = call.request().text("AttributeName");
    String value = call.request().optionalText("AttributeValue").orElse("");
    SubscriptionAttributes found = find(call).orElseThrow(SnsException::noSuchSubscription);
    define(
        call,
        found.topic(),
        found.queue(),
        before -> {
          SubscriptionDefinition present = before.orElseThrow(SnsException::noSuchSubscription);
          SubscriptionAttributes after =
              attributesOf(found.topic(), present).adoptedBy(call).with(name, value);
          return new SubscriptionDefinition(present.queue(), present.filter(), after.stored());
        });
  }

  JsonAnswer listByTopic(SnsCall call) {
    TopicStats topic =
        topics.stats(call.topic(Right.KNOW).name()).orElseThrow(SnsException::noSuchTopic);
    return Page.of(call.request()).result("Subscriptions", entries(call, topic));
  }

  JsonAnswer list(SnsCall call) {
    Page page = Page.of(call.request());
    String begun = page.after().split(SEPARATOR, 2)[0];
    Stream<TopicStats> first = begun.isEmpty() ? Stream.empty() : topics.stats(begun).stream();
    Stream<TopicStats> others =
        Stream.iterate(
                topics.list(begun, Page.SIZE),
                some -> !some.isEmpty(),
                some -> topics.list(some.getLast().topic(), Page.SIZE))
            .flatMap(List::stream);
    return page.result(
        "Subscriptions",
        Stream.concat(first, others)
            .filter(it -> call.rights().sees(NameKind.TOPIC, it.topic()))
            .flatMap(topic -> entries(call, topic)));
  }

  private static Stream<Map.Entry<String, JsonAnswer>> entries(SnsCall call, TopicStats topic) {
    return subscriptionsOf(call, call.arnOf(topic.topic()), topic)
        .map(it ->
            Map.entry(
                topic.topic() + SEPARATOR + it.queue(),
                new JsonAnswer(new LinkedHashMap<>(it.summary()))));
  }

  /** Returns the subscription that a call names, or throws if the name can be that of none. */
  private Optional<SubscriptionAttributes> find(SnsCall call) {
    String arn =
        call.request()
            .optionalText(ARN)
            .orElseThrow(() -> SnsException.invalid(ARN, "no value for required parameter"));
    TopicArn withId = TopicArn.parse(ARN, arn);
    int colon = withId.name().lastIndexOf(':');
    if (colon < 1) {
      throw SnsException.invalid("SubscriptionId");
    }
    TopicArn topic = new TopicArn(withId.region(), withId.name().substring(0, colon));
    String id = withId.name().substring(colon + 1);
    return topics.stats(call.rights().require(Right.KNOW, NameKind.TOPIC, topic.name())).stream()
        .flatMap(stats -> subscriptionsOf(call, topic, stats))
        .filter(it -> topic.subscriptionId(it.queue()).equals(id))
        .findFirst();
  }

  /** Returns the subscriptions that the caller sees. To it, the others do not exist. */
  private static Stream<SubscriptionAttributes> subscriptionsOf(
      SnsCall call, TopicArn topic, TopicStats stats) {
    return call.rights().visiblePartOf(stats).subscriptions().stream()
        .map(it -> attributesOf(topic, it.definition()));
  }

  private static SubscriptionAttributes attributesOf(
      TopicArn topic, SubscriptionDefinition stored) {
    return new SubscriptionAttributes(topic, stored.queue(), stored.attributes());
  }

  private void define(
      SnsCall call,
      TopicArn topic,
      String queue,
      Function<Optional<SubscriptionDefinition>, SubscriptionDefinition> change) {
    Function<Optional<SubscriptionDefinition>, SubscriptionDefinition> checked =
        before -> {
          SubscriptionDefinition after = change.apply(before);
          return before
              .filter(after::equals)
              .orElseGet(() -> withAllowedFallback(call, topic, after));
        };
    if (new Subscribing(topics, call.rights()).subscribe(topic.name(), queue, false, checked)
        instanceof TopicChange.OverLimit<?> over) {
      throw SnsException.overLimit("SubscriptionLimitExceeded", over.limit());
    }
  }

  private static SubscriptionDefinition withAllowedFallback(
      SnsCall call, TopicArn topic, SubscriptionDefinition subscription) {
    attributesOf(topic, subscription)
        .deadLetterQueue()
        .ifPresent(queue -> call.rights().require(Right.SEND, NameKind.QUEUE, queue));
    return subscription;
  }
}
