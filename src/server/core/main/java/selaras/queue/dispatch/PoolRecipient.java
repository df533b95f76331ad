package selaras.queue.dispatch;

/** The consumer behind a pool. It is called by one thread at a time, and never under a lock. */
public interface PoolRecipient {
  /** Takes the results in their order. */
  void accept(GrantResult result);

  /** Learns that the pool has closed, after its last result. */
  void closed();

  /** Is asked just before messages are assigned, from any thread. They go to others if not. */
  boolean isConnected();
}
