// The messages that a worker has taken, and their results.
import { types } from "node:util";
import { Reject } from "../errors";
import { payload, stringify } from "../support/json";
import type { Lease } from "../locks/lease";
import { type BatchMessage, type Delivery, messageOf } from "../messages/messages";
import { NO_CHECKPOINTS, type Progress } from "./progress";

const MISSING = "a batch handler must return one result for each message, or nothing";
const AMBIGUOUS =
  "the batch handler changed its list, so its results have no clear order; return a Map keyed by message";

/** A message that a worker has taken. */
export class Taken {
  readonly message: BatchMessage;
  /** Is set if the message has failed. A handler can throw anything, also undefined. */
  failed?: { reason: unknown };
  /** The JSON of the result of a job. */
  result?: string;

  constructor(
    queue: string,
    readonly delivery: Delivery,
    readonly lease: Lease,
    readonly progress?: Progress,
    checkpoints = NO_CHECKPOINTS,
  ) {
    const fail = (reason: unknown) => (this.failed ??= { reason });
    this.message = messageOf(
      queue,
      delivery,
      lease,
      fail,
      progress ? (value) => progress.note(value) : ignore,
      checkpoints,
    );
  }

  /** Another delivery would return the same, so a result that cannot be stored ends its job. */
  keep(result: unknown): void {
    if (this.delivery.job_id === undefined) return;
    try {
      if (result !== undefined && result !== null) this.result = stringify(payload(result));
    } catch (failure) {
      this.reject(`the result is no JSON: ${failure instanceof Error ? failure.message : "its conversion has failed"}`);
    }
  }

  reject(why: string): void {
    this.failed ??= { reason: new Reject(why) };
  }

  /**
   * A handler may have returned early because of the loss, so its message has failed. But a stop, a time limit or a
   * lease that has run out costs no finished work, if the handler cannot have known of it.
   */
  failIfLost(): void {
    const { loss, isGone, hasSignal } = this.lease;
    if (loss && (hasSignal || isGone)) this.failed ??= { reason: loss };
  }
}

function ignore(): void {}

/** Gives each job of a batch its result, from a Map by message or from an array in the order of delivery. */
export function keepResults(all: Taken[], results: unknown, isReordered: boolean): void {
  if (results === undefined || results === null) return;
  const list = Array.isArray(results) && results.length === all.length ? (results as unknown[]) : undefined;
  const isAmbiguous = isReordered && list?.some((it) => it !== list[0]);
  all.forEach((it, place) => {
    if (it.delivery.job_id === undefined) return;
    if (types.isMap(results) && results.has(it.message)) it.keep(results.get(it.message));
    else if (list && !isAmbiguous) it.keep(list[place]);
    else it.reject(isAmbiguous ? AMBIGUOUS : MISSING);
  });
}
