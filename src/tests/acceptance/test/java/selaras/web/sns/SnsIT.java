package selaras.web.sns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName.ALL;
import static software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName.MESSAGE_DEDUPLICATION_ID;
import static software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName.MESSAGE_GROUP_ID;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.BatchEntryIdsNotDistinctException;
import software.amazon.awssdk.services.sns.model.BatchRequestTooLongException;
import software.amazon.awssdk.services.sns.model.InvalidBatchEntryIdException;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.NotFoundException;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import software.amazon.awssdk.services.sns.model.PublishBatchResponse;
import software.amazon.awssdk.services.sns.model.PublishResponse;
import software.amazon.awssdk.services.sns.model.Subscription;
import software.amazon.awssdk.services.sns.model.Tag;
import software.amazon.awssdk.services.sns.model.TooManyEntriesInBatchRequestException;
import software.amazon.awssdk.services.sns.model.Topic;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sts.StsClient;

/** Calls a node with the AWS SDK for Java. */
final class SnsIT {
  private static final int PORT = TestCluster.shared().httpPort(1);
  private static final SnsClient SNS = AwsClients.of(SnsClient.builder(), PORT);
  private static final SqsClient SQS = AwsClients.of(SqsClient.builder(), PORT);
  private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");

  private final Api api = TestCluster.shared().api();
  private final String name = "sns-" + UUID.randomUUID();

  @AfterAll
  static void close() {
    SNS.close();
    SQS.close();
  }

  private String createTopic() {
    return SNS.createTopic(to -> to.name(name)).topicArn();
  }

  private String createQueue(String suffix) {
    String queue = name + suffix;
    Map<String, String> kind = suffix.endsWith(".fifo") ? Map.of("FifoQueue", "true") : Map.of();
    SQS.createQueue(to -> to.queueName(queue).attributesWithStrings(kind));
    return queue;
  }

  private static String arnOf(String queue) {
    return "arn:aws:sqs:us-east-1:000000000000:" + queue;
  }

  private static String subscribe(String topic, String queue, Map<String, String> attributes) {
    return SNS.subscribe(
            to -> to.topicArn(topic).protocol("sqs").endpoint(arnOf(queue)).attributes(attributes))
        .subscriptionArn();
  }

  /** Receives and deletes messages until there are at least so many. */
  private static List<Message> receive(String queue, int count) {
    String url = SQS.getQueueUrl(of -> of.queueName(queue)).queueUrl();
    List<Message> all = new ArrayList<>();
    Eventually.holds(
        count + " messages in " + queue,
        Duration.ofSeconds(60),
        () -> {
          for (Message message : poll(url)) {
            all.add(message);
            SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle(message.receiptHandle()));
          }
          return all.size() >= count;
        });
    return all;
  }

  private static List<Message> poll(String url) {
    return SQS.receiveMessage(from ->
            from.queueUrl(url)
                .waitTimeSeconds(1)
                .maxNumberOfMessages(10)
                .messageAttributeNames("All")
                .messageSystemAttributeNames(ALL))
        .messages();
  }

  private static JsonObject envelope(Message message) {
    return JsonParser.parseString(message.body()).getAsJsonObject();
  }

  private static MessageAttributeValue attribute(String type, String text) {
    return MessageAttributeValue.builder().dataType(type).stringValue(text).build();
  }

  private static PublishBatchRequestEntry entry(String id, String message) {
    return PublishBatchRequestEntry.builder().id(id).message(message).build();
  }

  private static PublishBatchResponse publish(String topic, PublishBatchRequestEntry... entries) {
    return SNS.publishBatch(to -> to.topicArn(topic).publishBatchRequestEntries(entries));
  }

  @Test
  void topic_isCreatedChangedListedAndDeleted() {
    Tag team = Tag.builder().key("team").value("a b=c&d").build();
    String topic = SNS.createTopic(to -> to.name(name).tags(team)).topicArn();

    assertThat(topic).isEqualTo("arn:aws:sns:us-east-1:000000000000:" + name);
    assertThat(createTopic()).isEqualTo(topic);
    assertThatThrownBy(
            () -> SNS.createTopic(to -> to.name(name).attributes(Map.of("DisplayName", "x"))))
        .hasMessageContaining("Topic already exists with different attributes");
    SNS.setTopicAttributes(
        on -> on.topicArn(topic).attributeName("DisplayName").attributeValue("<é>"));
    assertThat(SNS.getTopicAttributes(of -> of.topicArn(topic)).attributes())
        .containsEntry("DisplayName", "<é>");
    assertThat(SNS.listTagsForResource(of -> of.resourceArn(topic)).tags()).containsExactly(team);
    SNS.untagResource(on -> on.resourceArn(topic).tagKeys("team"));
    assertThat(SNS.listTagsForResource(of -> of.resourceArn(topic)).tags()).isEmpty();
    assertThat(SNS.listTopicsPaginator().topics()).extracting(Topic::topicArn).contains(topic);

    SNS.deleteTopic(of -> of.topicArn(topic));
    SNS.deleteTopic(of -> of.topicArn(topic));
    assertThatThrownBy(() -> SNS.publish(to -> to.topicArn(topic).message("m")))
        .isInstanceOf(NotFoundException.class);
    assertThatThrownBy(() -> subscribe(topic, name, RAW)).isInstanceOf(NotFoundException.class);
  }

  @Test
  void concurrentChanges_ofOneTopic_areAllKept() {
    String topic = createTopic();

    IntStream.range(0, 12)
        .mapToObj(i -> Tag.builder().key("k" + i).value("v").build())
        .map(tag ->
            Thread.startVirtualThread(() -> SNS.tagResource(on -> on.resourceArn(topic).tags(tag))))
        .toList()
        .forEach(thread ->
            Eventually.holds("the end of a call", Duration.ofSeconds(60), () -> !thread.isAlive()));

    assertThat(SNS.listTagsForResource(of -> of.resourceArn(topic)).tags()).hasSize(12);
  }

  @Test
  void subscription_isCreatedChangedListedAndEnded() {
    String topic = createTopic();
    String queue = createQueue("");
    String subscription = subscribe(topic, queue, Map.of());

    assertThat(subscribe(topic, queue, Map.of("RawMessageDelivery", "False")))
        .isEqualTo(subscription);
    assertThatThrownBy(() -> subscribe(topic, queue, RAW))
        .hasMessageContaining("Subscription already exists with different attributes");
    SNS.setSubscriptionAttributes(on ->
        on.subscriptionArn(subscription)
            .attributeName("RawMessageDelivery")
            .attributeValue("true"));
    assertThat(SNS.getSubscriptionAttributes(of -> of.subscriptionArn(subscription)).attributes())
        .containsEntry("Endpoint", arnOf(queue))
        .containsAllEntriesOf(RAW);
    assertThat(SNS.listSubscriptionsPaginator().subscriptions())
        .extracting(Subscription::subscriptionArn)
        .containsOnlyOnce(subscription);

    SNS.unsubscribe(of -> of.subscriptionArn(subscription));
    SNS.unsubscribe(of -> of.subscriptionArn(subscription));
    assertThat(SNS.listSubscriptionsByTopic(of -> of.topicArn(topic)).subscriptions()).isEmpty();
  }

  @Test
  void publish_reachesOneQueueInAnEnvelopeAndAnotherRaw() {
    String topic = createTopic();
    String subscription = subscribe(topic, createQueue("-a"), Map.of());
    subscribe(topic, createQueue("-b"), RAW);
    SdkBytes bytes = SdkBytes.fromByteArray(new byte[] {1, 2, 3});
    Map<String, MessageAttributeValue> attributes =
        Map.of(
            "price", attribute("Number", "1.50"),
            "seal", MessageAttributeValue.builder().dataType("Binary").binaryValue(bytes).build());
    Instant before = Instant.now().minusSeconds(1);

    PublishResponse sent =
        SNS.publish(
            to -> to.topicArn(topic).subject("S").message("\"é\"").messageAttributes(attributes));

    Message enveloped = receive(name + "-a", 1).get(0);
    JsonObject envelope = envelope(enveloped);
    assertThat(enveloped.messageAttributes()).isEmpty();
    assertThat(Instant.parse(envelope.remove("Timestamp").getAsString()))
        .isBetween(before, Instant.now());
    assertThat(envelope)
        .isEqualTo(
            JsonParser.parseString(
                """
                {"Type":"Notification","MessageId":"%s","TopicArn":"%s","Subject":"S",
                 "Message":"\\"é\\"","SignatureVersion":"1","Signature":"unsigned",
                 "SigningCertURL":"%s/SimpleNotificationService-unsigned.pem",
                 "UnsubscribeURL":"%<s/?Action=Unsubscribe&SubscriptionArn=%s",
                 "MessageAttributes":{"price":{"Type":"Number","Value":"1.50"},
                                      "seal":{"Type":"Binary","Value":"AQID"}}}
                """
                    .formatted(sent.messageId(), topic, "http://127.0.0.1:" + PORT, subscription)));
    Message raw = receive(name + "-b", 1).get(0);
    assertThat(raw.body()).isEqualTo("\"é\"");
    assertThat(List.of(sent.messageId(), enveloped.messageId(), raw.messageId()))
        .doesNotHaveDuplicates();
    assertThat(raw.messageAttributes()).containsOnlyKeys("price", "seal");
    assertThat(raw.messageAttributes().get("seal").binaryValue()).isEqualTo(bytes);
  }

  @Test
  void filterPolicies_onAttributesAndOnTheBody_chooseTheMessages() {
    String topic = createTopic();
    String policy = "{\"n\":[{\"numeric\":[\">\",1]}]}";
    subscribe(
        topic, createQueue("-a"), Map.of("RawMessageDelivery", "true", "FilterPolicy", policy));
    subscribe(
        topic,
        createQueue("-b"),
        Map.of(
            "RawMessageDelivery",
            "true",
            "FilterPolicy",
            policy,
            "FilterPolicyScope",
            "MessageBody"));

    for (String pair : List.of("11", "12", "21", "22")) { // one group, so the last comes last
      SNS.publish(to ->
          to.topicArn(topic)
              .messageGroupId("g")
              .messageAttributes(Map.of("n", attribute("Number", pair.substring(0, 1))))
              .message("{\"n\":%c,\"id\":%s}".formatted(pair.charAt(1), pair)));
    }

    assertThat(receive(name + "-a", 2))
        .map(it -> envelope(it).get("id").getAsInt())
        .containsOnly(21, 22);
    assertThat(receive(name + "-b", 2))
        .map(it -> envelope(it).get("id").getAsInt())
        .containsOnly(12, 22);
  }

  @Test
  void fifoTopic_deduplicatesAcrossGroupsAndKeepsTheOrder() {
    Map<String, String> fifo = Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true");
    String topic = SNS.createTopic(to -> to.name(name + ".fifo").attributes(fifo)).topicArn();
    subscribe(topic, createQueue(".fifo"), Map.of());
    subscribe(topic, createQueue("-standard"), RAW);

    PublishResponse first = SNS.publish(to -> to.topicArn(topic).messageGroupId("g").message("1"));
    for (String group : List.of("h", "i", "j")) {
      assertThat(
              SNS.publish(to -> to.topicArn(topic).messageGroupId(group).message("1")).messageId())
          .isEqualTo(first.messageId());
    }
    SNS.publish(
        to -> to.topicArn(topic).messageGroupId("g").message("1").messageDeduplicationId("d"));

    List<Message> messages = receive(name + ".fifo", 2);
    assertThat(messages).map(it -> it.attributes().get(MESSAGE_GROUP_ID)).containsExactly("g", "g");
    assertThat(messages)
        .map(it -> it.attributes().get(MESSAGE_DEDUPLICATION_ID))
        .containsExactly("6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b", "d");
    assertThat(envelope(messages.get(0)).get("SequenceNumber").getAsString())
        .isEqualTo(first.sequenceNumber())
        .isLessThan(envelope(messages.get(1)).get("SequenceNumber").getAsString());
    assertThat(receive(name + "-standard", 2).get(0).attributes())
        .doesNotContainKey(MESSAGE_GROUP_ID);
  }

  @Test
  void publishBatch_storesAllOrRefusesTheWholeBatch() {
    String topic = createTopic();
    subscribe(topic, createQueue(""), RAW);
    String half = "x".repeat(131_073);
    var eleven =
        IntStream.range(0, 11)
            .mapToObj(i -> entry("e" + i, "m"))
            .toArray(PublishBatchRequestEntry[]::new);

    assertThatThrownBy(() -> publish(topic, eleven))
        .isInstanceOf(TooManyEntriesInBatchRequestException.class);
    assertThatThrownBy(() -> publish(topic, entry("a", "m"), entry("a", "m")))
        .isInstanceOf(BatchEntryIdsNotDistinctException.class);
    assertThatThrownBy(() -> publish(topic, entry("a.b", "m")))
        .isInstanceOf(InvalidBatchEntryIdException.class);
    assertThatThrownBy(() -> publish(topic, entry("a", half), entry("b", half)))
        .isInstanceOf(BatchRequestTooLongException.class);
    assertThat(publish(topic, entry("a", "1"), entry("b", "2")).successful()).hasSize(2);

    assertThat(receive(name, 2)).map(Message::body).containsExactlyInAnyOrder("1", "2");
  }

  @Test
  void largestMessage_fullOfEscapes_arrivesInItsEnvelope() {
    String topic = createTopic();
    subscribe(topic, createQueue(""), Map.of());
    String largest = "\"".repeat(262_144);

    SNS.publish(to -> to.topicArn(topic).message(largest));

    assertThat(envelope(receive(name, 1).get(0)).get("Message").getAsString()).isEqualTo(largest);
    assertThatThrownBy(() -> SNS.publish(to -> to.topicArn(topic).message(largest + "x")))
        .hasMessageContaining("Message too long");
  }

  @Test
  void missingQueue_hasItsMessagesInTheDeadLetterQueue() {
    String topic = createTopic();
    String policy = "{\"deadLetterTargetArn\":\"" + arnOf(createQueue("-dead")) + "\"}";
    subscribe(topic, name, Map.of("RawMessageDelivery", "true", "RedrivePolicy", policy));

    SNS.publish(to -> to.topicArn(topic).message("lost"));

    assertThat(receive(name + "-dead", 1)).map(Message::body).containsExactly("lost");
  }

  @Test
  void delayOfTheQueue_appliesToItsCopies() {
    String topic = createTopic();
    Map<String, String> delayed = Map.of("DelaySeconds", "900");
    String url =
        SQS.createQueue(to -> to.queueName(name).attributesWithStrings(delayed)).queueUrl();
    subscribe(topic, name, Map.of());

    SNS.publish(to -> to.topicArn(topic).message("later"));

    Eventually.holds(
        "a delayed message",
        Duration.ofSeconds(60),
        () ->
            SQS.getQueueAttributes(of -> of.queueUrl(url).attributeNamesWithStrings("All"))
                .attributesAsStrings()
                .get("ApproximateNumberOfMessagesDelayed")
                .equals("1"));
  }

  @Test
  void otherClients_shareTheTopic() {
    String topic = createTopic();
    subscribe(topic, createQueue("-sns"), Map.of("FilterPolicy", "{\"n\":[2]}"));
    String path = "/topic/" + name + "/subscriptions/" + name;
    api.send("PUT", 1, path, "application/json", "{\"filter\":\"n = 1\"}").ok();

    api.post(1, "/topic/publish/" + name, "{\"message\":{\"a\":1},\"properties\":{\"n\":2}}").ok();
    SNS.publish(to ->
        to.topicArn(topic)
            .subject("S")
            .message("m")
            .messageAttributes(Map.of("n", attribute("Number", "1"))));

    assertThat(envelope(receive(name + "-sns", 1).get(0)).get("Message").getAsString())
        .isEqualTo("{\"a\":1}");
    Message ofSns = receive(name, 1).get(0);
    assertThat(ofSns.body()).isEqualTo("m");
    assertThat(ofSns.messageAttributes()).containsOnlyKeys("n", "AWS.SNS.Subject");
    assertThat(SNS.listSubscriptionsByTopic(of -> of.topicArn(topic)).subscriptions()).hasSize(2);
  }

  @Test
  void parametersInTheUrl_areRead() {
    String url = "/?Action=Publish&Version=2010-03-31&Message=m&TopicArn=" + createTopic();

    assertThat(api.send("POST", 1, url, "text/plain", "").ok().text()).contains("<MessageId>");
  }

  @Test
  void whatIsNotSupported_isRefusedByName() {
    String topic = createTopic();

    assertThatThrownBy(
            () -> SNS.subscribe(to -> to.topicArn(topic).protocol("email").endpoint("a@b.test")))
        .isInstanceOf(InvalidParameterException.class)
        .hasMessageContaining("does not support this protocol string: email");
    assertThatThrownBy(() -> SNS.publish(to -> to.phoneNumber("+15555550100").message("m")))
        .hasMessageContaining("PhoneNumber");
    assertThatThrownBy(SNS::listPlatformApplications)
        .hasMessageContaining("ListPlatformApplications");
    assertThatThrownBy(() -> subscribe(topic, name + ".fifo", RAW))
        .hasMessageContaining("FIFO SQS Queues can not be subscribed to standard SNS topics");
  }

  @Test
  void sts_tellsTheAccount() {
    try (StsClient sts = AwsClients.of(StsClient.builder(), PORT)) {
      assertThat(sts.getCallerIdentity().account()).isEqualTo("000000000000");
      assertThatThrownBy(sts::getSessionToken).hasMessageContaining("GetSessionToken");
    }
  }
}
