package selaras.client.messaging;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import selaras.client.handler.HandlerRegistry;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Transport;
import selaras.client.receive.SharedSubscription;

/**
 * The parts of a client on which the provider of Jakarta Messaging is built. Nothing here blocks.
 * Safe for use by many threads.
 */
public final class Messaging {
  /** A program with a longer lease expects long pauses, and keeps its messages through them. */
  private static final Duration LONGEST_LEASE_WITH_TAKEOVER = Duration.ofSeconds(20);

  /** How long a node may take to respond, before another node is called too. */
  private static final Duration BEFORE_NEXT = Duration.ofSeconds(1);

  private final Transport transport;
  private final DelayedTasks delayedTasks;
  private final Duration lease;
  private final Duration timeout;
  private final MessageSender sender;
  private final TransactionalQueues transactions;
  private final Heartbeats ofWorkers;
  private final Heartbeats ofSessions;
  private final Dependents dependents;
  private final SharedSubscription subscription;
  private final HandlerRegistry handlers = new HandlerRegistry();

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
    this.lease = lease;
    this.timeout = timeout;
    this.dependents = new Dependents(delayedTasks.executor());
    this.subscription = new SharedSubscription(transport, delayedTasks, clock);
    this.ofWorkers = new Heartbeats(transport, delayedTasks, false);
    this.ofSessions =
        new Heartbeats(transport, delayedTasks, lease.compareTo(LONGEST_LEASE_WITH_TAKEOVER) <= 0);
    this.transactions = new TransactionalQueues(transport, delayedTasks, timeout.dividedBy(3));
    this.sender = new MessageSender(transport, delayedTasks, CallTimeouts.of(timeout));
  }

  public Transport transport() {
    return transport;
  }

  public DelayedTasks delayedTasks() {
    return delayedTasks;
  }

  public Dependents dependents() {
    return dependents;
  }

  public HandlerRegistry handlers() {
    return handlers;
  }

  public SharedSubscription subscription() {
    return subscription;
  }

  public Duration timeout() {
    return timeout;
  }

  public MessageSender sender() {
    return sender;
  }

  /** Returns a new source of the messages of a queue. */
  public MessageSource source(String queue) {
    return new MessageSource(subscription, queue, lease, BEFORE_NEXT);
  }

  /** Returns a new source for handlers that work in parallel, and rely on their leases. */
  public MessageSource workerSource(String queue) {
    return source(queue).named(ofWorkers, Optional.empty());
  }

  /**
   * Returns a new source for a consumer of Jakarta Messaging, which knows no leases.
   *
   * @param session empty if the messages are handled in parallel
   */
  public MessageSource sessionSource(String queue, Optional<SerialConsumer> session) {
    return source(queue).named(ofSessions, session);
  }

  /** Returns what the consumers of one session share. */
  public SerialConsumer newSerialConsumer() {
    return new SerialConsumer(ofSessions.newConsumer());
  }

  /** Returns the calls of transactions. */
  public TransactionalQueues transactions() {
    return transactions;
  }

  /** Makes a call that any running node decides. It gets a 401 if the token is not accepted. */
  public CompletableFuture<Answer> ping(Duration atMost) {
    return transport.send(ApiCall.ROLE, CallTimeouts.of(atMost));
  }
}
