package selaras.client.handler;

/** The places in which one worker's handlers run: its own threads, or its part of a pool. */
public interface HandlerSlots {
  /**
   * Returns how many messages can be fetched now.
   *
   * @param unsettled the number of the worker's messages that are in hand or not settled
   */
  int room(int unsettled);

  /**
   * Runs a handler as soon as one may run.
   *
   * @throws RuntimeException if the executor refuses it
   */
  void run(Runnable handler);

  /**
   * Lets a handler that is done give up its place before it acknowledges, so that the request for
   * the next message can travel with the acknowledgement. That message still waits for a thread.
   */
  void finish(Runnable acknowledge);

  /** Returns whether the handlers of other workers leave no thread for a message that waits. */
  default boolean areTakenByOthers() {
    return false;
  }
}
