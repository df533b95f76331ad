// Lists jobs, and reruns all that match a filter.
import { types } from "node:util";
import { type JobRecord, type Jobs, type JobState, type JobStatus, statusOf } from "./jobs";
import { checkOptions, query, segment } from "../values";

const FILTER = ["state", "since", "until", "idPrefix", "error"] as const;
const PAGE_SIZE = 200;
const ERRORS_MAX = 10;
/** How long a node may work on one page before it responds. */
const WORK_MS = 3000;

export interface JobFilter {
  state?: JobState | readonly JobState[];
  /** A job's time is when it ended, or when it was created if it is still open. Both bounds are inclusive. */
  since?: Date;
  until?: Date;
  idPrefix?: string;
  /** Text that the error contains, in any case. */
  error?: string;
}

/** What became of the matching jobs. */
export interface RerunSummary {
  rerun: number;
  alreadyRerun: number;
  skipped: number;
  /** Explains the first ten jobs that were skipped, by id. */
  errors: Map<string, string>;
}

interface Page {
  next?: string;
}

interface ListPage extends Page {
  jobs: JobRecord[];
}

interface RerunPage extends Page {
  rerun: number;
  already_rerun: number;
  skipped: number;
  errors?: { job_id: string; detail: string }[];
}

type Query = Record<string, string | number | undefined>;

/** @internal */
export async function* listJobs(jobs: Jobs, options: JobFilter & { queue?: string }): AsyncGenerator<JobStatus<never>> {
  checkOptions(options, "queue", ...FILTER);
  const parameters = { ...queryOf(options), queue: options.queue, max: PAGE_SIZE };
  for await (const page of pages<ListPage>(jobs, "GET", "/job-list", parameters)) {
    yield* page.jobs.map(statusOf<never>);
  }
}

/** @internal */
export async function rerunAll(jobs: Jobs, queue: string, filter: JobFilter): Promise<RerunSummary> {
  checkOptions(filter, ...FILTER);
  const total: RerunSummary = { rerun: 0, alreadyRerun: 0, skipped: 0, errors: new Map() };
  const [route, parameters] = [`/jobs/${segment(queue)}/rerun`, queryOf(filter)];
  // A request whose response is lost is sent again, and must not find the reruns that have failed.
  const until = await timeOfNewest(jobs, { ...parameters, state: parameters.state ?? "failed", queue });
  if (until === undefined) return total;
  for await (const page of pages<RerunPage>(jobs, "POST", route, { ...parameters, until })) {
    total.rerun += page.rerun;
    total.alreadyRerun += page.already_rerun;
    total.skipped += page.skipped;
    page.errors?.slice(0, ERRORS_MAX - total.errors.size).forEach((it) => total.errors.set(it.job_id, it.detail));
  }
  return total;
}

async function timeOfNewest(jobs: Jobs, filter: Query): Promise<number | undefined> {
  for await (const page of pages<ListPage>(jobs, "GET", "/job-list", { ...filter, max: 1 })) {
    const newest = page.jobs.at(0);
    if (newest) return newest.ended_at ?? newest.created_at;
  }
  return undefined;
}

/** A page can be empty and still have a successor. */
async function* pages<T extends Page>(jobs: Jobs, method: string, route: string, parameters: Query): AsyncGenerator<T> {
  let after: string | undefined;
  do {
    const path = `${route}?${query({ ...parameters, after })}`;
    const page = await jobs.ask<T>({ method, path, waitMs: WORK_MS });
    yield page;
    after = page.next;
  } while (after !== undefined);
}

function queryOf(filter: JobFilter): Query {
  const state = filter.state?.toString();
  if (state === "") throw new RangeError("state must not be empty");
  const [since, until] = [epochMs("since", filter.since), epochMs("until", filter.until)];
  return { state, since, until, id_prefix: filter.idPrefix || undefined, error: filter.error || undefined };
}

function epochMs(name: string, time: Date | undefined): number | undefined {
  if (time !== undefined && !types.isDate(time)) throw new TypeError(`${name} must be a Date`);
  return time?.getTime();
}
