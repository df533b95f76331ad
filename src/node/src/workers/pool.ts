import type { Dispatcher } from "../delivery/dispatcher";
import type { ResumableMessage } from "../messages/messages";
import { checkOptions, wholeNumber } from "../values";
import {
  graceOf,
  handlerOfOne,
  type StopOptions,
  type Handling,
  type Worker,
  WORKER_OPTIONS,
  type WorkerOptions,
} from "./worker";

const RANK_MAX = 1000;
const QUEUES_MAX = 1000;

export interface PoolOptions {
  /** The number of handlers at a time, for all queues together. */
  concurrency: number;
}

export interface PoolWorkerOptions extends WorkerOptions {
  /** A lower limit for this queue; by default that of the pool. */
  concurrency?: number;
  /** From 0, the default, to 1,000. A queue gets a slot only while those of a higher priority have no messages. */
  priority?: number;
  /** From 1, the default, to 1,000. Busy queues of equal priority get slots in proportion to their weights. */
  weight?: number;
}

/** @internal */
export type WorkerStarter = <T>(
  dispatcher: Dispatcher,
  queue: string,
  work: Handling,
  options: PoolWorkerOptions,
) => Worker<T>;

/** Workers of up to 1,000 queues that share one limit. A message is taken only when a slot is free for it. */
export class Pool {
  readonly #dispatcher: Dispatcher;
  readonly #start: WorkerStarter;
  readonly #workers = new Set<Worker>();
  #isClosed = false;

  /** @internal */
  constructor(dispatcher: Dispatcher, start: WorkerStarter) {
    dispatcher.isShared = true;
    this.#dispatcher = dispatcher;
    this.#start = start;
  }

  /** Starts the worker of a queue, for its messages and jobs. */
  worker<T = unknown>(
    queue: string,
    handler: (message: ResumableMessage<T>) => unknown,
    options: PoolWorkerOptions = {},
  ): Worker<T> {
    checkOptions(options, "priority", "weight", ...WORKER_OPTIONS);
    if (this.#isClosed) throw new TypeError("the pool is closed");
    if (this.#dispatcher.has(queue)) throw new TypeError(`the pool already has a worker of "${queue}"`);
    if (this.#workers.size >= QUEUES_MAX) throw new RangeError(`a pool is limited to ${QUEUES_MAX} queues`);
    const { slots } = this.#dispatcher;
    const worker = this.#start<T>(
      this.#dispatcher,
      queue,
      { handler: handlerOfOne(handler), size: 1, takesLists: false, isPooled: true },
      {
        ...options,
        concurrency: Math.min(wholeNumber("concurrency", options.concurrency ?? slots, 1), slots),
        priority: wholeNumber("priority", options.priority ?? 0, 0, RANK_MAX),
        weight: wholeNumber("weight", options.weight ?? 1, 1, RANK_MAX),
      },
    );
    this.#workers.add(worker);
    void worker.ended.then(() => this.#workers.delete(worker));
    return worker;
  }

  /** Stops all its workers. Returns false if their handlers needed more than the grace. */
  async close(options: StopOptions = {}): Promise<boolean> {
    graceOf(options);
    this.#isClosed = true;
    return (await Promise.all([...this.#workers].map((it) => it.stop(options)))).every(Boolean);
  }
}
