package selaras.client.outage;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import selaras.client.http.DelayedTasks;

/**
 * Tracks the queues and subscriptions that an application has yet to declare, so that its outbox
 * sends nothing ahead of them. Thread-safe.
 */
public final class Declarations {
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final DelayedTasks tasks;
  private final Duration callTimeout;

  /** The destinations that a declaration may affect. */
  public interface Scope {
    boolean covers(boolean isTopic, String name);
  }

  /** Declarations that have not been made. */
  public final class Pending {
    private final Scope scope;

    /** The thread that is making them. It knows what it has declared so far. */
    volatile Thread declarer;

    private Pending(Scope scope) {
      this.scope = scope;
    }

    /** Lets the messages go. Further calls do nothing. */
    public void end() {
      if (pending.remove(this)) {
        listeners.forEach(Runnable::run);
      }
    }
  }

  public Declarations(DelayedTasks tasks, Duration callTimeout) {
    this.tasks = tasks;
    this.callTimeout = callTimeout;
  }

  /** Announces declarations that the caller is going to make. */
  public Pending begin(Scope scope) {
    Pending begun = new Pending(scope);
    pending.add(begun);
    return begun;
  }

  /**
   * Runs code that makes declarations in the background, until an outage no longer makes it fail.
   * Cancelling the future ends the attempts, and closing the client cancels it.
   */
  public CompletableFuture<Void> defer(Scope scope, Runnable setup) {
    return new DeferredSetup(setup, begin(scope), tasks, callTimeout).start();
  }

  /** Returns whether the calling thread's messages for a destination have to wait. */
  public boolean arePendingFor(boolean isTopic, String name) {
    for (Pending each : pending) {
      if (each.scope.covers(isTopic, name) && !Thread.currentThread().equals(each.declarer)) {
        return true;
      }
    }
    return isTopic && ExpectedSubscription.existsFor(name);
  }

  /** Adds a listener, which must not block, for the end of any pending declarations. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public void removeListener(Runnable listener) {
    listeners.remove(listener);
  }
}
