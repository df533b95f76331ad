// The parts of a join on their way to the cluster.
import { createHash, randomBytes } from "node:crypto";
import { SelarasError } from "../errors";
import { parse, stringify } from "../support/json";
import { BATCH_MAX_BYTES, sendBatch } from "../messages/sender";
import { nextTick } from "../support/timers";
import type { Call, Transport } from "../transport/transport";

const BATCH_MAX = 500;
const CONTENTS_MAX = 100_000;

/** Makes the ids of parts. Within a scope they follow from the content, so that a second run adds none twice. */
export class PartIds {
  private readonly unique = randomBytes(12).toString("hex");
  private readonly repeats = new Map<string, number>();
  private count = 0;

  constructor(private readonly scope: string[] | undefined) {}

  get areRandom(): boolean {
    return !this.scope;
  }

  nextFor(queue: string, entry: string): string {
    const number = this.count++;
    if (!this.scope) return `${this.unique}-${number}`;
    const { message, key, name, properties } = parse(entry) as Record<string, unknown>;
    const content = stringify(sorted([this.scope, queue, message, key, name, properties]));
    const digest = createHash("sha256").update(content).digest().toString("hex", 0, 12);
    const repeat = this.repeats.get(digest) ?? 0;
    // Beyond this limit, a second run in another order repeats parts, and loses none.
    if (!repeat && this.repeats.size >= CONTENTS_MAX) return `${digest}-${number}`;
    this.repeats.set(digest, repeat + 1);
    return `${digest}-${repeat}`;
  }
}

function sorted(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const members = Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(members.map(([name, it]) => [name, sorted(it)]));
}

interface Entry {
  readonly json: string;
  readonly onStored?: (duplicate: boolean) => void;
}

interface Batch {
  readonly parts: Entry[];
  bytes: number;
  /** Is fulfilled when the batch is on its way, which is when those before it are stored. */
  readonly begun: Promise<void>;
}

/**
 * One batch is on its way while the next one fills. The first failure ends all. The end of the work reports it, so a
 * promise that nobody awaits is no unhandled rejection.
 */
export class NewParts {
  private filling?: Batch;
  private stored = Promise.resolve();
  private readonly postponed = new Set<Promise<unknown>>();
  private readonly dropping = new AbortController();
  private isClosed = false;

  constructor(
    private readonly transport: Transport,
    private readonly path: string,
  ) {}

  /** Gives the value when there is room for the next part. */
  put<T>(part: Entry, value: T): Promise<T> {
    this.requireOpen();
    return this.append(part, value);
  }

  /** Puts parts whose jobs have to be stored before. */
  putAfter(ready: Promise<unknown>, parts: string[]): Promise<void> {
    this.requireOpen();
    const put = ready.then(async () => {
      for (const json of parts) await this.append({ json }, undefined);
    });
    this.postponed.add(put);
    put.then(() => this.postponed.delete(put)).catch(() => {});
    return put;
  }

  /** Is fulfilled when all parts so far are stored. */
  readonly flush = (): Promise<void> => this.stored;

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all(this.postponed);
    await this.stored;
  }

  drop(): void {
    this.isClosed = true;
    this.dropping.abort(new SelarasError("the function of the join has failed, so not all of its parts are stored"));
  }

  private requireOpen(): void {
    if (this.isClosed) throw new TypeError("a join takes parts only within its function");
  }

  private append<T>(part: Entry, value: T): Promise<T> {
    const [bytes, last] = [Buffer.byteLength(part.json), this.filling];
    const isFull = last && (last.parts.length >= BATCH_MAX || last.bytes + bytes > BATCH_MAX_BYTES);
    const batch = last && !isFull ? last : this.nextBatch();
    batch.parts.push(part);
    batch.bytes += bytes;
    const { signal } = this.dropping;
    const room = signal.aborted ? this.stored : isFull ? last.begun : undefined;
    return room ? handled(room.then(() => value)) : Promise.resolve(value);
  }

  private nextBatch(): Batch {
    // This runs after all promises that are ready, so that a loop fills the batch.
    const begun = this.stored.then(() => new Promise<void>((resolve) => nextTick(resolve)));
    const batch = (this.filling = { parts: [], bytes: 0, begun });
    this.stored = begun.then(() => this.send(batch));
    this.stored.catch((failure: unknown) => this.dropping.abort(failure));
    return batch;
  }

  private async send(batch: Batch): Promise<void> {
    if (this.filling === batch) this.filling = undefined;
    const { path, dropping } = this;
    const callOf = (parts: string[]): Call => {
      return { method: "POST", path, body: `{"parts":[${parts.join()}]}`, isRepeatable: true, signal: dropping.signal };
    };
    const texts = batch.parts.map((it) => it.json);
    for (const [place, outcome] of (await sendBatch(this.transport, texts, callOf)).entries()) {
      if (outcome instanceof SelarasError) throw outcome;
      batch.parts[place]!.onStored?.(outcome.duplicate === true);
    }
  }
}

function handled<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
