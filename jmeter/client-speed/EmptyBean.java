import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import selaras.connector.QueueListener;
import selaras.connector.QueueMessage;

/** A message-driven bean that does nothing: what the delivery of a message costs. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "queue", propertyValue = "bulk"))
public class EmptyBean implements QueueListener {
  @Override
  public void onMessage(QueueMessage message) {}
}
