package selaras.jms.session;

import jakarta.jms.CompletionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import selaras.client.http.Answer;
import selaras.client.http.DelayedTasks;
import selaras.client.local.ApplicationLoader;
import selaras.client.messaging.Messaging;
import selaras.client.messaging.OrderedSender;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * The asynchronous sends of one session. Their messages are stored in their order, and their
 * listeners are called in that order, one at a time and never by the sending thread. Thread-safe.
 */
final class AsyncSends {
  private static final Logger LOG = System.getLogger("selaras.jms");

  /** A send blocks while so many messages, or so many characters, are not complete. */
  private static final int MAX_INCOMPLETE = 1_000;

  private static final long MAX_INCOMPLETE_CHARS = 16 << 20;

  private final OrderedSender sender;
  private final DelayedTasks delayedTasks;
  private final Duration timeout;
  private final StateLock lock = new StateLock();

  /** The sends whose listeners have not returned, oldest first. */
  private final Deque<Send> incomplete = new ArrayDeque<>();

  private final Map<MessageProducer, Closing> closingProducers = new ConcurrentHashMap<>();

  private long incompleteChars;
  private long begun;
  private int unanswered;
  private boolean isNotifying;

  /** Null until the close of the session or of its connection begins. */
  private volatile Closing closing;

  private volatile Thread notifier;

  /** A message and who is told of its outcome. */
  record Completion(MessageProducer producer, Message message, CompletionListener listener) {}

  /**
   * A close that waits for listeners, which whoever goes on sending would delay for ever. So only
   * listeners may still send, and only for a time.
   *
   * @param until the end of that time, by {@link System#nanoTime}
   * @param isListener returns whether the calling thread is in one of these listeners
   */
  private record Closing(long until, BooleanSupplier isListener) {}

  /**
   * @param answer has the result null if a transaction has taken the message
   */
  private record Send(
      Completion completion,
      int chars,
      ApplicationLoader loader,
      CompletableFuture<Answer> answer) {}

  AsyncSends(Messaging messaging) {
    this.sender = messaging.sender().ordered();
    this.delayedTasks = messaging.delayedTasks();
    this.timeout = messaging.timeout();
  }

  /** Sends a message after all earlier ones. */
  void send(Outgoing message, Completion completion) throws JMSException {
    Send send =
        new Send(
            completion, message.length(), ApplicationLoader.ofCaller(), new CompletableFuture<>());
    lock.lock();
    try {
      awaitRoom();
      count(send);
    } finally {
      lock.unlock();
    }
    try {
      sender.send(message).whenComplete((answer, failure) -> answered(send, answer, failure));
    } catch (RuntimeException | Error e) {
      answered(send, null, e);
    }
  }

  /** Reports a message as sent, after all earlier ones. */
  void reportSent(Completion completion) {
    Send send = new Send(completion, 0, ApplicationLoader.ofCaller(), new CompletableFuture<>());
    lock.run(() -> count(send));
    answered(send, null, null);
  }

  private void count(Send send) {
    incomplete.add(send);
    incompleteChars += send.chars();
    begun++;
    unanswered++;
  }

  private void awaitRoom() throws JMSException {
    try {
      while (closing == null
          && !isInListener()
          && (incomplete.size() >= MAX_INCOMPLETE || incompleteChars >= MAX_INCOMPLETE_CHARS)) {
        lock.await(Inbox.FOREVER);
      }
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    }
    checkTakesSends();
  }

  /** Throws if the session is being closed, unless the caller is a listener that may still send. */
  void checkTakesSends() throws JMSException {
    if (refusesCaller(closing)) {
      throw Failures.closed("session");
    }
  }

  /** Does the same for the close of a producer. */
  void checkTakesSendsOf(MessageProducer producer) throws JMSException {
    if (refusesCaller(closingProducers.get(producer))) {
      throw Failures.closed("producer");
    }
  }

  private boolean refusesCaller(Closing close) {
    return close != null
        && (!close.isListener().getAsBoolean()
            || System.nanoTime() - close.until() >= 0
            || delayedTasks.isClosed());
  }

  private void answered(Send send, Answer answer, Throwable failure) {
    if (failure == null) {
      send.answer().complete(answer);
    } else {
      send.answer().completeExceptionally(failure);
    }
    lock.run(() -> {
      if (--unanswered == 0) {
        lock.signalAll();
      }
      if (!isNotifying) {
        isNotifying = true;
        lock.afterUnlock(() -> delayedTasks.executor().execute(this::notifyListeners));
      }
    });
  }

  private void notifyListeners() {
    for (Send send = lock.get(this::next); send != null; send = lock.get(this::next)) {
      ApplicationLoader.Scope scope = send.loader().enter();
      try (scope) {
        notifyListener(send);
      } catch (Throwable e) {
        LOG.log(Level.WARNING, "a CompletionListener has failed", e);
      }
      Thread.interrupted(); // an interrupt of one listener must not fail the next
      lock.run(this::completeOldest);
    }
  }

  private Send next() {
    isNotifying = !incomplete.isEmpty() && incomplete.peek().answer().isDone();
    notifier = isNotifying ? Thread.currentThread() : null;
    return isNotifying ? incomplete.peek() : null;
  }

  private static void notifyListener(Send send) {
    Completion completion = send.completion();
    JMSException failure = send.answer().handle(AsyncSends::failure).join();
    if (failure == null) {
      completion.listener().onCompletion(completion.message());
    } else {
      completion.listener().onException(completion.message(), failure);
    }
  }

  private static JMSException failure(Answer answer, Throwable why) {
    if (why != null) {
      return Failures.of(why);
    }
    return answer == null || answer.isSuccess() ? null : Failures.of(answer);
  }

  private void completeOldest() {
    incompleteChars -= incomplete.poll().chars();
    lock.signalAll();
  }

  /** Returns whether the calling thread is in a completion listener of this session. */
  boolean isInListener() {
    return notifier == Thread.currentThread();
  }

  boolean isInListenerOf(MessageProducer producer) {
    return isInListener() && lock.get(incomplete::peek).completion().producer() == producer;
  }

  /** Blocks until the calls of all sends have ended, so that a later message cannot overtake. */
  void awaitAnswers() {
    lock.awaitUninterruptibly(() -> unanswered == 0);
  }

  /** Blocks until the listeners of all sends have returned, unless one of them is the caller. */
  void awaitListeners() {
    lock.awaitUninterruptibly(() -> incomplete.isEmpty() || isInListener());
  }

  /**
   * Takes only listeners' sends of a producer, and blocks until the listeners of all its sends have
   * returned, unless a listener is the caller.
   */
  void close(MessageProducer producer) {
    closingProducers.putIfAbsent(producer, new Closing(afterTimeout(), this::isInListener));
    lock.awaitUninterruptibly(() ->
        isInListener()
            || incomplete.stream().noneMatch(it -> it.completion().producer() == producer));
    closingProducers.remove(producer);
  }

  /** Takes only listeners' sends, and blocks until the listeners of all have returned. */
  void close() {
    closeTogether(List.of(this));
  }

  /** Does the same for several sessions, whose listeners may send in each of them. */
  static void closeTogether(List<AsyncSends> all) {
    BooleanSupplier isListener = () -> all.stream().anyMatch(AsyncSends::isInListener);
    all.forEach(each -> each.beginClose(isListener));
    long before;
    do {
      before = begunIn(all);
      all.forEach(AsyncSends::awaitListeners);
    } while (begunIn(all) != before);
  }

  private void beginClose(BooleanSupplier isListener) {
    lock.run(() -> {
      closing = new Closing(closing == null ? afterTimeout() : closing.until(), isListener);
      lock.signalAll();
    });
  }

  private long afterTimeout() {
    return System.nanoTime() + timeout.toNanos();
  }

  private static long begunIn(List<AsyncSends> all) {
    return all.stream().mapToLong(each -> each.lock.get(() -> each.begun)).sum();
  }
}
