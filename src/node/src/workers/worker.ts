import { AsyncResource } from "node:async_hooks";
import { captureRejectionSymbol, EventEmitter, once, setMaxListeners } from "node:events";
import { inspect } from "node:util";
import type { Consumer } from "./consumer";
import type { Member } from "../delivery/dispatcher";
import { isRefusal, SelarasError, UnavailableError } from "../errors";
import { describeFailure } from "./failures";
import { type Answer, deliveriesOf, type Polled } from "../delivery/grant";
import type { Taken } from "./handling";
import type { BatchMessage, JobMessage, Message, ResumableMessage } from "../messages/messages";
import { isUntrusted } from "../transport/node";
import { currentRun, Run } from "./run";
import { backoff, now, sleep, within } from "../support/time";
import { checkOptions, millis } from "../values";

/** @internal */
export const WORKER_OPTIONS = ["concurrency", "leaseMs", "selector", "timeLimitMs"] as const;
/** So many finished messages may wait for their acknowledgements, before the worker takes no more. */
const UNSETTLED_MAX = 200;
const ABORT_MS = 2000;
/** The wait for a handler that the time limit of a queue allows for. */
const LATE_MS = 250;
/** The same reason for getting no work is logged at most this often. */
const LOG_MS = 20_000;
/** A program that is alive shows that within a second, so a shorter standby is not worth a line. */
const QUIET_STANDBY_MS = 2000;

const STANDBY_REASONS: Record<string, string> = {
  inactive: "another one is the single active consumer, or still holds messages",
  unconfirmed:
    "a client that seems to have died holds earlier messages. These come first, when their leases end. " +
    "A worker with a concurrency above 1 keeps no order, and would not wait",
};

export type Handler<T = unknown> = (message: Message<T>) => unknown;
/** What it returns is the result of a job. */
export type JobHandler<T = unknown> = (message: JobMessage<T>) => unknown;
export type BatchHandler<T = unknown> = (messages: BatchMessage<T>[]) => unknown;

export interface WorkerOptions {
  /** The number of handlers at a time; 1 by default. */
  concurrency?: number;
  /** After this time, the messages of a program that has died or is blocked come again; 30 seconds by default. */
  leaseMs?: number;
  selector?: string;
  /** After this time, the signal of a handler aborts and its attempt fails. A shorter limit of the queue wins. */
  timeLimitMs?: number;
}

export interface BatchWorkerOptions extends WorkerOptions {
  /** The most messages in a list, up to 100; 10 by default. */
  size?: number;
}

export interface StopOptions {
  /** How long to wait for running handlers, before their signals abort; 25 seconds by default. */
  graceMs?: number;
}

export interface WorkerEvents<T = unknown> {
  /** The cluster has confirmed the acknowledgement. The result is that of the handler. */
  completed: [message: JobMessage<T>, result: unknown];
  /** The handler has failed, and the worker has given the message back or made it a dead letter. */
  failed: [message: JobMessage<T>, error: unknown];
}

/** @internal */
export interface Work {
  readonly handler: BatchHandler;
  readonly size: number;
  readonly takesLists: boolean;
  /** Whether it shares its slots with other workers, whom its missing queue or permission must not stop. */
  readonly isPooled: boolean;
  readonly concurrency: number;
  readonly timeLimitMs: number;
}

/** @internal */
export type Handling = Omit<Work, "concurrency" | "timeLimitMs">;

/** @internal */
export function graceOf(options: StopOptions): number {
  checkOptions(options, "graceMs");
  return millis("graceMs", options.graceMs ?? 25_000);
}

/** @internal */
export function handlerOfOne<T>(handler: (message: ResumableMessage<T>) => unknown): BatchHandler {
  if (typeof handler !== "function") throw new TypeError("the handler must be a function");
  return (messages) => handler(messages[0] as BatchMessage<T> & ResumableMessage<T>);
}

/** Takes a message only when a handler is free for it. It keeps the program alive until it has stopped. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- so that a plain Worker stands for one of any body
export class Worker<T = any> extends EventEmitter<WorkerEvents<T>> {
  /** Why the worker has stopped by itself: the cluster has refused its first call, or it trusts no node. */
  failure?: Error;
  /** @internal Is fulfilled when the worker has stopped. */
  readonly ended: Promise<void>;
  /** The runs that have not ended or are not settled yet, and the promise of that. */
  private readonly open = new Map<Run, Promise<void>>();
  private readonly logged = new Map<unknown, number>();
  private readonly stopping = new AbortController();
  private readonly member: Member;
  private busyHandlers = 0;
  /** The finished messages whose acknowledgements are open, and those of them that were delivered before. */
  private unsettled = 0;
  private unsettledRepeats = 0;
  /** The latest acknowledgement of a single handler, whose next message waits for the response. */
  private latestAck?: Promise<unknown>;
  /** The failed attempts in a row to get messages, and whether any attempt has succeeded. */
  private failures = 0;
  private isAccepted = false;
  private untrusted?: Error;
  private isPaused = false;
  private hasLeft = false;
  private isActive = false;
  private hasEnded = false;
  private heartbeatMs = 1000;
  private standby?: { since: number; isLogged: boolean };

  /** @internal */
  constructor(
    private readonly consumer: Consumer,
    private readonly work: Work,
  ) {
    super({ captureRejections: true });
    setMaxListeners(0, this.stopping.signal);
    this.member = {
      consumer,
      room: () => this.room(),
      // Handlers run in the context in which their worker was started.
      take: AsyncResource.bind((answer: Answer, isOfBacklog: boolean) => this.take(answer, isOfBacklog)),
      accepted: () => ([this.failures, this.isAccepted] = [0, true]),
    };
    this.ended = this.run();
    void this.beat();
  }

  /** Whether the worker takes messages or has handlers at work. */
  get running(): boolean {
    return !this.hasEnded;
  }

  /** False if the worker has stopped, or if all its handlers are stuck: told to stop, but still running. */
  get healthy(): boolean {
    return this.running && !this.isStuck();
  }

  /** Takes no more messages, and waits for the running handlers. Returns false if they needed more than the grace. */
  async stop(options: StopOptions = {}): Promise<boolean> {
    const graceMs = graceOf(options);
    if (this.hasEnded) return true;
    this.stopping.abort();
    const stopped = this.awaitStop(graceMs);
    const own = currentRun.getStore();
    return own && this.open.has(own) ? true : stopped; // a handler cannot wait for its own end
  }

  /** @internal */
  override [captureRejectionSymbol](failure: Error, ...[event]: unknown[]): void {
    this.warn(`has a listener of "${String(event)}" that has failed: ${inspect(failure)}`);
  }

  private async awaitStop(graceMs: number): Promise<boolean> {
    const isClean = await within(graceMs, Promise.all(this.open.values()));
    if (!isClean) {
      for (const run of this.open.keys()) run.abort();
      await within(ABORT_MS, Promise.all(this.open.values()));
      await within(ABORT_MS, Promise.all([...this.open.keys()].map((run) => run.giveUp())));
      this.consumer.abandon();
    }
    await this.ended;
    return isClean;
  }

  private async run(): Promise<void> {
    this.consumer.dispatcher.add(this.member);
    await once(this.stopping.signal, "abort");
    await this.consumer.dispatcher.remove(this.member);
    this.hasLeft = true;
    if (!this.failure) {
      await this.consumer.endPolls();
      await within(Infinity, Promise.all(this.open.values()), this.consumer.abandoned);
      await this.consumer.close();
    }
    this.consumer.abandon();
    this.hasEnded = true;
  }

  /** A message that ends the program must not take the same finished ones with it again, until all are dead. */
  private room(): number {
    const { concurrency, size } = this.work;
    const isBehind = this.unsettledRepeats > 0 || this.unsettled >= Math.max(UNSETTLED_MAX, concurrency);
    return isBehind || this.isPaused || this.stopping.signal.aborted ? 0 : (concurrency - this.busyHandlers) * size;
  }

  private take(answer: Answer, isOfBacklog: boolean): void {
    if (this.hasLeft) return void this.consumer.withdrawAgain();
    if ("failure" in answer) return this.pause(this.recover(answer.failure, answer.retryAfterMs));
    const { polled } = answer;
    const { size } = this.work;
    [this.failures, this.isAccepted] = [0, true];
    this.heartbeatMs = polled.heartbeat_ms ?? this.heartbeatMs;
    this.isActive = polled.active ?? false;
    const taken = deliveriesOf(polled).map((it) => this.consumer.take(it, polled.sent));
    const limitMs = Math.min(this.work.timeLimitMs, polled.time_limit_ms ?? Infinity);
    const clockStart = polled.time_limit_ms ? polled.arrived : Infinity;
    for (let first = 0; first < taken.length; first += size) {
      const run = new Run(taken.slice(first, first + size), limitMs, (it) => this.giveBack(it, it.list));
      this.busyHandlers++;
      this.consumer.dispatcher.occupy();
      this.open.set(run, this.deliver(run, clockStart, isOfBacklog));
    }
    if (polled.standby) this.pause(this.standBy(polled));
    else this.standby = undefined;
  }

  /** Leaves the slots to the other workers of the pool meanwhile. */
  private pause(until: Promise<void>): void {
    this.isPaused = true;
    const resume = () => {
      this.isPaused = false;
      this.consumer.dispatcher.changed(this.member);
    };
    until.then(resume, resume);
  }

  /** Backs off, and gives back what may have been leased unseen. */
  private async recover(failure: unknown, retryAfterMs = 0): Promise<void> {
    const { signal } = this.stopping;
    if (signal.aborted) return;
    while (!this.givesUp(failure)) {
      const status = failure instanceof SelarasError ? failure.status : undefined;
      // A single broken connection is mended at once.
      const isQuiet = !this.failures && failure instanceof UnavailableError && status === undefined;
      if (!isQuiet) this.warnRarely(status, `cannot consume, and keeps trying: ${String(failure)}`);
      await sleep(Math.max(backoff(++this.failures), retryAfterMs), signal);
      try {
        return await this.consumer.withdraw(this.consumer.transport.timeoutMs, signal);
      } catch (next) {
        signal.throwIfAborted();
        [failure, retryAfterMs] = [next, 0];
      }
    }
  }

  /** Stops the worker if it has never been accepted, and the failure shows a mistake that will not pass. */
  private givesUp(failure: unknown): boolean {
    if (isUntrusted(failure)) this.untrusted = failure;
    const statuses = this.work.isPooled ? [400] : [400, 403, 404];
    if (!this.consumer.dispatcher.hasBeenServed) statuses.push(401);
    const isMistake = isRefusal(failure, ...statuses) || failure instanceof TypeError;
    const hasTriedAll = this.failures + 1 >= this.consumer.transport.router.nodes.length;
    if (this.isAccepted || !(isMistake || (this.untrusted && hasTriedAll))) return false;
    this.failure = isMistake ? failure : this.untrusted;
    this.warn(`has stopped: ${String(this.failure)}`);
    this.stopping.abort();
    return true;
  }

  private async standBy({ standby: reason = "", sent }: Polled): Promise<void> {
    const isFirst = !this.standby;
    this.standby ??= { since: sent, isLogged: false };
    // Several handlers keep no order, so they need not wait for the messages of a dead program. A heartbeat says so.
    if (reason === "unconfirmed" && this.work.concurrency > 1) {
      await this.consumer.heartbeat();
      if (isFirst) return;
    }
    if (!this.standby.isLogged && sent - this.standby.since >= QUIET_STANDBY_MS) {
      this.standby.isLogged = true;
      this.warn(`stands by: ${STANDBY_REASONS[reason] ?? reason}`);
    }
    await sleep(sent + (reason === "inactive" ? 500 : 100) - now(), this.stopping.signal);
  }

  private async beat(): Promise<void> {
    const { abandoned } = this.consumer;
    while (!abandoned.aborted) {
      await sleep(this.heartbeatMs, abandoned).catch(() => {});
      if (!this.stopping.signal.aborted && this.isStuck()) {
        this.warnRarely("stuck", "takes no messages, because all its handlers are stuck");
        // Without heartbeats, another worker can become the single active consumer.
        if (![...this.open.keys()].some((run) => run.list.some((it) => it.lease.isHeld()))) continue;
      }
      if (this.open.size || this.isActive) await this.consumer.heartbeat();
    }
  }

  private isStuck(): boolean {
    return [...this.open.keys()].filter((run) => run.isStuck).length >= this.work.concurrency;
  }

  /** @param clockStart when the server started to count towards the time limit of the queue, if that has one */
  private async deliver(run: Run, clockStart: number, isOfBacklog: boolean): Promise<void> {
    const { list } = run;
    const { signal } = this.stopping;
    const hasBegun = await Promise.all(list.map((it) => it.lease.begin(signal).catch(() => false)));
    const { dispatcher } = this.consumer;
    if (this.latestAck) {
      dispatcher.acks.hurry();
      await this.latestAck;
    }
    for (;;) {
      for (let writing; (writing = dispatcher.acks.write());) await writing;
      if (signal.aborted || now() - clockStart <= LATE_MS) break;
      clockStart = await this.consumer.restartClocks(list);
    }
    // Another handler of the same result may have blocked the event loop beyond these leases.
    const isTried = !signal.aborted && list.every((it, place) => hasBegun[place] && it.lease.isHeld());
    const result = isTried ? await run.handle(this.work.handler, this.work.takesLists) : undefined;
    for (const { lease } of list) lease.stop();
    const acks = list.filter((it) => isTried && !it.failed).map((it) => this.acknowledge(run, it, result, isOfBacklog));
    if (this.work.concurrency === 1) this.latestAck = Promise.all(acks);
    // The next grant need not wait for an acknowledgement. But it must not overtake a message that comes back.
    if (run.givenUp) await run.givenUp;
    else if (acks.length < list.length) await this.giveBack(run, isTried ? list.filter((it) => it.failed) : list);
    this.busyHandlers--;
    dispatcher.release(this.member);
    for (const ack of acks) await ack;
    this.open.delete(run);
  }

  private async acknowledge(run: Run, taken: Taken, result: unknown, isOfBacklog: boolean): Promise<void> {
    const repeats = Number(taken.delivery.deliveries > 1);
    this.unsettled++;
    this.unsettledRepeats += repeats;
    const isConfirmed = await this.consumer.ack(taken, isOfBacklog, this.stopping.signal);
    if (taken.failed) await this.giveBack(run, [taken]);
    this.unsettled--;
    this.unsettledRepeats -= repeats;
    this.consumer.dispatcher.changed(this.member);
    if (isConfirmed) this.tell("completed", taken.message, result);
  }

  private async giveBack(run: Run, list: Taken[]): Promise<void> {
    const nacks = list.map(async (taken, place) => {
      const { message, failed } = taken;
      if (failed && failed !== list[place - 1]?.failed) {
        const together = list.filter((it) => it.failed === failed).map((it) => it.message);
        const ids = together.map((it) => it.id);
        const what = ids.length > 1 ? `each of the messages ${ids.join(", ")}` : `the message ${message.id}`;
        const line = `${what} of "${this.consumer.queue}" ${describeFailure(failed.reason, together)}`;
        run.inContext(() => this.consumer.transport.warn(line));
      }
      await this.consumer.nack(taken, run.nackOf(taken), this.stopping.signal);
      if (failed) run.inContext(() => this.tell("failed", message, failed.reason));
    });
    await Promise.all(nacks);
  }

  private tell(event: keyof WorkerEvents, message: JobMessage, outcome: unknown): void {
    try {
      this.emit(event, message as JobMessage<T>, outcome);
    } catch (failure) {
      this[captureRejectionSymbol](failure as Error, event);
    }
  }

  private warnRarely(reason: unknown, text: string): void {
    if (now() < (this.logged.get(reason) ?? -Infinity) + LOG_MS) return;
    this.logged.set(reason, now());
    this.warn(text);
  }

  private warn(text: string): void {
    this.consumer.transport.warn(`the worker of "${this.consumer.queue}" ${text}`);
  }
}
