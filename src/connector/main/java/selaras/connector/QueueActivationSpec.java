package selaras.connector;

import jakarta.resource.spi.Activation;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/** The activation properties of a {@link QueueListener} or a {@link TypedQueueListener}. */
@Activation(messageListeners = {QueueListener.class, TypedQueueListener.class})
public final class QueueActivationSpec extends BeanProperties {
  private String queue;

  @Override
  public void validate() throws InvalidPropertyException {
    ActivationSettings.of(this);
    super.validate();
  }

  @Override
  protected Feed feed(MessageEndpointFactory factory) throws InvalidPropertyException {
    Feed.Open open =
        new Feed.Open(Property.queue("queue", queue), null, BeanMethod.of(factory), () -> {});
    return (client, onLoss) -> open;
  }

  public String getQueue() {
    return queue;
  }

  /** Sets the name of the queue to consume; required. */
  public void setQueue(String value) {
    queue = value;
  }
}
