// Joins: a message that comes when all parts have ended.
import { randomUUID } from "node:crypto";
import { JobFailedError } from "../errors";
import { Job, type JobName, type JobRecord, type Jobs, type JobState, pathOf, placed } from "./jobs";
import { stringify, withMembers } from "../support/json";
import { type JobMessage, type JobOptions, joinIn, type Message } from "../messages/messages";
import { NewParts, PartIds } from "./parts";
import { entryOf, JOB_OPTIONS, TERMS } from "../messages/sender";
import { checkOptions, optionalMillis, query, segment } from "../values";

const PAGE_MAX = 1000;

/** The options of a message are those of the last step. */
export interface JoinOptions extends Omit<JobOptions, "jobId" | "uniqueUntil"> {
  /** The queue of the last step, in which the join is too. */
  then?: string;
  message?: unknown;
  /** In the place of `then`: the queue of a join that sends no message. */
  queue?: string;
  joinId?: string;
  /** A day by default. */
  deadlineMs?: number;
  /** Whether the first part that does not succeed ends the join, and cancels the others. */
  failFast?: boolean;
  /** Whether the last step is cancelled unless the join succeeds. */
  onlyOnSuccess?: boolean;
}

/** Adds the parts of a join. */
export type JoinWork = (join: Join) => unknown;

/** A join, or the message of its last step. */
export type JoinSource = JobName | Message;

export interface PartsOptions {
  state?: "all" | "open" | "failed";
}

/** A part of a join, with the outcome that the join has copied. */
export interface Part<R = unknown> extends JobName {
  readonly state: JobState | "open";
  readonly reason?: string;
  readonly error?: string;
  /** Throws a JobFailedError unless the part has succeeded, and the join had room for its result. */
  result(): R;
}

/** The handle of a join. Within its function it takes parts, which are sent in batches. */
export class Join extends Job<void> {
  readonly #jobs: Jobs;
  readonly #ids: PartIds;
  readonly #parts: NewParts;
  readonly #lastStep?: string;

  /** @internal */
  constructor(jobs: Jobs, name: JobName, ids: PartIds, duplicate = false, lastStep?: string) {
    super(jobs, name, duplicate);
    this.#jobs = jobs;
    this.#ids = ids;
    this.#parts = new NewParts(jobs.transport, `${pathOf("join", name)}/parts`);
    this.#lastStep = lastStep;
  }

  /** The job that the message of the join is. It can be awaited, and be a part of the next join. */
  get lastStep(): Job {
    if (this.#lastStep === undefined) throw new TypeError("only a join that was made with `then` has a last step");
    return new Job(this.#jobs, { queue: this.queue, id: this.#lastStep }, this.duplicate);
  }

  /** Adds a new job, which is stored by the end of the function. Await it, so that parts cannot pile up in memory. */
  submit<R = unknown>(queue: string, body: unknown, options: JobOptions = {}): Promise<Job<R>> {
    checkOptions(options, ...JOB_OPTIONS);
    if (options.uniqueUntil) throw new TypeError("uniqueUntil: submit the job first, and add it to the join");
    segment(queue);
    const terms = { ...options, jobId: undefined };
    const withContext = this.#jobs.withContext(queue, terms);
    const entry = entryOf(body, withContext);
    // The context must not change the id, since a retry may have another one.
    const content = withContext === terms ? entry : entryOf(body, terms);
    const id = options.jobId ?? placed(options, this.#ids.nextFor(queue, content));
    const job = new Job<R>(this.#jobs, { queue, id }, false, this.#parts.flush);
    // A random id is a duplicate only of a retried request.
    const isRandom = options.jobId === undefined && this.#ids.areRandom;
    const onStored = (duplicate: boolean) => job.noteStored(duplicate && !isRandom);
    return this.#parts.put({ json: withMembers(entry, { queue, job_id: id }), onStored }, job);
  }

  /** Adds jobs or joins that exist, also ones that have ended. */
  add(...jobs: JobName[]): Promise<void> {
    const parts = jobs.map(existingPart);
    return this.#parts.putAfter(Promise.all(jobs.map(async (it) => it instanceof Job && it.stored())), parts);
  }

  /** @internal Stores all parts at the end of the work. */
  async fill(work: JoinWork): Promise<void> {
    try {
      await work(this);
      await this.#parts.close();
    } catch (failure) {
      this.#parts.drop();
      throw failure;
    }
  }
}

function existingPart(job: JobName): string {
  if (typeof job?.queue !== "string" || typeof job.id !== "string") {
    throw new TypeError("a part must be the handle of a job or a join; await the call that makes it");
  }
  return stringify({ queue: job.queue, job_id: job.id });
}

function checkWork(work: unknown): asserts work is JoinWork {
  if (typeof work !== "function") throw new TypeError("the last argument must be a function that adds the parts");
}

/** @internal */
export async function runJoin(jobs: Jobs, options: JoinOptions, work: JoinWork, sparesParts = false): Promise<Join> {
  checkWork(work);
  const join = await create(jobs, options);
  const seal = () => jobs.ask({ method: "POST", path: `${pathOf("join", join)}/seal` });
  try {
    await join.fill(work);
  } catch (failure) {
    if (options.joinId !== undefined) throw failure; // the join stays open, so that a retry can finish it
    await (sparesParts ? join.lastStep.cancel().then(seal) : join.cancel()).catch((why: unknown) => {
      jobs.transport.warn(`the join ${join.id} could not be cancelled, and ends at its deadline: ${String(why)}`);
    });
    throw failure;
  }
  await seal();
  return join;
}

/** @internal */
export async function runAfter(jobs: Jobs, parts: Iterable<JobName>, options: JoinOptions): Promise<Job> {
  if (options?.then === undefined) throw new TypeError("after() needs `then`, the queue of the new job");
  const all = [...parts].filter(existingPart);
  const addAll = async (join: Join) => {
    for (const part of all) await join.add(part);
  };
  // A failure cancels only the last step, since the parts are the work of others.
  return (await runJoin(jobs, { ...options, onlyOnSuccess: options.onlyOnSuccess ?? true }, addAll, true)).lastStep;
}

async function create(jobs: Jobs, options: JoinOptions): Promise<Join> {
  checkOptions(options, "then", "message", "queue", "joinId", "deadlineMs", "failFast", "onlyOnSuccess", ...TERMS);
  const { then, message, queue, joinId, deadlineMs, failFast, onlyOnSuccess, ...terms } = options;
  if ((then === undefined) === (queue === undefined)) {
    throw new TypeError("a join needs either `then`, the queue of its last step, or a `queue` if it has none");
  }
  if (then === undefined && (message !== undefined || Object.keys(terms).length)) {
    throw new TypeError("the message of a join and its options need `then`");
  }
  const name = { queue: (then ?? queue)!, id: joinId ?? placed(terms, randomUUID(), ":then".length) };
  const path = pathOf("join", name);
  const hasPlace = name.id.startsWith("{") && name.id.lastIndexOf("}") > 1;
  const lastStep = then === undefined ? undefined : hasPlace ? `${name.id}:then` : `{${name.id}}then`;
  const step = lastStep ? entryOf(message ?? null, jobs.withContext(name.queue, { ...terms, jobId: lastStep })) : "{}";
  const body = withMembers(step, {
    deadline_ms: optionalMillis("deadlineMs", deadlineMs),
    fail_fast: failFast,
    only_on_success: onlyOnSuccess,
  });
  const { duplicate = false } = await jobs.ask<{ duplicate?: boolean }>({ method: "PUT", path, body });
  // With a new id, a duplicate is that of a repeated attempt.
  if (joinId === undefined) return new Join(jobs, name, new PartIds(undefined), false, lastStep);
  const stored = await jobs.ask({ method: "GET", path: pathOf("job", name) });
  // The time tells this join from an earlier one with its id, whose parts may still have records.
  const ids = new PartIds([name.queue, name.id, String(stored.created_at)]);
  return new Join(jobs, name, ids, duplicate, lastStep);
}

/** Removes what a rerun adds to an id. A first id that was enclosed in braces loses those too. */
function stemOf(id: string): string {
  return id.replace(/^(?:\{(.+)}|(\{.+}.+))~rerun-\d+$/, "$1$2");
}

function isRunOf(join: { queue: string; job_id: string }, other: typeof join): boolean {
  const stem = stemOf(join.job_id);
  const isRepair = stem !== join.job_id && [stem, `{${stem}}`].includes(stemOf(other.job_id));
  return join.queue === other.queue && (isRepair || join.job_id === other.job_id);
}

/** @internal */
export async function runJoinOf(jobs: Jobs, message: JobMessage, joinId: string | undefined, work: unknown) {
  checkWork(work);
  const { queue, jobId: id } = message;
  if (id === undefined) throw new TypeError(`the message ${message.id} is no job, and so is a part of no join`);
  const record = await jobs.ask({ method: "GET", path: pathOf("job", { queue, id }) });
  const [found, ...others] = (record.part_of ?? [])
    .filter((it) => joinId === undefined || isRunOf(it, { ...it, job_id: joinId }))
    .filter((it, index, all) => !all.slice(index + 1).some((repair) => isRunOf(repair, it)));
  if (!found || others.length) {
    const what = found ? "several joins; choose one with joinId" : `no join${joinId ? ` ${joinId}` : ""}`;
    throw new TypeError(`the job ${id} of "${queue}" is a part of ${what}`);
  }
  // The scope must be the same in every run and release. The time tells this job from an earlier one with its id.
  const first = record.first_run ?? record;
  const firstJoin = first.part_of?.find((it) => isRunOf(found, it))?.job_id ?? stemOf(found.job_id);
  const ids = new PartIds([found.queue, firstJoin, queue, first.job_id, String(first.created_at)]);
  const join = new Join(jobs, { queue: found.queue, id: found.job_id }, ids);
  await join.fill(work);
  return join;
}

function nameOf(source: JoinSource): JobName {
  const id = "properties" in source ? source.properties.selaras_join_id : source.id;
  if (typeof id !== "string") throw new TypeError(`the message ${source.id} is not the last step of a join`);
  return { queue: source.queue, id };
}

/** @internal Throws a JobFailedError if the parts of the join may be only some of those that were meant. */
export async function requireComplete(jobs: Jobs, source: JoinSource): Promise<void> {
  const name = nameOf(source);
  const { state, reason, error, join }: Pick<JobRecord, "state" | "reason" | "error" | "join"> =
    "properties" in source ? joinIn(source.properties)! : await jobs.ask({ method: "GET", path: pathOf("job", name) });
  const isOpen = state === "waiting" || state === "running";
  if (state === "succeeded" || (isOpen && join?.sealed)) return;
  if (reason === "part_failed") {
    for await (const part of partsOf(jobs, source, { state: "failed" })) {
      if (part.reason !== "join_ended") part.result(); // those were cancelled because of the real failure
    }
  }
  throw new JobFailedError({ ...name, state: isOpen ? "open" : state, reason, error });
}

/** @internal Reads the parts of a join in the order in which they were added. */
export async function* partsOf<R>(jobs: Jobs, source: JoinSource, options: PartsOptions): AsyncGenerator<Part<R>> {
  checkOptions(options, "state");
  const parts = `${pathOf("join", nameOf(source))}/parts`;
  // The id of a final step's join may have been reused.
  const step = "properties" in source && "jobId" in source && source.jobId !== undefined ? source.id : undefined;
  for (let after: number | undefined = 0; after !== undefined;) {
    const path: string = `${parts}?${query({ state: options.state ?? "all", max: PAGE_MAX, after, final_step: step })}`;
    const page = await jobs.ask<{ parts: JobRecord[]; next?: number }>({ method: "GET", path });
    for (const part of page.parts) yield partOf(part);
    after = page.next;
  }
}

function partOf<R>({ queue, job_id: id, state, reason, error, result }: JobRecord): Part<R> {
  const part = { queue, id, state, reason, error };
  return {
    ...part,
    result() {
      if (state !== "succeeded" || reason === "result_dropped") throw new JobFailedError(part);
      return result as R;
    },
  };
}
