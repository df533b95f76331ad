package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests a node that stops after it has received a request, and cannot be reached for the retry. */
final class LostAnswerTest {

  private static final int BOUND_SECONDS = 60;

  private final AtomicLong clock = new AtomicLong();

  @Test
  void get_nodeDiesWithTheAnswer_mayHaveBeenApplied() throws Exception {
    try (ServerSocket node = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        DelayedTasks delayedTasks = new DelayedTasks(Optional.empty());
        HttpTransport transport = transportTo(node, delayedTasks)) {
      node.setSoTimeout(60_000);
      CompletableFuture<Answer> answer =
          transport.send(
              ApiCall.get(WrittenCalls.target("/queue/consume/orders?max=1")),
              CallTimeouts.of(Duration.ofMinutes(2)));
      assertThat(readAndDie(node)).startsWith("GET /queue/consume/orders");
      clock.addAndGet(Duration.ofMinutes(2).toNanos()); // only now, however slow the machine is

      Throwable failure = catchThrowable(() -> answer.get(BOUND_SECONDS, TimeUnit.SECONDS));

      assertThat(failure.getCause())
          .isInstanceOfSatisfying(
              NoAnswerException.class, none -> assertThat(none.mayHaveBeenApplied()).isTrue());
    }
  }

  private HttpTransport transportTo(ServerSocket node, DelayedTasks delayedTasks) {
    return new HttpTransport(
            ServiceNodes.parse("http://127.0.0.1:" + node.getLocalPort()),
            delayedTasks,
            clock::get,
            Optional::empty,
            Optional.empty())
        .startingWithHttp();
  }

  /** Reads a request, stops the node, and returns the first line of the request. */
  private static String readAndDie(ServerSocket node) {
    try (Socket caller = node.accept();
        BufferedReader request =
            new BufferedReader(
                new InputStreamReader(caller.getInputStream(), StandardCharsets.US_ASCII))) {
      String first = request.readLine();
      for (String line = first; !line.isEmpty(); line = request.readLine()) {
        // skip the other lines
      }
      node.close();
      return first;
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
