package selaras.jms.destination;

import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;

/** A temporary queue. */
public final class SelarasTemporaryQueue extends NamedDestination implements TemporaryQueue {
  private static final long serialVersionUID = 1;

  SelarasTemporaryQueue(String name) {
    super(name);
  }

  @Override
  public String getQueueName() {
    return name;
  }

  @Override
  public void delete() throws JMSException {
    TemporaryDestinations.delete(name);
  }
}
