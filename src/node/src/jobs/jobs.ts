// Submits jobs, and asks what has become of them.
import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import { isRefusal, JobFailedError, JobTimeoutError, UnavailableError } from "../errors";
import type { JobOptions, OutgoingJob } from "../messages/messages";
import { entriesOf, entryOf, JOB_OPTIONS, type Sender } from "../messages/sender";
import type { Outcome } from "../transport/shared";
import { backoff, now, onAbort, sleep, within } from "../support/time";
import { type Call, Slots, type Transport } from "../transport/transport";
import { checkOptions, type Fence, fenceMember, millis, segment } from "../values";

const ID_MAX_CHARS = 256;
const WAIT_MS = 60_000;
const TURN_MS = 5000;
const CROWDED_TURN_MS = 500;
/** More waits than this take short turns, since they share a limited number of connections. */
const CROWD = 32;
const NEWEST = 16;
const ANSWER_MS = 3000;

export type JobState = "waiting" | "running" | "succeeded" | "failed" | "cancelled" | "expired";

/** The record of a job at one moment. The progress of a join has the counts of its parts. */
export interface JobStatus<R = unknown> {
  readonly queue: string;
  readonly id: string;
  readonly state: JobState;
  readonly ended: boolean;
  readonly reason?: string;
  readonly cancelRequested: boolean;
  readonly progress?: unknown;
  readonly result?: R;
  readonly error?: string;
  readonly deliveries: number;
  readonly createdAt: Date;
  readonly startedAt?: Date;
  readonly endedAt?: Date;
  /** The id of the previous run. */
  readonly rerunOf?: string;
  /** The id of the next run. */
  readonly rerunAs?: string;
}

export interface WaitOptions {
  /** 60 seconds by default, or Infinity. The job goes on after it. */
  timeoutMs?: number;
  /** Ends the wait, and not the job. */
  signal?: AbortSignal;
}

/** A job or a join, by its name. */
export interface JobName {
  readonly queue: string;
  readonly id: string;
}

/** @internal What a node says of a job. */
export interface JobRecord extends Pick<JobStatus, "queue" | "state" | "reason" | "progress" | "result" | "error"> {
  job_id: string;
  cancel_requested?: boolean;
  deliveries: number;
  created_at: number;
  started_at?: number;
  ended_at?: number;
  rerun_of?: string;
  rerun_as?: string;
  duplicate_of?: string;
  first_run?: Pick<JobRecord, "job_id" | "created_at" | "part_of">;
  join?: { sealed: boolean };
  part_of?: { queue: string; job_id: string }[];
}

/**
 * The handle of a job. If that is unique and has joined another, the handle acts on the other job. R is the type of its
 * result, which nothing checks.
 */
export class Job<R = unknown> implements JobName {
  readonly queue: string;
  readonly id: string;
  /**
   * Whether the id was already taken, so that nothing was stored. For a part of a join, this is known once the join's
   * function has ended or status() has returned.
   */
  readonly duplicate: boolean;
  readonly #jobs: Jobs;
  #store?: () => Promise<void>;

  /**
   * @internal
   * @param store waits until the job is stored, for a part that may still wait for its batch
   */
  constructor(jobs: Jobs, { queue, id }: JobName, duplicate = false, store?: () => Promise<void>) {
    this.queue = queue;
    this.id = id;
    this.duplicate = duplicate;
    this.#jobs = jobs;
    this.#store = store;
  }

  /** Rejects with a ProblemError of the status 404 if the job is unknown, or its record has ended. */
  async status(): Promise<JobStatus<R>> {
    return statusOf(await this.#ask("GET"));
  }

  /** Returns the status when the job has ended in any way. Rejects with a JobTimeoutError if that takes too long. */
  async wait(options: WaitOptions = {}): Promise<JobStatus<R>> {
    checkOptions(options, "timeoutMs", "signal");
    const timeoutMs = millis("timeoutMs", options.timeoutMs ?? WAIT_MS);
    return this.#jobs.wait(this, timeoutMs, options.signal);
  }

  /** Waits, and returns what the handler has returned. Rejects with a JobFailedError unless the job has succeeded. */
  async result(options: WaitOptions = {}): Promise<R> {
    const status = await this.wait(options);
    if (status.state !== "succeeded") throw new JobFailedError(status);
    return status.result as R;
  }

  /** Ends a waiting job, or asks the handler of a running one to stop. Returns the state afterwards. */
  async cancel(): Promise<JobState> {
    return (await this.#ask("POST", "/cancel")).state;
  }

  /** Runs a failed job again as a new job, or repairs a join. Repeating the call returns the same rerun. */
  async rerun(): Promise<Job<R>> {
    try {
      return this.#jobs.stored(this.queue, await this.#ask<Outcome>("POST", "/rerun"));
    } catch (refusal) {
      const id = isRefusal(refusal, 409) ? (await this.#ask("GET")).job_id : this.id;
      if (id === this.id) throw refusal;
      return new Job<R>(this.#jobs, { queue: this.queue, id }).rerun();
    }
  }

  /** Looks up the newest rerun of this job. Without one, that is the job itself. */
  async latest(): Promise<Job<R>> {
    return this.#jobs.stored(this.queue, await this.#ask<Outcome>("GET", "?latest=true"));
  }

  async #ask<T = JobRecord>(method: string, rest = ""): Promise<T> {
    await this.stored();
    const answer = await this.#jobs.ask<T & { duplicate_of?: string }>({ method, path: pathOf("job", this) + rest });
    const id = answer.duplicate_of;
    return id === undefined ? answer : new Job(this.#jobs, { queue: this.queue, id }).#ask(method, rest);
  }

  /** @internal */
  stored(): Promise<void> | undefined {
    return this.#store?.();
  }

  /** @internal */
  noteStored(duplicate: boolean): void {
    Object.assign(this, { duplicate });
    this.#store = undefined;
  }
}

/** @internal What the handles of one client share. */
export class Jobs {
  private closing = closer();
  private readonly lanes = { due: new Slots(), newest: new Slots(), others: new Slots() };
  private waitsBegun = 0;
  private waits = 0;

  constructor(
    readonly transport: Transport,
    private readonly sender: Sender,
  ) {}

  /** Makes a call whose repetition does no harm. */
  ask<T = JobRecord>(call: Call): Promise<T> {
    return this.transport.send<T>(Object.assign({ isRepeatable: true }, call));
  }

  withContext<T extends JobOptions>(queue: string, options: T): T {
    return this.sender.interceptors.onSend(queue, options);
  }

  async submit<R>(queue: string, body: unknown, options: JobOptions & { fence?: Fence }): Promise<Job<R>> {
    checkOptions(options, ...JOB_OPTIONS, "fence");
    const path = this.sender.pathOf("queue", queue);
    const json = entryOf(body, this.withContext(queue, withId(options)), fenceMember(options.fence));
    return this.stored(queue, await this.sender.store(path, json, !!options.fence));
  }

  async submitAll<R>(queue: string, jobs: Iterable<OutgoingJob>, options: { fence?: Fence }): Promise<Job<R>[]> {
    checkOptions(options, "fence");
    const path = this.sender.pathOf("queue", queue);
    const entries = entriesOf(jobs, JOB_OPTIONS, (it) => this.withContext(queue, withId(it)));
    return (await this.sender.storeMany(path, entries, options.fence)).map((it) => this.stored(queue, it));
  }

  /** Waits in turns, each with one node, and so outlasts any outage that ends in time. */
  async wait<R>(job: Job<R>, timeoutMs: number, given?: AbortSignal): Promise<JobStatus<R>> {
    const end = now() + timeoutMs;
    const { signal, forget } = either(this.closing.signal, given);
    this.waits++;
    const number = ++this.waitsBegun;
    try {
      await awaitStoring(job, timeoutMs, signal);
      for (let failures = 0; ;) {
        const lane = await this.awaitTurn(number, end, signal);
        const record = await this.takeTurn(job, end, signal).finally(() => lane.leave());
        if (record?.duplicate_of !== undefined) {
          job = new Job(this, { queue: job.queue, id: record.duplicate_of });
          continue;
        }
        const status = record && statusOf<R>(record);
        if (status?.ended) return status;
        if (status && now() + 1 >= end) {
          throw new JobTimeoutError(
            `the job ${job.id} of "${job.queue}" is still ${status.state} after ${timeoutMs} ms`,
          );
        }
        failures = status ? 0 : failures + 1;
        if (failures) await sleep(Math.min(backoff(failures), end - now()), signal);
      }
    } finally {
      this.waits--;
      forget();
    }
  }

  endWaits(): void {
    this.closing.abort(new UnavailableError("the client was closed during the wait for a job"));
    this.closing = closer();
  }

  /** Returns the lane in which the wait now holds a slot. */
  private async awaitTurn(number: number, end: number, signal: AbortSignal): Promise<Slots> {
    for (;;) {
      const [lane, patienceMs] = this.laneOf(number, end - now());
      const turn = lane.enter();
      if (await within(patienceMs, turn, signal)) return lane;
      void turn.then(() => lane.leave());
      signal.throwIfAborted();
    }
  }

  /** The newest waits and those at their deadline have their own lanes, so a backlog of others cannot delay them. */
  private laneOf(number: number, leftMs: number): [lane: Slots, patienceMs: number] {
    if (leftMs <= 0) return [this.lanes.due, Infinity];
    const isNew = this.waits > CROWD && this.waitsBegun - number < NEWEST;
    return isNew ? [this.lanes.newest, Math.min(leftMs, CROWDED_TURN_MS)] : [this.lanes.others, leftMs];
  }

  /** Returns nothing if the node has failed, and time is left for another. */
  private async takeTurn(job: JobName, end: number, signal: AbortSignal): Promise<JobRecord | undefined> {
    const waitMs = Math.max(0, Math.ceil(Math.min(this.waits > CROWD ? CROWDED_TURN_MS : TURN_MS, end - now())));
    try {
      const [path, timeoutMs] = [
        `${pathOf("job", job)}?wait_ms=${waitMs}`,
        Math.min(this.transport.timeoutMs, ANSWER_MS),
      ];
      return await this.ask({ method: "GET", path, waitMs, timeoutMs, once: waitMs > 0, isUrgent: true, signal });
    } catch (failure) {
      signal.throwIfAborted();
      if (waitMs && (failure instanceof UnavailableError || isRefusal(failure, 429))) return undefined;
      throw failure;
    }
  }

  stored<R>(queue: string, { job_id: id, duplicate }: Outcome): Job<R> {
    return new Job(this, { queue, id: id as string }, duplicate === true);
  }
}

/** @internal */
export function pathOf(kind: "job" | "join", { queue, id }: JobName): string {
  return `/${kind}/${segment(queue)}/${segment(id)}`;
}

/**
 * @internal The id chooses the partition, so it begins with what chooses that of the message. That is left out unless
 * it fits with `spare` more characters, which only a queue with several partitions refuses.
 */
export function placed({ key, name }: JobOptions, id: string, spare = 0): string {
  const place = key ?? name;
  const whole = `{${place}}${id}`;
  return place && whole.length + spare <= ID_MAX_CHARS ? whole : id;
}

async function awaitStoring(job: Job, timeoutMs: number, signal: AbortSignal): Promise<void> {
  const stored = job.stored();
  if (!stored || (await within(timeoutMs, stored, signal))) return stored;
  signal.throwIfAborted();
  throw new JobTimeoutError(`the job ${job.id} of "${job.queue}" is not stored yet after ${timeoutMs} ms`);
}

function withId(options: JobOptions): JobOptions {
  return { ...options, jobId: options.jobId ?? placed(options, randomUUID()) };
}

/** @internal */
export function dateOf(time: number | undefined): Date | undefined {
  return time === undefined ? undefined : new Date(time);
}

/** @internal */
export function statusOf<R>(record: JobRecord): JobStatus<R> {
  const { queue, job_id: id, state, reason, progress, error, deliveries } = record;
  return {
    queue,
    id,
    state,
    ended: state !== "waiting" && state !== "running",
    reason,
    cancelRequested: record.cancel_requested === true,
    progress,
    result: record.result as R,
    error,
    deliveries,
    createdAt: new Date(record.created_at),
    startedAt: dateOf(record.started_at),
    endedAt: dateOf(record.ended_at),
    rerunOf: record.rerun_of,
    rerunAs: record.rerun_as,
  };
}

function closer(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
}

/** AbortSignal.any would keep each of its signals for as long as the client lives. */
function either(own: AbortSignal, given: AbortSignal | undefined): { signal: AbortSignal; forget: () => void } {
  if (!given) return { signal: own, forget: () => {} };
  const both = new AbortController();
  const listeners = [own, given].map((it) => onAbort(it, () => both.abort(it.reason)));
  return { signal: both.signal, forget: () => listeners.forEach((forget) => forget()) };
}
