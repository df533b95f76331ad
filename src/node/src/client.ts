import { readFileSync } from "node:fs";
import { Cache, type FenceOption } from "./cache/cache";
import { Consumer } from "./workers/consumer";
import type { QueueDefinition, ScheduleDefinition } from "./messages/definitions";
import { Dispatcher, POLL_MAX } from "./delivery/dispatcher";
import { type JobFilter, listJobs, rerunAll, type RerunSummary } from "./jobs/history";
import { type Interceptor, Interceptors } from "./messages/interceptors";
import { Job, type JobName, Jobs, type JobStatus, pathOf } from "./jobs/jobs";
import {
  type Join,
  type JoinOptions,
  type JoinSource,
  type JoinWork,
  type Part,
  partsOf,
  type PartsOptions,
  requireComplete,
  runAfter,
  runJoin,
  runJoinOf,
} from "./jobs/joins";
import { LEASE_MIN_MS } from "./locks/lease";
import { acquire, type DisposableLock, type Lock, type LockOptions } from "./locks/lock";
import {
  type BatchMessage,
  encodeProperties,
  type JobMessage,
  type JobOptions,
  type Message,
  type MessageOptions,
  type Outgoing,
  type OutgoingJob,
  type ResumableMessage,
} from "./messages/messages";
import { type ScheduleStatus, scheduleStatusOf } from "./jobs/schedules";
import { type Endpoint, Node } from "./transport/node";
import { Pending } from "./support/pending";
import { Pool, type PoolOptions, type PoolWorkerOptions } from "./workers/pool";
import { Channels } from "./delivery/receiver";
import { Sender } from "./messages/sender";
import { keepContext } from "./workers/run";
import { Setups } from "./transport/setups";
import { now } from "./support/time";
import { type TokenSource, Transport } from "./transport/transport";
import { apiNames, checkOptions, type Logger, millis, processName, segment, wholeNumber } from "./values";
import {
  type BatchHandler,
  type BatchWorkerOptions,
  graceOf,
  handlerOfOne,
  type StopOptions,
  type Handling,
  Worker,
  WORKER_OPTIONS,
  type WorkerOptions,
} from "./workers/worker";

const LOCAL_NODES = "localhost:8001,localhost:8002,localhost:8003";
const STOP_SIGNALS = ["SIGTERM", "SIGINT"];
/** A send can take one timeout in line, one in a shared call, and part of one alone. */
const DRAIN_TIMEOUTS = 3;

export interface ClientOptions {
  /** The addresses of the nodes; by default SELARAS_NODES. */
  nodes?: string | readonly string[];
  /** The token, or a function that is asked for each call; by default SELARAS_TOKEN or SELARAS_TOKEN_FILE. */
  token?: string | (() => string | Promise<string>);
  /** The certificate of your own authority, as PEM or the path of such a file; by default SELARAS_AUTHORITY. */
  authority?: string | Uint8Array;
  /** How long a call tries, also for room in a full queue; 10 seconds by default. */
  timeoutMs?: number;
  /** The name of this program in the console; by default that of its script. */
  name?: string;
  logger?: Logger;
  /** Add properties to messages and wrap handlers. The first one is the outermost. */
  interceptors?: readonly Interceptor[];
}

export interface SubscribeOptions {
  filter?: string;
  whenFull?: "wait" | "drop_oldest";
}

export interface CallOptions {
  /** The wait_ms of the call, if it has one. */
  waitMs?: number;
  signal?: AbortSignal;
}

export type LockedWork<T> = (lock: Lock) => T | PromiseLike<T>;

/** A client of one cluster. Share it in the whole program. */
export class Selaras {
  readonly cache: Cache;
  readonly #transport: Transport;
  readonly #channels: Channels;
  readonly #sender: Sender;
  readonly #jobs: Jobs;
  readonly #setups: Setups;
  readonly #name: string;
  readonly #workers = new Set<Worker>();
  readonly #openJoins = new Pending();
  #onWorkerEnd = () => {};

  /** Makes no call. */
  constructor(options?: ClientOptions);
  /** @internal */
  constructor(options: ClientOptions, standIn: Endpoint);
  constructor(options: ClientOptions = {}, standIn?: Endpoint) {
    checkOptions(options, "nodes", "token", "authority", "timeoutMs", "name", "logger", "interceptors");
    const nodes = standIn ? [standIn] : nodesOf(options);
    const timeoutMs = millis("timeoutMs", options.timeoutMs ?? 10_000, 1);
    this.#transport = new Transport(nodes, tokenOf(options.token), timeoutMs, options.logger ?? console);
    this.#channels = new Channels(this.#transport);
    this.#sender = new Sender(this.#transport, new Interceptors(options.interceptors));
    this.#jobs = new Jobs(this.#transport, this.#sender);
    this.#name = processName(options.name);
    this.#setups = new Setups(this.#transport, () => this.#onWorkerEnd());
    this.cache = new Cache(this.#transport);
  }

  /** Returns a lock that you must release. Rejects with a LockTimeoutError if others hold it throughout the wait. */
  async acquire(resource: string, options: LockOptions = {}): Promise<DisposableLock> {
    return acquire(this.#transport, this.#name, resource, options);
  }

  /** Holds a lock until the work has ended, and returns its result. Rejects with a LockLostError after a loss. */
  withLock<T>(resource: string, work: LockedWork<T>): Promise<T>;
  withLock<T>(resource: string, options: LockOptions, work: LockedWork<T>): Promise<T>;
  async withLock<T>(resource: string, second: LockOptions | LockedWork<T>, third?: LockedWork<T>): Promise<T> {
    const [options, work] = typeof second === "function" && !third ? [{}, second] : [second as LockOptions, third];
    if (typeof work !== "function") throw new TypeError("the last argument of withLock must be a function");
    const lock = await this.acquire(resource, options);
    let result: T;
    try {
      result = await work(lock);
    } catch (failure) {
      await lock.release().catch(() => {});
      // The functions of Node.js wrap the reason of a signal in an AbortError.
      const loss: unknown = lock.signal.reason;
      throw loss && (failure as Error | undefined)?.cause === loss ? loss : failure;
    }
    await lock.release();
    return result;
  }

  /** Stores a message, and returns its id. It waits for room if the queue is full. */
  async send(queue: string, body: unknown, options: MessageOptions & FenceOption = {}): Promise<string> {
    return this.#sender.sendOne(this.#sender.pathOf("queue", queue), body, options);
  }

  /** Stores any number of messages, and returns their ids. */
  async sendAll(queue: string, messages: Iterable<Outgoing>, options: FenceOption = {}): Promise<string[]> {
    return this.#sender.sendMany(this.#sender.pathOf("queue", queue), messages, options);
  }

  /** Sends a message to all queues that are subscribed to the topic. */
  async publish(topic: string, body: unknown, options: MessageOptions & FenceOption = {}): Promise<string> {
    return this.#sender.sendOne(this.#sender.pathOf("topic", topic), body, options);
  }

  /** Is to publish what sendAll is to send. */
  async publishAll(topic: string, messages: Iterable<Outgoing>, options: FenceOption = {}): Promise<string[]> {
    return this.#sender.sendMany(this.#sender.pathOf("topic", topic), messages, options);
  }

  /** Answers a request at its replyTo or JMSReplyTo. Returns the id of the reply, or undefined if the caller has gone. */
  async reply(
    request: Pick<Message, "properties">,
    body: unknown,
    options: MessageOptions & FenceOption = {},
  ): Promise<string | undefined> {
    return this.#sender.reply(request, body, options);
  }

  /** Stores a message as a job. If a job has the `jobId` already, it stores nothing and returns that one. */
  async submit<R = unknown>(queue: string, body: unknown, options: JobOptions & FenceOption = {}): Promise<Job<R>> {
    return this.#jobs.submit(queue, body, options);
  }

  /** Is to submit what sendAll is to send. */
  async submitAll<R = unknown>(
    queue: string,
    jobs: Iterable<OutgoingJob>,
    options: FenceOption = {},
  ): Promise<Job<R>[]> {
    return this.#jobs.submitAll(queue, jobs, options);
  }

  /** Returns the handle of a job or a join. Makes no call. */
  job<R = unknown>(queue: string, id: string): Job<R> {
    pathOf("job", { queue, id }); // refuses an empty name
    return new Job(this.#jobs, { queue, id });
  }

  /** Lists jobs without their results, newest first. By default, these are the finished jobs of all queues. */
  jobs(filter: JobFilter & { queue?: string } = {}): AsyncGenerator<JobStatus<never>> {
    return listJobs(this.#jobs, filter);
  }

  /** Reruns the failed jobs of a queue that match the filter and have not been rerun yet. */
  async rerunAll(queue: string, filter: JobFilter = {}): Promise<RerunSummary> {
    return rerunAll(this.#jobs, queue, filter);
  }

  /**
   * Creates a join whose parts the function adds, and seals it at the end. An error cancels the join, unless it has a
   * `joinId`: then it stays open for a retry.
   */
  async join(options: JoinOptions, work: JoinWork): Promise<Join> {
    return this.#openJoins.track(runJoin(this.#jobs, options, work));
  }

  /** Lets the handler of a part add parts to its join. A second delivery adds none twice. */
  joinOf(message: JobMessage, work: JoinWork): Promise<Join>;
  joinOf(message: JobMessage, options: { joinId?: string }, work: JoinWork): Promise<Join>;
  async joinOf(message: JobMessage, second: { joinId?: string } | JoinWork, third?: JoinWork): Promise<Join> {
    const [options, work] = typeof second === "function" ? [{}, second] : [second, third];
    checkOptions(options, "joinId");
    return this.#openJoins.track(runJoinOf(this.#jobs, message, options.joinId, work));
  }

  /** Returns a job of the queue `then`, the last step of a join of these. By default it needs their success. */
  async after<R = unknown>(jobs: Iterable<JobName>, options: JoinOptions & { then: string }): Promise<Job<R>> {
    return this.#openJoins.track(runAfter(this.#jobs, jobs, options)) as Promise<Job<R>>;
  }

  /** Reads the parts of a join page by page, given its handle or the message of its last step. */
  parts<R = unknown>(join: JoinSource, options: PartsOptions = {}): AsyncGenerator<Part<R>> {
    return partsOf(this.#jobs, join, options);
  }

  /** Yields the result of every part. Throws a JobFailedError if the join is incomplete or a part has no result. */
  async *results<R = unknown>(join: JoinSource): AsyncGenerator<R> {
    await requireComplete(this.#jobs, join);
    for await (const part of this.parts<R>(join)) yield part.result();
  }

  /** Lets the queue get a copy of each message that is published from now on. */
  async subscribe(topic: string, queue: string, options: SubscribeOptions = {}): Promise<void> {
    checkOptions(options, "filter", "whenFull");
    await this.call("PUT", `/topic/${segment(topic)}/subscriptions/${segment(queue)}`, apiNames(options));
  }

  /**
   * Runs startup code in the background, and repeats it while it fails because of an outage or overload. Use it for
   * declarations and the workers that depend on them. Any other failure is logged, and thrown by run().
   */
  whenAvailable(setup: () => unknown): Promise<void> {
    if (typeof setup !== "function") throw new TypeError("the setup must be a function");
    return this.#setups.start(setup);
  }

  /** Creates the queue or replaces its whole definition. */
  async declareQueue(queue: string, definition: QueueDefinition = {}): Promise<void> {
    await this.call("PUT", `/queue/${segment(queue)}`, apiNames(definition));
  }

  /** Changes only the given settings, and creates the queue if necessary. */
  async updateQueue(queue: string, changes: QueueDefinition): Promise<void> {
    await this.call("PATCH", `/queue/${segment(queue)}`, apiNames(changes));
  }

  /** Creates or replaces a schedule. The same definition again changes nothing. */
  async declareSchedule(schedule: string, definition: ScheduleDefinition): Promise<void> {
    const body = { ...apiNames(definition), properties: encodeProperties(definition.properties) };
    await this.call("PUT", `/schedule/${segment(schedule)}`, body);
  }

  /** Rejects with a ProblemError of status 404 if there is no such schedule. */
  async scheduleStatus(schedule: string): Promise<ScheduleStatus> {
    return scheduleStatusOf(await this.call("GET", `/schedule/${segment(schedule)}`));
  }

  /** Makes any call of the HTTP API, with fail-over and a request id. */
  async call<T = Record<string, unknown>>(
    method: string,
    path: string,
    body?: Record<string, unknown>,
    options: CallOptions = {},
  ): Promise<T> {
    checkOptions(options, "waitMs", "signal");
    if (!path.startsWith("/")) throw new TypeError(`the path must begin with a slash: ${path}`);
    const waitMs = millis("waitMs", options.waitMs ?? 0);
    const call = { method, path, body: body ?? undefined, waitMs, signal: options.signal, isUrgent: waitMs > 0 };
    return this.#transport.send<T>(call);
  }

  /** Starts a worker. A fulfilled promise acknowledges the message, and its value is the result of a job. */
  worker<T = unknown>(
    queue: string,
    handler: (message: ResumableMessage<T>) => unknown,
    options: WorkerOptions = {},
  ): Worker<T> {
    checkOptions(options, ...WORKER_OPTIONS);
    return this.#startAlone(queue, { handler: handlerOfOne(handler), size: 1, takesLists: false }, options);
  }

  /** Starts a worker whose handler gets a list of the messages that are ready. It does not wait for a list to fill. */
  batchWorker<T = unknown>(
    queue: string,
    handler: (messages: (BatchMessage<T> & ResumableMessage<T>)[]) => unknown,
    options: BatchWorkerOptions = {},
  ): Worker<T> {
    checkOptions(options, "size", ...WORKER_OPTIONS);
    if (typeof handler !== "function") throw new TypeError("the handler must be a function");
    const size = wholeNumber("size", options.size ?? 10, 1, POLL_MAX);
    return this.#startAlone(queue, { handler: handler as BatchHandler, size, takesLists: true }, options);
  }

  /** Returns a pool, whose workers share one limit. Makes no call. */
  pool(options: PoolOptions): Pool {
    checkOptions(options, "concurrency");
    const dispatcher = new Dispatcher(this.#channels, wholeNumber("concurrency", options.concurrency, 1));
    return new Pool(dispatcher, (...all) => this.#startWorker(...all));
  }

  /** A plain worker is a pool of one queue. */
  #startAlone<T>(queue: string, work: Omit<Handling, "isPooled">, options: WorkerOptions): Worker<T> {
    const concurrency = wholeNumber("concurrency", options.concurrency ?? 1, 1);
    const dispatcher = new Dispatcher(this.#channels, concurrency, work.size);
    return this.#startWorker(dispatcher, queue, { ...work, isPooled: false }, options);
  }

  #startWorker<T>(dispatcher: Dispatcher, queue: string, work: Handling, options: PoolWorkerOptions): Worker<T> {
    const { selector, priority, weight } = options;
    const timeLimitMs = millis("timeLimitMs", options.timeLimitMs ?? Infinity, 1);
    const leaseMs = millis("leaseMs", options.leaseMs ?? 30_000, LEASE_MIN_MS);
    const terms = { queue, leaseMs, selector, priority, weight };
    const consumer = new Consumer(this.#transport, dispatcher, this.#name, terms);
    const handler: BatchHandler = work.takesLists
      ? work.handler
      : (list) => this.#sender.interceptors.around(list[0]!, () => work.handler(list), keepContext);
    const worker = new Worker<T>(consumer, { ...work, handler, concurrency: options.concurrency ?? 1, timeLimitMs });
    this.#workers.add(worker);
    void worker.ended.then(() => {
      if (!worker.failure) this.#workers.delete(worker);
      this.#onWorkerEnd();
    });
    return worker;
  }

  /** Waits until SIGTERM or SIGINT, or until no worker runs. Then it closes the client. */
  async run(options: StopOptions = {}): Promise<void> {
    graceOf(options);
    const failed = () => [this.#setups, ...this.#workers].find((it) => it.failure);
    let stop!: () => void;
    await new Promise<void>((resolve) => {
      stop = () => resolve();
      STOP_SIGNALS.forEach((signal) => process.on(signal, stop));
      const others = this.#onWorkerEnd;
      this.#onWorkerEnd = () => {
        others();
        if ((!this.#workers.size && !this.#setups.areOpen) || failed()) resolve();
      };
      this.#onWorkerEnd();
    });
    STOP_SIGNALS.forEach((signal) => process.off(signal, stop)); // so a second signal ends a slow stop
    await this.close(options);
    const failure = failed()?.failure;
    this.#workers.clear();
    this.#setups.failure = undefined;
    if (failure) throw failure;
  }

  /** Stops the workers, ends the waits for jobs and lets pending sends finish. Locks stay held until released. */
  async close(options: StopOptions = {}): Promise<void> {
    const end = now() + graceOf(options);
    const stopWorkers = (terms: StopOptions) => Promise.all([...this.#workers].map((worker) => worker.stop(terms)));
    const stopped = stopWorkers(options);
    if (this.#setups.areOpen) {
      await this.#setups.close(end - now());
      await stopWorkers({ graceMs: Math.max(0, end - now()) });
    }
    await stopped;
    this.#jobs.endWaits();
    const transport = this.#transport;
    if (!(await this.#openJoins.drain(end - now()))) transport.warn("the client is closing with unfinished joins");
    const patienceMs = Math.max(end - now(), DRAIN_TIMEOUTS * transport.timeoutMs);
    if (!(await transport.pending.drain(patienceMs))) transport.warn("the client is closing with unfinished calls");
    await this.cache.outage.close();
    transport.closeIdle();
  }
}

function nodesOf(options: ClientOptions): Node[] {
  const given = options.nodes ?? (process.env.SELARAS_NODES || LOCAL_NODES);
  const addresses = (typeof given === "string" ? given.split(",") : given).map((it) => it.trim()).filter(Boolean);
  const authority = authorityOf(options.authority ?? process.env.SELARAS_AUTHORITY);
  return addresses.map((address) => new Node(address, authority, addresses.length === 1));
}

function tokenOf(token: ClientOptions["token"]): TokenSource {
  if (typeof token === "function") return { get: token, isFunction: true };
  const fixed = token || process.env.SELARAS_TOKEN;
  const file = process.env.SELARAS_TOKEN_FILE;
  // The file is read for each call, since it is replaced before its token expires.
  return { get: fixed || !file ? () => fixed : () => readFileSync(file, "utf8"), isFunction: false };
}

function authorityOf(authority: string | Uint8Array | undefined): string | Uint8Array | undefined {
  if (!authority) return undefined;
  return typeof authority === "string" && !authority.includes("-----BEGIN") ? readFileSync(authority) : authority;
}
