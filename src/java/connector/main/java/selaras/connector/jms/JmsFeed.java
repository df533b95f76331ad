package selaras.connector.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.RetryableUnavailableException;
import java.util.function.Supplier;
import selaras.client.Selaras;
import selaras.client.exceptions.UnavailableException;
import selaras.client.outage.ExpectedSubscription;
import selaras.connector.BeanMethod;
import selaras.connector.Feed;
import selaras.jms.destination.ConsumedQueue;
import selaras.jms.destination.Destinations;
import selaras.jms.destination.Subscriptions;
import selaras.jms.message.MessageCodec;

/**
 * The queue of a bean, or its subscription of a topic.
 *
 * @param clientId null if there is none
 * @param bean a name of the bean that is the same on all servers
 */
record JmsFeed(
    JmsSettings settings, Destination destination, String clientId, String bean, MessageCodec codec)
    implements Feed {

  @Override
  public Open open(Supplier<Selaras> client, Runnable onLoss) throws ResourceException {
    BeanMethod method = new ListenerMethod(destination, codec);
    try {
      if (destination instanceof Topic topic) {
        Subscriptions subscriptions = new Subscriptions(client.get(), why -> onLoss.run());
        return new Open(subscribe(subscriptions, topic).name(), null, method, subscriptions::close);
      }
      String queue = Destinations.toNative(destination).name();
      return new Open(queue, settings.selector(), method, () -> {});
    } catch (JMSException e) {
      String text = bean + " cannot consume " + destination + ": " + e.getMessage();
      throw isOutage(e.getCause())
          ? new RetryableUnavailableException(text, e)
          : new ResourceException(text, e);
    }
  }

  private static boolean isOutage(Throwable cause) {
    return cause instanceof UnavailableException;
  }

  private ConsumedQueue subscribe(Subscriptions subscriptions, Topic topic) throws JMSException {
    if (!settings.isShared()) {
      return subscriptions.open(topic, settings.selector(), false);
    }
    if (clientId != null) {
      subscriptions.setSharedClientId(clientId);
    }
    String name = settings.subscription() == null ? bean : settings.subscription();
    return settings.isDurable()
        ? openDurable(subscriptions, topic, name)
        : subscriptions.openShared(topic, name, settings.selector());
  }

  /** The bean keeps trying during an outage, and each attempt holds back the outboxes a while. */
  private ConsumedQueue openDurable(Subscriptions subscriptions, Topic topic, String name)
      throws JMSException {
    var expected = new ExpectedSubscription(Destinations.toNative(topic).name(), name);
    expected.announce();
    try {
      return subscriptions.openSharedDurable(topic, name, settings.selector());
    } catch (JMSException e) {
      if (!isOutage(e.getCause())) {
        expected.end();
      }
      throw e;
    } finally {
      expected.expireSoon();
    }
  }
}
