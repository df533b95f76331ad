package selaras.queue.policy;

/** Says that a consume call has leased nothing, because it needs a larger reservation. */
public final class DoesNotFitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final long bytes;

  public DoesNotFitException(long bytes) {
    super("the next delivery needs " + bytes + " bytes", null, false, false);
    this.bytes = bytes;
  }

  /** Returns the reservation that would have been enough. */
  public long bytes() {
    return bytes;
  }
}
