package selaras.client.receive;

/**
 * The messages that a withdrawal returns: those of a poll, or of a standing grant from one of its
 * leases on.
 *
 * @param from the number of that lease; 0 for all
 */
public record Leases(String pollId, int from) {
  static Leases ofNewPoll() {
    return new Leases(PollIds.next(), 0);
  }
}
