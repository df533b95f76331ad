// Messages on their way to a queue, and as a handler gets them.

export type PropertyValue = string | number | bigint | boolean | Uint8Array;

/** A property whose type is named, such as `{ type: "int", value: 3 }` for Java's Integer. */
export interface TypedProperty {
  type: string;
  value: string | number | bigint | boolean;
  label?: string;
}

export interface MessageOptions {
  key?: string;
  name?: string;
  delayMs?: number;
  ttlMs?: number;
  /** From 0 to 9, and 4 by default. A higher one comes first. */
  priority?: number;
  dedupId?: string;
  properties?: Record<string, PropertyValue | TypedProperty>;
  traceparent?: string;
  tracestate?: string;
}

/** A message of a batch. */
export interface Outgoing<T = unknown> extends MessageOptions {
  body: T;
}

export interface JobOptions extends Omit<MessageOptions, "dedupId"> {
  /** A second job with this id is not stored, for as long as the record of the first one lives. */
  jobId?: string;
  /** Joins the job with the same `name` instead of replacing it, until that job has started or finished. */
  uniqueUntil?: "started" | "finished";
}

/** A job of a batch. */
export interface OutgoingJob<T = unknown> extends JobOptions {
  body: T;
}

/** How a join has ended, and how many of its parts in each way. */
export interface JoinOutcome {
  readonly id: string;
  readonly state: "succeeded" | "failed" | "cancelled" | "expired";
  readonly reason?: string;
  readonly parts: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly cancelled: number;
  readonly expired: number;
}

const OF_JOIN = ["id", "state", "reason", "parts", "succeeded", "failed", "cancelled", "expired"];

/** One delivery of a message. Its lease is extended while the handler runs. */
export interface Message<T = unknown> {
  readonly body: T;
  readonly id: string;
  readonly queue: string;
  /** How often it was delivered, this time included. */
  readonly deliveries: number;
  readonly key?: string;
  readonly name?: string;
  readonly priority: number;
  readonly expiresAt?: Date;
  readonly properties: Record<string, PropertyValue>;
  readonly traceparent?: string;
  readonly tracestate?: string;
  /** Aborts when the lease is lost, when a stop of the worker waits no longer, or when the job is cancelled. */
  readonly signal: AbortSignal;
}

/** A message as a worker gives it, which may be a job. */
export interface JobMessage<T = unknown> extends Message<T> {
  /** Is undefined for a plain message. */
  readonly jobId?: string;
  /** The outcome of the join whose last step this message is. */
  readonly join?: JoinOutcome;
  /** Notes up to 1 KB of JSON, which is sent within a second. It does nothing for a plain message. */
  readonly progress: (value: unknown) => void;
}

/** A job that can continue where an earlier attempt stopped. Workers pass this type to their handlers. */
export interface ResumableMessage<T = unknown> extends JobMessage<T> {
  /** The latest checkpoint of this or an earlier attempt. */
  readonly lastCheckpoint?: unknown;
  /**
   * Saves up to 1 KiB of JSON for the job's next attempt, and resolves once the cluster has stored it. Rejects with a
   * ProblemError of status 409 if this attempt has lost the job. Does nothing for a plain message.
   */
  readonly checkpoint: (value: unknown) => Promise<void>;
}

/** A message in the list that the handler of a batch worker gets. */
export interface BatchMessage<T = unknown> extends JobMessage<T> {
  /** Lets this message fail as if the handler had thrown the error, while the others of its list may succeed. */
  readonly fail: (error: unknown) => void;
}

/** @internal */
export interface Delivery extends Pick<Message, "deliveries" | "key" | "name" | "traceparent" | "tracestate"> {
  message: unknown;
  message_id: string;
  receipt: string;
  job_id?: string;
  checkpoint?: unknown;
  priority?: number;
  expires_at?: number;
  properties?: Record<string, string | number | bigint | boolean | TypedProperty>;
}

/** @internal */
export function messageOf(
  queue: string,
  delivery: Delivery,
  lease: Pick<Message, "signal">,
  fail: BatchMessage["fail"],
  progress: JobMessage["progress"],
  checkpoints: { last: unknown; save: ResumableMessage["checkpoint"] },
): BatchMessage & ResumableMessage {
  const { message: body, message_id: id, deliveries, key, name, priority = 4, traceparent, tracestate } = delivery;
  const expiresAt = delivery.expires_at === undefined ? undefined : new Date(delivery.expires_at);
  const properties = decodeProperties(delivery.properties);
  return {
    body,
    id,
    queue,
    deliveries,
    key,
    name,
    priority,
    expiresAt,
    properties,
    traceparent,
    tracestate,
    jobId: delivery.job_id,
    join: joinIn(properties),
    progress,
    fail,
    checkpoint: checkpoints.save,
    get lastCheckpoint() {
      return checkpoints.last;
    },
    get signal() {
      return lease.signal;
    },
  };
}

/** @internal */
export function joinIn(properties: Message["properties"]): JoinOutcome | undefined {
  if (properties.selaras_join_id === undefined) return undefined;
  return Object.fromEntries(OF_JOIN.map((it) => [it, properties[`selaras_join_${it}`]])) as unknown as JoinOutcome;
}

/** @internal */
export function decodeProperties(properties: Delivery["properties"]): Message["properties"] {
  return properties ? mapValues(properties, (it) => (typeof it === "object" ? decode(it) : it)) : {};
}

function decode({ type, value }: TypedProperty): PropertyValue {
  if (type === "binary") return Buffer.from(String(value), "base64");
  return type === "float" || type === "double" ? Number(value) : value;
}

/** @internal */
export function encodeProperties(properties: MessageOptions["properties"]): object | undefined {
  const binary = (bytes: Uint8Array) => ({ type: "binary", value: Buffer.from(bytes).toString("base64") });
  return properties && mapValues(properties, (it) => (it instanceof Uint8Array ? binary(it) : it));
}

function mapValues<A, B>(members: Record<string, A>, change: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(members).map(([name, value]) => [name, change(value)]));
}
