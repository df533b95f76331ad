import jakarta.jms.JMSContext;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/**
 * Runs {@link JmsSpeed} on Artemis, with its own client. The argument is the broker's URL. Messages
 * are acknowledged in batches, as Selaras does by default and Artemis recommends.
 */
final class ArtemisSpeed {
  /** Artemis counts a batch in bytes, and takes two for a character. */
  private static final int ACK_BYTES =
      Integer.getInteger("ackEvery", 100) * MessageLoads.TEXT.length() * 2;

  private ArtemisSpeed() {}

  public static void main(String[] arguments) throws Exception {
    try (var factory = new ActiveMQConnectionFactory(arguments[0])) {
      factory.setDupsOKBatchSize(ACK_BYTES);
      factory.setCacheDestinations(true);
      factory.setUseTopologyForLoadBalancing(false); // which has the brokers' own TLS settings
      JmsSpeed.serve(factory, JMSContext.DUPS_OK_ACKNOWLEDGE, Map.of());
    }
  }
}
