// Submits jobs at planned times, and measures the time to their results. ../common/everyday.sh describes the commands.
import { setTimeout as sleep } from "node:timers/promises";

/**
 * @typedef {{ id: number, workMs: number }} Task
 * @typedef {object} Queue
 * @property {(task: Task) => Promise<unknown>} ask Submits a job, and returns its result.
 * @property {(handlers: number, handler: (task: Task) => Promise<number>) => () => Promise<unknown>} serve
 *   Starts a worker with its own client, and returns the function that stops it.
 * @property {() => Promise<unknown>} remove
 */

const MAX_WAIT_MS = 120_000;
const LATE_DUPLICATES_MS = 300;

export class EverydayLoad {
  /** @type {Map<number, number>} When the handler of each job started. */
  #started = new Map();
  #submitted = 0;
  #handled = 0;
  #queue;
  #stop;

  /**
   * @param {Queue} queue
   * @param {number} handlers
   */
  constructor(queue, handlers) {
    this.#queue = queue;
    this.#stop = queue.serve(handlers, async ({ id, workMs }) => {
      this.#started.set(id, performance.now());
      this.#handled++;
      if (workMs > 0) await sleep(workMs);
      return id;
    });
  }

  /** @param {string[]} arrivals */
  async play(arrivals) {
    const plan = arrivals.map((it) => it.split(",").map(Number));
    const began = performance.now();
    const jobs = [];
    for (const [dueMs, workMs] of plan) {
      const wait = began + dueMs - performance.now();
      if (wait > 0) await sleep(wait);
      jobs.push(this.#measure(began, dueMs, workMs));
    }
    const deadline = setTimeout(() => {
      throw new Error("a result has not arrived");
    }, MAX_WAIT_MS);
    return (await Promise.all(jobs).finally(() => clearTimeout(deadline))).join(" ");
  }

  /**
   * @param {number} began
   * @param {number} dueMs
   * @param {number} workMs
   */
  async #measure(began, dueMs, workMs) {
    const from = Math.min(began + dueMs, performance.now()); // a timer can fire a millisecond early
    const id = ++this.#submitted;
    const result = await this.#queue.ask({ id, workMs });
    const latency = performance.now() - from - workMs;
    const started = this.#started.get(id);
    if (result !== id || started === undefined) throw new Error(`job ${id} has the wrong result: ${result}`);
    return `${(started - began).toFixed(3)},${latency.toFixed(3)}`;
  }

  async close() {
    await sleep(LATE_DUPLICATES_MS);
    await this.#stop();
    if (this.#handled !== this.#submitted) throw new Error(`${this.#submitted} jobs ran ${this.#handled} times`);
    await this.#queue.remove();
  }
}
