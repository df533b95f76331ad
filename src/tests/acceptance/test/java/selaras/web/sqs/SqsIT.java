package selaras.web.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.QueueNameExistsException;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/**
 * Calls a node with the AWS SDK for Java, which itself checks the checksums of all messages that it
 * sends and receives.
 */
final class SqsIT {
  private static final SqsClient SQS = SqsClients.at(TestCluster.shared().httpPort(1));

  private final Api api = TestCluster.shared().api();
  private final String name = "sqs-" + UUID.randomUUID();

  @AfterAll
  static void close() {
    SQS.close();
  }

  private String create(Map<QueueAttributeName, String> attributes) {
    return SQS.createQueue(to -> to.queueName(name).attributes(attributes)).queueUrl();
  }

  private static List<Message> receive(String url) {
    return SQS.receiveMessage(from ->
            from.queueUrl(url)
                .maxNumberOfMessages(10)
                .messageAttributeNames("All")
                .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
        .messages();
  }

  @Test
  void queue_isCreatedFoundChangedAndDeleted() {
    String url = create(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "7"));

    assertThat(url)
        .isEqualTo("http://127.0.0.1:%d/000000000000/%s", TestCluster.shared().httpPort(1), name);
    assertThat(create(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "7"))).isEqualTo(url);
    assertThatThrownBy(() -> create(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "8")))
        .isInstanceOf(QueueNameExistsException.class);
    SQS.setQueueAttributes(
        on -> on.queueUrl(url).attributes(Map.of(QueueAttributeName.DELAY_SECONDS, "1")));
    SQS.tagQueue(on -> on.queueUrl(url).tags(Map.of("team", "a b=c")));
    assertThat(
            SQS.getQueueAttributes(of -> of.queueUrl(url).attributeNames(QueueAttributeName.ALL))
                .attributes())
        .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "7")
        .containsEntry(QueueAttributeName.DELAY_SECONDS, "1")
        .containsEntry(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES, "0");
    assertThat(SQS.listQueueTags(of -> of.queueUrl(url)).tags()).containsEntry("team", "a b=c");
    assertThat(SQS.listQueues(of -> of.queueNamePrefix(name)).queueUrls()).containsExactly(url);
    assertThat(api.get(1, "/queue/" + name).ok().number("visibility_ms")).isEqualTo(7_000);

    SQS.deleteQueue(of -> of.queueUrl(url));
    assertThatThrownBy(() -> SQS.getQueueUrl(of -> of.queueName(name)))
        .isInstanceOf(QueueDoesNotExistException.class);
    assertThatThrownBy(() -> SQS.sendMessage(to -> to.queueUrl(url).messageBody("x")))
        .isInstanceOf(QueueDoesNotExistException.class);
  }

  @Test
  void message_withAttributes_comesBackWhole_untilItIsDeleted() {
    String url = create(Map.of());
    Map<String, MessageAttributeValue> attributes =
        Map.of(
            "n", MessageAttributeValue.builder().dataType("Number").stringValue("5").build(),
            "b",
                MessageAttributeValue.builder()
                    .dataType("Binary")
                    .binaryValue(SdkBytes.fromByteArray(new byte[] {0, -1}))
                    .build());
    String id =
        SQS.sendMessage(
                to -> to.queueUrl(url).messageBody("é <\"&> \n").messageAttributes(attributes))
            .messageId();

    Message first = receive(url).get(0);
    assertThat(first.body()).isEqualTo("é <\"&> \n");
    assertThat(first.messageId()).isEqualTo(id);
    assertThat(first.messageAttributes()).isEqualTo(attributes);
    assertThat(first.attributes())
        .containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1");
    assertThat(receive(url)).isEmpty();

    SQS.changeMessageVisibility(
        of -> of.queueUrl(url).receiptHandle(first.receiptHandle()).visibilityTimeout(0));
    Message again = receive(url).get(0);
    assertThat(again.attributes())
        .containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "2")
        .containsEntry(
            MessageSystemAttributeName.APPROXIMATE_FIRST_RECEIVE_TIMESTAMP,
            first.attributes().get(MessageSystemAttributeName.APPROXIMATE_FIRST_RECEIVE_TIMESTAMP));
    SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle(again.receiptHandle()));
    SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle(again.receiptHandle()));
    assertThatThrownBy(() -> SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle("junk")))
        .isInstanceOf(ReceiptHandleIsInvalidException.class);
    assertThat(api.get(1, "/queue/stats/" + name).ok().number("acknowledged")).isEqualTo(1);
  }

  @Test
  void batch_eachEntryHasItsResult() {
    String url = create(Map.of(QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "1024"));
    var result =
        SQS.sendMessageBatch(to ->
            to.queueUrl(url)
                .entries(
                    IntStream.range(0, 10)
                        .mapToObj(i -> entry(i, i == 4 ? "x".repeat(1_025) : "m" + i))
                        .toList()));
    assertThat(result.successful()).hasSize(9);
    assertThat(result.failed()).singleElement().matches(entry -> entry.id().equals("4"));
    assertThat(receive(url)).extracting(Message::body).hasSize(9).startsWith("m0", "m1");
  }

  private static SendMessageBatchRequestEntry entry(int id, String body) {
    return SendMessageBatchRequestEntry.builder().id("" + id).messageBody(body).build();
  }

  @Test
  void deduplicationId_countsInTheQueueOrInItsGroup() {
    assertThat(sendTwice(Map.of())).containsExactly("a");
    assertThat(sendTwice(Map.of(QueueAttributeName.DEDUPLICATION_SCOPE, "messageGroup")))
        .containsExactly("a", "b");
  }

  /** Sends two messages with the same deduplication id in different groups. */
  private static List<String> sendTwice(Map<QueueAttributeName, String> more) {
    Map<QueueAttributeName, String> attributes = new HashMap<>(more);
    attributes.put(QueueAttributeName.FIFO_QUEUE, "true");
    String fifo = "sqs-" + UUID.randomUUID() + ".fifo";
    String url = SQS.createQueue(to -> to.queueName(fifo).attributes(attributes)).queueUrl();
    for (String group : List.of("a", "b")) {
      SQS.sendMessage(to ->
          to.queueUrl(url).messageBody(group).messageGroupId(group).messageDeduplicationId("once"));
    }
    return receive(url).stream().map(Message::body).toList();
  }

  @Test
  void nativeAndSqsClients_readTheMessagesOfEachOther() {
    String url = create(Map.of());
    api.post(1, "/queue/produce/" + name, "{\"message\":{\"to\":\"ann\"}}").ok();
    api.post(1, "/queue/produce/" + name, "{\"message\":\"text\"}").ok();
    assertThat(receive(url)).extracting(Message::body).containsExactly("{\"to\":\"ann\"}", "text");

    SQS.sendMessage(to -> to.queueUrl(url).messageBody("hello"));
    Answer received = api.get(1, "/queue/consume/" + name).ok();
    assertThat(received.string("message")).isEqualTo("hello");
    SQS.deleteMessage(of -> of.queueUrl(url).receiptHandle(received.string("receipt")));
    assertThat(api.get(1, "/queue/stats/" + name).ok().number("acknowledged")).isEqualTo(1);
  }
}
