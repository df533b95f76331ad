// What becomes of a message whose handler has failed.
import { inspect, types } from "node:util";
import { CancelRequestedError, QueueFullError, Reject, Retry, SelarasError, UnavailableError } from "../errors";
import { wallClock } from "../support/timers";

const TEXT_MAX_CHARS = 1000;
const CAUSES_MAX = 6;
const SEARCHED_MAX = 1000;
const TRACE_MAX_CHARS = 4000;
const TRACE_HEAD_MAX_CHARS = 300;

/** The members of a nack. */
export interface Nack {
  error?: string;
  dead?: boolean;
  delay_ms?: number;
  excused?: boolean;
  untried?: boolean;
}

interface Expiring {
  readonly expiresAt?: Date;
}

export function nackOf(failure: unknown, isAborted: boolean): Nack {
  const error = textOf(failure);
  const request = requestIn(failure);
  if (request instanceof Reject) return { error, dead: true };
  if (request instanceof Retry) return { error, delay_ms: request.delayMs };
  // A stop, a failure of the cluster or the cancellation of another job in a list is not the fault of the message.
  // A batch that is partly stored is not excused, since each delivery would store that part again.
  const isExcused = [UnavailableError, QueueFullError, CancelRequestedError].some(
    (it) => causeOf(failure) instanceof it,
  );
  return isAborted || isExcused ? { error, excused: true } : { error };
}

/** Past the time limit, the attempt counts and names the limit, whatever the interrupted handler has thrown. */
export function overdue({ error = "", ...nack }: Nack, cause: string): Nack {
  return { ...nack, excused: undefined, error: error.includes(cause) ? error : textOf(`${cause}: ${error}`) };
}

/** Returns the outermost Reject or Retry, even if a library has wrapped it. */
function requestIn(failure: unknown): unknown {
  try {
    return withCauses(failure, SEARCHED_MAX).find((it) => it instanceof Reject || it instanceof Retry);
  } catch {
    return undefined; // a getter has thrown
  }
}

/** The functions of Node.js wrap the reason of a signal in an AbortError. */
function causeOf(failure: unknown): unknown {
  return failure instanceof SelarasError ? failure : isError(failure) && failure.cause;
}

/** Returns what the log says of the messages that have failed together. */
export function describeFailure(failure: unknown, messages: readonly Expiring[]): string {
  const request = requestIn(failure);
  if (request instanceof Reject) return `becomes a dead letter: ${textOf(failure)}`;
  if (request instanceof Retry) return `${outlook(messages, request.delayMs)}: ${textOf(failure)}`;
  if (causeOf(failure) instanceof CancelRequestedError) return `is given up: ${textOf(causeOf(failure))}`;
  return `has failed: ${safely(() => inspect(failure))}`;
}

/** Promises no retry that a time to live will prevent. */
function outlook(messages: readonly Expiring[], delayMs: number): string {
  const expiring = messages.filter((it) => it.expiresAt && it.expiresAt.getTime() <= wallClock() + delayMs).length;
  if (expiring === messages.length) return `expires before its retry in ${delayMs} ms`;
  return `is to come again in ${delayMs} ms${expiring > 0 ? ", unless it expires first" : ""}`;
}

/** Names a failure and its causes. Each gets its share of the text, so that a long one hides no other. */
function textOf(failure: unknown): string {
  const text = safely(() => {
    const all = withCauses(failure);
    const share = all.length > 1 ? TEXT_MAX_CHARS / all.length - 15 : TEXT_MAX_CHARS;
    return all.map((it) => lineOf(it).slice(0, share)).join("; caused by ");
  });
  // The way through UTF-8 mends a character that is cut in two.
  return Buffer.from(text).toString() || "the handler has failed";
}

/** Returns a stack trace of the size that a node keeps, in which each cause has an equal part. */
export function stackTraceOf(failure: unknown): string {
  const text = safely(() => {
    const all = withCauses(failure);
    return all.map((it) => stackOf(it).slice(0, TRACE_MAX_CHARS / all.length)).join("\nCaused by: ");
  });
  return Buffer.from(text).toString();
}

function stackOf(failure: unknown): string {
  const frames = (isError(failure) && failure.stack?.match(/^ +at .*/gm)) || [];
  return [lineOf(failure).slice(0, TRACE_HEAD_MAX_CHARS), ...frames].join("\n");
}

function withCauses(failure: unknown, max = CAUSES_MAX): unknown[] {
  const all = new Set([failure]);
  for (const it of all) {
    if (!isError(it) || all.size >= max) continue;
    const { errors } = it as { errors?: unknown };
    if (it.cause !== undefined) all.add(it.cause);
    if (Array.isArray(errors)) errors.slice(0, max).forEach((inner) => all.add(inner));
  }
  return [...all].slice(0, max);
}

function lineOf(failure: unknown): string {
  if (!isError(failure)) return typeof failure === "string" ? failure : inspect(failure);
  const { code } = failure as { code?: unknown };
  const line = failure.message ? `${failure.name}: ${failure.message}` : failure.name;
  return typeof code === "string" && !line.includes(code) ? `${line} (${code})` : line;
}

/** An error from another realm, as under Jest or node:vm, is no instance of this one's Error. */
function isError(value: unknown): value is Error {
  return value instanceof Error || types.isNativeError(value);
}

function safely(describe: () => string): string {
  try {
    return describe();
  } catch {
    return "a value that cannot be shown";
  }
}
