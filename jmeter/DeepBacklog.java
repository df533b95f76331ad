import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills or drains a queue for backlog.sh, and checks the order. Meanwhile it sends to a second
 * queue. Prints the messages per second, and the p99 of those sends in ms.
 *
 * <p>Arguments: the address of a node, the queue, {@code fill} or {@code drain}, and the number of
 * messages.
 */
public final class DeepBacklog {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern NUMBER = Pattern.compile("\"number\":(\\d+)");
  private static final int BATCH = 100;
  private static final Random RANDOM = new Random(1);
  private static final List<String> WORDS = Stream.generate(DeepBacklog::word).limit(5_000).toList();

  /** More than any page has, so that no two messages of a page are equal. */
  private static final List<String> ORDERS = Stream.generate(DeepBacklog::lines).limit(10_000).toList();

  private static volatile boolean isDone;

  private DeepBacklog() {}

  public static void main(String[] args) throws Exception {
    int count = Integer.parseInt(args[3]);
    var neighbour = new FutureTask<>(() -> p99OfSends(args[0] + "/queue/produce/neighbour"));
    Thread.ofPlatform().daemon().start(neighbour);
    long start = System.nanoTime();
    if (args[2].equals("fill")) {
      fill(args[0] + "/queue/produce/" + args[1], count);
    } else {
      drain(args[0] + "/queue/consume/" + args[1] + "?ack=auto&max=" + BATCH, count);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    isDone = true;
    System.out.printf(Locale.ROOT, "%.0f %.1f%n", count / seconds, neighbour.get());
  }

  private static String word() {
    var word = new StringBuilder();
    RANDOM.ints(3 + RANDOM.nextInt(8), 'a', 'z' + 1).forEach(word::appendCodePoint);
    return word.toString();
  }

  /** Returns the ten lines of an order, about 1 KB that compress to a half. */
  private static String lines() {
    var lines = new StringJoiner(",", "[", "]");
    for (int i = 0; i < 10; i++) {
      String title = String.join(" ", RANDOM.ints(5, 0, WORDS.size()).mapToObj(WORDS::get).toList());
      lines.add(
          "{\"sku\":\"%08x\",\"title\":\"%s\",\"count\":%d,\"cents\":%d}"
              .formatted(RANDOM.nextInt(), title, 1 + RANDOM.nextInt(9), RANDOM.nextInt(99_999)));
    }
    return lines.toString();
  }

  private static void fill(String url, int count) throws IOException, InterruptedException {
    for (int from = 0; from < count; from += BATCH) {
      var body = new StringJoiner(",", "{\"messages\":[", "]}");
      for (int i = from; i < Math.min(count, from + BATCH); i++) {
        body.add("{\"message\":{\"number\":" + i + ",\"lines\":" + ORDERS.get(i % ORDERS.size()) + "}}");
      }
      post(url, body.toString());
    }
  }

  private static void drain(String url, int count) throws IOException, InterruptedException {
    for (int next = 0; next < count; ) {
      int before = next;
      Matcher numbers = NUMBER.matcher(call(HttpRequest.newBuilder(URI.create(url))));
      while (numbers.find()) {
        if (Integer.parseInt(numbers.group(1)) != next++) {
          throw new IllegalStateException("message " + numbers.group(1) + " is out of order");
        }
      }
      if (next == before) {
        throw new IllegalStateException("the queue is empty after " + next + " messages");
      }
    }
  }

  private static double p99OfSends(String url) throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    do {
      long start = System.nanoTime();
      post(url, "{\"message\":1}");
      millis.add((System.nanoTime() - start) / 1e6);
      Thread.sleep(10);
    } while (!isDone);
    millis.sort(null);
    return millis.get(millis.size() * 99 / 100);
  }

  private static void post(String url, String body) throws IOException, InterruptedException {
    call(
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  /** A refused message ends the run, since a rate with refusals would mean nothing. */
  private static String call(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
    if (response.statusCode() != 200 || response.body().contains("queue-full")) {
      throw new IllegalStateException(response.statusCode() + " " + response.body());
    }
    return response.body();
  }
}
