package selaras.client.handler;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/** Runs application code on the calling thread, inside a context that was captured earlier. */
public interface HandlerContext extends Executor {
  /** Leaves the thread as it is. */
  HandlerContext NONE = Runnable::run;

  /** Application code that may throw checked exceptions. */
  interface Task {
    void run() throws Exception;
  }

  /** Runs a task and rethrows its exception, which the container would otherwise wrap. */
  default void call(Task task) throws Exception {
    AtomicReference<Throwable> thrown = new AtomicReference<>();
    execute(() -> {
      try {
        task.run();
      } catch (Exception | Error e) {
        thrown.set(e);
      }
    });
    if (thrown.get() instanceof Error error) {
      throw error;
    }
    if (thrown.get() instanceof Exception exception) {
      throw exception;
    }
  }
}
