// Messages on their way to a queue, and as a handler gets them.
import { errorOf, PartlySentError, type Problem, SelarasError } from "./errors";
import { payload, stringify } from "./json";
import { backoff, now, sleep } from "./time";
import type { Transport } from "./transport";
import { checkOptions, type Fence, fenceMember, optionalMillis } from "./values";

const BATCH_MAX = 100;
const BATCH_MAX_BYTES = 900_000;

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
  /** Aborts when the lease is lost, or when a stop of the worker waits no longer. */
  readonly signal: AbortSignal;
}

/** @internal */
export interface Delivery extends Pick<Message, "deliveries" | "key" | "name" | "traceparent" | "tracestate"> {
  message: unknown;
  message_id: string;
  receipt: string;
  priority?: number;
  expires_at?: number;
  properties?: Record<string, string | number | bigint | boolean | TypedProperty>;
}

type Outcome = Problem & { success: boolean; message_id: string };

/** @internal */
export function messageOf(queue: string, delivery: Delivery, getSignal: () => AbortSignal): Message {
  const { message: body, message_id: id, deliveries, key, name, priority = 4, traceparent, tracestate } = delivery;
  const expiresAt = delivery.expires_at === undefined ? undefined : new Date(delivery.expires_at);
  const properties = mapValues(delivery.properties ?? {}, (it) => (typeof it === "object" ? decode(it) : it));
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
    get signal() {
      return getSignal();
    },
  };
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

const OPTIONS = [
  "key",
  "name",
  "delayMs",
  "ttlMs",
  "priority",
  "dedupId",
  "properties",
  "traceparent",
  "tracestate",
] as const;

function entryOf(body: unknown, options: MessageOptions): object {
  const { key, name, priority, traceparent, tracestate } = options;
  return {
    message: payload(body),
    ...{ key, name, priority, traceparent, tracestate },
    delay_ms: optionalMillis("delayMs", options.delayMs),
    ttl_ms: optionalMillis("ttlMs", options.ttlMs),
    dedup_id: options.dedupId,
    properties: encodeProperties(options.properties),
  };
}

/** @internal */
export async function sendOne(
  transport: Transport,
  path: string,
  message: unknown,
  options: MessageOptions & { fence?: Fence },
): Promise<string> {
  checkOptions(options, ...OPTIONS, "fence");
  const body = { ...entryOf(message, options), fence: fenceMember(options.fence) };
  return (await transport.send<Outcome>({ method: "POST", path, body })).message_id;
}

/** @internal */
export async function sendMany(
  transport: Transport,
  path: string,
  messages: Iterable<Outgoing>,
  options: { fence?: Fence },
): Promise<string[]> {
  checkOptions(options, "fence");
  const entries = [...messages].map((message) => {
    if (message?.body === undefined) throw new TypeError("each message of a batch must have the form { body: ... }");
    checkOptions(message, "body", ...OPTIONS);
    return entryOf(message.body, message);
  });
  const results: (string | SelarasError)[] = [];
  for (const batch of batches(entries)) {
    const its = await sendBatch(transport, path, batch, options.fence);
    results.push(...its);
    const errors = its.filter((result) => result instanceof SelarasError);
    if (errors.length) throw failureOf(results, errors, entries.length);
  }
  return results as string[];
}

function batches(entries: object[]): object[][] {
  const all: object[][] = [];
  let total = 0;
  for (const entry of entries) {
    const size = Buffer.byteLength(stringify(entry));
    const last = all.at(-1);
    const fits = last && last.length < BATCH_MAX && total + size <= BATCH_MAX_BYTES;
    if (fits) last.push(entry);
    else all.push([entry]);
    total = fits ? total + size : size;
  }
  return all;
}

/** Sends again those messages that found no room, until the timeout has passed since one was stored. */
async function sendBatch(transport: Transport, path: string, batch: object[], fence: Fence | undefined) {
  const results: (string | SelarasError)[] = [];
  let unsent = [...batch.keys()];
  for (let rounds = 1, end = now() + transport.timeoutMs; ; rounds++) {
    const messages = unsent.map((index) => batch[index]);
    // only a call with a single message may be as large as its queue allows
    const body = { ...(messages.length === 1 ? messages[0] : { messages }), fence: fenceMember(fence) };
    let outcomes: Outcome[];
    try {
      const answer = await transport.send<Outcome & { results?: Outcome[] }>({ method: "POST", path, body });
      outcomes = answer.results ?? [answer];
    } catch (failure) {
      if (!(failure instanceof SelarasError)) throw failure;
      unsent.forEach((index) => (results[index] = failure));
      return results;
    }
    outcomes.forEach((it, place) => (results[unsent[place]!] = it.success ? it.message_id : errorOf(it)));
    unsent = unsent.filter((_, place) => outcomes[place]?.status === 429);
    if (unsent.length < outcomes.length) [rounds, end] = [1, now() + transport.timeoutMs];
    if (!unsent.length || now() >= end) return results;
    await sleep(backoff(rounds));
  }
}

function failureOf(results: (string | SelarasError)[], errors: SelarasError[], total: number): SelarasError {
  const stored = results.length - errors.length;
  const first = errors[0]!;
  if (!stored && errors.every((error) => error === first)) return first;
  const isUnknown = errors.some((error) => error.mayHaveBeenApplied);
  const partly = new PartlySentError(
    `${stored} of ${total} messages are stored: ${first.message}`,
    first.problem,
    isUnknown,
  );
  const unsent = new SelarasError("not sent, since an earlier message has failed");
  partly.results = results.concat(new Array<SelarasError>(total - results.length).fill(unsent));
  partly.cause = first;
  return partly;
}
