package selaras.spring;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.adapter.AbstractAdaptableMessageListener;
import selaras.jms.session.PolledListener;

/**
 * Puts a {@link PolledListener} around each {@code @JmsListener} method. It runs in the first
 * lifecycle phase, when the containers exist but have not started.
 */
final class JmsListenerSupervision implements SmartLifecycle {
  private final ObjectProvider<JmsListenerEndpointRegistry> registries;
  private volatile boolean isRunning;

  private record Supervised(SessionAwareMessageListener<Message> target, PolledListener supervisor)
      implements SessionAwareMessageListener<Message> {
    @Override
    public void onMessage(Message message, Session session) throws JMSException {
      supervisor.call(message, () -> target.onMessage(message, session));
    }
  }

  JmsListenerSupervision(ObjectProvider<JmsListenerEndpointRegistry> registries) {
    this.registries = registries;
  }

  @Override
  public void start() {
    registries.forEach(it -> it.getListenerContainers().forEach(JmsListenerSupervision::supervise));
    isRunning = true;
  }

  private static void supervise(MessageListenerContainer container) {
    if (container instanceof DefaultMessageListenerContainer polling
        && polling.getMessageListener() instanceof AbstractAdaptableMessageListener method) {
      polling.setMessageListener(
          new Supervised(method, new PolledListener(polling::getMaxConcurrentConsumers)));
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

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
