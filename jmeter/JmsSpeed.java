import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/**
 * Uses a provider of Jakarta Messaging as fast as it allows, with persistent messages of 1 KB. The
 * arguments are the class of its connection factory and the address that its constructor takes.
 * Each line of the input has a load, a number of sessions and a number of seconds, and gets one
 * line with the messages a second. Each session has its own connection.
 *
 * <p>The load is {@code send}, {@code transact} (sends in transactions of 100), {@code listen}
 * (takes a backlog), {@code topic} (one publisher, and a durable subscriber for each session) or
 * {@code request} (each request waits for its reply on a temporary queue). The program ends with an
 * error if a message does not arrive.
 */
final class JmsSpeed implements AutoCloseable {
  private static final String TEXT = "message ".repeat(128);
  private static final int IN_TRANSACTION = 100;
  private static final int BACKLOG = 30_000;
  private static final long MAX_WAIT_SECONDS = 120;

  private final ConnectionFactory factory;
  private final long nanos;
  private final List<JMSContext> contexts = new ArrayList<>();
  private final LongAdder arrived = new LongAdder();

  private JmsSpeed(ConnectionFactory factory, long nanos) {
    this.factory = factory;
    this.nanos = nanos;
  }

  public static void main(String[] arguments) throws Exception {
    var factory =
        (ConnectionFactory)
            Class.forName(arguments[0]).getConstructor(String.class).newInstance(arguments[1]);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    // with a connection that stays open, the provider keeps its threads and its server
    JMSContext lasting = factory.createContext();
    try (lasting) {
      for (String line; (line = input.readLine()) != null; ) {
        String[] words = line.split(" ");
        long nanos = TimeUnit.SECONDS.toNanos(Long.parseLong(words[2]));
        try (JmsSpeed turn = new JmsSpeed(factory, nanos)) {
          System.out.printf("%.0f%n", turn.rate(words[0], Integer.parseInt(words[1])));
        }
      }
    }
  }

  private double rate(String load, int sessions) throws Exception {
    return switch (load) {
      case "send" -> send(sessions, 1);
      case "transact" -> send(sessions, IN_TRANSACTION);
      case "listen" -> listen(sessions);
      case "topic" -> publish(sessions);
      case "request" -> request();
      default -> throw new IllegalArgumentException(load);
    };
  }

  private double send(int sessions, int atOnce) throws Exception {
    List<Callable<Integer>> senders = new ArrayList<>();
    for (int i = 0; i < sessions; i++) {
      IntSupplier sender = sender(atOnce);
      senders.add(() -> repeat(sender));
    }
    int sent = 0;
    long begun = System.nanoTime();
    try (ExecutorService threads = Executors.newFixedThreadPool(sessions)) {
      for (Future<Integer> count : threads.invokeAll(senders)) {
        sent += count.get();
      }
    }
    double rate = perSecond(sent, begun);
    take(1, sent);
    return rate;
  }

  private IntSupplier sender(int atOnce) {
    JMSContext context =
        open(atOnce > 1 ? JMSContext.SESSION_TRANSACTED : JMSContext.AUTO_ACKNOWLEDGE);
    Destination queue = context.createQueue("speed");
    return () -> {
      for (int i = 0; i < atOnce; i++) {
        context.createProducer().send(queue, TEXT);
      }
      if (atOnce > 1) {
        context.commit();
      }
      return atOnce;
    };
  }

  private double listen(int sessions) throws InterruptedException {
    IntSupplier sender = sender(IN_TRANSACTION);
    int sent = 0;
    while (sent < BACKLOG) {
      sent += sender.getAsInt();
    }
    return take(sessions, sent);
  }

  /** Takes messages from the queue. The time includes the closing, which acknowledges the last. */
  private double take(int sessions, int count) throws InterruptedException {
    close();
    for (int i = 0; i < sessions; i++) {
      JMSContext context = open(JMSContext.AUTO_ACKNOWLEDGE);
      context.setAutoStart(false);
      context.createConsumer(context.createQueue("speed")).setMessageListener(counter());
    }
    long begun = System.nanoTime();
    contexts.forEach(JMSContext::start);
    await(count);
    close();
    return perSecond(count, begun);
  }

  private double publish(int subscribers) throws InterruptedException {
    for (int i = 0; i < subscribers; i++) {
      JMSContext context = open(JMSContext.AUTO_ACKNOWLEDGE);
      context
          .createSharedDurableConsumer(context.createTopic("news"), "reader-" + i)
          .setMessageListener(counter());
    }
    JMSContext publisher = open(JMSContext.AUTO_ACKNOWLEDGE);
    Destination topic = publisher.createTopic("news");
    long begun = System.nanoTime();
    int published =
        repeat(
            () -> {
              publisher.createProducer().send(topic, TEXT);
              return 1;
            });
    await(published * subscribers);
    return perSecond(published, begun);
  }

  private double request() {
    JMSContext server = open(JMSContext.AUTO_ACKNOWLEDGE);
    Destination requests = server.createQueue("requests");
    server.createConsumer(requests).setMessageListener(request -> reply(server, request));
    JMSContext caller = open(JMSContext.AUTO_ACKNOWLEDGE);
    Destination replyTo = caller.createTemporaryQueue();
    JMSConsumer replies = caller.createConsumer(replyTo);
    long begun = System.nanoTime();
    int answered =
        repeat(
            () -> {
              caller.createProducer().setJMSReplyTo(replyTo).send(requests, TEXT);
              check(replies.receive(MAX_WAIT_SECONDS * 1000) != null);
              return 1;
            });
    return perSecond(answered, begun);
  }

  private static void reply(JMSContext server, Message request) {
    try {
      server.createProducer().send(request.getJMSReplyTo(), TEXT);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private MessageListener counter() {
    return message -> {
      try {
        if (TEXT.equals(message.getBody(String.class))) {
          arrived.increment();
        }
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  /** Repeats a step for the time of the turn, and returns the sum of its messages. */
  private int repeat(IntSupplier step) {
    int count = 0;
    for (long end = System.nanoTime() + nanos; System.nanoTime() < end; ) {
      count += step.getAsInt();
    }
    return count;
  }

  private void await(int messages) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
    while (arrived.sum() < messages) { // polls, so that a listener need not wake a thread
      check(System.nanoTime() < end);
      Thread.sleep(2);
    }
  }

  private static void check(boolean hasArrived) {
    if (!hasArrived) {
      throw new IllegalStateException("a message has not arrived");
    }
  }

  private static double perSecond(int count, long begun) {
    return count * 1e9 / (System.nanoTime() - begun);
  }

  private JMSContext open(int mode) {
    contexts.add(factory.createContext(mode));
    return contexts.getLast();
  }

  @Override
  public void close() {
    contexts.forEach(JMSContext::close);
    contexts.clear();
  }
}
