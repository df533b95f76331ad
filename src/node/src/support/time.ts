import { clearTimeout, setTimeout, steadyClock, wallClock } from "./timers";

const TIMER_MAX_MS = 2 ** 31 - 1;
const SLEEP_MIN_MS = 200;

let latest = { steady: steadyClock(), wall: wallClock() };
let slept = 0;

/**
 * A monotonic clock in milliseconds that includes the time in which the machine slept, as a lease does. If the wall
 * clock is set forward, that looks like sleep: a lease may then be given up early, but never late.
 */
export function now(): number {
  const steady = steadyClock();
  const wall = wallClock();
  // a pause of the process between the two clocks must not count twice
  if (steadyClock() - steady > SLEEP_MIN_MS / 4) return now();
  const gap = wall - latest.wall - (steady - latest.steady);
  if (gap > SLEEP_MIN_MS) slept += gap;
  latest = { steady, wall };
  return steady + slept;
}

export function after(ms: number, action: () => void): NodeJS.Timeout {
  return setTimeout(action, Math.min(Math.max(Math.ceil(ms), 0), TIMER_MAX_MS));
}

/** Calls the listener when the signal aborts, or at once if it has. Returns a function that removes the listener. */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener();
  signal?.addEventListener("abort", listener, { once: true });
  return () => signal?.removeEventListener("abort", listener);
}

/** Waits for the time, or throws the reason of the signal. */
export async function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  if (ms > 0) await within(ms, new Promise(() => {}), signal);
  signal?.throwIfAborted();
}

/** Returns whether the promise is settled before the time is over or the signal aborts. */
export async function within(ms: number, promise: Promise<unknown>, signal?: AbortSignal): Promise<boolean> {
  let timer, forget!: () => void;
  const result = await new Promise<boolean>((resolve) => {
    timer = after(ms, () => resolve(false));
    forget = onAbort(signal, () => resolve(false));
    const settled = () => resolve(true);
    promise.then(settled, settled);
  });
  clearTimeout(timer);
  forget();
  return result;
}

/** Returns a pause that grows from about 50 ms to a second. */
export function backoff(failures: number): number {
  return Math.min(25 * 2 ** failures, 1000) * (0.7 + 0.3 * Math.random());
}
