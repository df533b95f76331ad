// Sends messages to queues and topics.
import { errorOf, isRefusal, PartlySentError, SelarasError } from "../errors";
import type { Interceptors } from "./interceptors";
import { payload, stringify, withMembers } from "../support/json";
import { encodeProperties, type JobOptions, type Message, type MessageOptions, type Outgoing } from "./messages";
import { type Outcome, SHARED_MAX_BYTES, SharedCalls } from "../transport/shared";
import { backoff, now, sleep } from "../support/time";
import { givenOrCurrent } from "./traces";
import type { Call, Transport } from "../transport/transport";
import { checkOptions, type Fence, fenceMember, optionalMillis, segment } from "../values";

const PRODUCE = "/queue/produce/";
const BATCH_MAX = 100;
export const BATCH_MAX_BYTES = 900_000;

/** The options that messages and jobs have. */
export const TERMS = [
  "key",
  "name",
  "delayMs",
  "ttlMs",
  "priority",
  "properties",
  "traceparent",
  "tracestate",
] as const;
const OPTIONS = [...TERMS, "dedupId"] as const;
export const JOB_OPTIONS = [...TERMS, "jobId", "uniqueUntil"] as const;

/** How JMS writes a destination into JMSReplyTo. */
const ADDRESS = /^(queue|topic):\/\/(.+)/s;

type SendOptions = MessageOptions & { fence?: Fence };
type Kind = "queue" | "topic";

interface Entry {
  readonly json: string;
  readonly began: number;
}

export class Sender {
  private readonly shared = new Map<string, SharedCalls<Entry>>();
  private hasWarned = false;

  constructor(
    private readonly transport: Transport,
    readonly interceptors: Interceptors,
  ) {}

  /** A temporary may be named as in JMSReplyTo. Any other such name can be that of a queue, and so stays as it is. */
  pathOf(kind: Kind, name: string): string {
    const [, itsKind, itsName] = ADDRESS.exec(name) ?? [];
    if (itsName?.startsWith(`temporary-${itsKind}-`)) return pathOf(itsKind as Kind, itsName);
    if (itsName && !this.hasWarned) {
      this.hasWarned = true;
      this.transport.warn(`"${name}" is taken as the whole name of a ${kind}; answer a request with reply()`);
    }
    return pathOf(kind, name);
  }

  async sendOne(path: string, body: unknown, options: SendOptions): Promise<string> {
    checkOptions(options, ...OPTIONS, "fence");
    const json = entryOf(body, this.interceptors.onSend(nameIn(path), options), fenceMember(options.fence));
    return (await this.store(path, json, !!options.fence)).message_id;
  }

  /** Returns what the node says of the message. */
  store(path: string, json: string, hasFence: boolean): Promise<Outcome> {
    return this.transport.pending.track(this.shareOrSend(path, json, hasFence));
  }

  private async shareOrSend(path: string, json: string, hasFence: boolean): Promise<Outcome> {
    const entry = { json, began: now() };
    const mayShare = !hasFence && json.length <= SHARED_MAX_BYTES;
    // A function may give each caller another token, and only callers with the same one may share a call.
    const token = mayShare && this.transport.hasTokenFunction ? await this.transport.tokenOfCaller() : undefined;
    return mayShare && token !== null
      ? this.sharedCalls(path, token).send(entry)
      : this.transport.send<Outcome>(this.alone(path, entry));
  }

  async reply(request: Pick<Message, "properties">, body: unknown, options: SendOptions): Promise<string | undefined> {
    checkOptions(options, ...OPTIONS, "fence");
    const { JMSReplyTo, replyTo, JMSCorrelationID, JMSMessageID, correlationId } = request.properties;
    const to = JMSReplyTo ?? replyTo;
    if (typeof to !== "string" || !to) throw new TypeError("the message has no property replyTo or JMSReplyTo");
    const [, kind = to.startsWith("temporary-topic-") ? "topic" : "queue", name = to] = ADDRESS.exec(to) ?? [];
    const properties = { ...options.properties };
    if (correlationId !== undefined) properties.correlationId ??= correlationId;
    const ofJms = JMSCorrelationID ?? JMSMessageID;
    if (ofJms !== undefined) properties.JMSCorrelationID ??= ofJms;
    try {
      return await this.sendOne(pathOf(kind as Kind, name), body, {
        ...options,
        properties: Object.keys(properties).length ? properties : undefined,
      });
    } catch (failure) {
      if (isRefusal(failure, 404) && failure.detail !== "no such path") return undefined;
      throw failure;
    }
  }

  async sendMany(path: string, messages: Iterable<Outgoing>, options: { fence?: Fence }): Promise<string[]> {
    checkOptions(options, "fence");
    const name = nameIn(path);
    const entries = entriesOf(messages, OPTIONS, (it) => this.interceptors.onSend(name, it));
    return (await this.storeMany(path, entries, options.fence)).map((it) => it.message_id);
  }

  storeMany(path: string, entries: string[], fence: Fence | undefined): Promise<Outcome[]> {
    return this.transport.pending.track(this.sendBatches(path, entries, fence));
  }

  private async sendBatches(path: string, entries: string[], fence: Fence | undefined): Promise<Outcome[]> {
    const members = { fence: fenceMember(fence) };
    const callOf = (batch: string[]): Call => {
      // only a call with a single message may be as large as its queue allows
      const json = batch.length === 1 ? batch[0]! : `{"messages":[${batch.join()}]}`;
      return { method: "POST", path, body: withMembers(json, members) };
    };
    const results: (Outcome | SelarasError)[] = [];
    for (const batch of batches(entries)) {
      const its = await sendBatch(this.transport, batch, callOf);
      results.push(...its);
      const errors = its.filter((result) => result instanceof SelarasError);
      if (!errors.length) continue;
      const ids = results.map((it) => (it instanceof SelarasError ? it : ((it.job_id as string) ?? it.message_id)));
      throw failureOf(ids, errors, entries.length);
    }
    return results as Outcome[];
  }

  private sharedCalls(path: string, token: string | undefined): SharedCalls<Entry> {
    const key = token === undefined ? path : `${path} ${token}`;
    let calls = this.shared.get(key);
    if (!calls) {
      const queue = queueIn(path);
      calls = new SharedCalls<Entry>(this.transport, {
        alone: (entry) => Object.assign(this.alone(path, entry), { token, queue }),
        together: (all) => ({
          method: "POST",
          path,
          body: `{"messages":[${all.map((it) => it.json).join()}]}`,
          token,
          queue,
        }),
        onIdle: () => this.shared.delete(key),
      });
      this.shared.set(key, calls);
    }
    return calls;
  }

  /** The time that the message has waited counts, but enough is left for an attempt. */
  private alone(path: string, { json, began }: Entry): Call {
    const { timeoutMs } = this.transport;
    return { method: "POST", path, body: json, timeoutMs: Math.max(began + timeoutMs - now(), timeoutMs / 3) };
  }
}

function pathOf(kind: Kind, name: string): string {
  return `${kind === "queue" ? PRODUCE : "/topic/publish/"}${segment(name)}`;
}

function nameIn(path: string): string {
  return decodeURIComponent(path.slice(path.lastIndexOf("/") + 1));
}

function queueIn(path: string): string | undefined {
  return path.startsWith(PRODUCE) ? nameIn(path) : undefined;
}

export function entriesOf<T extends Outgoing>(
  messages: Iterable<T>,
  known: readonly (keyof T & string)[],
  optionsOf: (message: T) => MessageOptions & JobOptions,
): string[] {
  return [...messages].map((message) => {
    if (message?.body === undefined) throw new TypeError("each message of a batch must have the form { body: ... }");
    checkOptions(message, "body", ...known);
    return entryOf(message.body, optionsOf(message));
  });
}

/** Returns the JSON of a message. It is converted at once, since the caller may change it while it waits. */
export function entryOf(body: unknown, options: MessageOptions & JobOptions, fence?: object): string {
  const { traceparent, tracestate } = givenOrCurrent(options);
  return stringify({
    message: payload(body),
    key: options.key,
    name: nameField(options),
    priority: options.priority,
    traceparent,
    tracestate,
    delay_ms: optionalMillis("delayMs", options.delayMs),
    ttl_ms: optionalMillis("ttlMs", options.ttlMs),
    dedup_id: options.dedupId,
    job_id: options.jobId,
    properties: encodeProperties(options.properties),
    fence,
  });
}

function nameField({ name, uniqueUntil: until }: JobOptions): string | object | undefined {
  if (name != null && typeof name !== "string") throw new TypeError("name must be a string");
  if (until === undefined) return name;
  if (until !== "started" && until !== "finished") throw new TypeError('uniqueUntil must be "started" or "finished"');
  if (!name) throw new TypeError("uniqueUntil needs a name");
  return { unique: name, until };
}

function batches(entries: string[]): string[][] {
  const all: string[][] = [];
  let total = 0;
  for (const entry of entries) {
    const size = Buffer.byteLength(entry);
    const last = all.at(-1);
    const fits = last && last.length < BATCH_MAX && total + size <= BATCH_MAX_BYTES;
    if (fits) last.push(entry);
    else all.push([entry]);
    total = fits ? total + size : size;
  }
  return all;
}

/** Sends again those entries that found no room, until the timeout has passed since one was stored. */
export async function sendBatch(transport: Transport, batch: string[], callOf: (entries: string[]) => Call) {
  const results: (Outcome | SelarasError)[] = [];
  let unsent = [...batch.keys()];
  for (let rounds = 1, end = now() + transport.timeoutMs; ; rounds++) {
    const call = callOf(unsent.map((index) => batch[index]!));
    let outcomes: Outcome[];
    try {
      const answer = await transport.send<Outcome & { results?: Outcome[] }>(call);
      outcomes = answer.results ?? [answer];
    } catch (failure) {
      if (!(failure instanceof SelarasError)) throw failure;
      unsent.forEach((index) => (results[index] = failure));
      return results;
    }
    outcomes.forEach((it, place) => (results[unsent[place]!] = it.success ? it : errorOf(it)));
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
