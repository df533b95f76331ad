// Credit and its results, as docs/reference/receive.md specifies them.
import { randomUUID } from "node:crypto";
import { performance } from "node:perf_hooks";
import type { NoResponse } from "../network/connection";
import { describe, errorOf, type Problem, type SelarasError, UnavailableError } from "../errors";
import type { Delivery } from "../messages/messages";
import type { Endpoint } from "../transport/node";
import { now } from "../support/time";

export const RECEIVE = { method: "POST", path: "/receive" } as const;
/** The clock of a node may run a little faster than this one. */
const CLOCK_MARGIN = 0.999;
const ROUTE_ADVICE = "; workers need this route, so a gateway must forward it";

/** The body of a successful response to a consume call. */
export interface Consumed extends Partial<Delivery> {
  messages?: Delivery[];
  heartbeat_ms?: number;
  active?: boolean;
  standby?: string;
  time_limit_ms?: number;
}

export interface Polled extends Consumed {
  /** The earliest time at which the leases can have begun. */
  sent: number;
  /** The earliest time at which the response can have arrived. A blocked event loop reads it late. */
  arrived: number;
}

/** The consumer of one queue in a pool. */
export interface Source {
  readonly queue: string;
  /** How a grant names it. */
  readonly entry: object;
  /** Notes a grant that may have leased messages which never arrived. */
  noteLost(grant: Grant): void;
}

/** What a grant has brought from one queue. */
export type Answer = { readonly consumer: Source } & (
  { readonly polled: Polled } | { readonly failure: unknown; readonly retryAfterMs?: number }
);

export interface Result {
  readonly pool: number;
  readonly number: number;
  readonly waited_ms?: number;
  readonly next_lease?: number;
  readonly responses: {
    queue: string;
    status: number;
    body: Consumed & Problem;
    retry_after?: number;
    pushed?: number;
  }[];
}

/** A way to one node for the grants of many pools. */
export interface Channel {
  readonly isClosed: boolean;
  /** Returns nothing if the grant has leased nothing, and can be repeated. */
  offer(grant: Grant): Promise<Result | undefined>;
  /** Returns the fields with which an acknowledgement carries this grant, if it can. */
  carry?(grant: Grant): object | undefined;
  /** Forgets a pool that has no open grant. */
  drop(pool: number): void;
}

/** Where a channel leads, and what it tells its client. */
export interface Route {
  readonly node: Endpoint;
  readonly token: string | undefined;
  /** Whether new calls for messages would go to the same node. */
  isBest(): boolean;
  /** Reports a silent or broken node, or else its response. */
  failed(response?: { status: number; title?: string }): void;
  /** Reports that the channel takes no more grants. */
  closed(): void;
}

/** A grant in a channel. */
export interface Offer {
  readonly grant: Grant;
  readonly resolve: (result: Result | undefined) => void;
  readonly reject: (failure: unknown) => void;
}

export function deliveriesOf(answer: Consumed): Delivery[] {
  return answer.messages ?? (answer.receipt ? [answer as Delivery] : []);
}

/** Measures when a request for messages was sent, and for how long the event loop has been busy since. */
class Sending {
  readonly time = now();
  private readonly load = performance.eventLoopUtilization();

  stamp(answer: Consumed, waitedMs = 0): Polled {
    const sent = Math.min(this.time + CLOCK_MARGIN * waitedMs, now());
    const arrived = Math.max(sent, now() - performance.eventLoopUtilization(this.load).active);
    return Object.assign(answer, { sent, arrived });
  }
}

/** Credit for up to `max` messages from the queues of one pool. That total grows while the grant stands. */
export class Grant {
  readonly id = randomUUID();
  /** Is set once it has left for its current channel. */
  sending?: Sending;
  /** For how long nodes have held it without a refusal. */
  heldMs = 0;
  /** Whether its result is wanted now. */
  isEnding = false;
  /** Tells its channel that it is ending, or has a higher total. */
  onChange?: () => void;
  /** Takes the results that leave it open. Only a grant that has this asks to stand. */
  onResult?: (result: Result) => void;
  received = 0;
  /** Where a withdrawal begins. It is set once a result has left the grant open. */
  nextLease?: number;

  /**
   * @param consumers all of the pool. It is the same array for as long as they do not change
   * @param limits the most messages for each of them that takes part
   * @param closing aborts when the pool has no workers left
   * @param concurrency the size of a worker pool, which the console shows
   */
  constructor(
    readonly pool: number,
    readonly number: number,
    public max: number,
    readonly consumers: readonly Source[],
    readonly limits: ReadonlyMap<Source, number>,
    readonly closing: AbortSignal,
    private readonly concurrency?: number,
  ) {}

  end(): void {
    if (this.isEnding) return;
    this.isEnding = true;
    this.onChange?.();
  }

  /** Lets a standing grant bring this many more messages. */
  raise(credit: number): void {
    if (!this.nextLease || this.isEnding || this.received + credit <= this.max) return;
    this.max = this.received + credit;
    this.onChange?.();
  }

  /** Returns its fields, and notes that it is sent. A 0.10 node refuses `standing` in the body of `POST /receive`. */
  send(waitMs: number, withQueues: boolean, mayStand = false): object {
    this.sending ??= new Sending();
    const { pool, number, max, consumers } = this;
    const standing = (mayStand && !!this.onResult) || undefined;
    if (this.nextLease) return { pool, number, poll_id: this.id, max, standing };
    const limitOf = (it: Source) => this.limits.get(it) ?? 0;
    const lower = consumers.filter((it) => limitOf(it) < max).map((it) => [it.queue, limitOf(it)] as const);
    return {
      pool,
      number,
      poll_id: this.id,
      max,
      standing,
      wait_ms: this.isEnding || !this.limits.size ? 0 : Math.ceil(waitMs),
      limits: lower.length ? Object.fromEntries(lower) : undefined,
      concurrency: withQueues ? this.concurrency : undefined,
      queues: withQueues ? consumers.map((it) => it.entry) : undefined,
    };
  }
}

export function receiveFailure(node: Endpoint, why: string, mayHaveLeased: boolean, cause?: NoResponse) {
  const error = new UnavailableError(`POST /receive has failed at ${node.address}: ${why}`, undefined, mayHaveLeased);
  return cause?.isUntrusted ? Object.assign(error, { cause }) : error;
}

/**
 * Returns the error for a call that was refused as a whole. A refusal can stop a new worker, so the workers get it as
 * their own only if it concerns the token, and not the route or one of the other grants.
 *
 * @param why the problem of a node, or a description of any other response
 */
export function refusalOf(node: Endpoint, status: number, why: Problem | string, mayHaveLeased: boolean): SelarasError {
  if (typeof why === "object" && (status === 401 || status === 403)) return errorOf(why, mayHaveLeased);
  const advice = status === 404 || status === 405 ? ROUTE_ADVICE : "";
  return receiveFailure(node, (typeof why === "object" ? describe(why) : why) + advice, mayHaveLeased);
}
