package selaras.web.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.BatchRequestTooLongException;
import software.amazon.awssdk.services.sqs.model.ListMessageMoveTasksResultEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeValue;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/**
 * The answers that programs know from Amazon SQS, in the cases in which a plain queue would differ.
 */
final class SqsAsAwsIT {
  private static final SqsClient SQS = SqsClients.at(TestCluster.shared().httpPort(1));
  private static final int MEBIBYTE = 1 << 20;

  private final Api api = TestCluster.shared().api();

  @AfterAll
  static void close() {
    SQS.close();
  }

  private static String create(Map<String, String> attributes) {
    String name = "aws-" + UUID.randomUUID() + (attributes.containsKey("FifoQueue") ? ".fifo" : "");
    return SQS.createQueue(to -> to.queueName(name).attributesWithStrings(attributes)).queueUrl();
  }

  private static String nameOf(String url) {
    return url.substring(url.lastIndexOf('/') + 1);
  }

  private static Map<String, String> attributes(String url) {
    return SQS.getQueueAttributes(of -> of.queueUrl(url).attributeNamesWithStrings("All"))
        .attributesAsStrings();
  }

  private static void set(String url, String name, String value) {
    SQS.setQueueAttributes(of -> of.queueUrl(url).attributesWithStrings(Map.of(name, value)));
  }

  private static void send(String url, String body) {
    SQS.sendMessage(to -> to.queueUrl(url).messageBody(body));
  }

  private static List<Message> receive(String url, int max) {
    return SQS.receiveMessage(
            from -> from.queueUrl(url).maxNumberOfMessages(max).messageAttributeNames("*"))
        .messages();
  }

  private static Message handBack(String url, Message message) {
    SQS.changeMessageVisibility(
        of -> of.queueUrl(url).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
    return message;
  }

  private static String withDeadLetters(String dead) {
    String policy = "{\"deadLetterTargetArn\":\"%s\",\"maxReceiveCount\":1}";
    return create(Map.of("RedrivePolicy", policy.formatted(attributes(dead).get("QueueArn"))));
  }

  /** Creates a FIFO queue with messages whose first letter is their group. */
  private static String fifoWith(String... bodies) {
    String url = create(Map.of("FifoQueue", "True", "ContentBasedDeduplication", "True"));
    for (String body : bodies) {
      SQS.sendMessage(
          to -> to.queueUrl(url).messageBody(body).messageGroupId(body.substring(0, 1)));
    }
    return url;
  }

  @Test
  void fifo_receiveTakesAGroupInOrder_andAReturnedGroupComesAfterTheOthers() {
    String url = fifoWith("a1", "b1", "a2", "a3");

    List<Message> first = receive(url, 2);
    first.forEach(message -> handBack(url, message));

    assertThat(first).extracting(Message::body).containsExactly("a1", "a2");
    assertThat(receive(url, 10)).extracting(Message::body).containsExactly("b1", "a1", "a2", "a3");
  }

  @Test
  void nativeConsumer_getsSeveralOfAKeyOnRequest() {
    String path =
        "/queue/consume/" + nameOf(fifoWith("a1", "a2", "a3")) + "?max=10&per_key=2&back_after=3";

    assertThat(api.get(1, path).ok().text()).contains("\"a1\"", "\"a2\"").doesNotContain("\"a3\"");
  }

  @Test
  void standard_messageThatIsAlwaysHandedBack_goesToTheBackAfterThreeReceives() {
    String url = create(Map.of());
    send(url, "bad");
    send(url, "good");

    assertThat(IntStream.range(0, 4).mapToObj(i -> handBack(url, receive(url, 1).get(0)).body()))
        .containsExactly("bad", "bad", "bad", "good");
  }

  @Test
  void delete_afterHandingBackTheLastReceive_leavesNoDeadLetter() {
    String dead = create(Map.of());
    String url = withDeadLetters(dead);
    send(url, "late");
    Message last = handBack(url, receive(url, 1).get(0));

    SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle(last.receiptHandle()));

    assertThat(api.get(1, "/queue/stats/" + nameOf(url)).ok().number("acknowledged")).isEqualTo(1);
    assertThat(receive(url, 1)).isEmpty();
    assertThat(receive(dead, 1)).isEmpty();
  }

  @Test
  void moveTask_intoItsOwnSource_isRefused() {
    String dead = create(Map.of());
    withDeadLetters(dead);
    String arn = attributes(dead).get("QueueArn");

    assertThatThrownBy(() -> SQS.startMessageMoveTask(of -> of.sourceArn(arn).destinationArn(arn)))
        .hasMessageContaining("another queue");
  }

  @Test
  void moveTask_whoseSourceQueueIsUnknown_failsAndLeavesTheMessage() {
    String dead = create(Map.of());
    withDeadLetters(dead);
    send(dead, "direct");
    String arn = attributes(dead).get("QueueArn");

    SQS.startMessageMoveTask(of -> of.sourceArn(arn));

    Eventually.holds(
        "the task fails",
        () ->
            SQS.listMessageMoveTasks(of -> of.sourceArn(arn)).results().stream()
                .map(ListMessageMoveTasksResultEntry::status)
                .anyMatch("FAILED"::equals));
    assertThat(receive(dead, 1)).extracting(Message::body).containsExactly("direct");
  }

  @Test
  void policyAndEncryption_areStoredAndReturned() {
    String url = create(Map.of("Policy", "{\"Statement\":[]}"));
    assertThat(attributes(url))
        .containsEntry("Policy", "{\"Statement\":[]}")
        .containsEntry("SqsManagedSseEnabled", "true");

    set(url, "SqsManagedSseEnabled", "False");
    SQS.addPermission(on -> on.queueUrl(url).label("l").awsAccountIds("1").actions("SendMessage"));
    assertThat(attributes(url).get("Policy"))
        .contains("\"Sid\":\"l\"", "\"SQS:SendMessage\"", "iam::1:root");
    SQS.removePermission(on -> on.queueUrl(url).label("l"));

    assertThat(attributes(url))
        .doesNotContainKey("Policy")
        .containsEntry("SqsManagedSseEnabled", "false");
    set(url, "KmsMasterKeyId", "key");
    assertThat(attributes(url))
        .containsEntry("KmsMasterKeyId", "key")
        .containsEntry("KmsDataKeyReusePeriodSeconds", "300");
    assertThatThrownBy(() -> create(Map.of("ContentBasedDeduplication", "false")))
        .hasMessageContaining("Unknown Attribute ContentBasedDeduplication.");
  }

  @Test
  void changesAtTheSameTime_allLast() {
    String url = create(Map.of());
    Map<String, String> tags = new HashMap<>();
    try (var threads = Executors.newFixedThreadPool(8)) {
      for (int i = 0; i < 24; i++) {
        Map<String, String> tag = Map.of("tag" + i, "v");
        tags.putAll(tag);
        threads.execute(() -> SQS.tagQueue(on -> on.queueUrl(url).tags(tag)));
      }
    }

    assertThat(SQS.listQueueTags(of -> of.queueUrl(url)).tags()).isEqualTo(tags);
  }

  @Test
  void mebibyte_isTheLimitOfAMessageAndOfABatch_inBothProtocols() {
    String url = create(Map.of());
    String quotes = "\"".repeat(MEBIBYTE);
    send(url, quotes);
    String form = "Action=SendMessage&MessageBody=" + "%22".repeat(MEBIBYTE);
    api.send("POST", 1, "/000000000000/" + nameOf(url), "application/x-www-form-urlencoded", form)
        .ok();

    for (int i = 0; i < 2; i++) {
      assertThat(receive(url, 1).get(0).body().equals(quotes)).isTrue();
    }
    assertThatThrownBy(() -> send(url, quotes + "x"))
        .hasMessageContaining("shorter than 1048576 bytes");
    var entry = SendMessageBatchRequestEntry.builder();
    var entries =
        List.of(entry.id("a").messageBody(quotes).build(), entry.id("b").messageBody("x").build());
    assertThatThrownBy(() -> SQS.sendMessageBatch(to -> to.queueUrl(url).entries(entries)))
        .isInstanceOf(BatchRequestTooLongException.class)
        .hasMessageContaining("You have sent 1048577 bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"aWs.x", "Amazon.x", ".x", "x.", "x..y", "x!"})
  void attribute_withAForbiddenName_isRefused(String name) {
    String url = create(Map.of());
    var value = MessageAttributeValue.builder().dataType("String").stringValue("v").build();

    assertThatThrownBy(() ->
            SQS.sendMessage(
                to -> to.queueUrl(url).messageBody("x").messageAttributes(Map.of(name, value))))
        .hasMessageContaining("attribute '" + name + "'");
  }

  @Test
  void attribute_storedWithANullMember_isReceived() {
    String url = create(Map.of());
    String message =
        "{'MessageBody':'x','MessageAttributes':{'ä':{'DataType':'String','StringValue':'v','BinaryValue':null}}}";
    api.post(1, "/queue/produce/" + nameOf(url), "{\"message\":" + message.replace('\'', '"') + "}")
        .ok();

    assertThat(receive(url, 1).get(0).messageAttributes().get("ä").stringValue()).isEqualTo("v");
  }

  @Test
  void get_hasTheFormInItsUrl() {
    String path = "/000000000000/" + nameOf(create(Map.of()));

    assertThat(api.get(1, path + "?Action=ReceiveMessage").text())
        .contains("<ReceiveMessageResult/>");
    api.get(1, path + "?Action=SendMessage&MessageBody=a%20b").ok();
    assertThat(api.get(1, path + "?Action=ReceiveMessage").text()).contains("<Body>a b</Body>");
    assertThat(api.get(1, path + "?Action=ListQueues").text()).contains("InvalidAction");
    assertThat(api.get(1, "/?Action=GetQueueUrl&QueueName=none").text())
        .contains("for this wsdl version");
    assertThat(api.get(1, path).status()).isEqualTo(404);
  }

  @Test
  void purge_forgetsDeduplicationIds() {
    String url = fifoWith("a1");

    SQS.purgeQueue(of -> of.queueUrl(url));
    SQS.sendMessage(to -> to.queueUrl(url).messageBody("a1").messageGroupId("a"));

    assertThat(receive(url, 1)).hasSize(1);
  }

  @Test
  void traceAsASystemAttribute_changesNoBodyForOtherClients() {
    String url = create(Map.of());
    var trace =
        MessageSystemAttributeValue.builder().dataType("String").stringValue("Root=1").build();
    SQS.sendMessage(to ->
        to.queueUrl(url)
            .messageBody("x")
            .messageSystemAttributesWithStrings(Map.of("AWSTraceHeader", trace)));

    assertThat(api.get(1, "/queue/peek/" + nameOf(url)).text())
        .contains("\"message\":\"x\"", "\"AWS.TraceHeader\":\"Root=1\"");
  }

  @Test
  void traceHeaderOfTheCall_becomesASystemAttribute() {
    String url = create(Map.of());
    SQS.sendMessage(to ->
        to.queueUrl(url)
            .messageBody("x")
            .overrideConfiguration(call -> call.putHeader("X-Amzn-Trace-Id", "Root=1")));

    String path = "/000000000000/" + nameOf(url) + "?Action=ReceiveMessage";
    assertThat(api.get(1, path + "&AttributeName.1=All&MessageAttributeName.1=All").text())
        .contains("<Name>AWSTraceHeader</Name><Value>Root=1</Value>")
        .doesNotContain("MessageAttribute");
  }

  @Test
  void emptyListInAForm_isEmpty() {
    String path = "/000000000000/" + nameOf(create(Map.of()));

    assertThat(api.get(1, path + "?Action=SendMessageBatch&Entries=").text())
        .contains("EmptyBatchRequest");
  }
}
