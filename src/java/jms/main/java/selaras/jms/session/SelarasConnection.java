package selaras.jms.session;

import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import selaras.client.http.DelayedTasks;
import selaras.client.messaging.Messaging;
import selaras.jms.destination.Subscriptions;
import selaras.jms.transaction.SessionTransaction;
import selaras.jms.transaction.SessionTransactions;

/**
 * A connection, which is a group of sessions that start and stop together. It is closed with its
 * client at the latest. Thread-safe.
 */
public class SelarasConnection implements QueueConnection, TopicConnection {
  /**
   * How long the listeners can use all sessions when the client is closed. The client waits twice
   * as long, and the idle sessions need the rest to return their messages.
   */
  private static final Duration LISTENERS_FIRST = Duration.ofMillis(250);

  private final SharedClient client;
  private final SessionTransactions transactions;
  private final Domain domain;
  private final ConnectionParts parts;

  /** The sessions that are open, or whose XA transactions are. */
  private final Set<SessionParts> sessions = ConcurrentHashMap.newKeySet();

  private final ReentrantLock closing = new ReentrantLock();
  private final Runnable atCloseOfClient = this::closeWithClient;

  /** Guards {@link #isStarted} and the sessions that are added. */
  private final StateLock lock = new StateLock();

  private boolean isStarted;
  private volatile boolean isUsed;
  private volatile boolean isClosed;

  /**
   * @param client has been acquired for this connection, which releases it
   */
  public SelarasConnection(SharedClient client, ConnectionSettings settings, Domain domain)
      throws JMSException {
    this.client = client;
    this.transactions = client.transactions();
    this.domain = domain;
    Messaging messaging = client.get().messaging();
    ExceptionReports exceptions = new ExceptionReports(messaging.delayedTasks().executor());
    Subscriptions subscriptions = new Subscriptions(client.get(), why -> lost(why, exceptions));
    this.parts =
        new ConnectionParts(messaging, settings, subscriptions, exceptions, client.prefetchGroups);
    try {
      client.checkAccess();
      if (settings.clientId() != null) {
        subscriptions.setClientId(settings.clientId());
      }
      if (!messaging.dependents().add(atCloseOfClient)) {
        throw Failures.closed("client");
      }
    } catch (JMSException | RuntimeException e) {
      client.release();
      throw e;
    }
  }

  private void lost(JMSException why, ExceptionReports exceptions) {
    sessions.forEach(session -> session.consumers().forEach(SelarasConsumer::noticeLoss));
    exceptions.report(why);
  }

  @Override
  public Session createSession() throws JMSException {
    return createSession(Session.AUTO_ACKNOWLEDGE);
  }

  @Override
  public Session createSession(int mode) throws JMSException {
    return session(domain, mode);
  }

  @Override
  public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
    return session(domain, mode(transacted, acknowledgeMode));
  }

  @Override
  public QueueSession createQueueSession(boolean transacted, int acknowledgeMode)
      throws JMSException {
    return session(Domain.QUEUES, mode(transacted, acknowledgeMode));
  }

  @Override
  public TopicSession createTopicSession(boolean transacted, int acknowledgeMode)
      throws JMSException {
    return session(Domain.TOPICS, mode(transacted, acknowledgeMode));
  }

  /**
   * Creates a session for the resource adapter. It offers each message that it sends or receives to
   * the adapter's transaction, and otherwise works as its mode says. This makes no call.
   *
   * @param transactions makes that transaction. Its argument is to be run before a rollback gives
   *     received messages back
   */
  public Session createSession(
      int mode, Function<Runnable, ? extends SessionTransaction> transactions) throws JMSException {
    return new SelarasSession(open(mode, transactions), domain, mode);
  }

  private static int mode(boolean transacted, int acknowledgeMode) throws JMSException {
    if (!transacted && acknowledgeMode == Session.SESSION_TRANSACTED) {
      throw new JMSException("a session that is not transacted needs an acknowledgement mode");
    }
    return transacted ? Session.SESSION_TRANSACTED : acknowledgeMode;
  }

  private SelarasSession session(Domain its, int mode) throws JMSException {
    boolean isTransacted = mode == Session.SESSION_TRANSACTED;
    return new SelarasSession(open(mode, isTransacted ? transactions::local : null), its, mode);
  }

  final SessionTransactions transactions() {
    return transactions;
  }

  final SessionParts open(int mode, Function<Runnable, ? extends SessionTransaction> transactions)
      throws JMSException {
    use();
    if (mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE) {
      throw new JMSException(mode + " is not a valid session mode");
    }
    SessionParts session = new SessionParts(parts, mode, transactions);
    lock.lock();
    try {
      checkOpen();
      sessions.add(session);
      if (isStarted) {
        session.start();
      }
    } finally {
      lock.unlock();
    }
    session.ended().thenRun(() -> sessions.remove(session));
    return session;
  }

  @Override
  public String getClientID() throws JMSException {
    checkOpen();
    return parts.subscriptions().clientId();
  }

  @Override
  public void setClientID(String id) throws JMSException {
    checkOpen();
    if (isUsed) {
      throw new IllegalStateException("the client id must be set before the connection is used");
    }
    parts.subscriptions().setClientId(id);
  }

  /** Sets the client id of a pool of the resource adapter, which all its connections have. */
  public void setSharedClientId(String id) throws JMSException {
    parts.subscriptions().setSharedClientId(id);
  }

  @Override
  public ConnectionMetaData getMetaData() throws JMSException {
    checkOpen();
    return new ProviderMetaData();
  }

  @Override
  public ExceptionListener getExceptionListener() throws JMSException {
    checkOpen();
    return parts.exceptions().listener();
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) throws JMSException {
    checkOpen();
    parts.exceptions().setListener(listener);
  }

  @Override
  public void start() throws JMSException {
    use();
    lock.run(() -> {
      isStarted = true;
      sessions.forEach(SessionParts::start);
    });
  }

  @Override
  public void stop() throws JMSException {
    use();
    if (sessions.stream().anyMatch(session -> session.deliveries().isInListener())) {
      throw new IllegalStateException("a message listener must not stop its own connection");
    }
    lock.run(() -> {
      isStarted = false;
      sessions.forEach(session -> session.deliveries().stop());
    });
    sessions.forEach(session -> session.deliveries().returnFetched());
    sessions.forEach(session -> session.deliveries().awaitOthers());
  }

  @Override
  public void close() throws JMSException {
    if (sessions.stream().anyMatch(SessionParts::isInListener)) {
      throw new IllegalStateException("a listener must not close its own connection");
    }
    closeOnce();
  }

  /**
   * The exception listener is told last. That of Spring closes the connection under a lock, which a
   * message listener needs to send.
   */
  private void closeWithClient() {
    boolean isUnexpected = !isClosed && !closing.isLocked();
    DelayedTasks tasks = parts.messaging().delayedTasks();
    // if handlers are still running, the client has already spent most of its close on them
    boolean hasTime = parts.messaging().handlers().returned().isDone();
    tasks.after(
        hasTime ? LISTENERS_FIRST : Duration.ZERO,
        () -> sessions.forEach(session -> tasks.executor().execute(session::close)));
    try {
      closeOnce();
    } finally {
      if (isUnexpected) {
        parts
            .exceptions()
            .reportEnd(new IllegalStateException("the connection is closed, since its client is"));
      }
    }
  }

  /** Closes the connection, or blocks until another thread has done so. */
  private void closeOnce() {
    closing.lock();
    try {
      if (!isClosed) {
        sessions.forEach(session -> session.deliveries().close());
        // the listeners can use all sessions until they return
        sessions.forEach(session -> session.deliveries().awaitOthers());
        AsyncSends.closeTogether(sessions.stream().map(each -> each.sends().async()).toList());
        lock.run(() -> isClosed = true);
        Waits.despiteInterrupt(this::release);
      }
    } finally {
      closing.unlock();
    }
  }

  private void release() {
    parts.exceptions().close();
    List<SessionParts> all = List.copyOf(sessions);
    try {
      Waits.sideBySide(all, SessionParts::close, parts.messaging());
    } finally {
      parts.subscriptions().close();
      parts.messaging().dependents().remove(atCloseOfClient);
      releaseClientAfter(Waits.all(all.stream().map(SessionParts::ended).toList()));
    }
  }

  /**
   * A transaction manager may end an XA transaction after the close, and needs the client for it.
   */
  private void releaseClientAfter(CompletableFuture<Void> sessionsEnded) {
    if (sessionsEnded.isDone()) {
      client.release();
    } else {
      sessionsEnded.thenRunAsync(client::release, parts.messaging().delayedTasks().executor());
    }
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Destination from, String selector, ServerSessionPool pool, int maxMessages)
      throws JMSException {
    return consumer(from, pool, maxMessages, session -> session.consumer(from, selector, false));
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Queue queue, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
    return createConnectionConsumer((Destination) queue, selector, pool, maxMessages);
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Topic topic, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
    return createConnectionConsumer((Destination) topic, selector, pool, maxMessages);
  }

  @Override
  public ConnectionConsumer createSharedConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages)
      throws JMSException {
    return consumer(
        topic, pool, maxMessages, session -> session.createSharedConsumer(topic, name, selector));
  }

  @Override
  public ConnectionConsumer createDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages)
      throws JMSException {
    return consumer(
        topic,
        pool,
        maxMessages,
        session -> session.createDurableConsumer(topic, name, selector, false));
  }

  @Override
  public ConnectionConsumer createSharedDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages)
      throws JMSException {
    return consumer(
        topic,
        pool,
        maxMessages,
        session -> session.createSharedDurableConsumer(topic, name, selector));
  }

  private interface ConsumerFactory {
    SelarasConsumer create(SelarasSession session) throws JMSException;
  }

  private ConnectionConsumer consumer(
      Destination from, ServerSessionPool pool, int maxMessages, ConsumerFactory factory)
      throws JMSException {
    SessionParts own = open(Session.AUTO_ACKNOWLEDGE, null);
    own.handleInParallel();
    try {
      SelarasConsumer consumer =
          factory.create(new SelarasSession(own, domain, Session.AUTO_ACKNOWLEDGE));
      if (pool == null || maxMessages < 1) {
        throw new JMSException("a connection consumer needs a pool, and maxMessages of at least 1");
      }
      PoolConsumer created = new PoolConsumer(own, from, pool);
      consumer.setHandler(created::pass);
      return created;
    } catch (JMSException | RuntimeException e) {
      own.close();
      throw e;
    }
  }

  private void use() throws JMSException {
    checkOpen();
    isUsed = true;
  }

  private void checkOpen() throws JMSException {
    if (isClosed) {
      throw Failures.closed("connection");
    }
  }
}
