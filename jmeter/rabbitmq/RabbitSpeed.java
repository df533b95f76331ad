import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DeliverCallback;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * Runs {@link MessageLoads} on the quorum queues of RabbitMQ, with its own client and TLS. The
 * argument has the nodes' addresses, of which the client picks one for each connection. The first
 * node leads all queues. Each send waits for its confirm, and each message is acknowledged. Several
 * messages at a time wait for their confirms together. A topic is an exchange of the type fanout,
 * and replies come on a second quorum queue.
 */
final class RabbitSpeed implements MessageLoads.Broker {
  /** As many messages as the provider of Selaras fetches ahead. */
  private static final int PREFETCH = 500;

  /** A backlog is acknowledged in batches, so that each message does not cost a TLS record. */
  private static final int ACK_EVERY = Integer.getInteger("ackEvery", 100);

  private static final String TOPIC = "news";

  private final ConnectionFactory factory = new ConnectionFactory();
  private final List<Channel> channels = new ArrayList<>();
  private final Map<Channel, Long> lastTags = new ConcurrentHashMap<>();
  private final Set<String> declared = new HashSet<>();
  private final List<Address> nodes;

  private RabbitSpeed(List<Address> nodes) {
    this.nodes = nodes;
  }

  public static void main(String[] arguments) throws Exception {
    RabbitSpeed broker = new RabbitSpeed(List.of(Address.parseAddresses(arguments[0])));
    broker.factory.useSslProtocol(SSLContext.getDefault());
    // a handler may still be at work when its load closes the connection
    broker.factory.setExceptionHandler(new ForgivingExceptionHandler());
    CallLoads.serve(Map.of(), MessageLoads.on(broker));
  }

  @Override
  public MessageLoads.Step sender(String text, int atOnce) throws Exception {
    return sending(openFor("speed"), "", "speed", text, atOnce);
  }

  @Override
  public MessageLoads.Step listener(Consumer<String> onText) throws Exception {
    Channel channel = openFor("speed");
    channel.basicQos(PREFETCH);
    DeliverCallback onMessage =
        (consumer, message) -> {
          long tag = message.getEnvelope().getDeliveryTag();
          lastTags.put(channel, tag);
          if (tag % ACK_EVERY == 0) {
            channel.basicAck(tag, ACK_EVERY > 1);
          }
          onText.accept(new String(message.getBody(), UTF_8));
        };
    return () -> channel.basicConsume("speed", false, onMessage, consumer -> {});
  }

  @Override
  public MessageLoads.TextSender textSender(String queue) throws Exception {
    Channel channel = openFor(queue);
    channel.confirmSelect();
    return text -> {
      channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, text.getBytes(UTF_8));
      channel.waitForConfirmsOrDie(MessageLoads.MAX_WAIT_SECONDS * 1000);
    };
  }

  @Override
  public void handle(String queue, boolean isSlow, Consumer<String> handler) throws Exception {
    Channel channel = openFor(queue);
    channel.basicQos(isSlow ? 1 : PREFETCH); // or messages would wait behind a slow handler
    handleEach(channel, queue, handler);
  }

  /** Acknowledges each message after its handler. */
  static void handleEach(Channel channel, String queue, Consumer<String> handler)
      throws IOException {
    channel.basicConsume(
        queue,
        false,
        (tag, message) -> {
          handler.accept(new String(message.getBody(), UTF_8));
          channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
        },
        tag -> {});
  }

  @Override
  public void subscribe(String name, Consumer<String> onText) throws Exception {
    Channel channel = openFor(name);
    channel.exchangeDeclare(TOPIC, "fanout", true);
    channel.queueBind(name, TOPIC, "");
    listen(channel, name, onText);
  }

  @Override
  public MessageLoads.Step publisher() throws Exception {
    return sending(open(), TOPIC, "", MessageLoads.TEXT, 1);
  }

  @Override
  public MessageLoads.Step caller() throws Exception {
    Channel server = openFor("requests");
    Channel caller = openFor("replies");
    MessageLoads.Step reply = sending(server, "", "replies", MessageLoads.TEXT, 1);
    MessageLoads.Step request = sending(caller, "", "requests", MessageLoads.TEXT, 1);
    Semaphore replies = new Semaphore(0);
    listen(server, "requests", text -> unchecked(reply));
    listen(caller, "replies", text -> replies.release());
    return () -> {
      request.run();
      MessageLoads.check(replies.tryAcquire(MessageLoads.MAX_WAIT_SECONDS, TimeUnit.SECONDS));
    };
  }

  private static void unchecked(MessageLoads.Step step) {
    try {
      step.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static MessageLoads.Step sending(
      Channel channel, String exchange, String key, String text, int atOnce) throws IOException {
    channel.confirmSelect();
    return () -> {
      for (int i = 0; i < atOnce; i++) {
        channel.basicPublish(
            exchange, key, MessageProperties.PERSISTENT_BASIC, text.getBytes(UTF_8));
      }
      channel.waitForConfirmsOrDie(MessageLoads.MAX_WAIT_SECONDS * 1000);
    };
  }

  private static void listen(Channel channel, String queue, Consumer<String> onText)
      throws IOException {
    channel.basicQos(PREFETCH);
    channel.basicConsume(
        queue,
        false,
        (tag, message) -> {
          // first, since the load closes the channel once it has seen its last message
          channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
          onText.accept(new String(message.getBody(), UTF_8));
        },
        tag -> {});
  }

  private Channel openFor(String queue) throws IOException, TimeoutException {
    if (declared.add(queue)) {
      try (Connection leader = factory.newConnection(List.of(nodes.getFirst()))) {
        leader
            .createChannel()
            .queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
      }
    }
    return open();
  }

  private Channel open() throws IOException, TimeoutException {
    channels.add(factory.newConnection(nodes).createChannel());
    return channels.getLast();
  }

  @Override
  public void closeSessions() throws IOException {
    for (Channel channel : channels) {
      Long tag = lastTags.remove(channel);
      if (tag != null && tag % ACK_EVERY != 0) {
        channel.basicAck(tag, true);
      }
      channel.getConnection().close();
    }
    channels.clear();
  }
}
