import { randomUUID } from "node:crypto";
import { NoResponse, TIMED_OUT } from "../network/connection";
import type { Request } from "../network/exchange";
import { LateReplies } from "../network/late-replies";
import { ATTEMPT_MS, Course } from "./course";
import { describe, errorOf, type Problem, type SelarasError, UnavailableError } from "../errors";
import { stringify } from "../support/json";
import { type Endpoint, type Response, responseOf } from "./node";
import { Pending } from "../support/pending";
import { Router } from "./router";
import { type Event, meaningOf, type Policy } from "./step";
import { backoff, now, sleep, within } from "../support/time";
import type { Logger } from "../values";

const AFTER_WAIT_MS = 5000;
/** The cluster remembers a request id for five minutes. A later repetition could take effect a second time. */
const REPEAT_MAX_MS = 240_000;
const CALLS_MAX = 64;
const IDLE_SERIES_MAX = 1024;
const UNSHARED_MS = 5000;
const UNSHARED_PATHS_MAX = 1000;
const MASTER_PATHS = /^\/(queue|topic|job|join)\//;
/** Renewals must not be late, and each node has its own copy of the cache. */
const FREE_PATHS = /^\/(queue\/extend\/|lock\/renew|cache)/;
const RENEWAL_PATHS = /^\/(queue\/(extend|heartbeat)\/|lock\/renew)/;

export interface Call {
  readonly method: string;
  readonly path: string;
  /** An object, or its JSON. */
  readonly body?: object | string;
  /** For how long the call may wait at a node. */
  readonly waitMs?: number;
  /** The time for the call, unless it waits for longer; by default that of the client. */
  readonly timeoutMs?: number;
  /** Whether a repetition does no harm, so that the call needs no request id. */
  readonly isRepeatable?: boolean;
  /** Whether the call ends with its first attempt. */
  readonly once?: boolean;
  /** Whether to go on past the timeout if the outcome is unknown, since only the same request id can reveal it. */
  readonly persists?: () => boolean;
  /** Whether the call passes those that wait for a connection, as all calls about leases do. */
  readonly isUrgent?: boolean;
  /** Whether the call is that of several callers, and so leaves it to each of them to wait for room. */
  readonly isShared?: boolean;
  /** The token of the first attempt, if its function was asked already. */
  readonly token?: string;
  /** Is called when the operating system has the request of an attempt. */
  readonly onWritten?: () => void;
  readonly signal?: AbortSignal;
  readonly series?: Series;
  /** Other cache calls stay with the usual node, which has the copies. */
  readonly isStrictWrite?: boolean;
}

export interface TokenSource {
  readonly get: () => string | undefined | Promise<string>;
  /** Whether it is a function of the program. */
  readonly isFunction: boolean;
}

/** Numbers the ids of calls that follow each other, so that the cluster keeps only the latest response. */
export class Series {
  private readonly name = randomUUID();
  private number = 0;

  nextId(): string {
    return `series~${this.name}~${++this.number}`;
  }
}

/** Sends a call to one node after the other, with a request id that makes the repetitions safe. */
export class Transport {
  readonly pending = new Pending();
  readonly router: Router;
  private lastSuccess = -Infinity;
  private readonly idleSeries: Series[] = [];
  private readonly slots = new Slots();
  private readonly unsharedUntil = new Map<string, number>();

  constructor(
    nodes: Endpoint[],
    private readonly token: TokenSource,
    readonly timeoutMs: number,
    private readonly logger: Logger,
  ) {
    this.router = new Router(nodes);
  }

  get hasTokenFunction(): boolean {
    return this.token.isFunction;
  }

  /** Asks the function for the token. Returns null if it fails or is slow, which a call reports. */
  async tokenOfCaller(): Promise<string | undefined | null> {
    return this.awaitToken(this.timeoutMs / 3).catch(() => null);
  }

  /** One unavailable partition fails a whole shared call. So after a 503, its path shares none until these end. */
  mayShare(path: string): boolean {
    return now() >= (this.unsharedUntil.get(path) ?? -Infinity);
  }

  warn(message: string): void {
    try {
      this.logger.warn(`selaras: ${message}`);
    } catch {
      // a failing logger must not end a renewal or a worker
    }
  }

  closeIdle(): void {
    for (const node of this.router.nodes) node.closeIdle();
  }

  /** Lends a series that has no open call. */
  async withSeries<T>(use: (series: Series) => Promise<T>): Promise<T> {
    const series = this.idleSeries.pop() ?? new Series();
    try {
      return await use(series);
    } finally {
      if (this.idleSeries.length < IDLE_SERIES_MAX) this.idleSeries.push(series);
    }
  }

  /** Returns the body of a successful response. */
  send<T = Record<string, unknown>>(call: Call): Promise<T> {
    const response = this.sendInTurn<T>(call);
    const isWaitOrRenewal = call.isUrgent && (call.waitMs || call.signal);
    return isWaitOrRenewal ? response : this.pending.track(response);
  }

  private async sendInTurn<T>(call: Call): Promise<T> {
    // The body is converted at once, since the caller may change it while the call waits in line.
    const body = typeof call.body === "object" ? stringify(call.body) : call.body;
    const repeat = (series?: Series) =>
      (RENEWAL_PATHS.test(call.path) ? this.renew(call, body, series) : this.repeat(call, body, series)) as Promise<T>;
    const begin = () => (call.series || call.isRepeatable ? repeat(call.series) : this.withSeries(repeat));
    if (call.isUrgent) return begin();
    const began = now();
    await this.slots.enter(lineOf(call));
    try {
      if (now() - Math.max(began, this.lastSuccess) > this.timeoutMs && this.slots.hasFailed) {
        throw new UnavailableError("the call was not sent, since those before it get no answer");
      }
      const result = await begin();
      this.slots.hasFailed = false;
      return result;
    } catch (failure) {
      this.slots.hasFailed = failure instanceof UnavailableError;
      throw failure;
    } finally {
      this.slots.leave();
    }
  }

  private renew(call: Call, body: string | undefined, series?: Series): Promise<unknown> {
    const late = new LateReplies<unknown>((response) => responseOf(response).body);
    return late.run((signal) => this.repeat({ ...call, signal }, body, series, (it) => late.keep(it)), call.signal);
  }

  private async repeat(
    call: Call,
    body: string | undefined,
    series?: Series,
    keep?: Request["keep"],
  ): Promise<unknown> {
    const timeoutMs = call.timeoutMs ?? this.timeoutMs;
    let end = now() + Math.max(timeoutMs, (call.waitMs ?? 0) + Math.min(timeoutMs, AFTER_WAIT_MS));
    const { router } = this;
    const attempts = new Attempts(call);
    const isForMaster = call.isStrictWrite || MASTER_PATHS.test(call.path);
    const persist = () => {
      if (call.persists?.() && (!call.isShared || this.mayShare(call.path)))
        end = now() + Math.max(timeoutMs, ATTEMPT_MS);
      return end;
    };
    const { waitMs = 0, isUrgent, onWritten, signal } = call;
    const policy = policyOf(call);
    const course = new Course(router, {
      policy,
      isForMaster,
      waitMs,
      timeoutMs,
      end: (isInDoubt) => (isInDoubt ? persist() : end),
    });
    let request = encode(call, body, series);
    let forgotten = Infinity;
    for (let given = call.token, event: Event = "start"; ; given = undefined) {
      const action = course.after(event);
      event = "start";
      if (action === "pause") {
        await sleep(Math.min(attempts.pauseAfterFailure(), end - now()), signal);
        continue;
      }
      if (!attempts.mayHaveBeenApplied) forgotten = now() + waitMs + REPEAT_MAX_MS;
      if (action !== "send" || (series && now() > forgotten)) throw attempts.error();
      const { node } = course;
      let hasToken = false;
      const response = await this.awaitToken(Math.min(timeoutMs, end - now()), signal, given)
        .then((token) => {
          hasToken = true;
          // The paths of frequent calls avoid spreading objects, which is slower.
          const { method, path, body } = request;
          const asked = node.ask({ method, path, body, token, waitMs, isUrgent, onWritten, keep }, course, signal);
          if (isForMaster) router.preferred.refreshIfDue(token);
          return asked;
        })
        .catch((failure: unknown) => attempts.unanswered(node, failure));
      if (response instanceof NoResponse) {
        if (hasToken) event = response.isBreak ? "broken" : "failed";
        else if (call.once) throw attempts.error();
        else await sleep(Math.min(attempts.pauseAfterFailure(), end - now()), signal);
      } else {
        const meaning = meaningOf(response.status, response.body.title);
        if (meaning === "failed" || meaning === "cluster_failed") event = meaning;
        else course.decided();
        if (response.status < 300) {
          router.served(node, isForMaster);
          this.lastSuccess = now();
          return response.body;
        }
        if (event === "start") router.refused(node, response.status, response.body.title);
        if (response.status === 503) this.noteUnavailable(call);
        attempts.refused(node, response);
      }
      if (attempts.mayHaveBeenApplied) persist();
      if (response.status !== 429 || response instanceof NoResponse) continue;
      const pause = sleep(Math.min(attempts.pauseForRoom(response), end - now()), signal);
      await (isUrgent ? pause : this.slots.outside(pause, lineOf(call)));
      course.awaitRoom();
      // the old id would get the same refusal
      if (!attempts.mayHaveBeenApplied) request = encode(call, body, series);
    }
  }

  private noteUnavailable({ path, isShared }: Call): void {
    if (!isShared && this.mayShare(path)) return;
    if (this.unsharedUntil.size >= UNSHARED_PATHS_MAX) this.unsharedUntil.clear();
    this.unsharedUntil.set(path, now() + UNSHARED_MS);
  }

  async awaitToken(timeoutMs: number, signal?: AbortSignal, given?: string): Promise<string | undefined> {
    try {
      const token = given ?? this.token.get();
      if (typeof token === "object" && !(await within(timeoutMs, Promise.resolve(token), signal)))
        throw new Error(TIMED_OUT);
      return (await token)?.trim();
    } catch (failure) {
      signal?.throwIfAborted();
      throw new NoResponse(`no token: ${String(failure)}`, false);
    }
  }
}

function policyOf({ once, waitMs, path, isStrictWrite }: Call): Policy {
  if (once) return "once";
  if (waitMs) return "patient";
  return FREE_PATHS.test(path) && !isStrictWrite ? "free" : "budgeted";
}

/** The sends to each queue or topic have a line of their own, and all other calls share one. */
function lineOf({ path }: Call): string {
  return path.startsWith("/queue/produce/") || path.startsWith("/topic/publish/") ? path : "";
}

function encode({ method, path }: Call, body: string | undefined, series: Series | undefined) {
  if (!series) return { method, path, body };
  if (body === undefined) {
    return { method, path: `${path}${path.includes("?") ? "&" : "?"}request_id=${series.nextId()}` };
  }
  return { method, path, body: `${body.slice(0, -1)}${body === "{}" ? "" : ","}"request_id":"${series.nextId()}"}` };
}

/** Limits the open calls of a program that makes thousands at once. */
export class Slots {
  /** Whether the latest call has found no node. */
  hasFailed = false;
  private free = CALLS_MAX;
  /** The waiting calls by their queues, which take turns so that a flooded one does not delay the others. */
  private readonly lines = new Map<string, (() => void)[]>();

  async enter(queue = ""): Promise<void> {
    if (this.free > 0) {
      this.free--;
      return;
    }
    const line = this.lines.get(queue) ?? [];
    this.lines.set(queue, line);
    await new Promise<void>((resolve) => line.push(resolve));
  }

  leave(): void {
    const [first] = this.lines;
    if (!first) {
      this.free++;
      return;
    }
    const [queue, line] = first;
    line.shift()!();
    this.lines.delete(queue);
    if (line.length) this.lines.set(queue, line);
  }

  async inside<T>(work: () => Promise<T>): Promise<T> {
    await this.enter();
    return work().finally(() => this.leave());
  }

  /** Lets other calls pass while one waits for room in its queue. */
  async outside(pause: Promise<void>, queue?: string): Promise<void> {
    this.leave();
    await pause.finally(() => this.enter(queue));
  }
}

/** What the attempts of one call have shown so far. */
class Attempts {
  mayHaveBeenApplied = false;
  private pauses = 0;
  private refusals = 0;
  private internalErrors = 0;
  private why = "";
  private problem?: Problem;
  private untrusted?: NoResponse;

  constructor(private readonly call: Call) {}

  unanswered(node: Endpoint, failure: unknown): NoResponse {
    if (!(failure instanceof NoResponse)) throw failure;
    this.mayHaveBeenApplied ||= failure.wasSent;
    // The words of a node say most; then come a refused certificate, an error of the network, and a timeout.
    const saysLess = this.problem || this.untrusted || failure.message === TIMED_OUT;
    if (this.why && saysLess) return failure;
    this.why = `${node.address}: ${failure.message}`;
    if (failure.isUntrusted) this.untrusted = failure;
    return failure;
  }

  /** Throws the problem unless another attempt may succeed. */
  refused(node: Endpoint, { status, body: problem }: Response): void {
    this.problem = problem;
    this.why = `${node.address}: ${describe(problem)}`;
    if (status >= 500) {
      this.mayHaveBeenApplied ||= problem.may_have_been_applied !== false;
      if (status === 500 && ++this.internalErrors > 1) throw errorOf(problem, this.mayHaveBeenApplied);
    } else if (status !== 408) {
      // Most refusals come after the node has looked for an earlier attempt. These come before.
      this.mayHaveBeenApplied &&= [401, 403, 429].includes(status) && problem.title !== "queue full";
      // Splitting a shared call would multiply the load of an overloaded node.
      const waitsNot = this.call.once || (this.call.isShared && !this.mayHaveBeenApplied && !problem.overloaded);
      const isLasting = problem.never_fits || problem.title === "cache full";
      if (status !== 429 || waitsNot || isLasting) throw errorOf(problem, this.mayHaveBeenApplied);
    }
  }

  pauseForRoom({ body, retryAfterMs }: Response): number {
    const pause = backoff(++this.refusals);
    return ["queue full", "topic full"].includes(body.title)
      ? pause
      : Math.max(retryAfterMs * (1 + Math.random() / 2), pause);
  }

  pauseAfterFailure(): number {
    return backoff(++this.pauses);
  }

  error(): SelarasError {
    if (this.problem?.status === 429 && !this.mayHaveBeenApplied) return errorOf(this.problem);
    const what = `${this.call.method} ${this.call.path.split("?")[0]}`;
    const error = new UnavailableError(`${what} has failed at ${this.why}`, this.problem, this.mayHaveBeenApplied);
    if (this.untrusted) error.cause = this.untrusted;
    return error;
  }
}
