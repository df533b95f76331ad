package selaras.container.bank;

import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean that was written for GlassFish, whose queue has only a JNDI name. */
@JMSDestinationDefinition(
    name = "java:app/jms/mapped",
    interfaceName = "jakarta.jms.Queue",
    resourceAdapter = "jmsra")
@MessageDriven(mappedName = "java:app/jms/mapped")
public class Mapped implements MessageListener {
  @Inject private JMSContext jms;

  @Override
  public void onMessage(Message message) {
    jms.createProducer().send(jms.createQueue("forwarded"), message);
  }
}
