import { isRefusal, LockLostError } from "../errors";
import { now } from "../support/time";
import { Timetable } from "../support/timetable";
import type { Transport } from "../transport/transport";

export const LEASE_MIN_MS = 100;

/** The lease ends here a little before it ends in the cluster, since clocks differ in their speed. */
const USABLE = 0.95;

/** The least time before a renewal that is due only for its beat. */
const BEAT_MIN_MS = 100;

/** Makes the call that renews a lease. */
export type Renewal = (timeoutMs: number, signal?: AbortSignal) => Promise<unknown>;

/** The lease of a lock or a message. It counts from the sending of the request that got or renewed it. */
export class Lease {
  /** Why the lease is lost, once that was noticed. Its end is final. */
  loss?: LockLostError;
  /** Whether the cluster has said that it has ended. After any other loss, nobody else need have taken over. */
  isGone = false;
  /** When it was found to be gone, and when its holder was first interrupted. */
  goneAt = Infinity;
  interruptedAt = Infinity;
  // Most leases of messages end before anybody needs these two, and a controller costs more than all the rest.
  private lost?: AbortController;
  private renewing?: AbortController;
  private interruption?: Error;
  private isOver = false;
  private cancelTimer?: () => void;

  /**
   * @param timetable is common to the leases whose renewals can share a call
   * @param beatMs it is also renewed at each multiple of this time, so that such leases share their calls
   */
  constructor(
    private readonly transport: Transport,
    private readonly what: string,
    private readonly renewal: Renewal,
    private readonly lengthMs: number,
    private sent: number,
    private readonly timetable = new Timetable(),
    private readonly beatMs = 0,
  ) {}

  /** Aborts when the lease is lost or its holder is interrupted. */
  get signal(): AbortSignal {
    if (this.lost) return this.lost.signal;
    const { signal } = (this.lost = new AbortController());
    if (this.interruption ?? this.loss) this.lost.abort(this.interruption ?? this.loss);
    // No timer runs while the event loop is blocked, so the signal looks at the clock whenever it is asked.
    for (const member of ["aborted", "reason", "throwIfAborted"]) {
      Object.defineProperty(signal, member, {
        get: () => {
          this.isHeld();
          return Reflect.get(AbortSignal.prototype, member, signal) as unknown;
        },
      });
    }
    return signal;
  }

  get hasSignal(): boolean {
    return this.lost !== undefined;
  }

  /** Starts the renewals. Returns false if the lease has ended while the response was on its way. */
  async begin(signal?: AbortSignal): Promise<boolean> {
    if (now() - this.sent > this.lengthMs / 2) {
      try {
        await this.renew(now(), this.transport.timeoutMs, signal);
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
    return this.end - now();
  }

  isHeld(): boolean {
    if (!this.isOver && this.leftMs() <= 0) this.lose("it was not renewed in time");
    return !this.isOver;
  }

  lose(why: string, isGone = false): void {
    if (this.isOver) return;
    this.isGone = isGone;
    if (isGone) this.goneAt = now();
    this.stop();
    this.loss = this.lossFor(why);
    this.transport.warn(this.loss.message);
    this.lost?.abort(this.loss);
  }

  /** Aborts the signal, while the lease goes on. */
  interrupt(reason: Error): void {
    if (this.isOver) return;
    this.interruption ??= reason;
    this.interruptedAt = Math.min(this.interruptedAt, now());
    this.lost?.abort(reason);
  }

  lossFor(why: string): LockLostError {
    return new LockLostError(`${this.what} is lost: ${why}`);
  }

  /** Stops the renewals. */
  stop(): void {
    this.cancelTimer?.();
    this.isOver = true;
    this.renewing?.abort();
  }

  private get end(): number {
    return this.sent + this.lengthMs * USABLE;
  }

  private schedule(notBefore: number): void {
    const due = Math.max(notBefore, this.sent + this.lengthMs / 3);
    const beat = this.beatMs ? nextMultiple(this.beatMs, BEAT_MIN_MS) : Infinity;
    if (!this.isHeld()) return;
    this.cancelTimer = this.timetable.at(Math.min(due, beat, this.end), (moment) => void this.keep(moment));
  }

  private async keep(moment: number): Promise<void> {
    if (!this.isHeld()) return;
    this.cancelTimer = this.timetable.at(this.end + 1, () => this.isHeld());
    try {
      await this.renew(moment, this.leftMs(), (this.renewing ??= new AbortController()).signal);
    } catch (failure) {
      if (isRefusal(failure, 404, 409)) this.lose(failure.message, true);
      else if (!this.isOver) this.transport.warn(`${this.what} was not renewed: ${String(failure)}`);
    }
    this.cancelTimer();
    this.schedule(nextMultiple(this.lengthMs / 30, this.lengthMs / 60));
  }

  private async renew(sent: number, timeoutMs: number, signal?: AbortSignal): Promise<void> {
    await this.renewal(timeoutMs, signal);
    this.sent = sent;
  }
}

/** Returns a time that leases agree on although they ask at slightly different moments. */
function nextMultiple(periodMs: number, leastWaitMs: number): number {
  return Math.ceil((now() + leastWaitMs) / periodMs) * periodMs;
}
