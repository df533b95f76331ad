import { isRefusal, LockLostError } from "./errors";
import { after, now } from "./time";
import type { Call, Transport } from "./transport";

export const LEASE_MIN_MS = 100;

/** The lease ends here a little before it ends in the cluster, since clocks differ in their speed. */
const USABLE = 0.95;

/** The lease of a lock or a message. It counts from the sending of the request that got or renewed it. */
export class Lease {
  /** Aborts when the lease is lost. Its end is final. */
  readonly signal: AbortSignal;
  private readonly lost = new AbortController();
  private readonly ended = new AbortController();
  private timer?: NodeJS.Timeout;

  constructor(
    private readonly transport: Transport,
    private readonly what: string,
    private readonly renewal: Pick<Call, "path" | "body">,
    private readonly lengthMs: number,
    private sent: number,
  ) {
    this.signal = this.lost.signal;
    // No timer runs while the event loop is blocked, so the signal looks at the clock whenever it is asked.
    for (const member of ["aborted", "reason", "throwIfAborted"]) {
      Object.defineProperty(this.signal, member, {
        get: () => {
          this.isHeld();
          return Reflect.get(AbortSignal.prototype, member, this.signal) as unknown;
        },
      });
    }
  }

  /** Starts the renewals. Returns false if the lease has ended while the response was on its way. */
  async begin(signal?: AbortSignal): Promise<boolean> {
    if (now() - this.sent > this.lengthMs / 2) {
      try {
        await this.renew(this.transport.timeoutMs, signal);
      } catch (failure) {
        if (isRefusal(failure, 404, 409)) return false;
        throw failure;
      }
      if (this.leftMs() <= 0) return false;
    }
    this.schedule(0);
    return true;
  }

  leftMs(): number {
    return this.sent + this.lengthMs * USABLE - now();
  }

  isHeld(): boolean {
    if (this.leftMs() <= 0) this.lose("its lease has ended without a renewal");
    return !this.ended.signal.aborted;
  }

  lose(why: string): void {
    if (this.ended.signal.aborted) return;
    this.stop();
    const loss = this.loss(why);
    this.transport.warn(loss.message);
    this.lost.abort(loss);
  }

  loss(why: string): LockLostError {
    return new LockLostError(`${this.what} is lost: ${why}`);
  }

  /** Stops the renewals. */
  stop(): void {
    clearTimeout(this.timer);
    this.ended.abort();
  }

  private schedule(pauseMs: number): void {
    const due = Math.max(pauseMs, this.sent + this.lengthMs / 3 - now());
    if (this.isHeld()) this.timer = after(Math.min(due, this.leftMs()), () => void this.keep());
  }

  private async keep(): Promise<void> {
    if (!this.isHeld()) return;
    this.timer = after(this.leftMs() + 1, () => this.isHeld());
    try {
      await this.renew(this.leftMs(), this.ended.signal);
    } catch (failure) {
      if (isRefusal(failure, 404, 409)) this.lose(failure.message);
      else if (!this.ended.signal.aborted) this.transport.warn(`${this.what} was not renewed: ${String(failure)}`);
    }
    clearTimeout(this.timer);
    this.schedule(this.lengthMs / 30);
  }

  private async renew(timeoutMs: number, signal?: AbortSignal): Promise<void> {
    const sent = now();
    const call = { method: "POST", ...this.renewal, timeoutMs, signal, isRepeatable: true, isUrgent: true };
    await this.transport.send(call);
    this.sent = sent;
  }
}
