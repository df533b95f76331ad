package selaras.container.bank;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** Sends apart from the transaction or the connection of its caller. */
@ApplicationScoped
public class Apart {
  @Inject private JMSContext jms;

  @Resource(lookup = "java:app/jms/small", shareable = false)
  private ConnectionFactory unshareable;

  @Transactional(TxType.REQUIRES_NEW)
  public void inNewTransaction(String queue, String text) {
    jms.createProducer().send(jms.createQueue(queue), text);
  }

  @Transactional(TxType.NOT_SUPPORTED)
  public void withoutTransaction(String queue, String text) {
    jms.createProducer().send(jms.createQueue(queue), text);
  }

  public void sendUnshared(String queue, int count) {
    try (JMSContext own = unshareable.createContext()) {
      for (int i = 0; i < count; i++) {
        own.createProducer().send(own.createQueue(queue), "" + i);
      }
    }
  }
}
