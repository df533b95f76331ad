import { AsyncLocalStorage } from "node:async_hooks";
import { setMaxListeners } from "node:events";
import { inspect, types } from "node:util";
import type { Consumer } from "./consumer";
import { isRefusal, QueueFullError, Reject, Retry, SelarasError, UnavailableError } from "./errors";
import type { Lease } from "./lease";
import { type Delivery, type Message, messageOf } from "./messages";
import { after, backoff, now, sleep, within } from "./time";
import { checkOptions, millis } from "./values";

const POLL_MAX = 100;
const ERROR_MAX_CHARS = 1000;
const ABORT_MS = 2000;

/** In a handler: the lease of its message. */
const handled = new AsyncLocalStorage<Lease>();

export type Handler<T = unknown> = (message: Message<T>) => unknown;

export interface WorkerOptions {
  /** The number of handlers at a time; 1 by default. */
  concurrency?: number;
  /** After this time, the messages of a program that has died or is blocked come again; 30 seconds by default. */
  leaseMs?: number;
  selector?: string;
  /** After this time, the signal of a handler aborts and its lease is no longer extended; no limit by default. */
  timeLimitMs?: number;
}

export interface StopOptions {
  /** How long to wait for running handlers, before their signals abort; 25 seconds by default. */
  graceMs?: number;
}

/** @internal */
export function graceOf(options: StopOptions): number {
  checkOptions(options, "graceMs");
  return millis("graceMs", options.graceMs ?? 25_000);
}

/** Takes a message only when a handler is free for it. It keeps the program alive until it has stopped. */
export class Worker {
  /** Why the worker has stopped by itself: the cluster has refused its first call. */
  failure?: Error;
  /** @internal Is fulfilled when the worker has stopped. */
  readonly ended: Promise<void>;
  private readonly handling = new Map<Lease, Promise<void>>();
  private readonly stopping = new AbortController();
  private readonly abandoned = new AbortController();
  private isAborting = false;
  private isActive = false;
  private hasEnded = false;
  private heartbeatMs = 1000;
  private wake = () => {};

  /** @internal */
  constructor(
    private readonly consumer: Consumer,
    private readonly handler: Handler,
    private readonly concurrency: number,
    private readonly timeLimitMs: number,
  ) {
    if (typeof handler !== "function") throw new TypeError("the handler must be a function");
    if (!Number.isInteger(concurrency) || concurrency < 1) throw new RangeError("concurrency must be at least 1");
    setMaxListeners(0, this.stopping.signal, this.abandoned.signal);
    this.ended = this.run();
    void this.beat();
  }

  /** Whether the worker takes messages or has handlers at work. */
  get running(): boolean {
    return !this.hasEnded;
  }

  /** Takes no more messages, and waits for the running handlers. Returns false if they needed more than the grace. */
  async stop(options: StopOptions = {}): Promise<boolean> {
    const graceMs = graceOf(options);
    if (this.hasEnded) return true;
    this.stopping.abort();
    this.wake();
    const stopped = this.awaitStop(graceMs);
    const own = handled.getStore();
    return own && this.handling.has(own) ? true : stopped; // a handler cannot wait for its own end
  }

  private async awaitStop(graceMs: number): Promise<boolean> {
    const handlers = () => Promise.all(this.handling.values());
    const isClean = await within(graceMs, handlers());
    if (!isClean) {
      this.isAborting = true;
      for (const lease of this.handling.keys()) lease.lose("its worker stops");
      await within(ABORT_MS, handlers());
      this.abandoned.abort();
    }
    await this.ended;
    return isClean;
  }

  private async run(): Promise<void> {
    await this.pollUntilStopped();
    if (!this.failure) {
      await this.consumer.endPolls();
      await within(Infinity, Promise.all(this.handling.values()), this.abandoned.signal);
      await this.consumer.close();
    }
    this.abandoned.abort();
    this.hasEnded = true;
  }

  private async pollUntilStopped(): Promise<void> {
    const { signal } = this.stopping;
    for (let failures = 0, hasPolled = false; !signal.aborted;) {
      try {
        if (this.handling.size >= this.concurrency) {
          await new Promise<void>((resolve) => (this.wake = resolve));
          continue;
        }
        await this.poll(Math.min(this.concurrency - this.handling.size, POLL_MAX));
        [failures, hasPolled] = [0, true];
      } catch (failure) {
        if (signal.aborted) return;
        if (!hasPolled && (isRefusal(failure, 400, 401, 403, 404) || failure instanceof TypeError)) {
          this.failure = failure;
          return this.warn(`has stopped: ${String(failure)}`);
        }
        if (failures++ % 60 === 0) this.warn(`cannot consume, and keeps trying: ${String(failure)}`);
        await sleep(backoff(failures), signal).catch(() => {});
      }
    }
  }

  private async poll(room: number): Promise<void> {
    const answer = await this.consumer.poll(room, this.stopping.signal);
    this.heartbeatMs = answer.heartbeat_ms ?? this.heartbeatMs;
    this.isActive = answer.active ?? false;
    const deliveries = answer.messages ?? (answer.receipt ? [answer as Delivery] : []);
    for (const delivery of deliveries) {
      const lease = this.consumer.leaseOf(delivery, answer.sent);
      const delivered = this.deliver(delivery, lease).finally(() => {
        this.handling.delete(lease);
        this.wake();
      });
      this.handling.set(lease, delivered);
    }
    if (!deliveries.length) {
      await sleep(answer.sent + (answer.standby === "inactive" ? 500 : 100) - now(), this.stopping.signal);
    }
  }

  private async beat(): Promise<void> {
    const { signal } = this.abandoned;
    while (!signal.aborted) {
      await sleep(this.heartbeatMs, signal).catch(() => {});
      if (this.handling.size || this.isActive) await this.consumer.heartbeat(signal);
    }
  }

  private async deliver(delivery: Delivery, lease: Lease): Promise<void> {
    const [verb, members] = await this.handle(delivery, lease);
    lease.stop();
    const body = { receipt: delivery.receipt, ...members };
    await this.consumer.settle(verb, body, this.stopping.signal, this.abandoned.signal);
  }

  /** Returns the verb and the members of the call that settles the message. */
  private async handle(delivery: Delivery, lease: Lease): Promise<[string, object]> {
    const { signal } = this.stopping;
    const hasBegun = await lease.begin(signal).catch(() => false);
    // Another handler of the same poll may have blocked the event loop beyond this lease.
    if (!hasBegun || signal.aborted || !lease.isHeld()) return ["nack", { untried: true }];
    const reach = () => lease.lose("its handler has reached the time limit");
    const limit = this.timeLimitMs < Infinity ? after(this.timeLimitMs, reach) : undefined;
    try {
      let hasSignal = false;
      const message = messageOf(this.consumer.queue, delivery, () => {
        hasSignal = true;
        return lease.signal;
      });
      const result = await handled.run(lease, this.handler, message);
      if (types.isGeneratorObject(result))
        throw new TypeError("the handler has returned a generator, which has not run");
      if (hasSignal) lease.signal.throwIfAborted(); // the handler may have returned early for that reason
      return ["ack", {}];
    } catch (failure) {
      const isMeant = failure instanceof Reject || failure instanceof Retry;
      this.warn(`has failed at the message ${delivery.message_id}: ${isMeant ? textOf(failure) : inspect(failure)}`);
      return ["nack", nackOf(failure, this.isAborting)];
    } finally {
      clearTimeout(limit);
    }
  }

  private warn(text: string): void {
    this.consumer.transport.warn(`the worker of "${this.consumer.queue}" ${text}`);
  }
}

function textOf(failure: unknown): string {
  if (failure instanceof Error) return `${failure.name}: ${failure.message}`;
  return typeof failure === "string" ? failure : inspect(failure);
}

function nackOf(failure: unknown, isAborted: boolean): object {
  // The way through UTF-8 mends a character that is cut in two.
  const error = Buffer.from(textOf(failure).slice(0, ERROR_MAX_CHARS)).toString() || "the handler has failed";
  if (failure instanceof Reject) return { error, dead: true };
  if (failure instanceof Retry) return { error, delay_ms: failure.delayMs };
  // Neither a stop nor a failure of the cluster is the fault of the message.
  // A batch that is partly stored is not excused, since each delivery would store that part again.
  const cause = failure instanceof SelarasError ? failure : failure instanceof Error && failure.cause;
  const isOfCluster = cause instanceof UnavailableError || cause instanceof QueueFullError;
  return isAborted || isOfCluster ? { error, excused: true } : { error };
}
