package selaras.acceptance.sqs;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.listener.SqsHeaders;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.net.URI;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.handler.annotation.Header;

/** Uses Spring Cloud AWS, which takes the endpoint from its configuration. */
final class SpringProgram implements Program {
  /** The application, with a method for each queue. */
  @EnableAutoConfiguration
  static class Application {
    private final Journal journal;

    Application(Journal journal) {
      this.journal = journal;
    }

    @SqsListener("${queue}")
    void receive(String message, @Header(SqsHeaders.SQS_QUEUE_NAME_HEADER) String queue) {
      journal.received(queue, message);
    }

    @SqsListener("${queue}.fifo")
    void receiveInOrder(String message, @Header(SqsHeaders.SQS_QUEUE_NAME_HEADER) String queue) {
      journal.received(queue, message);
    }
  }

  private final ConfigurableApplicationContext context;
  private final SqsTemplate template;

  static {
    // otherwise Spring would configure the log of this JVM, which other tests share
    System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
  }

  SpringProgram(URI endpoint, List<String> queues, Journal journal) {
    context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .initializers(it -> it.getBeanFactory().registerSingleton("journal", journal))
            .run(
                "--queue=" + queues.get(0),
                "--spring.cloud.aws.sqs.endpoint=" + endpoint,
                "--spring.cloud.aws.sqs.listener.poll-timeout=2s", // the end waits for it
                "--spring.cloud.aws.sns.enabled=false",
                "--spring.cloud.aws.region.static=us-east-1",
                "--spring.cloud.aws.credentials.access-key=dummy",
                "--spring.cloud.aws.credentials.secret-key=dummy");
    template = context.getBean(SqsTemplate.class);
  }

  @Override
  public void send(String queue, String sender, String message) {
    template.send(to -> {
      to.queue(queue).payload(message);
      if (queue.endsWith(".fifo")) {
        to.messageGroupId(sender).messageDeduplicationId(message.replace(' ', '-'));
      }
    });
  }

  @Override
  public void close() {
    context.close();
  }
}
