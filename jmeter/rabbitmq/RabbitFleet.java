import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ListAddressResolver;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * An instance of a {@link FleetLoad} on quorum queues, with one connection, publisher confirms and
 * a prefetch of one. The argument has the nodes' addresses, which are tried in their order, so the
 * first node leads all queues and serves all instances while it runs.
 */
final class RabbitFleet implements FleetLoad.Instance {
  /** The default of five seconds would dominate the time after a killed node. */
  private static final int RECONNECT_MILLIS = 500;

  private static final int CONFIRM_MILLIS = 10_000;
  private static final Set<String> DECLARED = new HashSet<>();

  private final Connection connection;
  private final Queue<Channel> idleSenders = new ConcurrentLinkedQueue<>();

  private RabbitFleet(Connection connection) {
    this.connection = connection;
  }

  public static void main(String[] arguments) throws Exception {
    var factory = new ConnectionFactory();
    factory.useSslProtocol(SSLContext.getDefault());
    factory.setExceptionHandler(new ForgivingExceptionHandler());
    factory.setNetworkRecoveryInterval(RECONNECT_MILLIS);
    var inOrder =
        new ListAddressResolver(List.of(Address.parseAddresses(arguments[0]))) {
          @Override
          public List<Address> maybeShuffle(List<Address> nodes) {
            return nodes;
          }
        };
    FleetLoad.serve(() -> new RabbitFleet(factory.newConnection(inOrder)));
  }

  @Override
  public void send(String queue, String text) throws Exception {
    Channel channel = idleSenders.poll();
    if (channel == null) {
      channel = connection.createChannel();
      channel.confirmSelect();
    }
    channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, text.getBytes(UTF_8));
    channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
    idleSenders.add(channel);
  }

  @Override
  public void listen(String queue, Consumer<String> handler) throws IOException {
    Channel channel = connection.createChannel();
    // RabbitMQ can refuse a consumer while another connection is still creating the queue
    synchronized (DECLARED) {
      if (DECLARED.add(queue)) {
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
      }
    }
    channel.basicQos(1);
    RabbitSpeed.handleEach(channel, queue, handler);
  }

  @Override
  public void close() {
    connection.abort(CONFIRM_MILLIS);
  }
}
