package selaras.acceptance.sqs;

import java.net.URI;
import java.util.List;
import selaras.testing.Pause;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Uses the AWS SDK for Java. A thread for each queue receives and deletes its messages. */
final class SdkProgram implements Program {
  private static final int WAIT_SECONDS = 5;

  private final SqsClient sqs;
  private final Journal journal;
  private final List<Thread> receivers;
  private volatile boolean isClosing;

  SdkProgram(URI endpoint, List<String> queues, Journal journal) {
    this.sqs = client(endpoint);
    this.journal = journal;
    this.receivers =
        queues.stream().map(queue -> Thread.ofPlatform().start(() -> receive(queue))).toList();
  }

  static SqsClient client(URI endpoint) {
    return SqsClient.builder()
        .endpointOverride(endpoint)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("dummy", "dummy")))
        .build();
  }

  private String url(String queue) {
    return sqs.getQueueUrl(of -> of.queueName(queue)).queueUrl();
  }

  @Override
  public void send(String queue, String sender, String message) {
    String url = url(queue);
    sqs.sendMessage(to -> {
      to.queueUrl(url).messageBody(message);
      if (queue.endsWith(".fifo")) {
        to.messageGroupId(sender).messageDeduplicationId(message.replace(' ', '-'));
      }
    });
  }

  private void receive(String queue) {
    while (!isClosing) {
      try {
        String url = url(queue);
        for (Message message :
            sqs.receiveMessage(from ->
                    from.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(WAIT_SECONDS))
                .messages()) {
          journal.received(queue, message.body());
          sqs.deleteMessage(of -> of.queueUrl(url).receiptHandle(message.receiptHandle()));
        }
      } catch (SdkException e) {
        Pause.millis(100); // then try again, as such programs do
      }
    }
  }

  @Override
  public void close() {
    isClosing = true;
    for (Thread receiver : receivers) {
      try {
        receiver.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    sqs.close();
  }
}
