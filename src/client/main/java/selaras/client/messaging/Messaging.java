package selaras.client.messaging;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Transport;

/**
 * The parts of a client on which the provider of Jakarta Messaging is built. Nothing here blocks.
 * Safe for use by many threads.
 */
public final class Messaging {
  /** How long a node may take to respond, before another node is called too. */
  private static final Duration BEFORE_NEXT = Duration.ofSeconds(1);

  private final Transport transport;
  private final DelayedTasks delayedTasks;
  private final LongSupplier clock;
  private final Duration lease;
  private final Duration timeout;
  private final MessageSender sender;
  private final TransactionalQueues transactions;

  /**
   * @param clock the clock of the leases, in nanoseconds
   * @param lease the lease time of messages
   * @param timeout the timeout of a call that does not wait at a node
   */
  public Messaging(
      Transport transport,
      DelayedTasks delayedTasks,
      LongSupplier clock,
      Duration lease,
      Duration timeout) {
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.clock = clock;
    this.lease = lease;
    this.timeout = timeout;
    this.transactions = new TransactionalQueues(transport, timeout.dividedBy(3));
    this.sender = new MessageSender(transport, delayedTasks, CallTimeouts.of(timeout));
  }

  public Transport transport() {
    return transport;
  }

  public DelayedTasks delayedTasks() {
    return delayedTasks;
  }

  public Duration timeout() {
    return timeout;
  }

  public MessageSender sender() {
    return sender;
  }

  /** Returns a new source of the messages of a queue. */
  public MessageSource source(String queue) {
    return new MessageSource(transport, delayedTasks, clock, queue, lease, BEFORE_NEXT);
  }

  /** Returns the calls of transactions. */
  public TransactionalQueues transactions() {
    return transactions;
  }

  /** Makes a call that any running node decides. It gets a 401 if the token is not accepted. */
  public CompletableFuture<Answer> ping(Duration atMost) {
    return transport.send(ApiCall.get("/role"), CallTimeouts.of(atMost));
  }
}
