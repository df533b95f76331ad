package selaras.spring.outbox;

import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.support.JmsUtils;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;
import selaras.client.outage.ExpectedSubscription;
import selaras.client.outage.Outages;

/**
 * Keeps published messages in the outbox until the application's durable JMS listeners have
 * subscribed, which their containers do in the background. One that cannot subscribe is given up a
 * minute after the cluster has become available.
 */
final class DurableListenerHold implements SmartLifecycle {
  private final ApplicationContext context;
  private volatile boolean isRunning;

  DurableListenerHold(ApplicationContext context) {
    this.context = context;
  }

  @Override
  public void start() {
    context
        .getBeanProvider(JmsListenerEndpointRegistry.class)
        .forEach(it -> it.getListenerContainers().forEach(this::holdFor));
    context
        .getBeansOfType(MessageListenerContainer.class, false, false)
        .values()
        .forEach(this::holdFor);
    isRunning = true;
  }

  private void holdFor(MessageListenerContainer any) {
    if (any instanceof DefaultMessageListenerContainer container
        && container.isSubscriptionDurable()
        && container.isAutoStartup()
        && !container.isRunning()) {
      context
          .getBeanProvider(Selaras.class)
          .ifUnique(it -> hold(it, topicOf(container), container.getSubscriptionName()));
    }
  }

  private static void hold(Selaras selaras, String topic, String subscription) {
    // a mocked client has no declarations
    if (topic != null && subscription != null && selaras.declarations() != null) {
      var expected = new ExpectedSubscription(topic, subscription);
      expected.announce();
      selaras
          .declarations()
          .defer((isTopic, name) -> false, () -> requireAvailable(selaras, topic))
          .whenComplete((available, failure) -> expected.expireSoon());
    }
  }

  private static String topicOf(DefaultMessageListenerContainer container) {
    try {
      return container.getDestination() instanceof Topic topic
          ? topic.getTopicName()
          : container.getDestinationName();
    } catch (JMSException e) {
      throw JmsUtils.convertJmsAccessException(e);
    }
  }

  private static void requireAvailable(Selaras selaras, String topic) {
    try {
      selaras.topic(topic).subscriptions();
    } catch (SelarasException e) {
      if (Outages.explain(e)) {
        throw e;
      }
    }
  }

  @Override
  public void stop() {
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  /** The containers exist by then, but have not started. */
  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
