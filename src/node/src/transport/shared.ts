import { errorOf, type Problem, ProblemError } from "../errors";
import { after } from "../support/time";
import { clearTimeout, nextTick, steadyClock } from "../support/timers";
import type { Call, Transport } from "./transport";

const ENTRIES_MAX = 100;
/** A hundred entries of this size fit into the body of a request. */
export const SHARED_MAX_BYTES = 8 << 10;
/** So many entries are worth a second open call, since the program and the node then work at the same time. */
const PAIR_MIN = 20;
/** How long an entry waits for the call before it, whose node may be silent. */
const OVERDUE_MS = 50;
/** The time between two calls whose entries are in no hurry. Each call costs Redis a write to its disk. */
const GATHERING_MS = 5;

/** What a node says of one entry. */
export type Outcome = Problem & { success: boolean; message_id: string };

/** Makes the calls for the entries of one kind. */
export interface CallsOf<T> {
  alone(entry: T): Call;
  /** The response has `results` in the order of the entries, or none if all have succeeded. */
  together(entries: T[]): Call;
  /** Is called when no entry is left. */
  onIdle?(): void;
}

interface Waiting<T> {
  readonly entry: T;
  readonly resolve: (outcome: Outcome | Promise<Outcome>) => void;
  readonly reject: (failure: unknown) => void;
}

/**
 * Lets entries share a call: those of one turn of the event loop, and those that arrive while the latest call is open.
 * An entry that is refused in a shared call is sent again alone, so that each caller gets only its own refusal.
 * But the 409 of an entry is its own, and final.
 */
export class SharedCalls<T> {
  private waiting: Waiting<T>[] = [];
  private open?: Promise<void>;
  private openCalls = 0;
  private latestStart = -Infinity;
  private isUrgent = false;
  private isDue = false;
  private timer?: NodeJS.Timeout;

  constructor(
    private readonly transport: Transport,
    private readonly calls: CallsOf<T>,
  ) {}

  /** @param mayGather whether the entry waits for others if a call was made a moment ago */
  send(entry: T, mayGather = false): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ entry, resolve, reject });
      this.isUrgent ||= !mayGather;
      this.plan();
    });
  }

  /** Sends the waiting entries in this turn of the event loop. */
  hurry(): void {
    if (this.isDue || !this.waiting.length) return;
    this.isDue = true;
    // This runs after all promises that are ready, so the callers of the previous call can join.
    void Promise.resolve().then(() => nextTick(() => this.flush()));
  }

  private plan(): void {
    if (this.isDue) return;
    const isPair = this.isUrgent && this.openCalls < 2 && this.waiting.length >= PAIR_MIN;
    const pause =
      this.open && !isPair ? OVERDUE_MS : this.isUrgent ? 0 : this.latestStart + GATHERING_MS - steadyClock();
    if (pause > 0 && this.waiting.length < ENTRIES_MAX) {
      this.timer ??= after(pause, () => this.flush());
    } else {
      this.hurry();
    }
  }

  private flush(): void {
    const all = this.waiting;
    const mayHalve = this.isUrgent && !this.openCalls && all.length >= 2 * PAIR_MIN;
    const size = Math.min(mayHalve ? Math.ceil(all.length / 2) : all.length, ENTRIES_MAX);
    this.stopTimer();
    this.waiting = [];
    this.isDue = this.isUrgent = false;
    this.latestStart = steadyClock();
    for (let first = 0; first < all.length; first += size) {
      this.openCalls++;
      const call: Promise<void> = this.call(all.slice(first, first + size)).then(() => this.ended(call));
      this.open = call;
    }
  }

  private ended(call: Promise<void>): void {
    this.openCalls--;
    if (this.open === call) {
      this.open = undefined;
      this.stopTimer();
    }
    if (this.waiting.length) this.plan();
    else if (!this.openCalls) this.calls.onIdle?.();
  }

  private stopTimer(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private async call(batch: Waiting<T>[]): Promise<void> {
    const alone = ({ entry }: Waiting<T>) => this.transport.send<Outcome>(this.calls.alone(entry));
    try {
      if (batch.length === 1) return batch[0]!.resolve(await alone(batch[0]!));
      const call = { ...this.calls.together(batch.map((it) => it.entry)), isShared: true };
      if (!this.transport.mayShare(call.path)) return batch.forEach((it) => it.resolve(alone(it)));
      const answer = await this.transport.send<Outcome & { results?: Outcome[] }>(call);
      batch.forEach((it, place) => {
        const outcome = answer.results ? answer.results[place]! : answer;
        if (outcome.success) it.resolve(outcome);
        else if (outcome.status < 500 && outcome.status !== 409) it.resolve(alone(it));
        else it.reject(errorOf(outcome));
      });
    } catch (failure) {
      const isRefused =
        batch.length > 1 &&
        failure instanceof ProblemError &&
        !failure.mayHaveBeenApplied &&
        !failure.problem?.overloaded;
      for (const it of batch) {
        if (isRefused) it.resolve(alone(it));
        else it.reject(failure);
      }
    }
  }
}
