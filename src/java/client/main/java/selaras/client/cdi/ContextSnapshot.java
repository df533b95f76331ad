package selaras.client.cdi;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import selaras.client.handler.HandlerContext;

/**
 * A thread's Jakarta EE context, without its transaction, as the default {@code ContextService}
 * captures it. That service is called by reflection because Jakarta Concurrency is optional.
 * Thread-safe.
 */
final class ContextSnapshot implements HandlerContext {
  private static final System.Logger LOG = System.getLogger("selaras.client");
  private static final int SETUP_ATTEMPTS = 20;
  private static final Duration SETUP_PAUSE = Duration.ofMillis(50);

  private final Object service;
  private final Method createProxy;
  private final Executor original;
  private final Lock usingOriginal = new ReentrantLock();

  ContextSnapshot(Object service) throws ReflectiveOperationException {
    this.service = service;
    this.createProxy =
        Class.forName("jakarta.enterprise.concurrent.ContextService")
            .getMethod("createContextualProxy", Object.class, Class.class);
    this.original = capture();
  }

  /** Returns the calling thread's context, or {@link #NONE} if it has none. */
  @SuppressWarnings("BanJNDI") // the name is a constant
  static HandlerContext ofCaller() {
    try {
      return new ContextSnapshot(InitialContext.doLookup("java:comp/DefaultContextService"));
    } catch (NamingException
        | ReflectiveOperationException
        | IllegalStateException
        | NoClassDefFoundError e) {
      LOG.log(Level.DEBUG, "handlers will run without a Jakarta EE context", e);
      return NONE;
    }
  }

  private Executor capture() {
    try {
      return (Executor) createProxy.invoke(service, NONE, Executor.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot capture the application's context", e);
    }
  }

  /**
   * GlassFish fails to set up a context at the moment when it records a deployment. Waiting for up
   * to a second keeps that from using up the attempts of the first messages.
   */
  @Override
  public void execute(Runnable task) {
    AtomicBoolean hasBegun = new AtomicBoolean();
    for (int attempt = 1; !hasBegun.get(); attempt++) {
      try {
        copy()
            .execute(() -> {
              hasBegun.set(true);
              task.run();
            });
      } catch (RuntimeException e) {
        if (hasBegun.get() || attempt == SETUP_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(SETUP_PAUSE.toNanos());
      }
    }
  }

  /** A server may keep the current transaction in a snapshot, so threads must not share one. */
  private Executor copy() {
    AtomicReference<Executor> copy = new AtomicReference<>();
    usingOriginal.lock();
    try {
      original.execute(() -> copy.set(capture()));
    } finally {
      usingOriginal.unlock();
    }
    return copy.get();
  }
}
