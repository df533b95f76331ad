package selaras.jms.session;

import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import selaras.client.handler.RunningHandlers;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Messaging;
import selaras.jms.destination.ConsumedQueue;
import selaras.jms.message.CheckingConsumer;
import selaras.jms.session.Deliveries.Delivery;

/** A consumer of a queue or of a subscription. Any thread may close it. */
final class SelarasConsumer implements QueueReceiver, TopicSubscriber, CheckingConsumer {
  /** A receive with a shorter timeout may end before the copy of a published message is made. */
  private static final long SHORT_WAIT_NANOS = 1_000_000_000;

  private final SessionParts session;
  private final Terms terms;
  private final ConsumedQueue queue;
  private final Inbox inbox;
  private final RunningHandlers running;
  private volatile MessageListener listener;
  private volatile boolean isClosed;

  /** What the application has asked for. */
  record Terms(Destination destination, String selector, boolean noLocal) {}

  SelarasConsumer(SessionParts session, Terms terms, ConsumedQueue queue) {
    this.session = session;
    this.terms = terms;
    this.queue = queue;
    this.running = new RunningHandlers(queue.name(), () -> 1);
    Messaging messaging = session.messaging();
    MessageSource source =
        messaging
            .sessionSource(queue.name(), terms.destination().toString(), session.serial())
            .withSelector(queue.selector());
    String name = "consumer of " + terms.destination();
    this.inbox =
        new Inbox(
            session.deliveries().lock(),
            messaging,
            source,
            name,
            session.connection().prefetchGroups().join(queue.name() + " " + queue.selector()),
            session.connection().exceptions()::reportPollFailure);
    session.deliveries().add(inbox);
  }

  @Override
  public String getMessageSelector() throws JMSException {
    checkOpen();
    return terms.selector() == null || terms.selector().isBlank() ? null : terms.selector();
  }

  @Override
  public Queue getQueue() throws JMSException {
    checkOpen();
    return terms.destination() instanceof Queue its ? its : null;
  }

  @Override
  public Topic getTopic() throws JMSException {
    checkOpen();
    return terms.destination() instanceof Topic its ? its : null;
  }

  @Override
  public boolean getNoLocal() throws JMSException {
    checkOpen();
    return terms.noLocal();
  }

  @Override
  public MessageListener getMessageListener() throws JMSException {
    checkOpen();
    return listener;
  }

  @Override
  public void setMessageListener(MessageListener its) throws JMSException {
    checkOpen();
    if (its != null) {
      queue.checkNotLost();
    }
    listener = its;
    if (its == null) {
      setHandler(null);
      session.messaging().handlers().remove(running);
    } else {
      session.messaging().handlers().add(running, () -> setHandler(null));
      setHandler(delivery -> session.deliver(delivery, terms.destination(), its, running));
    }
  }

  void setHandler(Consumer<Delivery> handler) {
    session.listeners().set(inbox, handler);
  }

  @Override
  public Message receive() throws JMSException {
    return receive(0);
  }

  @Override
  public Message receiveNoWait() throws JMSException {
    return receive(-1);
  }

  @Override
  public Message receive(long timeoutMs) throws JMSException {
    return receive(timeoutMs, message -> {});
  }

  @Override
  public Message receive(long timeoutMs, Check check) throws JMSException {
    checkOpen();
    if (listener != null) {
      throw new IllegalStateException("a consumer with a message listener cannot receive");
    }
    queue.checkNotLost();
    long nanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, timeoutMs));
    session.deliveries().enterReceive(inbox);
    try {
      return receiveWithin(timeoutMs == 0 ? Inbox.FOREVER : Math.min(nanos, Inbox.FOREVER), check);
    } finally {
      session.deliveries().leaveReceive(inbox);
    }
  }

  private Message receiveWithin(long nanos, Check check) throws JMSException {
    Delivery delivery = await(nanos);
    if (delivery == null) {
      return null;
    }
    try {
      return accept(delivery, check);
    } finally {
      session.deliveries().end(delivery);
    }
  }

  private Delivery await(long nanos) throws JMSException {
    Deliveries deliveries = session.deliveries();
    long responseNanos = session.messaging().timeout().toNanos();
    Delivery delivery = deliveries.receive(inbox, nanos, responseNanos);
    boolean mayBeEarly = delivery == null && nanos < SHORT_WAIT_NANOS;
    if (mayBeEarly && deliveries.hasSeenEmpty(inbox) && queue.awaitCopies()) {
      return deliveries.receive(inbox, Math.min(nanos, 1), responseNanos);
    }
    return delivery;
  }

  private Message accept(Delivery delivery, Check check) throws JMSException {
    Acknowledgements acknowledgements = session.acknowledgements();
    boolean isAutomatic = acknowledgements.delivering(delivery.message());
    Message message;
    try {
      message = session.decode(delivery.message(), terms.destination());
      check.check(message);
    } catch (JMSException | RuntimeException | Error e) {
      if (isAutomatic) {
        acknowledgements.refused(delivery.message());
      }
      throw e;
    }
    if (isAutomatic) {
      acknowledgements.processed(delivery);
    }
    return message;
  }

  /**
   * Checks whether a loss of the connection concerns this consumer. Its receives then fail, so that
   * a framework creates a new one. A listener goes on, since a durable or shared subscription may
   * still exist, unless that now belongs to another connection. Does not block.
   */
  void noticeLoss() {
    try {
      queue.checkNotLost();
    } catch (JMSException e) {
      session.deliveries().lose(inbox, e);
      if (e instanceof InvalidClientIDException) {
        setHandler(null);
      }
    }
  }

  /** Its unacknowledged messages stay with the session. */
  @Override
  public void close() {
    CompletableFuture<Void> returned = beginClose();
    session.deliveries().awaitOthers(inbox);
    Waits.end(returned, session.messaging().timeout());
    endClose();
  }

  /** Stops the consumer, and returns a future that is completed when it has nothing fetched. */
  CompletableFuture<Void> beginClose() {
    setHandler(null);
    return session.deliveries().remove(inbox);
  }

  void endClose() {
    isClosed = true;
    setHandler(null); // its last listener may have set another
    session.messaging().handlers().remove(running);
    Waits.despiteInterrupt(queue::close);
    session.consumers().remove(this);
  }

  private void checkOpen() throws JMSException {
    if (isClosed) {
      throw Failures.closed("consumer");
    }
  }
}
