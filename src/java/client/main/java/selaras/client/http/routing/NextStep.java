package selaras.client.http.routing;

import java.util.List;
import java.util.function.IntPredicate;
import selaras.client.http.routing.CallSituation.Budget;
import selaras.client.http.routing.CallSituation.Event;
import selaras.client.http.routing.CallSituation.Node;
import selaras.client.http.routing.CallSituation.Policy;

/**
 * The next step of a call, and the pure rule that chooses it. The Python and Node.js clients have
 * the same rule, and all three are tested with {@code routing-cases.json}.
 *
 * @param node the index of the node for {@link Action#SEND}, and otherwise {@link #NO_NODE}
 * @param spends whether the step takes one repetition from the budget
 * @param blames whether the event counts as a failure in the {@link Health} of its node
 */
public record NextStep(Action action, int node, boolean spends, boolean blames) {
  public static final int NO_NODE = -1;

  /** What the call does. */
  public enum Action {
    /** Makes an attempt. If its node has been tried, a new round begins. */
    SEND,
    /** Waits for the open attempts. */
    WAIT,
    /** Waits likewise, but asks again soon, since only the budget is in the way. */
    HOLD,
    /** Backs off, and then starts again. */
    PAUSE,
    FAIL
  }

  /** Returns the index of the node at which a call without an open attempt starts. */
  public static int first(List<Node> nodes) {
    return next(new CallSituation(
            Event.START, Policy.FREE, nodes, NO_NODE, false, Budget.NONE, 0, 1))
        .node();
  }

  public static NextStep next(CallSituation it) {
    boolean isSlow = it.event() == Event.UNSENT || it.event() == Event.OVERDUE;
    if (it.left() <= 0) {
      return of(Action.FAIL, it.event() != Event.START && !(isSlow && it.isBusy()));
    }
    if (it.policy() == Policy.ONCE && it.event() != Event.START) {
      return isSlow ? of(Action.WAIT, false) : of(Action.FAIL, true);
    }
    return switch (it.event()) {
      case START -> sendOrWait(another(it), false);
      case UNSENT -> sendOrWait(another(it), !it.isBusy()); // moving it repeats nothing
      case OVERDUE -> afterSilence(it);
      case BROKEN -> sendOrWait(it.node(), false); // a gateway may have closed an idle connection
      case FAILED, CLUSTER_FAILED -> afterFailure(it);
    };
  }

  /**
   * A node that serves nothing is left without budget in the second half of the call's time. One
   * that is merely busy is left only while the budget is ample.
   */
  private static NextStep afterSilence(CallSituation it) {
    int node = another(it);
    boolean blames = !it.isBusy() && it.policy() != Policy.PATIENT;
    if (node == NO_NODE) {
      return of(Action.WAIT, false);
    }
    boolean isFree = it.policy() == Policy.FREE || it.policy() == Policy.PATIENT;
    if (isFree || (!it.isBusy() && it.left() <= it.elapsed())) {
      return new NextStep(Action.SEND, node, false, blames);
    }
    boolean canSpend = it.budget() == Budget.AMPLE || (it.budget() == Budget.SOME && !it.isBusy());
    return canSpend ? new NextStep(Action.SEND, node, true, blames) : of(Action.HOLD, false);
  }

  private static NextStep afterFailure(CallSituation it) {
    int node = untried(it);
    if (node != NO_NODE) {
      boolean spends = it.event() == Event.CLUSTER_FAILED && it.policy() == Policy.BUDGETED;
      return spends && it.budget() == Budget.NONE
          ? of(Action.PAUSE, true)
          : new NextStep(Action.SEND, node, spends, true);
    }
    if (it.nodes().stream().anyMatch(Node::isOpen)) {
      return of(Action.WAIT, true);
    }
    return of(Action.PAUSE, true);
  }

  /** Returns an untried node, or else the first one of a new round. */
  private static int another(CallSituation it) {
    int node = untried(it);
    return node != NO_NODE ? node : best(it, index -> !it.nodes().get(index).isOpen());
  }

  private static int untried(CallSituation it) {
    return best(it, index -> !it.nodes().get(index).isTried() && !it.nodes().get(index).isOpen());
  }

  private static int best(CallSituation it, IntPredicate isCandidate) {
    int best = NO_NODE;
    for (int index = 0; index < it.nodes().size(); index++) {
      if (isCandidate.test(index)
          && (best == NO_NODE || rank(it.nodes().get(index)) < rank(it.nodes().get(best)))) {
        best = index;
      }
    }
    return best;
  }

  /** Resting nodes come last, and among them those that have not responded since. */
  private static long rank(Node node) {
    return node.restLeft() == 0 ? 0 : 1 + (node.isFailing() ? node.restLeft() : 0);
  }

  private static NextStep sendOrWait(int node, boolean blames) {
    return node == NO_NODE
        ? of(Action.WAIT, false)
        : new NextStep(Action.SEND, node, false, blames);
  }

  private static NextStep of(Action action, boolean blames) {
    return new NextStep(action, NO_NODE, false, blames);
  }
}
