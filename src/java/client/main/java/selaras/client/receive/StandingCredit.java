package selaras.client.receive;

import java.util.ArrayDeque;
import java.util.Deque;
import selaras.client.http.Answer;

/**
 * A grant that stands, from its first result until its consumer has taken the last one. Results can
 * arrive between two demands, and wait here for the next.
 */
final class StandingCredit {
  /** The total is raised in steps of this part of a demand, or each message would cost a note. */
  private static final int STEPS_PER_DEMAND = 4;

  final OutgoingGrant grant;
  private final Deque<Result> untaken = new ArrayDeque<>();
  private int takenMessages;
  private int firstUntakenLease;

  private record Result(Answer response, int nextLease) {}

  StandingCredit(OutgoingGrant grant) {
    this.grant = grant;
  }

  /**
   * @param nextLease as the result names it, or 0 if it is the last one
   */
  void add(Answer response, int nextLease) {
    untaken.add(new Result(response, nextLease));
  }

  boolean hasUntaken() {
    return !untaken.isEmpty();
  }

  Answer take() {
    Result next = untaken.remove();
    takenMessages += next.response().pushed().size();
    firstUntakenLease = Math.max(firstUntakenLease, next.nextLease());
    return next.response();
  }

  /** Returns the leases whose messages the consumer has not taken, whether or not they exist. */
  Leases untakenLeases() {
    return new Leases(grant.pollId, firstUntakenLease);
  }

  /** Returns whether the consumer has taken as many messages as the node may lease. */
  boolean isSpent() {
    return takenMessages >= grant.max;
  }

  /** Makes room for a demand beyond what was taken. Returns whether the node has to be told. */
  boolean raiseFor(Demand demand) {
    int gain = takenMessages + demand.max - grant.max;
    boolean isWorthIt = gain >= Math.max(1, demand.max / STEPS_PER_DEMAND);
    grant.max += isWorthIt ? gain : 0;
    return isWorthIt;
  }
}
