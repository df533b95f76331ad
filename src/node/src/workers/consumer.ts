import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import type { Dispatcher } from "../delivery/dispatcher";
import { CancelRequestedError, isRefusal, UnavailableError } from "../errors";
import { type Nack, stackTraceOf } from "./failures";
import type { Grant, Source } from "../delivery/grant";
import { Taken } from "./handling";
import { stringify, withMembers } from "../support/json";
import { Lease } from "../locks/lease";
import type { Delivery } from "../messages/messages";
import { Checkpoints, Progress } from "./progress";
import { type Outcome, SHARED_MAX_BYTES, SharedCalls } from "../transport/shared";
import { backoff, now, sleep } from "../support/time";
import { Timetable } from "../support/timetable";
import type { Call, Transport } from "../transport/transport";
import { segment } from "../values";

const SHORT_CALL_MS = 2000;
/** So often the lease of a job is extended, which reports its progress and tells of a cancellation. */
const JOB_BEAT_MS = 1000;
const UNCONFIRMED = "is unconfirmed, but an earlier attempt has probably succeeded";

export interface Terms {
  readonly queue: string;
  readonly leaseMs: number;
  readonly selector?: string;
  readonly priority?: number;
  readonly weight?: number;
}

type Body = object | string;

interface Ack {
  receipt: string;
  /** As JSON. */
  result?: string;
}

interface Withdrawal {
  poll_id: string;
  from_lease?: number;
}

interface Extension {
  receipt: string;
  timeoutMs: number;
}

/** The calls of one consumer of a queue. */
export class Consumer implements Source {
  readonly queue: string;
  readonly entry: object;
  private readonly leaseMs: number;
  private readonly segment: string;
  private readonly name: string;
  private readonly abandoning = new AbortController();
  private readonly renewals = new Timetable();
  private readonly acks: SharedCalls<Ack>;
  private readonly extensions: SharedCalls<Extension>;
  private readonly restarts: SharedCalls<string>;
  /** The nacks under way, by their fields as JSON. */
  private readonly nacks = new Map<string, SharedCalls<string>>();
  private unanswered?: Withdrawal;
  private withdrawn?: Withdrawal;
  private isStopping = false;

  constructor(
    readonly transport: Transport,
    readonly dispatcher: Dispatcher,
    private readonly worker: string,
    { queue, leaseMs, selector, priority, weight }: Terms,
  ) {
    this.queue = queue;
    this.leaseMs = leaseMs;
    this.segment = segment(queue);
    this.name = `${worker}#${randomUUID()}`;
    this.entry = { queue, priority, weight, visibility_ms: leaseMs, selector, consumer: this.name };
    setMaxListeners(0, this.abandoned);
    this.acks = new SharedCalls<Ack>(transport, {
      alone: (ack) => this.ackAlone(ack),
      together: (all) => {
        const receipts = all.map((it) => it.receipt);
        const results = all.some((it) => it.result) ? `[${all.map((it) => it.result ?? "null").join()}]` : undefined;
        return this.ackOf(withJson({ receipts, brief: true }, "results", results), receipts);
      },
    });
    const extension = (members: object, timeoutMs: number) =>
      this.call("extend", { ...members, visibility_ms: leaseMs }, timeoutMs, this.abandoned);
    this.extensions = new SharedCalls<Extension>(transport, {
      alone: ({ receipt, timeoutMs }) => extension({ receipt }, timeoutMs),
      together: (all) =>
        extension({ receipts: all.map((it) => it.receipt) }, Math.min(...all.map((it) => it.timeoutMs))),
    });
    this.restarts = new SharedCalls<string>(transport, {
      alone: (receipt) => extension({ receipt, untried: true }, SHORT_CALL_MS),
      together: (receipts) => extension({ receipts, untried: true }, SHORT_CALL_MS),
    });
  }

  /** Aborts when the worker waits no longer for its calls. */
  get abandoned(): AbortSignal {
    return this.abandoning.signal;
  }

  abandon(): void {
    this.abandoning.abort();
  }

  noteLost(grant: Grant): void {
    this.unanswered = { poll_id: grant.id, from_lease: grant.nextLease };
  }

  /** Gives back the messages of a lost grant, without using up an attempt. */
  async withdraw(timeoutMs: number, signal?: AbortSignal): Promise<void> {
    if (!this.unanswered) return;
    this.withdrawn = this.unanswered;
    await this.transport.send(this.call("nack", { ...this.unanswered, consumer: this.name }, timeoutMs, signal));
    this.unanswered = undefined;
  }

  take(delivery: Delivery, sent: number): Taken {
    const { receipt, message_id: id, job_id: jobId } = delivery;
    const what = `the lease of the message ${id} of "${this.queue}"`;
    const extend = (timeoutMs: number) => this.extensions.send({ receipt, timeoutMs });
    if (jobId === undefined) {
      return new Taken(
        this.queue,
        delivery,
        new Lease(this.transport, what, extend, this.leaseMs, sent, this.renewals),
      );
    }
    const progress = new Progress();
    const extendJob = async (timeoutMs: number) => {
      const answer = await (progress.hasNews ? this.report(receipt, progress, timeoutMs) : extend(timeoutMs));
      if (answer.cancel_requested) {
        lease.interrupt(new CancelRequestedError(`the job ${jobId} of "${this.queue}" was cancelled`));
      }
    };
    const lease = new Lease(this.transport, what, extendJob, this.leaseMs, sent, this.renewals, JOB_BEAT_MS);
    const checkpoints = new Checkpoints(delivery.checkpoint, (json) => this.saveCheckpoint(receipt, json));
    return new Taken(this.queue, delivery, lease, progress, checkpoints);
  }

  /** Restarts the queue's time limit for messages that had to wait, or else ends their leases. Returns the time. */
  async restartClocks(list: Taken[]): Promise<number> {
    await Promise.all(list.map((it) => this.restarts.send(it.delivery.receipt).catch(() => it.lease.stop())));
    return now();
  }

  /**
   * Returns whether the cluster has confirmed it. If that refuses its result, the message has failed.
   *
   * @param isOfBacklog whether more messages were ready than its poll could take
   */
  async ack(taken: Taken, isOfBacklog: boolean, stopping: AbortSignal): Promise<boolean> {
    const { receipt, key, deliveries, job_id: jobId } = taken.delivery;
    const { result } = taken;
    this.dispatcher.acks.add(receipt, this.acks);
    if (taken.progress?.hasNews) await this.reportLast(taken, stopping);
    // The next message may wait for one with a key or a repeated one, and whoever has submitted a job for that.
    const mayGather = key === undefined && deliveries === 1 && (jobId === undefined || isOfBacklog);
    const send = () => {
      const isLarge = result !== undefined && Buffer.byteLength(result) > SHARED_MAX_BYTES;
      const ack = { receipt, result };
      const sent = isLarge ? this.transport.send(this.ackAlone(ack)) : this.acks.send(ack, mayGather);
      if (this.dispatcher.acks.areAwaited) this.acks.hurry();
      if (result === undefined) return sent;
      return sent.catch((failure: unknown) => {
        if (!isRefusal(failure, 400, 413)) throw failure;
        taken.reject(`the result cannot be stored: ${failure.message}`);
      });
    };
    const isConfirmed = await this.settle("ack", send, stopping);
    this.dispatcher.acks.remove([receipt]);
    return isConfirmed && !taken.failed;
  }

  async nack(taken: Taken, nack: Nack, stopping: AbortSignal): Promise<void> {
    const { receipt, job_id: jobId } = taken.delivery;
    const attempt = jobId !== undefined &&
      taken.failed && { worker: this.worker, stack_trace: stackTraceOf(taken.failed.reason) };
    if (taken.progress?.hasNews) await this.reportLast(taken, stopping);
    const send = () =>
      this.nacksWith({ ...nack, ...attempt })
        .send(receipt)
        .catch((failure: unknown) => {
          // After a loss, which is logged, the server may have ended the attempt first.
          if (!(taken.lease.loss && isRefusal(failure, 409))) throw failure;
        });
    await this.settle("nack", send, stopping);
  }

  async heartbeat(): Promise<void> {
    const call = this.call("heartbeat", { consumer: this.name }, SHORT_CALL_MS, this.abandoned);
    await this.transport.send(call).catch(() => {});
  }

  async endPolls(): Promise<void> {
    this.isStopping = true;
    await this.withdraw(SHORT_CALL_MS).catch(() => {});
  }

  /** For a result that comes after its worker has left, since the withdrawal may have overtaken the leases. */
  async withdrawAgain(): Promise<void> {
    this.unanswered ??= this.withdrawn;
    await this.endPolls();
  }

  /** Lets another consumer be the single active one, even if the last poll arrives after this call. */
  async close(): Promise<void> {
    const body = { consumer: this.name, closed: true, poll_id: this.withdrawn?.poll_id };
    await this.transport.send(this.call("heartbeat", body, SHORT_CALL_MS)).catch(() => {});
  }

  private report(receipt: string, progress: Progress, timeoutMs: number): Promise<Outcome> {
    return progress.report((json) => {
      const body = withJson({ receipt, visibility_ms: this.leaseMs }, "progress", json);
      return this.transport.send<Outcome>(this.call("extend", body, timeoutMs, this.abandoned));
    });
  }

  /** The request id keeps a delayed retry from overwriting a later checkpoint. */
  private async saveCheckpoint(receipt: string, json: string): Promise<void> {
    const body = withJson({ receipt, visibility_ms: this.leaseMs }, "checkpoint", json);
    await this.transport.send(this.settlement("extend", body));
  }

  private async reportLast({ delivery, lease, progress }: Taken, stopping: AbortSignal): Promise<void> {
    if (lease.loss) return;
    await this.settle("progress", () => this.report(delivery.receipt, progress!, this.transport.timeoutMs), stopping);
  }

  /** Returns the calls that messages share if they fail alike, as when a database is down. */
  private nacksWith(fields: object): SharedCalls<string> {
    const key = stringify(fields);
    const nack = (which: object) => this.settlement("nack", { ...which, ...fields });
    const calls =
      this.nacks.get(key) ??
      new SharedCalls<string>(this.transport, {
        alone: (receipt) => nack({ receipt }),
        together: (receipts) => nack({ receipts }),
        onIdle: () => this.nacks.delete(key),
      });
    this.nacks.set(key, calls);
    return calls;
  }

  private ackAlone({ receipt, result }: Ack): Call {
    return this.ackOf(withJson({ receipt }, "result", result), [receipt]);
  }

  private ackOf(body: Body, receipts: string[]): Call {
    const onWritten = () => this.dispatcher.acks.remove(receipts);
    const credit = this.dispatcher.credit();
    const whole = credit ? withMembers(typeof body === "string" ? body : stringify(body), credit) : body;
    return Object.assign(this.settlement("ack", whole), { onWritten });
  }

  /** Goes on through an outage, since a receipt outlasts its lease. */
  private async settle(verb: string, send: () => Promise<unknown>, stopping: AbortSignal): Promise<boolean> {
    for (let isUnknown = false; ;) {
      try {
        await send();
        return true;
      } catch (failure) {
        if (stopping.aborted || !(failure instanceof UnavailableError || isRefusal(failure, 429))) {
          const outcome = isUnknown && isRefusal(failure, 409) ? UNCONFIRMED : `has failed: ${String(failure)}`;
          this.transport.warn(`the ${verb} of a message of "${this.queue}" ${outcome}`);
          return false;
        }
        isUnknown ||= failure.mayHaveBeenApplied;
      }
      await sleep(backoff(1));
    }
  }

  private settlement(verb: string, body: Body): Call {
    const persists = () => verb !== "extend" && !this.isStopping; // a handler waits for its checkpoint
    return Object.assign(this.call(verb, body, this.transport.timeoutMs, this.abandoned), {
      isRepeatable: false,
      persists,
    });
  }

  private call(verb: string, body: Body, timeoutMs: number, signal?: AbortSignal): Call {
    const path = `/queue/${verb}/${this.segment}`;
    return { method: "POST", path, body, timeoutMs, signal, isRepeatable: true, isUrgent: true };
  }
}

/** Adds a member that is JSON already. */
function withJson(members: object, name: string, json: string | undefined): Body {
  return json === undefined ? members : `${stringify(members).slice(0, -1)},"${name}":${json}}`;
}
