import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Uses a broker as fast as it allows, with persistent messages of 1 KB. Each line of the input has
 * a load, a number of sessions and a number of seconds, and gets one line with the messages a
 * second and their number. Each session has its own connection.
 *
 * <p>The load is {@code send}, {@code large} (sends 256 KB), {@code transact} (sends 100 at a
 * time), {@code listen} (takes a backlog), {@code topic} (one publisher, and a durable subscriber
 * for each session) or {@code request} (each request waits for its reply). The program ends with an
 * error if a message does not arrive. Lines that start with {@code everyday} are for {@link
 * EverydayLoad}.
 */
final class MessageLoads {
  static final String TEXT = "message ".repeat(128);
  static final long MAX_WAIT_SECONDS = 120;

  private static final int AT_A_TIME = 100;
  private static final int BACKLOG = Integer.getInteger("backlog", 30_000);
  private static final String LARGE_TEXT = TEXT.repeat(256);

  /** Something that a load repeats. */
  interface Step {
    void run() throws Exception;
  }

  /** Sends one message, and returns when the broker has confirmed it. */
  interface TextSender {
    void send(String text) throws Exception;
  }

  /** The sessions of one load. Each step returns when the broker has confirmed it. */
  interface Broker {
    /** Returns a step that sends messages to the queue. */
    Step sender(String text, int atOnce) throws Exception;

    /** Adds a listener to the queue, and returns a step that starts it. */
    Step listener(Consumer<String> onText) throws Exception;

    TextSender textSender(String queue) throws Exception;

    /** Starts a listener that acknowledges each message after its handler has returned. */
    void handle(String queue, boolean isSlow, Consumer<String> handler) throws Exception;

    void subscribe(String name, Consumer<String> onText) throws Exception;

    Step publisher() throws Exception;

    /** Starts a server, and returns a step that sends it a request and waits for the reply. */
    Step caller() throws Exception;

    /** Closes all sessions, after their last messages are acknowledged. */
    void closeSessions() throws Exception;
  }

  private final Broker broker;
  private final String body;
  private final long nanos;
  private final LongAdder arrived = new LongAdder();
  private int counted;

  private MessageLoads(Broker broker, String body, long nanos) {
    this.broker = broker;
    this.body = body;
    this.nanos = nanos;
  }

  static CallLoads.OtherLoads on(Broker broker) {
    EverydayLoad everyday = new EverydayLoad(broker);
    return words ->
        words.get(0).equals("everyday")
            ? everyday.respond(words.get(1), words.subList(2, words.size()))
            : measure(
                broker, words.get(0), Integer.parseInt(words.get(1)), Long.parseLong(words.get(2)));
  }

  private static String measure(Broker broker, String load, int sessions, long seconds)
      throws Exception {
    String body = load.equals("large") ? LARGE_TEXT : TEXT;
    var turn = new MessageLoads(broker, body, TimeUnit.SECONDS.toNanos(seconds));
    try {
      double rate = turn.rate(load, sessions);
      return CallLoads.response(rate, turn.counted);
    } finally {
      broker.closeSessions();
    }
  }

  private double rate(String load, int sessions) throws Exception {
    return switch (load) {
      case "send", "large" -> send(sessions, 1);
      case "transact" -> send(sessions, AT_A_TIME);
      case "listen" -> listen(sessions);
      case "topic" -> publish(sessions);
      case "request" -> request();
      default -> throw new IllegalArgumentException(load);
    };
  }

  private double send(int sessions, int atOnce) throws Exception {
    List<Callable<Integer>> senders = new ArrayList<>();
    for (int i = 0; i < sessions; i++) {
      Step sender = broker.sender(body, atOnce);
      senders.add(() -> repeat(sender) * atOnce);
    }
    long begun = System.nanoTime();
    int sent = CallLoads.sumInParallel(senders);
    double rate = perSecond(sent, begun);
    take(1, sent);
    return rate;
  }

  private double listen(int sessions) throws Exception {
    Step sender = broker.sender(body, AT_A_TIME);
    for (int sent = 0; sent < BACKLOG; sent += AT_A_TIME) {
      sender.run();
    }
    return take(sessions, BACKLOG);
  }

  /** Takes messages from the queue. The time includes the closing, which acknowledges the last. */
  private double take(int sessions, int count) throws Exception {
    broker.closeSessions();
    List<Step> starts = new ArrayList<>();
    for (int i = 0; i < sessions; i++) {
      starts.add(broker.listener(this::count));
    }
    long begun = System.nanoTime();
    for (Step start : starts) {
      start.run();
    }
    await(count);
    broker.closeSessions();
    return perSecond(count, begun);
  }

  private double publish(int subscribers) throws Exception {
    for (int i = 0; i < subscribers; i++) {
      broker.subscribe("reader-" + i, this::count);
    }
    Step publisher = broker.publisher();
    long begun = System.nanoTime();
    int published = repeat(publisher);
    await(published * subscribers);
    return perSecond(published, begun);
  }

  private double request() throws Exception {
    Step caller = broker.caller();
    long begun = System.nanoTime();
    return perSecond(repeat(caller), begun);
  }

  private void count(String text) {
    if (body.equals(text)) {
      arrived.increment();
    }
  }

  /** Repeats a step for the time of the turn, and returns how often it ran. */
  private int repeat(Step step) throws Exception {
    int count = 0;
    for (long end = System.nanoTime() + nanos; System.nanoTime() < end; count++) {
      step.run();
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

  static void check(boolean hasArrived) {
    if (!hasArrived) {
      throw new IllegalStateException("a message has not arrived");
    }
  }

  private double perSecond(int count, long begun) {
    counted = count;
    return count * 1e9 / (System.nanoTime() - begun);
  }
}
