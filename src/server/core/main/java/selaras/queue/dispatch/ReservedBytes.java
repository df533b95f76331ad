package selaras.queue.dispatch;

/** The heap that leased messages take until they are written. Thread-safe. */
@FunctionalInterface
public interface ReservedBytes {
  ReservedBytes NONE = () -> {};

  /** Lets other messages have these bytes. Does not block, and may be called more than once. */
  void release();
}
