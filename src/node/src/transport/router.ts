import { RepeatBudget } from "./budget";
import { Health } from "./health";
import type { Endpoint } from "./node";
import { PreferredNode } from "./preferred";
import { best, type Candidate, meaningOf } from "./step";
import { now } from "../support/time";

/** A node that has served a similar call within this time counts as busy, and not as silent. */
const BUSY_MS = 1000;

interface State {
  readonly health: Health;
  /** When it has last served a call that needs the Redis master, and any other. */
  servedForMaster: number;
  servedOther: number;
}

/** What one client knows about its nodes. */
export class Router {
  readonly budget = new RepeatBudget();
  readonly preferred: PreferredNode;
  private readonly states = new Map<Endpoint, State>();
  /** Begins with the default node, which is random so that clients spread out. */
  private usual: readonly Endpoint[];

  constructor(readonly nodes: readonly Endpoint[]) {
    if (!nodes.length) throw new TypeError("nodes must name at least one node");
    const first = Math.floor(Math.random() * nodes.length);
    this.usual = [...nodes.slice(first), ...nodes.slice(0, first)];
    this.preferred = new PreferredNode(nodes);
    for (const node of nodes) {
      this.states.set(node, { health: new Health(), servedForMaster: -Infinity, servedOther: -Infinity });
    }
  }

  /** Returns the nodes in the order of preference, whatever their health. */
  order(isForMaster: boolean): readonly Endpoint[] {
    const master = isForMaster ? this.preferred.node : undefined;
    return master && master !== this.usual[0] ? [master, ...this.usual.filter((it) => it !== master)] : this.usual;
  }

  /** Returns where a call for messages would start. */
  forMessages(): Endpoint {
    const order = this.order(true);
    const candidates = order.map((it) => this.candidate(it, now(), false, false));
    return order[best(candidates, () => true)!]!;
  }

  candidate(node: Endpoint, time: number, isTried: boolean, isOpen: boolean): Candidate {
    const { health } = this.states.get(node)!;
    return { restMs: health.restLeft(time), isFailing: health.isFailing, isTried, isOpen };
  }

  isBusy(node: Endpoint, isForMaster: boolean): boolean {
    return now() - this.states.get(node)![isForMaster ? "servedForMaster" : "servedOther"] < BUSY_MS;
  }

  served(node: Endpoint, isForMaster: boolean): void {
    const state = this.states.get(node)!;
    state.health.answered();
    state[isForMaster ? "servedForMaster" : "servedOther"] = now();
  }

  /** The default node changes only if it has failed itself, so clients stay spread out. */
  blame(node: Endpoint): void {
    this.states.get(node)!.health.failed(now(), Math.random());
    if (node === this.usual[0]) this.usual = [...this.usual.slice(1), node];
  }

  /** Notes any response but a success. */
  refused(node: Endpoint, status: number, title?: string): void {
    const { health } = this.states.get(node)!;
    const meaning = meaningOf(status, title);
    if (meaning === "decided") health.answered();
    else if (meaning === "limited") health.limited(now(), Math.random());
    else this.blame(node);
  }
}
