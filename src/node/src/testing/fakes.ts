import { randomUUID } from "node:crypto";
import { type ClientOptions, Selaras } from "../client";
import type { Request } from "../network/exchange";
import type { JobName } from "../jobs/jobs";
import { parse, stringify } from "../support/json";
import {
  type BatchMessage,
  decodeProperties,
  type Delivery,
  type JobOptions,
  type MessageOptions,
  type ResumableMessage,
} from "../messages/messages";
import type { Endpoint, Response } from "../transport/node";
import { Checkpoints, NO_CHECKPOINTS, smallJson } from "../workers/progress";
import { checkOptions } from "../values";

/** A message for a handler. */
export interface TestMessage<T = unknown> extends BatchMessage<T> {
  /** What the handler has given to fail(). */
  readonly failure?: unknown;
  /** Each progress of a job. */
  readonly reported: unknown[];
}

/** A message for a handler that may also save checkpoints. */
export interface ResumableTestMessage<T = unknown> extends TestMessage<T>, ResumableMessage<T> {
  /** Each checkpoint that the handler has saved. */
  readonly checkpoints: unknown[];
}

/** Makes a message whose body has been through JSON, as a real one has. Give it a signal to test a loss or a cancellation. */
export function makeMessage<T>(
  body: T,
  members: Partial<Omit<ResumableMessage, "body" | "progress" | "checkpoint">> = {},
): ResumableTestMessage<T> {
  const optional = [
    "key",
    "name",
    "expiresAt",
    "traceparent",
    "tracestate",
    "jobId",
    "join",
    "lastCheckpoint",
  ] as const;
  checkOptions(members, "id", "queue", "deliveries", "priority", "properties", "signal", ...optional);
  const defaults = { id: randomUUID(), queue: "test", deliveries: 1, priority: 4, properties: {} };
  const checkpoints: unknown[] = [];
  const saved = new Checkpoints(members.lastCheckpoint, (json) => checkpoints.push(parse(json)));
  const message = {
    ...defaults,
    signal: new AbortController().signal,
    ...members,
    body: parse(stringify(body)) as T,
    failure: undefined as unknown,
    reported: [] as unknown[],
    progress(this: void, value: unknown): void {
      if (members.jobId !== undefined) message.reported.push(parse(smallJson("progress", value)));
    },
    checkpoints,
    checkpoint: (members.jobId === undefined ? NO_CHECKPOINTS : saved).save,
    get lastCheckpoint() {
      return saved.last;
    },
    fail: (error: unknown) => void (message.failure ??= error),
  };
  return message;
}

/** A message that was sent to a queue or published to a topic. It has only the options that were given. */
export interface Sent extends MessageOptions, JobOptions {
  queue?: string;
  topic?: string;
  body: unknown;
}

/**
 * Stands in for the client, and records what a handler does with it. It checks arguments and converts values as the
 * client does. But it grants every lock, checks no fence, lets no value expire, and delivers no message. So no job
 * ends. The last step of a join counts as sent when that is sealed.
 */
export class FakeSelaras extends Selaras {
  /** The messages, in the order of their calls. */
  readonly sent: Sent[];
  /** The resources of all locks that were acquired. */
  readonly locked: string[];
  /** The jobs that were rerun. */
  readonly reruns: JobName[];
  /** The values of the cache. A test may fill it beforehand. */
  readonly cached: Map<string, unknown>;

  constructor({ interceptors }: Pick<ClientOptions, "interceptors"> = {}) {
    const node = new RecordingNode();
    super({ token: "none", interceptors }, node);
    ({ sent: this.sent, locked: this.locked, cached: this.cached, reruns: this.reruns } = node);
  }

  override worker(): never {
    throw new TypeError("FakeSelaras runs no worker; call the handler with makeMessage(), or use a real node");
  }

  override pool(): never {
    return this.worker();
  }

  override batchWorker(): never {
    return this.worker();
  }
}

type Members = Record<string, unknown>;

class RecordingNode implements Endpoint {
  readonly address = "FakeSelaras";
  readonly sent: Sent[] = [];
  readonly locked: string[] = [];
  readonly reruns: JobName[] = [];
  readonly cached = new Map<string, unknown>();
  private readonly joins = new Map<string, Members>();
  private readonly versions = new Map<string, number>();

  ask({ method, path, body }: Request): Promise<Response> {
    if (/^\/job\/.*\?wait_ms=/.test(path))
      throw new TypeError("FakeSelaras runs no job, so none has a result; use a real node");
    const answer = this.answer(method, path.split("?")[0]!, parse(body ?? "{}") as Members);
    return Promise.resolve({ status: answer.status ?? 200, body: answer, retryAfterMs: 0 } as Response);
  }

  closeIdle(): void {}

  private answer(method: string, path: string, body: Members): Members {
    const [, kind, second = "", third = "", verb = ""] = path.split("/").map(decodeURIComponent);
    const route = `${method} ${kind}`;
    if (route === "POST queue" && second === "produce") return this.store({ queue: third }, body);
    if (route === "POST topic" && second === "publish") return this.store({ topic: third }, body);
    if (path === "/lock" || route === "POST semaphore") {
      return { lock_id: randomUUID(), fencing_token: this.locked.push(second || (body.resource_id as string)) };
    }
    if (path === "/cache") return this.write(body);
    if (route === "GET cache" || route === "DELETE cache") return this.read(second, method === "DELETE");
    if (kind === "join" && method !== "GET") return this.changeJoin(second, third, verb, body);
    if (route === "POST job" && verb === "rerun") return this.rerun(second, third);
    if (route === "POST job") return { state: "cancelled" };
    if (route === "GET job") {
      const record = { queue: second, job_id: third, state: "waiting", deliveries: 0, created_at: 0 };
      return { ...record, part_of: [{ queue: second, job_id: "join" }] };
    }
    if (method === "PUT" || method === "PATCH" || path === "/unlock" || path === "/lock/renew") return {};
    throw new TypeError(`FakeSelaras does not know ${method} ${path}; use a real node`);
  }

  private rerun(queue: string, id: string): Members {
    const duplicate = this.reruns.some((it) => it.queue === queue && it.id === id);
    if (!duplicate) this.reruns.push({ queue, id });
    return { job_id: `${id}~rerun`, duplicate };
  }

  private changeJoin(queue: string, id: string, verb: string, body: Members): Members {
    const store = (it: Members, to: unknown) =>
      "message" in it ? this.store({ queue: to as string }, it) : { success: true };
    if (verb === "parts") return { results: (body.parts as Members[]).map((it) => store(it, it.queue)) };
    if (verb === "seal") return store(this.joins.get(id)!, queue);
    this.joins.set(id, body);
    return {};
  }

  private store(to: Pick<Sent, "queue" | "topic">, body: Members): Members {
    if (body.messages) return { results: (body.messages as Members[]).map((it) => this.store(to, it)) };
    const { key, name, priority, traceparent, tracestate, delay_ms: delayMs, ttl_ms: ttlMs, dedup_id: dedupId } = body;
    const properties = body.properties && decodeProperties(body.properties as Delivery["properties"]);
    const { unique, until: uniqueUntil } = (name ?? {}) as Members;
    const options = {
      key,
      name: unique ?? name,
      uniqueUntil,
      priority,
      traceparent,
      tracestate,
      delayMs,
      ttlMs,
      dedupId,
      jobId: body.job_id,
      properties,
    };
    const given = Object.entries(options).filter(([, value]) => value !== undefined);
    return {
      success: true,
      job_id: body.job_id,
      message_id: `${this.sent.push({ ...to, body: body.message, ...Object.fromEntries(given) })}`,
    };
  }

  private versionOf(key: string): number {
    return this.cached.has(key) ? (this.versions.get(key) ?? 1) : 0;
  }

  private write(body: Members): Members {
    const key = body.key as string;
    const version = this.versionOf(key);
    if ((body.if_version ?? version) !== version) return { status: 409, title: "version conflict" };
    this.cached.set(key, body.value);
    this.versions.set(key, version + 1);
    return { version: version + 1 };
  }

  private read(key: string, deletes: boolean): Members {
    if (!this.cached.has(key)) return { status: 404, title: "not found", version: 0 };
    const entry = parse(stringify({ value: this.cached.get(key), version: this.versionOf(key) })) as Members;
    if (deletes) this.cached.delete(key);
    return entry;
  }
}
