package selaras.jms.session;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.RunningHandlers;
import selaras.client.messaging.CurrentTrace;
import selaras.client.messaging.HandlerRun;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.Messaging;
import selaras.client.messaging.SerialConsumer;
import selaras.jms.message.DeliveryFacts.Acknowledger;
import selaras.jms.session.Deliveries.Delivery;
import selaras.jms.transaction.SessionTransaction;

/** The objects that the producers and consumers of a session share, and their end. Thread-safe. */
final class SessionParts {
  private static final Logger LOG = System.getLogger("selaras.jms");

  /** How long the consumers pause after a message has found no taker. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ConnectionParts connection;
  private final Deliveries deliveries = new Deliveries();
  private final ListenerThread listeners;
  private final Acknowledgements acknowledgements;
  private final Sends sends;
  private final LoadedMessages loaded = new LoadedMessages(this);
  private final Set<SelarasConsumer> consumers = ConcurrentHashMap.newKeySet();
  private final ReentrantLock closing = new ReentrantLock();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isClosed;
  private volatile Optional<SerialConsumer> serial;

  /**
   * @param transactions as for {@link SelarasConnection#createSession(int, Function)}; may be null
   */
  SessionParts(
      ConnectionParts connection,
      int mode,
      Function<Runnable, ? extends SessionTransaction> transactions) {
    this.connection = connection;
    this.acknowledgements = new Acknowledgements(deliveries, connection, mode, transactions);
    // individual messages can fail in any order, so the session must hold only one of each group
    this.serial =
        acknowledgements.isIndividual()
            ? Optional.empty()
            : Optional.of(messaging().newSerialConsumer());
    this.listeners = new ListenerThread(deliveries, messaging().delayedTasks().threads());
    this.sends = new Sends(connection, acknowledgements.transaction());
  }

  /** Returns the session as the cluster knows it; empty if it handles messages in parallel. */
  Optional<SerialConsumer> serial() {
    return serial;
  }

  /** To be called before a consumer is created whose messages go to a pool of sessions. */
  void handleInParallel() {
    serial = Optional.empty();
  }

  ConnectionParts connection() {
    return connection;
  }

  Messaging messaging() {
    return connection.messaging();
  }

  Deliveries deliveries() {
    return deliveries;
  }

  ListenerThread listeners() {
    return listeners;
  }

  Acknowledgements acknowledgements() {
    return acknowledgements;
  }

  Sends sends() {
    return sends;
  }

  LoadedMessages loaded() {
    return loaded;
  }

  Set<SelarasConsumer> consumers() {
    return consumers;
  }

  /** Returns a future that is completed when the session and its transactions have ended. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  Message decode(MessageLease message, Destination from) {
    return ReceivedMessages.of(
        message, from, connection.settings().codec(), new Origin(this, message));
  }

  /** The session and the lease of a received message. */
  record Origin(SessionParts session, MessageLease lease) implements Acknowledger {
    @Override
    public void acknowledge() throws JMSException {
      if (session.acknowledgements.isIndividual()) {
        session.checkOpen();
        session.acknowledgements.acknowledgeOnly(lease);
      } else {
        acknowledgeSession();
      }
    }

    @Override
    public void acknowledgeSession() throws JMSException {
      session.checkOpen();
      session.acknowledgements.acknowledge();
    }

    @Override
    public boolean fail(Throwable cause) {
      if (session.acknowledgements.isIndividual()) {
        session.acknowledgements.failed(lease, lease.assess(DeliveryOutcome.of(cause)));
      }
      return session.acknowledgements.isIndividual();
    }
  }

  /**
   * Calls a listener. If it throws, a message that would have been acknowledged automatically is
   * delivered again at once; any other one stays with the session.
   */
  void deliver(
      Delivery delivery, Destination from, MessageListener listener, RunningHandlers running) {
    MessageLease message = delivery.message();
    boolean isAutomatic;
    try {
      isAutomatic = acknowledgements.delivering(message);
    } catch (JMSException e) {
      pauseAfter(e);
      return;
    }
    CurrentTrace.run(message.trace(), () -> run(delivery, from, listener, running, isAutomatic));
  }

  private void run(
      Delivery delivery,
      Destination from,
      MessageListener listener,
      RunningHandlers running,
      boolean isAutomatic) {
    MessageLease message = delivery.message();
    HandlerRun run = HandlerRun.ofListener(message, running);
    Throwable failure = call(listener, message, from);
    DeliveryOutcome outcome = run.endAndLog(failure, LOG);
    if (run.wasStopped(failure != null)) {
      acknowledgements.stopped(message, outcome);
    } else if (failure != null && isAutomatic) {
      acknowledgements.failed(message, outcome);
    } else if (failure != null) {
      message.note(outcome);
    } else if (isAutomatic) {
      acknowledgements.processed(delivery);
    }
  }

  /** Returns what the listener has thrown, or null. */
  private Throwable call(MessageListener listener, MessageLease message, Destination from) {
    try {
      listener.onMessage(decode(message, from));
      return null;
    } catch (Throwable e) {
      return e;
    }
  }

  /**
   * Reports why a message has found no taker, and pauses, since the next would find none either.
   */
  void pauseAfter(JMSException refusal) {
    connection.exceptions().report(refusal);
    CompletableFuture<Void> pause = new CompletableFuture<>();
    deliveries.holdUntil(pause);
    messaging().delayedTasks().after(PAUSE, () -> pause.complete(null));
  }

  void start() {
    deliveries.start();
    listeners.startIfNeeded();
  }

  /** Returns whether the calling thread is in a message listener or a completion listener. */
  boolean isInListener() {
    return deliveries.isInListener() || sends.async().isInListener();
  }

  void checkOpen() throws JMSException {
    if (isClosed) {
      throw Failures.closed("session");
    }
  }

  /** Closes the session, or blocks until another thread has done so. */
  void close() {
    closing.lock();
    try {
      if (!isClosed) {
        deliveries.close();
        deliveries.awaitOthers(); // the listeners can use the session until they return
        sends.async().close();
        isClosed = true;
        Waits.despiteInterrupt(this::release);
      }
    } finally {
      closing.unlock();
    }
  }

  /** The consumers stop first, so that they do not fetch what the session returns. */
  private void release() {
    CompletableFuture<Void> stopped =
        Waits.all(consumers.stream().map(SelarasConsumer::beginClose).toList());
    Waits.end(CompletableFuture.allOf(stopped, loaded.returnAll()), messaging().timeout());
    try {
      acknowledgements.close().whenComplete((done, failure) -> ended.complete(null));
    } catch (RuntimeException | Error e) {
      ended.complete(null); // or the connection would never release its client
      throw e;
    } finally {
      Waits.sideBySide(List.copyOf(consumers), SelarasConsumer::endClose, messaging());
    }
  }
}
