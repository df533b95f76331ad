package selaras.jms.session;

import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import selaras.client.local.ApplicationLoader;

/**
 * Tells the {@link ExceptionListener} of a connection about problems, one at a time and on a thread
 * of the client. Without a listener they are logged. Thread-safe.
 */
final class ExceptionReports {
  private static final Logger LOG = System.getLogger("selaras.jms");

  /** A refusal fails the polls of all consumers within this time, and is reported once. */
  private static final long SAME_OUTAGE_NANOS = 10_000_000_000L;

  private final Executor executor;
  private ExceptionListener listener;
  private Consumer<JMSException> bound;
  private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);
  private long quietUntil = System.nanoTime();
  private volatile boolean isClosed;

  ExceptionReports(Executor executor) {
    this.executor = executor;
  }

  synchronized ExceptionListener listener() {
    return listener;
  }

  synchronized void setListener(ExceptionListener its) {
    listener = its;
    bound = its == null ? null : ApplicationLoader.ofCaller().listener(its::onException);
  }

  /** Reports a problem, unless the connection is closed before its turn. Does not block. */
  void report(JMSException problem) {
    enqueue(problem, () -> !isClosed);
  }

  /** Reports why the connection is closed although the application has not done that. */
  void reportEnd(JMSException reason) {
    enqueue(reason, () -> true);
  }

  /** Reports that a consumer gets no messages. Its loop has logged that already. */
  void reportPollFailure(JMSException problem) {
    if (beginsOutage()) {
      report(problem);
    }
  }

  private synchronized boolean beginsOutage() {
    long now = System.nanoTime();
    boolean begins = listener != null && now - quietUntil >= 0;
    if (begins) {
      quietUntil = now + SAME_OUTAGE_NANOS;
    }
    return begins;
  }

  private void enqueue(JMSException problem, BooleanSupplier isStillOfUse) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletableFuture<Void> previous;
    Consumer<JMSException> told;
    synchronized (this) {
      told = bound;
      previous = latest;
      latest = done;
    }
    previous
        .thenRunAsync(
            () -> {
              if (isStillOfUse.getAsBoolean()) {
                tell(told, problem);
              }
            },
            executor)
        .whenComplete((nothing, failure) -> done.complete(null));
  }

  private static void tell(Consumer<JMSException> told, JMSException problem) {
    try {
      if (told == null) {
        LOG.log(Level.WARNING, "a connection without an ExceptionListener has a problem", problem);
      } else {
        told.accept(problem);
      }
    } catch (Exception | Error e) {
      LOG.log(Level.WARNING, "an ExceptionListener has failed", e);
    }
  }

  void close() {
    isClosed = true;
  }
}
