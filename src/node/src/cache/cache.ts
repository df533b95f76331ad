import { CacheOutage } from "./cache-outage";
import { isRefusal, mayPass, SelarasError } from "../errors";
import { parse, payload, stringify } from "../support/json";
import { LogLimit } from "../support/log-limit";
import { now } from "../support/time";
import { type Call, Slots, type Transport } from "../transport/transport";
import { checkOptions, type Fence, fenceMember, optionalMillis, query, segment } from "../values";

export interface FenceOption {
  fence?: Fence;
}

export interface WriteOptions extends FenceOption {
  ttlMs?: number;
}

/** The state of a key. One that is not found has no value, but a version for compareAndSet. */
export interface Entry<T = unknown> {
  readonly value: T | undefined;
  readonly version: bigint;
}

/** The timeout of read-through calls. It is short, since the cache is there to save time. */
const QUICK_MS = 1000;

type Haste = Pick<Call, "timeoutMs" | "isUrgent">;

/** The paths /cache/stats and /cache/entries are other calls. */
const RESERVED = new Map([
  ["stats", "%73tats"],
  ["entries", "%65ntries"],
]);

/** JSON values by key. When a write or a deletion has returned, no node serves the old value. */
export class Cache {
  /** @internal */
  readonly outage: CacheOutage;
  private readonly warnings = new LogLimit();
  // With slots of their own, read-through calls never queue behind calls that wait out an outage.
  private readonly lookUps = new Slots();
  private readonly offers = new Slots();

  /** @internal */
  constructor(private readonly transport: Transport) {
    const remove = (key: string, timeoutMs: number) => this.remove(key, {}, { timeoutMs, isUrgent: true });
    this.outage = new CacheOutage(transport, (key) => this.readQuickly(key), remove);
  }

  /** The number of evictions that are being retried in the background. */
  get pendingEvictions(): number {
    return this.outage.pending.size;
  }

  /**
   * Returns the cached value, or loads it and stores it as recomputable. The loaded value is returned even if the cache
   * is full or unavailable. It is not stored if it is null or undefined, or if the key was written or deleted during the
   * load. Like a hit, it has been converted to JSON and back.
   */
  async cached<T>(key: string, load: () => T | Promise<T>, options: { ttlMs: number }): Promise<T> {
    checkOptions(options, "ttlMs");
    const ttlMs = optionalMillis("ttlMs", options.ttlMs);
    segment(key); // refuses an empty key
    const lookUp = () => this.lookUp<T>(key, ttlMs);
    const entry = await (this.outage.isKnown ? lookUp() : this.lookUps.inside(lookUp));
    if (entry?.value !== undefined) return entry.value;
    const loaded = await load();
    if (loaded === undefined || loaded === null) return loaded;
    const value = parse(stringify(payload(loaded))) as T;
    if (entry) await this.offer(key, value, entry.version, ttlMs);
    return value;
  }

  /**
   * Evicts a value whose source has changed, and returns whether the cluster has confirmed that. In an outage, the
   * eviction is retried in the background, and this client does not serve the old value meanwhile.
   */
  async invalidate(key: string): Promise<boolean> {
    segment(key); // refuses an empty key
    return this.transport.pending.track(this.outage.invalidate(key));
  }

  /** Returns the value, or undefined if there is none. */
  async get<T = unknown>(key: string, options: FenceOption = {}): Promise<T | undefined> {
    return (await this.afterEviction(key, () => this.read<T>(pathOf(key, options, "default")))).value;
  }

  /** Reads the value and its version from Redis, and not from a node's copy. */
  async entry<T = unknown>(key: string, options: FenceOption = {}): Promise<Entry<T>> {
    return this.afterEviction(key, () => this.read<T>(pathOf(key, options, "strict")));
  }

  /** Stores the value, and returns its version. */
  async set(key: string, value: unknown, options: WriteOptions = {}): Promise<bigint> {
    return this.write(key, value, undefined, options);
  }

  /** Stores the value only if the key still has this version; with 0, only if it does not exist. */
  async compareAndSet(key: string, value: unknown, version: bigint | 0, options: WriteOptions = {}): Promise<boolean> {
    try {
      await this.write(key, value, BigInt(version), options);
      return true;
    } catch (failure) {
      if (isRefusal(failure, 409) && failure.title === "version conflict") return false;
      throw failure;
    }
  }

  /** Returns whether the key existed. */
  async delete(key: string, options: FenceOption = {}): Promise<boolean> {
    try {
      const hasExisted = await this.remove(key, options);
      this.outage.noteDelete(key, false);
      return hasExisted;
    } catch (failure) {
      if (mayPass(failure) && !options.fence) this.outage.noteDelete(key, true);
      throw failure;
    }
  }

  /** Makes the call at once, unless a pending eviction of the key has to come first. */
  private afterEviction<T>(key: string, call: () => Promise<T>): Promise<T> {
    return this.outage.pending.has(key) ? this.outage.settle(key, this.transport.timeoutMs).then(call) : call();
  }

  private async remove(key: string, options: FenceOption, { timeoutMs, isUrgent }: Haste = {}): Promise<boolean> {
    try {
      const path = pathOf(key, options, "strict");
      await this.transport.send({ method: "DELETE", path, timeoutMs, isUrgent, isStrictWrite: true });
      return true;
    } catch (failure) {
      if (isRefusal(failure, 404) && failure.detail !== "no such path") return false;
      throw failure;
    }
  }

  /** Returns undefined if the cache is unavailable, or may have a stale value. */
  private async lookUp<T>(key: string, ttlMs: number | undefined): Promise<Entry<T> | undefined> {
    if (this.outage.bypasses(key, ttlMs)) return undefined;
    let entry;
    try {
      entry = await this.readQuickly<T>(key);
    } catch (failure) {
      if (!mayPass(failure)) throw failure;
      this.warn(key, failure);
    }
    this.outage.noteRead(key, !entry);
    return entry;
  }

  private readQuickly<T>(key: string): Promise<Entry<T>> {
    return this.read(pathOf(key, {}, "default"), { timeoutMs: QUICK_MS, isUrgent: true });
  }

  private async offer(key: string, value: unknown, version: bigint, ttlMs: number | undefined): Promise<void> {
    // The node adds the jitter, and the sum must not exceed the TTL.
    const jitter = Math.floor((ttlMs ?? 0) / 10);
    const expiry = ttlMs !== undefined && { ttl_ms: ttlMs - jitter, ttl_jitter_ms: jitter };
    const body = { key, value, if_version: version, ...expiry, recomputable: true };
    const call = {
      method: "POST",
      path: "/cache",
      body,
      isRepeatable: true,
      once: true,
      timeoutMs: QUICK_MS,
      isUrgent: true,
    };
    const latest = now() + QUICK_MS;
    try {
      await this.offers.inside(async () => {
        if (now() < latest && !this.outage.isKnown) await this.transport.send(call);
      });
    } catch (failure) {
      if (!(failure instanceof SelarasError)) throw failure;
      this.warn(key, failure);
    }
  }

  private warn(key: string, failure: SelarasError): void {
    if (failure.title !== "version conflict" && this.warnings.allows()) {
      this.transport.warn(`"${key}" is not cached: ${String(failure)}`);
    }
  }

  private async read<T>(path: string, { timeoutMs, isUrgent }: Haste = {}): Promise<Entry<T>> {
    try {
      const call = { method: "GET", path, isRepeatable: true, timeoutMs, isUrgent };
      const { value, version } = await this.transport.send<Entry<T>>(call);
      return { value, version: BigInt(version) };
    } catch (failure) {
      if (!isRefusal(failure, 404) || failure.problem?.version === undefined) throw failure;
      return { value: undefined, version: BigInt(failure.problem.version as number | bigint) };
    }
  }

  private async write(key: string, value: unknown, version: bigint | undefined, options: WriteOptions) {
    checkOptions(options, "ttlMs", "fence");
    const body = {
      key,
      value: payload(value),
      consistency: "strict",
      if_version: version,
      ttl_ms: optionalMillis("ttlMs", options.ttlMs),
      fence: fenceMember(options.fence),
    };
    const call = { method: "POST", path: "/cache", body: stringify(body), isStrictWrite: true };
    return BigInt((await this.afterEviction(key, () => this.transport.send<Entry>(call))).version);
  }
}

function pathOf(key: string, options: FenceOption, consistency: string): string {
  checkOptions(options, "fence");
  const fence = fenceMember(options.fence);
  const fenced = fence && { "fence.resource_id": fence.resource_id, "fence.fencing_token": fence.fencing_token };
  return `/cache/${RESERVED.get(key) ?? segment(key)}?${query({ consistency, ...fenced })}`;
}
