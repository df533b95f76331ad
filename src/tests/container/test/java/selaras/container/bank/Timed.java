package selaras.container.bank;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.connector.pace.DeliveryHoldException;

/**
 * A bean that declares the pace of its queue, and a schedule that sends to it. It holds the queue
 * at its first message.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(propertyName = "destination", propertyValue = "timed"),
      @ActivationConfigProperty(propertyName = "pace", propertyValue = "rate=7/s"),
      @ActivationConfigProperty(propertyName = "schedule", propertyValue = "0 0 29 2 *"),
      @ActivationConfigProperty(propertyName = "scheduleMessage", propertyValue = "\"tick\"")
    })
public class Timed implements MessageListener {
  private static final AtomicBoolean HAS_HELD = new AtomicBoolean();

  @Inject private JMSContext jms;

  @Override
  public void onMessage(Message message) {
    jms.createProducer().send(jms.createQueue("ticks"), message);
    if (!HAS_HELD.getAndSet(true)) {
      throw DeliveryHoldException.ofQueue(Duration.ofHours(1));
    }
  }
}
