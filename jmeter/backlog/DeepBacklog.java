import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills and drains the queues of a broker for backlog.sh, with one sender and one listener, and
 * ends with an error if a message is out of order. Meanwhile it sends a small message to another
 * queue every 10 ms. Each line of the input gets one line of figures:
 *
 * <ul>
 *   <li>{@code fill COUNT SECONDS} and {@code drain SECONDS} use the deep queue. The figures are
 *       the messages a second, the p99 of the other queue in ms, and the number of messages.
 *   <li>{@code short SECONDS} fills and drains a short queue again and again. It gives those
 *       figures first for filling, and then for draining.
 * </ul>
 */
final class DeepBacklog {
  static final int WAIT_SECONDS = 120;

  private static final int AT_A_TIME = 100;

  /** Fewer than a queue keeps in a Redis of 256 MB. */
  private static final int SHORT = 5_000;

  private static final String START = "{\"order\":";
  private static final Random RANDOM = new Random(1);
  private static final List<String> WORDS =
      Stream.generate(DeepBacklog::word).limit(5_000).toList();

  /** More than any page has, so that no two messages of a page are alike. */
  private static final List<String> ORDERS =
      Stream.generate(DeepBacklog::lines).limit(10_000).toList();

  /** Sends messages on a connection of its own. */
  interface Sender extends AutoCloseable {
    /** Returns when the broker has confirmed all of them. */
    void send(List<String> texts) throws Exception;
  }

  interface Broker {
    Sender sender(String queue, boolean sendsSeveral) throws Exception;

    /** Passes on and acknowledges the messages of a queue, until the result is closed. */
    AutoCloseable listen(String queue, Consumer<String> onText) throws Exception;
  }

  /** The sum of the times in which a queue was filled, or of those in which it was drained. */
  private static final class Phase {
    final List<Long> otherNanos = new ArrayList<>();
    long nanos;
    long messages;

    synchronized void addOther(long took) {
      otherNanos.add(took);
    }

    synchronized String figures() {
      otherNanos.sort(null);
      double p99 = otherNanos.isEmpty() ? 0 : otherNanos.get(otherNanos.size() * 99 / 100) / 1e6;
      return String.format(Locale.ROOT, "%.0f %.1f %d", messages * 1e9 / nanos, p99, messages);
    }
  }

  /** A queue whose messages are numbered. */
  private final class Numbered {
    private final String name;
    private int sent;
    private volatile int received;
    private volatile long firstArrival;
    private volatile long lastArrival;
    private volatile String disorder;

    Numbered(String name) {
      this.name = name;
    }

    void fill(int count, long end, Phase phase) throws Exception {
      try (Sender sender = broker.sender(name, true)) {
        int first = sent;
        long begun = System.nanoTime();
        running = phase;
        do {
          int next = Math.min(sent + AT_A_TIME, first + count);
          sender.send(IntStream.range(sent, next).mapToObj(DeepBacklog::text).toList());
          sent = next;
        } while (sent < first + count && System.nanoTime() - end < 0);
        running = null;
        phase.nanos += System.nanoTime() - begun;
        phase.messages += sent - first;
      }
    }

    /** The time counts from the first message, since a short queue needs many connections. */
    void drain(long end, Phase phase) throws Exception {
      int first = received;
      lastArrival = System.nanoTime();
      AutoCloseable listener = broker.listen(name, text -> arrive(text, first, phase));
      try (listener) {
        while (received < sent && System.nanoTime() - end < 0) {
          if (disorder != null) {
            throw new IllegalStateException(disorder);
          } else if (System.nanoTime() - lastArrival > TimeUnit.SECONDS.toNanos(WAIT_SECONDS)) {
            throw new IllegalStateException("message " + received + " has not arrived");
          }
          Thread.sleep(2);
        }
        running = null;
        phase.nanos += lastArrival - firstArrival;
        phase.messages += received - first;
      }
    }

    private void arrive(String text, int first, Phase phase) {
      if (disorder != null) {
        return;
      } else if (!text.equals(text(received))) {
        disorder = "instead of message " + received + " came " + text;
        return;
      }
      lastArrival = System.nanoTime();
      if (received == first) {
        firstArrival = lastArrival;
        running = phase;
      }
      received++; // only the listener's thread writes it
    }
  }

  private final Broker broker;
  private final Numbered deep = new Numbered("deep");
  private final Numbered shallow = new Numbered("short");

  /** The phase to which the sends to the other queue count, or null between two. */
  private volatile Phase running;

  private volatile boolean isAnswered;

  private DeepBacklog(Broker broker) {
    this.broker = broker;
  }

  /** Answers the lines of the input, until it ends. */
  static void serve(Broker broker) {
    var load = new DeepBacklog(broker);
    try (var input = new BufferedReader(new InputStreamReader(System.in))) {
      for (String line; (line = input.readLine()) != null; ) {
        System.out.println(load.answerBesideOtherQueue(line.split(" ")));
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // the threads of a client would keep the program alive
    }
  }

  private String answerBesideOtherQueue(String[] words) throws Exception {
    AutoCloseable listener = broker.listen("other", text -> {});
    try (listener;
        Sender sender = broker.sender("other", false)) {
      isAnswered = false;
      var sends = new FutureTask<>(() -> timeSends(sender));
      Thread.ofPlatform().daemon().start(sends);
      String answer = answer(words);
      isAnswered = true;
      sends.get(WAIT_SECONDS, TimeUnit.SECONDS);
      return answer;
    }
  }

  private Void timeSends(Sender sender) throws Exception {
    while (!isAnswered) {
      Phase phase = running;
      long begun = System.nanoTime();
      sender.send(List.of("1"));
      if (phase != null) {
        phase.addOther(System.nanoTime() - begun);
      }
      Thread.sleep(10);
    }
    return null;
  }

  private String answer(String[] words) throws Exception {
    long end = after(Long.parseLong(words[words.length - 1]));
    var phase = new Phase();
    switch (words[0]) {
      case "fill" -> deep.fill(Integer.parseInt(words[1]), end, phase);
      case "drain" -> deep.drain(end, phase);
      case "short" -> {
        var draining = new Phase();
        do {
          shallow.fill(SHORT, after(WAIT_SECONDS), phase);
          shallow.drain(after(2 * WAIT_SECONDS), draining);
        } while (System.nanoTime() - end < 0);
        return phase.figures() + " " + draining.figures();
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return phase.figures();
  }

  private static long after(long seconds) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  private static String text(int number) {
    return START + number + ",\"lines\":" + ORDERS.get(number % ORDERS.size()) + "}";
  }

  private static String word() {
    var word = new StringBuilder();
    RANDOM.ints(3 + RANDOM.nextInt(8), 'a', 'z' + 1).forEach(word::appendCodePoint);
    return word.toString();
  }

  /** Returns the eleven lines of an order, about 1 KB that compress to a half. */
  private static String lines() {
    var lines = new StringJoiner(",", "[", "]");
    for (int i = 0; i < 11; i++) {
      String title =
          String.join(" ", RANDOM.ints(5, 0, WORDS.size()).mapToObj(WORDS::get).toList());
      lines.add(
          "{\"sku\":\"%08x\",\"title\":\"%s\",\"count\":%d,\"cents\":%d}"
              .formatted(RANDOM.nextInt(), title, 1 + RANDOM.nextInt(9), RANDOM.nextInt(99_999)));
    }
    return lines.toString();
  }
}
