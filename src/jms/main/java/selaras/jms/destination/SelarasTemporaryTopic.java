package selaras.jms.destination;

import jakarta.jms.JMSException;
import jakarta.jms.TemporaryTopic;

/** A temporary topic. */
public final class SelarasTemporaryTopic extends NamedDestination implements TemporaryTopic {
  private static final long serialVersionUID = 1;

  SelarasTemporaryTopic(String name) {
    super(name);
  }

  @Override
  public String getTopicName() {
    return name;
  }

  @Override
  public void delete() throws JMSException {
    TemporaryDestinations.delete(name);
  }
}
