package selaras.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsClient;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.SendTo;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;

/** Runs applications of Spring's JMS support that define no bean for it, on a real cluster. */
final class SpringJmsIT {
  private static final long BOUND_SECONDS = 60;

  private final String name = "spring-" + UUID.randomUUID();

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  SelarasAutoConfiguration.class,
                  SelarasJmsAutoConfiguration.class,
                  JmsAutoConfiguration.class))
          .withPropertyValues(
              "name=" + name,
              "selaras.nodes=" + TestCluster.shared().addresses(),
              "selaras.token=" + TestCluster.shared().credentials().token(),
              "selaras.authority=" + TestCluster.shared().credentials().authority(),
              "spring.jms.listener.receive-timeout=200ms", // the end of a context waits for it
              "spring.jms.template.receive-timeout=" + BOUND_SECONDS + "s");

  record Order(String article, int count) implements Serializable {}

  static class Desk {
    @JmsListener(destination = "${name}")
    @SendTo("${name}-out")
    String answer(Order order, @Header("customer") String customer) {
      return order.count() + " " + order.article() + " for " + customer;
    }
  }

  @Test
  void listener_answersToTheRequesterOrElseToItsSendTo() {
    application
        .withUserConfiguration(Desk.class)
        .run(context -> {
          Message reply =
              context
                  .getBean(JmsTemplate.class)
                  .sendAndReceive(
                      name,
                      session -> {
                        Message request = session.createObjectMessage(new Order("tea", 2));
                        request.setStringProperty("customer", "Ann");
                        return request;
                      });
          assertThat(reply.getBody(String.class)).isEqualTo("2 tea for Ann");

          JmsClient jms = context.getBean(JmsClient.class);
          jms.destination(name).send(new Order("rice", 1), Map.of("customer", "Bob"));
          assertThat(jms.destination(name + "-out").receive(String.class))
              .hasValue("1 rice for Bob");
        });
  }

  static class Packer {
    @QueueWorker(queue = "${name}")
    void pack(String order) {}
  }

  @Test
  void listenerAndWorker_areNamedAfterTheirApplicationAndMethod() {
    application
        .withPropertyValues("spring.application.name=shop")
        .withUserConfiguration(Desk.class, Packer.class)
        .run(context -> {
          for (String label : List.of("shop:Desk.answer@", "shop:Packer.pack@")) {
            Eventually.holds(label, () -> consumers().contains(label));
          }
        });
  }

  private String consumers() {
    return TestCluster.shared().api().get(1, "/queues/" + name + "/consumers").text();
  }

  static class FailsAfterSending {
    @Autowired JmsTemplate jms;

    @Value("${name}-out")
    String out;

    @JmsListener(destination = "${name}")
    void book(Message message) throws JMSException {
      int delivery = message.getIntProperty("JMSXDeliveryCount");
      jms.convertAndSend(out, "booked at delivery " + delivery);
      if (delivery == 1) {
        throw new IllegalStateException("fails on purpose");
      }
    }
  }

  @Test
  void listenerThatFails_sendsNothingAndGetsItsMessageAgain() {
    application
        .withUserConfiguration(FailsAfterSending.class)
        .run(context -> {
          JmsTemplate jms = context.getBean(JmsTemplate.class);
          jms.convertAndSend(name, "order");
          assertThat(jms.receiveAndConvert(name + "-out")).isEqualTo("booked at delivery 2");
        });
  }

  static class Subscriber {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @JmsListener(id = "news", destination = "${name}", subscription = "news", selector = "wanted")
    void read(String news) {
      received.add(news);
    }
  }

  @Test
  void durableListener_getsWhatWasPublishedWhileItsApplicationWasDown() {
    ApplicationContextRunner publisher =
        application.withPropertyValues("spring.jms.pub-sub-domain=true");
    ApplicationContextRunner subscriber =
        publisher
            .withUserConfiguration(Subscriber.class)
            .withPropertyValues(
                "spring.jms.subscription-durable=true", "spring.jms.client-id=" + name);
    subscriber.run(context -> {
      var container =
          (DefaultMessageListenerContainer)
              context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("news");
      Eventually.holds("the subscription exists", container::isRegisteredWithDestination);
    });
    publisher.run(context -> {
      var topic = context.getBean(JmsClient.class).destination(name);
      topic.send("gossip", Map.of("wanted", false));
      topic.send("weather", Map.of("wanted", true));
    });
    subscriber.run(context ->
        assertThat(context.getBean(Subscriber.class).received.poll(BOUND_SECONDS, SECONDS))
            .isEqualTo("weather"));
  }

  static class SlowListener {
    final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch closing = new CountDownLatch(1);

    @EventListener(ContextClosedEvent.class)
    void onClose() {
      closing.countDown();
    }

    @JmsListener(destination = "${name}")
    @SendTo("${name}-out")
    String work(String job) throws InterruptedException {
      begun.countDown();
      return closing.await(BOUND_SECONDS, SECONDS) ? job + " done" : "the context was not closed";
    }
  }

  @Test
  void shutdown_letsARunningListenerCommit() {
    application
        .withUserConfiguration(SlowListener.class)
        .run(context -> {
          context.getBean(JmsTemplate.class).convertAndSend(name, "job");
          assertThat(context.getBean(SlowListener.class).begun.await(BOUND_SECONDS, SECONDS))
              .isTrue();
        });
    application.run(context ->
        assertThat(context.getBean(JmsTemplate.class).receiveAndConvert(name + "-out"))
            .isEqualTo("job done"));
  }
}
