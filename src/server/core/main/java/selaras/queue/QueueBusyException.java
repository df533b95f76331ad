package selaras.queue;

/** A temporary refusal of a call. The call has changed nothing, and may succeed later. */
public final class QueueBusyException extends RuntimeException {
  public QueueBusyException(String message) {
    super(message, null, false, false);
  }
}
