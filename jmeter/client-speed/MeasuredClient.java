/** A client library whose speed {@link ClientSpeed} measures. */
interface MeasuredClient extends AutoCloseable {
  /** Acquires a free lock and releases it, which takes two calls. */
  void lockAndUnlock(String name);

  /** Sends a message to the queue {@code bulk}. */
  void send(String text);

  /** Sends ten messages at once. */
  void sendTen(String text);

  /** Runs a worker on the queue until it is closed. */
  AutoCloseable work(int handlers, Runnable handler);
}
