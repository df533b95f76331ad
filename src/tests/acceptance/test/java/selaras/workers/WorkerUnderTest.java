package selaras.workers;

import java.time.Duration;
import java.util.Optional;
import selaras.testing.Credentials;

/** An application with one worker, whose handler follows the protocol of {@link RemoteHandlers}. */
interface WorkerUnderTest extends AutoCloseable {
  int HANDLERS = 4;

  /**
   * A client keeps a lease while responses take less than half of it. On two cores, they take over
   * two seconds while all the workers start.
   */
  Duration LEASE = Duration.ofSeconds(12);

  /** How long a shutdown waits for handlers before it interrupts them. */
  Duration GRACE = Duration.ofSeconds(4);

  /** Starts the worker on an existing queue. The URLs of the nodes are separated by commas. */
  void start(String nodes, Credentials credentials, String queue) throws Exception;

  /** Shuts the application down in its usual way, and waits until it has stopped. */
  void shutDown() throws Exception;

  /** Returns everything that the worker has logged. */
  String log();

  /** Returns false if a shutdown has to wait for the handlers, as JMS requires. */
  default boolean interruptsHandlers() {
    return true;
  }

  /** Returns whether its handlers are a pool, which also serves each {@link PoolQueue}. */
  default boolean isPool() {
    return false;
  }

  /** Returns an empty value if the worker has no health indicator. */
  default Optional<Boolean> isHealthy() {
    return Optional.empty();
  }

  /** Kills whatever still runs, even after a failed start. */
  @Override
  void close();
}
