package selaras.jms.session;

import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import selaras.client.messaging.MessageLease;

/**
 * Lets the threads of the application take messages from the inboxes of one session, while its
 * connection is started. It knows the deliveries in progress, for which stopping and closing wait.
 * Thread-safe; its lock also guards its inboxes.
 */
final class Deliveries {
  /** How long a receive outlasts its timeout for the response to a poll. */
  private static final long GRACE_NANOS = 1_000_000_000;

  private final StateLock lock = new StateLock();
  private final List<Inbox> inboxes = new ArrayList<>();
  private final List<Delivery> inProgress = new ArrayList<>();

  /** The threads that are inside a receive, with or without a message. Closing waits for them. */
  private final List<Receiver> receivers = new ArrayList<>();

  private boolean isStarted;
  private boolean isClosed;
  private int unsettled;
  private boolean isFull;

  /**
   * A message that a thread is giving to the application.
   *
   * @param inbox where it comes from; null for a message of a connection consumer
   */
  record Delivery(MessageLease message, Inbox inbox, Thread thread, boolean isToListener) {}

  private record Receiver(Inbox inbox, Thread thread) {}

  StateLock lock() {
    return lock;
  }

  void add(Inbox inbox) {
    lock.run(() -> inboxes.add(inbox));
  }

  /**
   * Closes an inbox, which ends a receive that waits for it.
   *
   * @return as {@link Inbox#close}
   */
  CompletableFuture<Void> remove(Inbox inbox) {
    change(() -> inboxes.remove(inbox));
    return inbox.close();
  }

  private void change(Runnable change) {
    lock.run(() -> {
      change.run();
      lock.signalAll();
    });
  }

  boolean isDelivering() {
    return lock.get(() -> isStarted && !isClosed);
  }

  void start() {
    change(() -> isStarted = true);
  }

  /** Lets no further delivery begin. {@link #returnFetched} has to follow. */
  void stop() {
    change(() -> isStarted = false);
  }

  /** Ends the polls, and returns the fetched messages to their queues. */
  void returnFetched() {
    change(() -> {
      for (Inbox inbox : inboxes) {
        inbox.wantNothing();
        inbox.returnAll();
      }
    });
  }

  /** Stops for good, and ends the receives that wait. */
  void close() {
    change(() -> isClosed = true);
    returnFetched();
  }

  /** Returns the fetched messages, and lets no inbox poll before the future is completed. */
  void holdUntil(CompletableFuture<?> end) {
    lock.run(() -> {
      for (Inbox inbox : inboxes) {
        inbox.holdUntil(end);
        inbox.returnAll();
      }
    });
  }

  /** Counts a message until it is settled. Receives get nothing while the count is at the limit. */
  void countUntilSettled(MessageLease message, int limit) {
    lock.run(() -> isFull = ++unsettled >= limit);
    message.settled().thenRun(() -> change(() -> isFull = --unsettled >= limit));
  }

  /** Notes that the calling thread is inside a receive, until {@link #leaveReceive}. */
  void enterReceive(Inbox inbox) {
    lock.run(() -> {
      if (!isClosed && inboxes.contains(inbox)) { // or a loop of receives could delay the close
        receivers.add(new Receiver(inbox, Thread.currentThread()));
      }
    });
  }

  void leaveReceive(Inbox inbox) {
    change(() -> receivers.remove(new Receiver(inbox, Thread.currentThread())));
  }

  /**
   * Waits for a message. Even without time to wait, it waits for one response of the cluster.
   *
   * @param nanos how long to wait, from 0 to {@link Inbox#FOREVER}
   * @param responseNanos how long a receive without time to wait waits for that response
   * @return a delivery that the caller must {@link #end}; null if no message came
   */
  Delivery receive(Inbox inbox, long nanos, long responseNanos) throws JMSException {
    long end = System.nanoTime() + nanos;
    long grace = nanos == 0 ? responseNanos : GRACE_NANOS;
    lock.lock();
    try {
      while (!isClosed && inboxes.contains(inbox)) {
        inbox.checkNotLost();
        boolean mayTake = isStarted && !isFull;
        Delivery delivery = mayTake ? take(inbox, false) : null;
        if (delivery != null) {
          return delivery;
        }
        long left = end - System.nanoTime();
        if (mayTake && !inbox.isWanted()) {
          inbox.want(Math.max(0, left), nanos == 0 ? Inbox.Thrown.ALL : Inbox.Thrown.REFUSALS);
        }
        if (mayTake) {
          inbox.checkPolls();
        }
        if (left <= 0 && (!mayTake || inbox.hasLooked())) {
          return null;
        }
        if (left + grace <= 0) {
          return noResponse(nanos);
        }
        lock.await(left > 0 ? left : left + grace);
      }
      return null;
    } catch (InterruptedException e) {
      throw Failures.interrupted(e);
    } finally {
      inbox.wantNothing();
      lock.unlock();
    }
  }

  /** Returns whether the latest receive has found the queue empty, and another may follow. */
  boolean hasSeenEmpty(Inbox inbox) {
    return lock.get(() -> isDelivering() && inboxes.contains(inbox) && inbox.hasSeenQueue());
  }

  /** Ends a receive that waits for this inbox, and all later ones, with an exception. */
  void lose(Inbox inbox, JMSException why) {
    lock.run(() -> inbox.lose(why));
  }

  /** A receive that does not wait must not report an empty queue that it has not seen. */
  private static Delivery noResponse(long nanos) throws JMSException {
    if (nanos == 0) {
      throw new JMSException("no node has responded in time", Failures.UNAVAILABLE);
    }
    return null;
  }

  /**
   * Begins the delivery of the next message of an inbox. Returns null if none is ready. The caller
   * holds the lock.
   */
  Delivery take(Inbox inbox, boolean isToListener) {
    MessageLease message = isDelivering() ? inbox.take() : null;
    return message == null ? null : begin(message, inbox, isToListener);
  }

  /** Begins the delivery of a message of a connection consumer. Returns null after a stop. */
  Delivery begin(MessageLease message) {
    return lock.get(() -> isDelivering() ? begin(message, null, true) : null);
  }

  private Delivery begin(MessageLease message, Inbox inbox, boolean isToListener) {
    Delivery delivery = new Delivery(message, inbox, Thread.currentThread(), isToListener);
    inProgress.add(delivery);
    return delivery;
  }

  void end(Delivery delivery) {
    change(() -> inProgress.remove(delivery));
  }

  /** Returns whether the calling thread is in a message listener of this session. */
  boolean isInListener() {
    return lock.get(() -> inProgress.stream().anyMatch(it -> it.isToListener() && isOwn(it)));
  }

  /** Blocks until no other thread delivers a message, nor is inside a receive after the close. */
  void awaitOthers() {
    lock.awaitUninterruptibly(() ->
        inProgress.stream().allMatch(Deliveries::isOwn) && !(isClosed && isReceived(any -> true)));
  }

  /** Blocks until no other thread delivers or receives a message of a removed inbox. */
  void awaitOthers(Inbox inbox) {
    lock.awaitUninterruptibly(() ->
        inProgress.stream().allMatch(it -> it.inbox() != inbox || isOwn(it))
            && !isReceived(it -> it == inbox));
  }

  private boolean isReceived(Predicate<Inbox> which) {
    return receivers.stream()
        .anyMatch(it -> it.thread() != Thread.currentThread() && which.test(it.inbox()));
  }

  private static boolean isOwn(Delivery delivery) {
    return delivery.thread() == Thread.currentThread();
  }
}
