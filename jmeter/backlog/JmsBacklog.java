import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.List;
import java.util.function.Consumer;
import selaras.jms.SelarasConnectionFactory;

/**
 * Runs {@link DeepBacklog} on Selaras, by Jakarta Messaging. The argument has the addresses of the
 * nodes. Several messages at a time are a transaction.
 */
record JmsBacklog(ConnectionFactory factory) implements DeepBacklog.Broker {
  public static void main(String[] arguments) {
    var factory = new SelarasConnectionFactory(arguments[0]);
    // Without an open connection, each phase would get a new client, which picks a random node.
    // The measurement would then usually run on a node that the warm-up has not reached.
    JMSContext keepsClient = factory.createContext();
    try (keepsClient) {
      DeepBacklog.serve(new JmsBacklog(factory));
    }
  }

  @Override
  public DeepBacklog.Sender sender(String name, boolean sendsSeveral) {
    JMSContext context =
        factory.createContext(
            sendsSeveral ? JMSContext.SESSION_TRANSACTED : JMSContext.AUTO_ACKNOWLEDGE);
    Queue queue = context.createQueue(name);
    return new DeepBacklog.Sender() {
      @Override
      public void send(List<String> texts) {
        texts.forEach(text -> context.createProducer().send(queue, text));
        if (sendsSeveral) {
          context.commit();
        }
      }

      @Override
      public void close() {
        context.close();
      }
    };
  }

  @Override
  public AutoCloseable listen(String name, Consumer<String> onText) {
    JMSContext context = factory.createContext();
    context
        .createConsumer(context.createQueue(name))
        .setMessageListener(message -> onText.accept(textOf(message)));
    return context;
  }

  private static String textOf(Message message) {
    try {
      return message.getBody(String.class);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
