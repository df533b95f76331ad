import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { types } from "node:util";
import { LockLostError } from "../errors";
import { type Nack, nackOf, overdue } from "./failures";
import { keepResults, type Taken } from "./handling";
import type { BatchMessage } from "../messages/messages";
import { after, now } from "../support/time";
import { clearTimeout } from "../support/timers";
import { inTrace } from "../messages/traces";

/** How long a handler may take to stop after its time limit, or after its message was taken away. */
const STOP_MS = 1000;
/** How long it may take to stop after a cancellation, before it counts as stuck. */
const CANCEL_MS = 10_000;

export const currentRun = new AsyncLocalStorage<Run | undefined>();

/** Lets the current run report its failure in this context, such as a trace or the request ID of an interceptor. */
export function keepContext(): void {
  const run = currentRun.getStore();
  // A listener that stops the worker must not count as its handler.
  if (run) run.context = currentRun.run(undefined, () => new AsyncResource("SelarasFailure"));
}

/** One call of a handler, for one message or a batch. */
export class Run {
  /** Is set if the messages are nacked without waiting for the handler, which keeps its slot until it ends. */
  givenUp?: Promise<void>;
  context?: AsyncResource;
  private isRunning = false;
  private isAborted = false;
  private overdue?: string;
  private timer?: NodeJS.Timeout;

  constructor(
    readonly list: Taken[],
    private readonly timeLimitMs: number,
    private readonly giveBack: (run: Run) => Promise<void>,
  ) {}

  /** Whether the handler was told to stop some time ago, and still runs. */
  get isStuck(): boolean {
    const isIgnored = ({ lease }: Taken) => now() >= Math.min(lease.goneAt + STOP_MS, lease.interruptedAt + CANCEL_MS);
    return this.isRunning && (this.givenUp !== undefined || this.list.every(isIgnored));
  }

  /** Returns what the handler returns, and notes the result or failure of each message. */
  async handle(handler: (messages: BatchMessage[]) => unknown, takesLists: boolean): Promise<unknown> {
    const { list } = this;
    const batch = list.map((it) => it.message);
    this.isRunning = true;
    if (this.timeLimitMs < Infinity) this.awaitLimit(now() + this.timeLimitMs);
    try {
      const result = await inTrace(list.length === 1 ? batch[0]! : {}, () =>
        currentRun.run(this, () => (keepContext(), handler(batch))),
      );
      if (types.isGeneratorObject(result))
        throw new TypeError("the handler has returned a generator, which has not run");
      list.forEach((it) => it.failIfLost());
      const isReordered = list.some((it, place) => it.message !== batch[place]);
      if (takesLists) keepResults(list, result, isReordered);
      else list[0]!.keep(result);
      return result;
    } catch (reason) {
      this.fail(reason);
    } finally {
      this.isRunning = false;
      clearTimeout(this.timer);
    }
  }

  /** Interrupts the handler for a shutdown, which costs its messages no attempt. */
  abort(): void {
    this.isAborted = true;
    clearTimeout(this.timer);
    for (const { lease } of this.list) lease.lose("its worker stops");
  }

  async giveUp(): Promise<void> {
    if (!this.isRunning) return;
    this.fail(new LockLostError(`${this.overdue ?? "the worker has stopped"}; the handler may still be running`));
    await (this.givenUp ??= this.giveBack(this));
  }

  inContext(report: () => void): void {
    if (this.context) this.context.runInAsyncScope(report);
    else report();
  }

  nackOf({ failed }: Taken): Nack {
    if (!failed) return { untried: true };
    const nack = nackOf(failed.reason, this.isAborted);
    return this.overdue ? overdue(nack, this.overdue) : nack;
  }

  private fail(reason: unknown): void {
    const failed = { reason };
    for (const taken of this.list) taken.failed ??= failed;
  }

  /** One timer lasts 24 days at most. */
  private awaitLimit(deadline: number): void {
    this.timer = after(deadline - now(), () => (now() < deadline ? this.awaitLimit(deadline) : this.interrupt()));
  }

  private interrupt(): void {
    this.overdue = `the handler exceeded the time limit of ${this.timeLimitMs} ms`;
    this.timer = after(Math.min(STOP_MS, this.list[0]!.lease.leftMs() / 2), () => void this.giveUp());
    for (const { lease } of this.list) lease.lose(this.overdue);
  }
}
