package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.web.http.Call;
import selaras.web.http.ClientConnection;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;

/** Gets the messages of a call that consumes once, in any protocol. Thread-safe. */
@Singleton
public class ConsumeCalls {
  @Inject private LongPolls longPolls;
  @Inject private LargeResponses largeResponses;

  /**
   * Returns the messages, in a thread that may write them.
   *
   * @param nodeStops makes the protocol's error for a node that is stopping
   */
  public CompletableFuture<List<Delivery>> consume(
      Call call,
      String queue,
      Consume command,
      Duration wait,
      Supplier<RuntimeException> nodeStops) {
    ClientConnection its = call.connection();
    // asking the connection costs a system call, and a caller that does not wait is still there
    var connection =
        new LongPolls.Connection(
            () -> wait.isZero() || its.isConnected(), its.endOfWait(), its.window());
    CompletableFuture<ConsumeOutcome> outcome = longPolls.consume(queue, command, wait, connection);
    return (wait.isZero() ? outcome : call.waitFor(outcome))
        .thenCompose(end ->
            switch (end) {
              case ConsumeOutcome.Delivered it ->
                  largeResponses.ofMessages(
                      call, it.deliveries(), Delivery.chars(it.deliveries()), it.reservation());
              case ConsumeOutcome.OverLimit it -> throw Problem.tooMany(it.limit());
              case ConsumeOutcome.NodeStops it -> throw nodeStops.get();
            });
  }
}
