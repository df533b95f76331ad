package selaras.client.handler;

import java.util.Optional;

/** The application server in which a client runs. Implementations are thread-safe. */
public interface HostContainer {
  /** Stands in for the container of a standalone application. */
  HostContainer NONE = new HostContainer() {};

  /** Returns the calling thread's context, in which the handler that it registers will run. */
  default HandlerContext captureContext() {
    return HandlerContext.NONE;
  }

  /**
   * Returns the name of the calling thread's application, which is an empty text if it is unknown.
   * Without a container there is none, and consumers are named after their process only.
   */
  default Optional<String> application() {
    return Optional.empty();
  }

  /** Called before messages or jobs are stored regardless of the caller's transaction. */
  default void beforeSend() {}

  /**
   * Called before a job is read, awaited or cancelled.
   *
   * @throws IllegalStateException if the caller's transaction has yet to commit the job
   */
  default void beforeAccess(String queue, String jobId) {}

  /**
   * Returns the key under which the resource adapter notes a job in its transaction's resources. It
   * is a string because the adapter and the application each have their own copy of the client.
   */
  static String uncommittedJobKey(String queue, String jobId) {
    return "selaras:uncommitted-job\n" + queue + "\n" + jobId;
  }
}
