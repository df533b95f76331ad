package selaras.client.http.routing;

import java.util.List;

/**
 * All that decides the next step of a call that has no decision yet.
 *
 * @param nodes in the order of preference
 * @param node the index of the node that the event is about; ignored for {@link Event#START}
 * @param isBusy whether that node is serving similar calls, so that it is slow and not broken
 * @param elapsed the time since the first attempt
 * @param left the time until the deadline
 */
public record CallSituation(
    Event event,
    Policy policy,
    List<Node> nodes,
    int node,
    boolean isBusy,
    Budget budget,
    long elapsed,
    long left) {

  /** What has just happened. */
  public enum Event {
    /** The call begins, or its pause is over. */
    START,
    /** The latest attempt has waited too long for a connection, and is still unsent. */
    UNSENT,
    /** The latest attempt has waited too long for its response. */
    OVERDUE,
    /** The connection of an attempt has ended, for the first time at this node in this call. */
    BROKEN,
    /** An attempt has failed in any other way that may be the fault of its node. */
    FAILED,
    /** A node has reported the failure of something that all nodes depend on. */
    CLUSTER_FAILED
  }

  /** How a call may be repeated. */
  public enum Policy {
    /** Within the budget. */
    BUDGETED,
    /** Without the budget: renewals must not be late, and each node has its own cache. */
    FREE,
    /** Without the budget, and silence is no failure, as in a wait for a lock. */
    PATIENT,
    /** Never. */
    ONCE
  }

  /** What is left of the {@link RepeatBudget}. */
  public enum Budget {
    NONE,
    SOME,
    /** It is full, or repetitions have just helped. */
    AMPLE
  }

  /**
   * A node, as one call sees it.
   *
   * @param restLeft see {@link Health}
   * @param isTried whether the call has tried it in this round
   * @param isOpen whether the call has an attempt there that another one would only duplicate
   */
  public record Node(long restLeft, boolean isFailing, boolean isTried, boolean isOpen) {}
}
