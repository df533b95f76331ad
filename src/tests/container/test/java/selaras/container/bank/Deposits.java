package selaras.container.bank;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;

/** Books a deposit and replies, in one transaction, which it rolls back at the first delivery. */
@JMSDestinationDefinition(
    name = "java:app/jms/deposits",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "deposits")
@JMSConnectionFactoryDefinition(name = "java:app/jms/outside", transactional = false)
@JMSConnectionFactoryDefinition(name = "java:app/jms/small", maxPoolSize = 8)
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/classic",
    interfaceName = "jakarta.jms.QueueConnectionFactory",
    clientId = "bank")
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:app/jms/deposits"),
      @ActivationConfigProperty(propertyName = "maxDeliveries", propertyValue = "2")
    })
public class Deposits implements MessageListener {
  @Inject private Accounts accounts;
  @Inject private JMSContext jms;
  @Resource private MessageDrivenContext context;

  @Override
  public void onMessage(Message message) {
    try {
      Deposit deposit = message.getBody(Deposit.class);
      if (deposit.amount() < 0) {
        throw new IllegalArgumentException("a negative deposit");
      }
      accounts.deposit(deposit.account(), deposit.amount());
      int delivery = message.getIntProperty("JMSXDeliveryCount");
      jms.createProducer()
          .send(message.getJMSReplyTo(), deposit.amount() + " at delivery " + delivery);
      if (delivery == 1) {
        context.setRollbackOnly();
      }
    } catch (JMSException | SQLException e) {
      throw new EJBException(e);
    }
  }
}
