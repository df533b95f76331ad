package selaras.spring;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.SubscriptionNameProvider;
import org.springframework.jms.listener.adapter.AbstractAdaptableMessageListener;
import selaras.client.Selaras;
import selaras.client.handler.ConsumerLabel;
import selaras.jms.SelarasConnectionFactory;
import selaras.jms.destination.Destinations;
import selaras.jms.session.PolledListener;

/**
 * Puts a {@link PolledListener} around each {@code @JmsListener} method. It runs in the first
 * lifecycle phase, when the containers exist but have not started. So it also stops last, and
 * interrupts the methods that would otherwise outlive their beans and block the shutdown.
 */
final class JmsListenerSupervision implements SmartLifecycle {
  private final ConfigurableApplicationContext context;
  private final List<PolledListener> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean isRunning;

  private record Supervised(SessionAwareMessageListener<Message> target, PolledListener supervisor)
      implements SessionAwareMessageListener<Message> {
    @Override
    public void onMessage(Message message, Session session) throws JMSException {
      supervisor.call(message, () -> target.onMessage(message, session));
    }
  }

  JmsListenerSupervision(ConfigurableApplicationContext context) {
    this.context = context;
  }

  @Override
  public void start() {
    context
        .getBeanProvider(JmsListenerEndpointRegistry.class)
        .forEach(it -> it.getListenerContainers().forEach(this::supervise));
    isRunning = true;
  }

  private void supervise(MessageListenerContainer container) {
    if (container instanceof DefaultMessageListenerContainer polling
        && polling.getMessageListener() instanceof AbstractAdaptableMessageListener method) {
      PolledListener listener = new PolledListener(polling::getMaxConcurrentConsumers);
      listeners.add(listener);
      polling.setMessageListener(new Supervised(method, listener));
      keepLastMessage(polling);
      label(polling, method);
    }
  }

  /** Spring derives the default name of a subscription from the method's class and name. */
  private void label(DefaultMessageListenerContainer container, Object listener) {
    String name = container.getDestinationName();
    if (name != null && listener instanceof SubscriptionNameProvider method) {
      var label =
          new ConsumerLabel(
              context.getEnvironment().getProperty("spring.application.name", ""),
              method.getSubscriptionName().replaceFirst(".*[.$](?=[^.]+\\.[^.]+$)", ""));
      String destination =
          (container.isPubSubDomain() ? Destinations.topic(name) : Destinations.queue(name))
              .toString();
      context
          .getBeanProvider(Selaras.class)
          .ifUnique(it -> it.messaging().labelListener(destination, label));
    }
  }

  /**
   * Rejecting a message that was received just before a stop would use up an attempt. A container
   * with a shared connection stops that too, so it receives no later ones.
   */
  private static void keepLastMessage(DefaultMessageListenerContainer container) {
    if (container.getConnectionFactory() instanceof SelarasConnectionFactory
        && container.getCacheLevel() >= DefaultMessageListenerContainer.CACHE_CONNECTION) {
      container.setAcceptMessagesWhileStopping(true);
    }
  }

  @Override
  public void stop() {
    isRunning = false;
    if (context.isClosed()) {
      context
          .getBeanProvider(SelarasProperties.class)
          .ifAvailable(it -> PolledListener.stopAll(listeners, it.workers().stopTimeout()));
    }
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
