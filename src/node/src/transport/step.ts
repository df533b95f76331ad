// The pure rule for the next step of a call. The Java and Python clients have the same, and routing-cases.json in the
// test kit has the cases for all three.
import type { BudgetLevel } from "./budget";

const LIMITS_OF_NODE = ["queue busy", "too many calls", "too many waiters", "too many large bodies"];
const OF_WHOLE_CLUSTER = ["redis unavailable", "no quorum"];

/** An attempt is unsent if it has waited too long for a connection, and overdue if for its response. */
export type Event = "start" | "unsent" | "overdue" | "broken" | "failed" | "cluster_failed";

/** Free and patient calls are repeated without the budget, and the silence of a patient one is no failure. */
export type Policy = "budgeted" | "free" | "patient" | "once";

/** A node, as one call sees it. */
export interface Candidate {
  readonly restMs: number;
  readonly isFailing: boolean;
  /** Whether the call has tried it in this round. */
  readonly isTried: boolean;
  /** Whether the call has an attempt there that another one would only duplicate. */
  readonly isOpen: boolean;
}

export interface Situation {
  readonly event: Event;
  readonly policy: Policy;
  /** In the order of preference. */
  readonly nodes: readonly Candidate[];
  /** The index of the node that the event is about. */
  readonly node: number;
  /** Whether that node is serving similar calls, so that it is slow and not broken. */
  readonly isBusy: boolean;
  readonly budget: BudgetLevel;
  readonly elapsedMs: number;
  readonly leftMs: number;
}

export interface Step {
  /** To hold is to wait and ask again soon, since only the budget is in the way. To pause is to back off. */
  readonly action: "send" | "wait" | "hold" | "pause" | "fail";
  readonly node?: number;
  /** Whether it takes one repetition from the budget. */
  readonly spends?: boolean;
  /** Whether the event counts against the health of its node. */
  readonly blames?: boolean;
}

export function meaningOf(status: number, title = ""): "decided" | "limited" | "failed" | "cluster_failed" {
  if (status >= 500 || status === 408) return OF_WHOLE_CLUSTER.includes(title) ? "cluster_failed" : "failed";
  return status === 429 && LIMITS_OF_NODE.includes(title) ? "limited" : "decided";
}

export function nextStep(it: Situation): Step {
  const { event } = it;
  const isSlow = event === "unsent" || event === "overdue";
  if (it.leftMs <= 0) return { action: "fail", blames: event !== "start" && !(isSlow && it.isBusy) };
  if (event === "start") return sendOrWait(another(it), false);
  if (it.policy === "once") return isSlow ? { action: "wait" } : { action: "fail", blames: true };
  if (event === "unsent") return sendOrWait(another(it), !it.isBusy); // moving it repeats nothing
  if (event === "broken") return sendOrWait(it.node, false); // a gateway may have closed an idle connection
  return event === "overdue" ? afterSilence(it) : afterFailure(it);
}

/** Resting nodes come last, and among them those that have not responded since. */
export function best(nodes: readonly Candidate[], isEligible: (node: Candidate) => boolean): number | undefined {
  let [found, least]: [number | undefined, number] = [undefined, Infinity];
  nodes.forEach((it, index) => {
    const rank = it.restMs && 1 + (it.isFailing ? it.restMs : 0);
    if (rank < least && isEligible(it)) [found, least] = [index, rank];
  });
  return found;
}

/**
 * A node that serves nothing is left without budget in the second half of the call's time. One that is merely busy is
 * left only while the budget is ample.
 */
function afterSilence(it: Situation): Step {
  const { policy, budget, isBusy } = it;
  const node = another(it);
  const blames = !isBusy && policy !== "patient";
  if (node === undefined) return { action: "wait" };
  const isFree = policy === "free" || policy === "patient" || (!isBusy && it.leftMs <= it.elapsedMs);
  const canSpend = budget === "ample" || (budget === "some" && !isBusy);
  return isFree || canSpend ? { action: "send", node, spends: !isFree, blames } : { action: "hold" };
}

function afterFailure(it: Situation): Step {
  const node = untried(it);
  if (node === undefined) {
    const isOpen = it.nodes.some((each) => each.isOpen);
    return { action: isOpen ? "wait" : "pause", blames: true };
  }
  const spends = it.event === "cluster_failed" && it.policy === "budgeted";
  return spends && it.budget === "none"
    ? { action: "pause", blames: true }
    : { action: "send", node, spends, blames: true };
}

/** Returns an untried node, or else the first one of a new round. */
function another(it: Situation): number | undefined {
  return untried(it) ?? best(it.nodes, (node) => !node.isOpen);
}

function untried(it: Situation): number | undefined {
  return best(it.nodes, (node) => !node.isTried && !node.isOpen);
}

function sendOrWait(node: number | undefined, blames: boolean): Step {
  return node === undefined ? { action: "wait" } : { action: "send", node, blames };
}
