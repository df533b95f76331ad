package selaras.client.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import selaras.client.handler.ConsumerLabel;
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
  private final Map<ConsumerLabel, Heartbeats> ofWorkers = new ConcurrentHashMap<>();
  private final Map<ConsumerLabel, Heartbeats> ofSessions = new ConcurrentHashMap<>();
  private final Map<String, ConsumerLabel> listeners = new ConcurrentHashMap<>();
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
  public MessageSource workerSource(String queue, ConsumerLabel label) {
    Heartbeats program = ofWorkers.computeIfAbsent(label, it -> newProgram(false, it));
    return source(queue).named(program, Optional.empty());
  }

  /**
   * Returns a new source for a consumer of Jakarta Messaging, which knows no leases.
   *
   * @param destination the text of the queue or topic that the application has asked for
   * @param session empty if the messages are handled in parallel
   */
  public MessageSource sessionSource(
      String queue, String destination, Optional<SerialConsumer> session) {
    boolean allowsTakeover = lease.compareTo(LONGEST_LEASE_WITH_TAKEOVER) <= 0;
    ConsumerLabel label = listeners.getOrDefault(destination, ConsumerLabel.NONE);
    Heartbeats program = ofSessions.computeIfAbsent(label, it -> newProgram(allowsTakeover, it));
    return source(queue).named(program, session);
  }

  private Heartbeats newProgram(boolean allowsTakeover, ConsumerLabel label) {
    return new Heartbeats(transport, delayedTasks, allowsTakeover, label);
  }

  /**
   * Names the future consumers of a destination after a framework's listener. Those of several
   * listeners cannot be told apart, and are named after their application.
   */
  public void labelListener(String destination, ConsumerLabel label) {
    listeners.merge(
        destination,
        label,
        (known, it) -> known.equals(it) ? it : new ConsumerLabel(it.application(), ""));
  }

  /** Returns what the consumers of one session share. */
  public SerialConsumer newSerialConsumer() {
    return new SerialConsumer();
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
