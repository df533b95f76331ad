package selaras.queue.policy;

import java.util.HexFormat;
import selaras.access.Owner;
import selaras.access.Sha256;

/**
 * The tokens in the receipts of one poll, by which {@code withdraw.lua} finds its messages. All
 * have the form of a random token. Each call of the poll has its own, since a token also names a
 * batch.
 *
 * @param mark what the tokens begin with, such as the mark of the consumer
 */
public record PollTokens(String pollId, Owner owner, String mark) {
  private static final int DIGITS = 16;
  private static final int NUMBER_DIGITS = 5;

  /** Returns the token of the first call, which is all that a poll of a 0.10 node has. */
  public String first() {
    return owner.mark(mark + Sha256.of(pollId).substring(0, DIGITS));
  }

  public String later(int number) {
    return owner.mark(laterPrefix() + HexFormat.of().toHexDigits(number, NUMBER_DIGITS));
  }

  /** Returns what comes before the number in a later token. */
  public String laterPrefix() {
    return mark + Sha256.of(owner.scope(pollId + "/")).substring(0, DIGITS - NUMBER_DIGITS);
  }
}
