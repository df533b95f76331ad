import { now } from "../support/time";

const CAPACITY = 10;
const REWARD = 8;
const SECOND_MS = 1000;

/** It is ample if it is full, or repetitions have just helped. */
export type BudgetLevel = "none" | "some" | "ample";

/**
 * Limits how many calls are repeated at another node, which helps only if the first node is at fault. Each one that
 * succeeds quickly pays for several more. So all calls soon leave a dead node, while a slow cluster gets about one
 * extra call a second.
 */
export class RepeatBudget {
  private fullAt = -Infinity;
  private earned = 0;
  private earnedAt = -Infinity;

  constructor(private readonly clock = now) {}

  get level(): BudgetLevel {
    const lackingMs = this.fullAt - this.clock();
    if (this.hasEarned || lackingMs <= 0) return "ample";
    return lackingMs <= (CAPACITY - 1) * SECOND_MS ? "some" : "none";
  }

  spend(): void {
    const time = this.clock();
    if (this.hasEarned) this.earned--;
    else this.fullAt = Math.min(Math.max(this.fullAt, time) + SECOND_MS, time + CAPACITY * SECOND_MS);
  }

  /** Notes that a repetition has decided its call. A slow one only pays for itself. */
  helped(wasQuick: boolean): void {
    if (!this.hasEarned) [this.earned, this.earnedAt] = [0, this.clock()];
    this.earned += wasQuick ? REWARD : 1;
  }

  /** What was earned lapses after a second. */
  private get hasEarned(): boolean {
    return this.earned > 0 && this.clock() - this.earnedAt <= SECOND_MS;
  }
}
