import { mayPass } from "../errors";
import { LogLimit } from "../support/log-limit";
import { after, now } from "../support/time";
import { Slots, type Transport } from "../transport/transport";

const KEYS_MAX = 100_000;
const FAILURES_TO_BYPASS = 2;
const AT_ONCE = 16;
const PAUSE_MS = 500;
const CLOSE_MS = 1000;
/** Enough to skip a silent node, and then to wait until its copies have expired. */
const EVICTION_MS = 5000;

/** A circuit breaker for reads, and the unconfirmed evictions. One loop probes the cache and retries them. */
export class CacheOutage {
  /** Each failure has a token, so that a retry that began before it does not settle it. */
  readonly pending = new Map<string, symbol>();
  private readonly undeleted = new Set<string>();
  private readonly slots = new Slots();
  private readonly warnings = new LogLimit();
  private readonly drops = new LogLimit();
  private readonly timeoutMs: number;
  private failedReads = 0;
  private probeKey = "";
  private areRemovalsFailing = false;
  private isAnnounced = false;
  private droppedAt = -Infinity;
  private loop?: symbol;

  constructor(
    private readonly transport: Transport,
    private readonly probe: (key: string) => Promise<unknown>,
    private readonly remove: (key: string, timeoutMs: number) => Promise<unknown>,
  ) {
    this.timeoutMs = Math.min(transport.timeoutMs, EVICTION_MS);
  }

  get isKnown(): boolean {
    return this.failedReads >= FAILURES_TO_BYPASS;
  }

  noteRead(key: string, hasFailed: boolean): void {
    this.probeKey = key;
    this.failedReads = hasFailed ? this.failedReads + 1 : 0;
    if (this.isKnown) void this.recover();
  }

  /** A late delete could destroy a newer value, so it is retried only once `cached` shows that to be harmless. */
  noteDelete(key: string, hasFailed: boolean): void {
    if (!hasFailed) this.undeleted.delete(key);
    else if (this.undeleted.size < KEYS_MAX) this.undeleted.add(key);
    else this.drop(key);
  }

  /** Whether a read-through call has to go straight to its loader. */
  bypasses(key: string, ttlMs = Infinity): boolean {
    if (this.undeleted.delete(key)) this.postpone(key, "its deletion has failed");
    if (!this.isKnown && !this.pending.has(key)) return now() - this.droppedAt < ttlMs;
    this.probeKey = key; // so that one bad key cannot keep the whole cache bypassed
    void this.recover();
    return true;
  }

  invalidate(key: string): Promise<boolean> {
    const attempt = () => this.removeOrPostpone(key);
    return this.postponesEvictions ? attempt() : this.slots.inside(attempt);
  }

  private get postponesEvictions(): boolean {
    return this.isKnown || this.areRemovalsFailing;
  }

  private async removeOrPostpone(key: string): Promise<boolean> {
    if (this.postponesEvictions) {
      this.postpone(key, "the cache is unavailable");
      return false;
    }
    try {
      await this.remove(key, this.timeoutMs);
      return true;
    } catch (failure) {
      if (!mayPass(failure)) throw failure;
      this.areRemovalsFailing = true;
      this.postpone(key, failure);
      return false;
    }
  }

  /** Makes the key's pending eviction now, if it has one. Throws if that fails. */
  async settle(key: string, timeoutMs: number): Promise<void> {
    const token = this.pending.get(key);
    if (!token) return;
    await this.remove(key, timeoutMs);
    this.areRemovalsFailing = false;
    if (this.pending.get(key) === token) this.pending.delete(key);
  }

  async close(): Promise<void> {
    this.loop = undefined;
    for (const end = now() + CLOSE_MS; now() < end;) {
      if (!(await this.retryBatch(CLOSE_MS))) break;
    }
    this.announce();
    if (!this.pending.size) return;
    const keys = this.nextBatch().join(", ");
    this.transport.warn(
      `closing with ${this.pending.size} pending evictions; stale until they expire, among them: ${keys}`,
    );
  }

  private postpone(key: string, why: unknown): void {
    if (this.pending.size < KEYS_MAX || this.pending.has(key)) this.pending.set(key, Symbol());
    else this.drop(key);
    this.announce();
    this.warn(key, why);
    void this.recover();
  }

  /** Logs when evictions start and stop being pending, so that a crash in between shows. */
  private announce(): void {
    if (this.isAnnounced === Boolean(this.pending.size)) return;
    this.isAnnounced = !this.isAnnounced;
    this.transport.warn(
      this.isAnnounced
        ? "evictions are pending; if this process dies before they are confirmed, purge the cache"
        : "all pending evictions are confirmed",
    );
  }

  private drop(key: string): void {
    this.droppedAt = now();
    if (!this.drops.allows()) return;
    this.transport.warn(`too many evictions to retry: "${key}" and others stay stale until they expire`);
  }

  private warn(key: string, why: unknown): void {
    if (!this.warnings.allows()) return;
    const state = `${this.pending.size} to retry: ${String(why)}`;
    this.transport.warn(`"${key}" is not evicted yet, so other processes may get an old value; ${state}`);
  }

  private async recover(): Promise<void> {
    if (this.loop) return;
    const mine = (this.loop = Symbol());
    while (this.loop === mine && (this.isKnown || this.pending.size)) {
      if (this.isKnown) await this.sendProbe();
      if (this.loop === mine && (await this.retryBatch(this.timeoutMs))) continue;
      // the pause does not keep the process alive
      await new Promise<void>((resolve) => after(PAUSE_MS, resolve).unref());
    }
    this.announce();
    if (this.loop === mine) this.loop = undefined;
  }

  private async sendProbe(): Promise<void> {
    try {
      await this.probe(this.probeKey);
    } catch (failure) {
      if (mayPass(failure)) return;
    }
    this.failedReads = 0; // any other failure is for the callers to see
  }

  /** Keys take turns, so that those that keep failing do not hold up the rest. */
  private nextBatch(): string[] {
    const keys: string[] = [];
    for (const [key, token] of this.pending) {
      if (keys.length === Math.min(AT_ONCE, this.pending.size)) break;
      keys.push(key);
      this.pending.delete(key);
      this.pending.set(key, token);
    }
    return keys;
  }

  /** Returns whether any eviction has succeeded. */
  private async retryBatch(timeoutMs: number): Promise<boolean> {
    return (await Promise.all(this.nextBatch().map((key) => this.retry(key, timeoutMs)))).includes(true);
  }

  private async retry(key: string, timeoutMs: number): Promise<boolean> {
    try {
      await this.settle(key, timeoutMs);
      return true;
    } catch (failure) {
      this.areRemovalsFailing &&= mayPass(failure);
      this.warn(key, failure);
      return false;
    }
  }
}
