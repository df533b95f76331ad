/** The document with which a node refuses a call. */
export interface Problem {
  readonly status: number;
  readonly title: string;
  readonly detail: string;
  readonly [member: string]: unknown;
}

/** The base of all errors of this package. */
export class SelarasError extends Error {
  readonly status?: number;
  readonly title?: string;
  readonly detail?: string;

  /**
   * @param problem the document of the node, if one has sent it
   * @param mayHaveBeenApplied whether the call may have taken effect although it has failed
   */
  constructor(
    message: string,
    readonly problem?: Problem,
    readonly mayHaveBeenApplied = false,
  ) {
    super(message);
    this.name = new.target.name;
    this.status = problem?.status;
    this.title = problem?.title;
    this.detail = problem?.detail;
    // Loggers show enumerable members, and JSON.stringify would fail at a bigint in the document.
    Object.defineProperty(this, "problem", { enumerable: false });
  }
}

/** No node has decided the call in time. */
export class UnavailableError extends SelarasError {}

/** A node has refused the call. */
export class ProblemError extends SelarasError {}

/** The token is missing or invalid, or it gives no right to this call. */
export class NotAllowedError extends ProblemError {}

/** The queue or topic had no room for as long as the call waited. */
export class QueueFullError extends ProblemError {}

/** A later holder of the lock has shown its token. */
export class StaleFenceError extends ProblemError {}

/** Others held the lock for as long as the call waited. */
export class LockTimeoutError extends ProblemError {}

/** The lease has ended before it was given back, so another holder may have worked at the same time. */
export class LockLostError extends SelarasError {}

/** Some messages of a batch are stored, and others are not. */
export class PartlySentError extends SelarasError {
  /** One entry for each message: its id, or the error that it has met. */
  results: (string | SelarasError)[] = [];
}

const WITHOUT_RESULT: Record<string, string> = {
  cancelled: "was cancelled",
  open: "has not ended",
  succeeded: "has succeeded, but its join had no room for the result",
};

/**
 * A job has no result. Its state is failed, cancelled or expired; `reason` and `error` say why. A part of a join may
 * also be open, or have succeeded with the reason result_dropped.
 */
export class JobFailedError extends SelarasError {
  readonly queue: string;
  readonly jobId: string;
  readonly state: string;
  readonly reason?: string;
  readonly error?: string;

  constructor(job: { queue: string; id: string; state: string; reason?: string; error?: string }) {
    const what = (WITHOUT_RESULT[job.state] ?? `has ${job.state}`) + (job.reason ? ` (${job.reason})` : "");
    super(`the job ${job.id} of "${job.queue}" ${what}${job.error ? `: ${job.error}` : ""}`);
    ({ queue: this.queue, id: this.jobId, state: this.state, reason: this.reason, error: this.error } = job);
  }
}

/** A job has not ended for as long as the call waited. It goes on. */
export class JobTimeoutError extends SelarasError {}

/** The reason of a handler's signal when its job is cancelled. If the handler throws, the job ends as cancelled. */
export class CancelRequestedError extends SelarasError {}

/** Thrown by a handler: the message becomes a dead letter at once. */
export class Reject extends Error {
  override name = "Reject";
}

/** Thrown by a handler: the message comes again after this delay, and not as the retry policy says. */
export class Retry extends Error {
  override name = "Retry";
  readonly delayMs: number;

  constructor(reason: string, options: { delayMs: number }) {
    super(reason);
    if (!(options?.delayMs >= 0 && Number.isFinite(options.delayMs))) {
      throw new RangeError("Retry needs a delayMs of at least 0");
    }
    this.delayMs = Math.ceil(options.delayMs);
  }
}

const BY_STATUS: Record<number, typeof SelarasError> = {
  401: NotAllowedError,
  403: NotAllowedError,
  503: UnavailableError,
};

const BY_TITLE: Record<string, typeof ProblemError> = {
  "queue full": QueueFullError,
  "topic full": QueueFullError,
  "too many messages": QueueFullError,
  "stale fencing token": StaleFenceError,
  "locked by another holder": LockTimeoutError,
};

export function describe(problem: Problem): string {
  return `${problem.status} ${problem.title}: ${problem.detail}`;
}

export function errorOf(problem: Problem, mayHaveBeenApplied = false): SelarasError {
  const kind = BY_STATUS[problem.status] ?? BY_TITLE[problem.title] ?? ProblemError;
  return new kind(describe(problem), problem, mayHaveBeenApplied || problem.may_have_been_applied === true);
}

export function isRefusal(failure: unknown, ...statuses: number[]): failure is ProblemError {
  return failure instanceof ProblemError && statuses.includes(failure.status ?? 0);
}

/** Whether the same call may succeed later. */
export function mayPass(failure: unknown): failure is SelarasError {
  return failure instanceof UnavailableError || isRefusal(failure, 429);
}
