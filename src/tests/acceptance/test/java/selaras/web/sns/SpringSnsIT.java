package selaras.web.sns;

import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.sns.core.SnsTemplate;
import io.awspring.cloud.sqs.annotation.SnsNotificationMessage;
import io.awspring.cloud.sqs.annotation.SnsNotificationSubject;
import io.awspring.cloud.sqs.annotation.SqsListener;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import selaras.testing.cluster.SingleNode;
import software.amazon.awssdk.services.sns.SnsClient;

/** Runs an application of Spring Cloud AWS, which takes the endpoint from its configuration. */
@Tag("release")
final class SpringSnsIT {
  record Order(String item, int count) {}

  @EnableAutoConfiguration
  static class Application {
    final CompletableFuture<Map.Entry<String, Order>> enveloped = new CompletableFuture<>();
    final CompletableFuture<Order> raw = new CompletableFuture<>();

    @SqsListener("${topic}-enveloped")
    void bill(@SnsNotificationSubject String subject, @SnsNotificationMessage Order order) {
      enveloped.complete(Map.entry(subject, order));
    }

    @SqsListener("${topic}-raw")
    void ship(Order order) {
      raw.complete(order);
    }
  }

  static {
    // otherwise Spring would configure the log of this JVM, which other tests share
    System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
  }

  private final String topic = "spring-" + UUID.randomUUID();

  @Test
  void snsTemplate_reachesTheListenersOfTwoQueues() throws Exception {
    try (ConfigurableApplicationContext context = start()) {
      subscribe(context.getBean(SnsClient.class), "-enveloped", false);
      subscribe(context.getBean(SnsClient.class), "-raw", true);
      Order order = new Order("tea", 2);

      context.getBean(SnsTemplate.class).sendNotification(topic, order, "new order");

      Application application = context.getBean(Application.class);
      assertThat(application.enveloped.get(60, TimeUnit.SECONDS))
          .isEqualTo(Map.entry("new order", order));
      assertThat(application.raw.get(60, TimeUnit.SECONDS)).isEqualTo(order);
    }
  }

  private ConfigurableApplicationContext start() {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--topic=" + topic,
            "--spring.cloud.aws.endpoint=http://127.0.0.1:" + SingleNode.httpPort(),
            "--spring.cloud.aws.sqs.listener.poll-timeout=2s", // the end waits for it
            "--spring.cloud.aws.region.static=us-east-1",
            "--spring.cloud.aws.credentials.access-key=dummy",
            "--spring.cloud.aws.credentials.secret-key=dummy");
  }

  private void subscribe(SnsClient sns, String suffix, boolean isRaw) {
    String arn = sns.createTopic(to -> to.name(topic)).topicArn();
    sns.subscribe(to ->
        to.topicArn(arn)
            .protocol("sqs")
            .endpoint("arn:aws:sqs:us-east-1:000000000000:" + topic + suffix)
            .attributes(Map.of("RawMessageDelivery", Boolean.toString(isRaw))));
  }
}
