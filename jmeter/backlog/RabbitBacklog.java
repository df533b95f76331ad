import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs {@link DeepBacklog} on the quorum queues of RabbitMQ, with its own client. The argument is
 * the port of a node on this machine. Several messages at a time wait for their confirms together.
 */
record RabbitBacklog(ConnectionFactory factory) implements DeepBacklog.Broker {
  /** As many messages as the provider of Selaras fetches ahead. */
  private static final int PREFETCH = 500;

  public static void main(String[] arguments) {
    var factory = new ConnectionFactory();
    factory.setHost("127.0.0.1");
    factory.setPort(Integer.parseInt(arguments[0]));
    // a handler may still be at work when its connection is closed
    factory.setExceptionHandler(new ForgivingExceptionHandler());
    DeepBacklog.serve(new RabbitBacklog(factory));
  }

  @Override
  public DeepBacklog.Sender sender(String queue, boolean sendsSeveral) throws Exception {
    Channel channel = openFor(queue);
    channel.confirmSelect();
    return new DeepBacklog.Sender() {
      @Override
      public void send(List<String> texts) throws Exception {
        for (String text : texts) {
          channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, text.getBytes(UTF_8));
        }
        channel.waitForConfirmsOrDie(DeepBacklog.WAIT_SECONDS * 1000L);
      }

      @Override
      public void close() throws IOException {
        channel.getConnection().close();
      }
    };
  }

  @Override
  public AutoCloseable listen(String queue, Consumer<String> onText) throws Exception {
    Channel channel = openFor(queue);
    channel.basicQos(PREFETCH);
    channel.basicConsume(
        queue,
        false,
        (tag, message) -> {
          // first, since the load closes the connection once it has seen its last message
          channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
          // the last acknowledgements of the listener before can be lost with its connection
          if (!message.getEnvelope().isRedeliver()) {
            onText.accept(new String(message.getBody(), UTF_8));
          }
        },
        tag -> {});
    return channel.getConnection();
  }

  private Channel openFor(String queue) throws IOException, TimeoutException {
    Channel channel = factory.newConnection().createChannel();
    channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
    return channel;
  }
}
