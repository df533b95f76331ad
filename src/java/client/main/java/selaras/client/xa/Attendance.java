package selaras.client.xa;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.transaction.xa.XAResource;

/** Runs a task when no session has worked in a branch for some time. Thread-safe. */
final class Attendance {
  private final Set<XAResource> sessions = new HashSet<>();
  private final TransactedCalls calls;
  private final Duration limit;
  private final Runnable whenAbandoned;
  private Future<?> timer = CompletableFuture.completedFuture(null);

  Attendance(TransactedCalls calls, Duration limit, Runnable whenAbandoned) {
    this.calls = calls;
    this.limit = limit;
    this.whenAbandoned = whenAbandoned;
  }

  synchronized void enter(XAResource session) {
    sessions.add(session);
    timer.cancel(false);
  }

  synchronized void leave(XAResource session) {
    if (sessions.remove(session) && sessions.isEmpty()) {
      timer = calls.after(limit, whenAbandoned);
    }
  }

  synchronized void end() {
    sessions.clear();
    timer.cancel(false);
  }
}
