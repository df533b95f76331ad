import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs {@link MessageLoads} on a provider of Jakarta Messaging. Several messages at a time are a
 * transaction, and replies come on a temporary queue.
 */
final class JmsSpeed implements MessageLoads.Broker {
  private final ConnectionFactory factory;
  private final int ackMode;
  private final List<JMSContext> contexts = new ArrayList<>();

  private JmsSpeed(ConnectionFactory factory, int ackMode) {
    this.factory = factory;
    this.ackMode = ackMode;
  }

  static void serve(ConnectionFactory factory, int ackMode, Map<String, CallLoads.Call> calls)
      throws Exception {
    // with a connection that stays open, the provider keeps its threads and its server
    JMSContext lasting = factory.createContext();
    try (lasting) {
      CallLoads.serve(calls, MessageLoads.on(new JmsSpeed(factory, ackMode)));
    }
  }

  @Override
  public MessageLoads.Step sender(String text, int atOnce) {
    JMSContext context = open(atOnce > 1 ? JMSContext.SESSION_TRANSACTED : ackMode);
    Destination queue = context.createQueue("speed");
    return () -> {
      for (int i = 0; i < atOnce; i++) {
        context.createProducer().send(queue, text);
      }
      if (atOnce > 1) {
        context.commit();
      }
    };
  }

  @Override
  public MessageLoads.Step listener(Consumer<String> onText) {
    JMSContext context = open(ackMode);
    context.setAutoStart(false);
    context.createConsumer(context.createQueue("speed")).setMessageListener(reading(onText));
    return context::start;
  }

  @Override
  public MessageLoads.TextSender textSender(String queue) {
    JMSContext context = open(ackMode);
    Destination destination = context.createQueue(queue);
    return text -> context.createProducer().send(destination, text);
  }

  @Override
  public void handle(String queue, boolean isSlow, Consumer<String> handler) {
    JMSContext context = open(ackMode);
    context.createConsumer(context.createQueue(queue)).setMessageListener(reading(handler));
  }

  @Override
  public void subscribe(String name, Consumer<String> onText) {
    JMSContext context = open(ackMode);
    context
        .createSharedDurableConsumer(context.createTopic("news"), name)
        .setMessageListener(reading(onText));
  }

  @Override
  public MessageLoads.Step publisher() {
    JMSContext context = open(ackMode);
    Destination topic = context.createTopic("news");
    return () -> context.createProducer().send(topic, MessageLoads.TEXT);
  }

  @Override
  public MessageLoads.Step caller() {
    JMSContext server = open(ackMode);
    Destination requests = server.createQueue("requests");
    server.createConsumer(requests).setMessageListener(request -> reply(server, request));
    JMSContext caller = open(ackMode);
    Destination replyTo = caller.createTemporaryQueue();
    JMSConsumer replies = caller.createConsumer(replyTo);
    return () -> {
      caller.createProducer().setJMSReplyTo(replyTo).send(requests, MessageLoads.TEXT);
      MessageLoads.check(replies.receive(MessageLoads.MAX_WAIT_SECONDS * 1000) != null);
    };
  }

  private static void reply(JMSContext server, Message request) {
    try {
      server.createProducer().send(request.getJMSReplyTo(), MessageLoads.TEXT);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private static MessageListener reading(Consumer<String> onText) {
    return message -> {
      try {
        onText.accept(message.getBody(String.class));
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  private JMSContext open(int mode) {
    contexts.add(factory.createContext(mode));
    return contexts.getLast();
  }

  @Override
  public void closeSessions() {
    contexts.forEach(JMSContext::close);
    contexts.clear();
  }
}
