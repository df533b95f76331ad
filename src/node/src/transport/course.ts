import type { Patience, Stage } from "../network/exchange";
import type { Endpoint } from "./node";
import type { Router } from "./router";
import { type Event, nextStep, type Policy, type Step } from "./step";
import { now } from "../support/time";

export const ATTEMPT_MS = 3000;
const HOLD_MS = 50;
/** After this time, a request counts as lost even on a link that answers pings. */
const OPEN_MS = 6000;
/** HTTP has no pings, so a call may give up this many silent connections sooner. */
const SILENT_CONNECTIONS = 2;
/** A timer can fire a millisecond early. */
const EARLY_MS = 2;

export interface Plan {
  readonly policy: Policy;
  readonly isForMaster: boolean;
  readonly waitMs: number;
  readonly timeoutMs: number;
  /** Returns the deadline, which a call may put off if its outcome is unknown. */
  readonly end: (isInDoubt: boolean) => number;
}

/**
 * The way of one call over the nodes, as the rule for the next step directs it. The call has one attempt at a time, so
 * a slow one is given up when another begins.
 */
export class Course implements Patience {
  private readonly order: readonly Endpoint[];
  private readonly began = now();
  private readonly tried = new Set<number>();
  private broken?: Set<number>;
  private index = 0;
  private attempts = 0;
  private sentAt = 0;
  private isRepetition = false;
  /** The step for which the latest attempt was cancelled. */
  private planned?: Step;
  /** A last attempt for room must not be cut short, or a full queue would look like an unknown outcome. */
  private isForRoom = false;

  constructor(
    private readonly router: Router,
    private readonly plan: Plan,
  ) {
    this.order = router.order(plan.isForMaster);
  }

  /** The node of the latest step that sends. */
  get node(): Endpoint {
    return this.order[this.index]!;
  }

  /** Returns "send", "pause" or "fail", for a call that has no open attempt. */
  after(event: Event): Step["action"] {
    const isFirstBreak = event === "broken" && !this.broken?.has(this.index);
    if (isFirstBreak) (this.broken ??= new Set()).add(this.index);
    const step = this.planned ?? this.step(event === "broken" && !isFirstBreak ? "failed" : event, false);
    this.planned = undefined;
    if (step.node === undefined) return step.action;
    if (this.tried.has(step.node) && !isFirstBreak) this.tried.clear();
    this.tried.add((this.index = step.node));
    this.attempts++;
    this.isRepetition = step.spends === true;
    return step.action;
  }

  /** Notes that the node has decided the call. */
  decided(): void {
    if (this.isRepetition) this.router.budget.helped(now() - this.sentAt < this.patienceMs / 2);
  }

  /** Begins anew after a refusal that may pass. */
  awaitRoom(): void {
    this.tried.clear();
    this.isForRoom = true;
  }

  first(isSent: boolean): number {
    if (isSent) this.sentAt = now();
    const leftMs = Math.max(this.plan.end(false) - now(), this.isForRoom ? this.patienceMs : 0);
    return Math.min((isSent ? this.plan.waitMs : 0) + this.patienceMs, leftMs);
  }

  more(stage: Stage): number {
    const isRecent = now() - this.sentAt < this.plan.waitMs + OPEN_MS;
    const isOpen = stage === "unsent" || (isRecent && (stage === "link" || this.attempts > SILENT_CONNECTIONS));
    const step = this.step(stage === "unsent" ? stage : "overdue", isOpen);
    if (step.action === "hold") return HOLD_MS;
    if (step.action === "wait") return Math.max(Math.min(this.patienceMs, this.plan.end(false) - now()), 1);
    this.planned = step;
    return 0;
  }

  /** Each round over the nodes is more patient, in case they are slow and not silent. */
  private get patienceMs(): number {
    const round = Math.min(Math.ceil(this.attempts / this.order.length), 10);
    return Math.min(ATTEMPT_MS, this.plan.timeoutMs / 3) * round;
  }

  private step(event: Event, isOpen: boolean): Step {
    const { router, plan, index, node } = this;
    const time = now();
    const step = nextStep({
      event,
      policy: plan.policy,
      nodes: this.order.map((it, place) =>
        router.candidate(it, time, this.tried.has(place), isOpen && place === index),
      ),
      node: index,
      isBusy: event !== "start" && router.isBusy(node, plan.isForMaster),
      budget: router.budget.level,
      elapsedMs: time - this.began,
      leftMs: this.attempts ? plan.end(event === "overdue") - time - EARLY_MS : Infinity,
    });
    if (step.blames) router.blame(node);
    if (step.spends) router.budget.spend();
    return step;
  }
}
