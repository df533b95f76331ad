package selaras.jms.session;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import selaras.client.http.ClientThreads;
import selaras.client.local.ApplicationLoader;
import selaras.jms.session.Deliveries.Delivery;

/**
 * The thread that calls the message listeners of one session, one at a time and in turns. It exists
 * while the session has a listener and its connection is started. It is no daemon, so it keeps the
 * program running. Thread-safe.
 */
final class ListenerThread {
  private static final Logger LOG = System.getLogger("selaras.jms");

  private final Deliveries deliveries;
  private final StateLock lock;
  private final ClientThreads threads;

  /** This and the following fields are guarded by the lock of the deliveries. */
  private final List<Listening> listeners = new ArrayList<>();

  private int turn;
  private boolean isRunning;

  private record Listening(Inbox inbox, Consumer<Delivery> handler) {}

  private record Work(Consumer<Delivery> handler, Delivery delivery) {}

  ListenerThread(Deliveries deliveries, ClientThreads threads) {
    this.deliveries = deliveries;
    this.lock = deliveries.lock();
    this.threads = threads;
  }

  /**
   * Sets who gets the messages of an inbox, with the context class loader of the calling thread.
   *
   * @param handler null for nobody
   */
  void set(Inbox inbox, Consumer<Delivery> handler) {
    lock.run(() -> {
      listeners.removeIf(each -> each.inbox() == inbox);
      if (handler == null) {
        inbox.wantNothing();
      } else {
        listeners.add(new Listening(inbox, ApplicationLoader.ofCaller().listener(handler)));
      }
      lock.signalAll();
      startIfNeeded();
    });
  }

  void startIfNeeded() {
    lock.run(() -> {
      if (!isRunning && isNeeded()) {
        Thread thread = threads.newThread("selaras-jms-listener", this::run);
        thread.setDaemon(false);
        thread.start();
        isRunning = true;
      }
    });
  }

  private boolean isNeeded() {
    return deliveries.isDelivering() && !listeners.isEmpty();
  }

  private void run() {
    for (Work work = lock.get(this::awaitWork); work != null; work = lock.get(this::awaitWork)) {
      try {
        work.handler().accept(work.delivery());
      } catch (Throwable e) {
        LOG.log(Level.ERROR, work.delivery().message() + " could not be delivered", e);
      } finally {
        deliveries.end(work.delivery());
        Thread.interrupted(); // an interrupt of one listener must not fail the next
      }
    }
  }

  /** Returns null when this thread is no longer needed. */
  private Work awaitWork() {
    while (isNeeded()) {
      Work work = nextWork();
      if (work != null) {
        return work;
      }
      try {
        lock.await(Inbox.FOREVER);
      } catch (InterruptedException e) {
        LOG.log(Level.DEBUG, "the thread of the listeners ends only with its session", e);
      }
    }
    isRunning = false;
    return null;
  }

  private Work nextWork() {
    Work work = null;
    int first = turn;
    for (int i = 0; i < listeners.size(); i++) {
      int place = (first + i) % listeners.size();
      Listening listener = listeners.get(place);
      Delivery delivery = work == null ? deliveries.take(listener.inbox(), true) : null;
      if (delivery != null) {
        work = new Work(listener.handler(), delivery);
        turn = place + 1;
      } else if (!listener.inbox().isWanted()) {
        listener.inbox().want(Inbox.FOREVER, Inbox.Thrown.NOTHING);
      }
    }
    return work;
  }
}
