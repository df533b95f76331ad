import type { Endpoint } from "./node";
import { now } from "../support/time";

const REFRESH_MS = 10_000;
/** The first refresh costs a handshake at each node, which is worth the hops of so many calls. */
const CALLS_BEFORE_REFRESH = 100;
/** A quiet client waits for a random number of intervals instead, up to this one. */
const MAX_FIRST_INTERVALS = 6;

const SATURATED_PERCENT = 85;
const CALM_PERCENT = 50;
const MARGIN_PERCENT = 25;
const MIN_OBSERVATIONS = 2;
const MAX_OBSERVATIONS = 7;
const RETURN_FACTOR = 3;

/**
 * Finds the node beside the Redis master, which serves messages without a further network hop. It asks each configured
 * address for its own role, in the background. An outdated choice only costs time.
 */
export class PreferredNode {
  private readonly spreading = new Spreading();
  private master?: number;
  private nextRefresh = now() + REFRESH_MS * (1 + Math.random() * (MAX_FIRST_INTERVALS - 1));
  private calls = 0;

  constructor(private readonly nodes: readonly Endpoint[]) {}

  get node(): Endpoint | undefined {
    return this.master === undefined || this.spreading.isOn ? undefined : this.nodes[this.master];
  }

  refreshIfDue(token: string | undefined): void {
    if (this.nodes.length === 1 || (++this.calls !== CALLS_BEFORE_REFRESH && now() < this.nextRefresh)) return;
    this.nextRefresh = now() + REFRESH_MS;
    void this.refresh(token);
  }

  private async refresh(token: string | undefined): Promise<void> {
    const reports = await Promise.all(this.nodes.map(async (node) => node.role?.(token)));
    // A node that is cut off may not know yet that its Redis has been replaced.
    const epochs = reports.map((it) => Number(it?.master_epoch) || 0);
    const latest = Math.max(...epochs);
    this.master = latest > 0 ? epochs.indexOf(latest) : undefined;
    const loads = reports.flatMap((it) => it?.cpu_percent ?? []);
    if (this.master !== undefined) this.spreading.observe(reports[this.master]?.cpu_percent ?? 0, loads);
  }
}

/**
 * Decides whether to stay away from a saturated machine while another one has CPU to spare. Each client waits for a
 * random number of observations, so they leave a few at a time. They return only when all machines are calm, since the
 * master's may be calm just because they have left.
 */
class Spreading {
  isOn = false;
  private remaining = 0;

  observe(master: number, loads: number[]): void {
    const callsForChange = this.isOn
      ? loads.every((it) => it < CALM_PERCENT)
      : master >= SATURATED_PERCENT && loads.some((it) => it <= master - MARGIN_PERCENT);
    if (!callsForChange) {
      this.remaining = 0;
    } else if (!this.remaining) {
      const needed = MIN_OBSERVATIONS + Math.floor(Math.random() * (MAX_OBSERVATIONS - MIN_OBSERVATIONS + 1));
      this.remaining = needed * (this.isOn ? RETURN_FACTOR : 1) - 1;
    } else if (!--this.remaining) {
      this.isOn = !this.isOn;
    }
  }
}
