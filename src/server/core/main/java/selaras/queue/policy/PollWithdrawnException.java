package selaras.queue.policy;

/** Says that a consume call has leased nothing, because its consumer has withdrawn the poll. */
public final class PollWithdrawnException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public PollWithdrawnException() {
    super("the poll was withdrawn", null, false, false);
  }
}
